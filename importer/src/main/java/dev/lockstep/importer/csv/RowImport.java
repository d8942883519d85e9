package dev.lockstep.importer.csv;

import dev.lockstep.importer.api.CsvOptions;
import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.ImportOptions;
import dev.lockstep.importer.api.Progress;
import dev.lockstep.importer.api.WrongOptionsException;
import dev.lockstep.importer.core.Import;
import dev.lockstep.importer.core.ImportBatch;
import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.core.ImportSql;
import dev.lockstep.importer.shared.Counts;
import dev.lockstep.importer.shared.TargetSettings;
import dev.lockstep.importer.shared.TypedNames;
import dev.lockstep.jdbc.RawConnection;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.syntax.text.QualifiedName;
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
  private final CsvOptions csv;

  /** The name as the user has typed it, perhaps with a schema. */
  private final String typed;

  private final boolean followsSession;

  /** An import with the default options, in a user's session and its time zone. */
  public RowImport(Path file, String table) {
    this(
        file,
        new ImportOptions(StandardCharsets.UTF_8, false, false),
        CsvOptions.DEFAULTS,
        table,
        true);
  }

  /** An import on a connection of its own, in UTC. */
  public RowImport(Path file, ImportOptions options, CsvOptions csv, String table) {
    this(file, options, csv, table, false);
  }

  private RowImport(
      Path file, ImportOptions options, CsvOptions csv, String table, boolean followsSession) {
    this.followsSession = followsSession;
    this.file = file;
    this.options = options;
    this.csv = csv;
    this.typed = table;
  }

  /** Throws if an option is invalid. */
  public static void check(CsvOptions csv) throws WrongOptionsException {
    String delimiter = csv.delimiter();
    if (delimiter != null && !delimiter.equals("tab") && delimiter.length() != 1) {
      throw new WrongOptionsException("--delimiter is one character, or the word tab");
    }
    if (csv.decimal() != null && !csv.decimal().equals(".") && !csv.decimal().equals(",")) {
      throw new WrongOptionsException("--decimal is '.' or ','");
    }
    if (csv.dateFormat() != null) {
      try {
        new DateParser(csv.dateFormat(), true);
      } catch (IllegalArgumentException e) {
        throw new WrongOptionsException(
            "--date-format is one such as dd/MM/yyyy, MM/dd/yyyy, dd.MM.yy, serial or number: "
                + e.getMessage(),
            e);
      }
    }
  }

  @Override
  public String run(Connection connection, Progress progress)
      throws IOException, SQLException, ImportException {
    TypedNames names = new TypedNames(connection);
    String stored = names.relation(typed);
    String table = QualifiedName.inMessage(stored);
    CsvTable rows =
        CsvTable.examine(file, options.charset(), csv, table, columns(connection, stored));
    ImportReport report = new ImportReport();
    CsvParameters parameters = new CsvParameters(connection, stored, rows, report, followsSession);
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
    // The search path could lead a plain name to another schema.
    SchemaObject target = names.schema().relation(stored);
    String prefix = target == null || names.schema().isTemporary(target) ? "" : "main.";
    try (PreparedStatement insert =
        connection.prepareStatement(
            ImportSql.insertInto(prefix + ImportSql.quoted(stored), rows.columns()))) {
      rows.read((place, values, chars) -> {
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
  private static List<TableColumn> columns(Connection connection, String table)
      throws SQLException {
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
