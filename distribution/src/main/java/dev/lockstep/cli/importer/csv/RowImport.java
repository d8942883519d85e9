package dev.lockstep.cli.importer.csv;

import dev.lockstep.cli.importer.core.Counts;
import dev.lockstep.cli.importer.core.Import;
import dev.lockstep.cli.importer.core.ImportBatch;
import dev.lockstep.cli.importer.core.ImportException;
import dev.lockstep.cli.importer.core.ImportSql;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Inserts the rows of a CSV file, which names its columns, into a table. Nothing between two
 * delimiters is NULL, {@code ""} the empty text; blobs are hexadecimal.
 */
public final class RowImport implements Import {
  private final Path file;
  private final Charset charset;
  private final CsvFlags flags;
  private final String table;

  /** Of a file in UTF-8, or one that shows that it is in UTF-16. */
  public RowImport(Path file, String table) {
    this(file, StandardCharsets.UTF_8, new CsvFlags(), table);
  }

  /**
   * @param charset encoding of a file that does not show it
   */
  public RowImport(Path file, Charset charset, CsvFlags flags, String table) {
    this.file = file;
    this.charset = charset;
    this.flags = flags;
    this.table = table;
  }

  @Override
  public String run(Connection connection, Progress progress)
      throws IOException, SQLException, ImportException {
    CsvTable rows = CsvTable.examine(file, charset, flags, table, columns(connection));
    ImportBatch batch = new ImportBatch("rows", ImportBatch.After.GOES_ON);
    long size = Files.size(file);
    try (PreparedStatement insert =
        connection.prepareStatement(ImportSql.insert(table, rows.columns()))) {
      rows.read(
          (place, values, chars) -> {
            try {
              add(insert, values);
            } catch (SQLException e) {
              throw batch.failed(place, e);
            }
            batch.added(insert, place, sizeOf(values));
            if (batch.isSent()) {
              progress.at(file.getFileName() + " to " + table, chars, size);
            }
          });
      batch.send();
    }
    return Counts.withVerb(batch.done(), "row") + " imported into " + table + rows.remarks();
  }

  private static void add(PreparedStatement insert, List<Object> values) throws SQLException {
    for (int i = 0; i < values.size(); i++) {
      insert.setObject(i + 1, values.get(i));
    }
    insert.addBatch();
  }

  private static long sizeOf(List<Object> values) {
    long size = values.size();
    for (Object value : values) {
      size += value instanceof String text ? text.length() : 0;
      size += value instanceof byte[] bytes ? bytes.length : 0;
    }
    return size;
  }

  /** The table's columns; none if there is no such table. */
  private List<TableColumn> columns(Connection connection) throws SQLException {
    List<TableColumn> columns = new ArrayList<>();
    try (PreparedStatement statement =
        connection.prepareStatement(
            "SELECT name, type, \"notnull\" OR pk FROM pragma_table_xinfo(?)")) {
      statement.setString(1, table);
      try (ResultSet found = statement.executeQuery()) {
        while (found.next()) {
          columns.add(new TableColumn(found.getString(1), found.getString(2), found.getBoolean(3)));
        }
      }
    }
    return columns;
  }
}
