package dev.lockstep.cli.importer.csv;

import dev.lockstep.cli.importer.core.Counts;
import dev.lockstep.cli.importer.core.Import;
import dev.lockstep.cli.importer.core.ImportBatch;
import dev.lockstep.cli.importer.core.ImportException;
import dev.lockstep.cli.importer.core.ImportOptions;
import dev.lockstep.cli.importer.core.ImportReport;
import dev.lockstep.cli.importer.core.ImportSql;
import dev.lockstep.cli.importer.core.TargetSettings;
import dev.lockstep.jdbc.RawConnection;
import java.io.IOException;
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
 * Inserts the rows of a CSV file with a header into a table. An empty field is NULL, {@code ""} is
 * the empty string, and blobs are hexadecimal.
 */
public final class RowImport implements Import {
  private final Path file;
  private final ImportOptions options;
  private final CsvFlags flags;
  private final String table;

  /** An import with the default options. */
  public RowImport(Path file, String table) {
    this(file, new ImportOptions(StandardCharsets.UTF_8, false, false), new CsvFlags(), table);
  }

  public RowImport(Path file, ImportOptions options, CsvFlags flags, String table) {
    this.file = file;
    this.options = options;
    this.flags = flags;
    this.table = table;
  }

  @Override
  public String run(Connection connection, Progress progress)
      throws IOException, SQLException, ImportException {
    CsvTable rows = CsvTable.examine(file, options.charset(), flags, table, columns(connection));
    ImportReport report = new ImportReport();
    CsvParameters parameters = new CsvParameters(connection, table, rows, report);
    if (TargetSettings.of(connection).isStandardMode() && !options.acceptDataLoss()) {
      // Before inserting anything, convert all rows once to find values that the column types would
      // round or reject.
      rows.read((place, values, chars) -> parameters.of(values, place));
      report.refuseLosses(file.toString());
    }
    ImportBatch batch =
        new ImportBatch(
            "rows",
            isInTransaction(connection)
                ? ImportBatch.After.UNCOMMITTED
                : ImportBatch.After.GOES_ON);
    long size = Files.size(file);
    try (PreparedStatement insert =
        connection.prepareStatement(ImportSql.insert(table, rows.columns()))) {
      rows.read(
          (place, values, chars) -> {
            try {
              add(insert, parameters.of(values, place));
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
    return Counts.withVerb(batch.done(), "row")
        + " imported into "
        + table
        + rows.remarks()
        + report.text();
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

  private static boolean isInTransaction(Connection connection) throws SQLException {
    return connection.isWrapperFor(RawConnection.class)
        && connection.unwrap(RawConnection.class).isInTransaction();
  }
}
