package dev.lockstep.sql.file;

import dev.lockstep.sql.catalog.CatalogRow;
import dev.lockstep.sql.catalog.ObjectId;
import dev.lockstep.sql.ddl.mode.ModeSwitch;
import dev.lockstep.sql.ddl.source.ExportedCatalog;
import dev.lockstep.sql.ddl.source.ExportedTexts;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.text.Words;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;

/**
 * Preserves the standard SQL mode when a database is exported to a plain SQLite file, which lacks
 * Lockstep's internal tables. A marker view records the mode, and a restore or import then switches
 * the database back to that mode.
 */
public final class PlainFileMode {
  private PlainFileMode() {}

  /**
   * Adds a marker view to an exported file, to record that the database uses the standard SQL mode.
   * Also recreates indexes that call {@code lockstep_upper} or {@code lockstep_lower} with SQLite's
   * {@code upper} and {@code lower}. Other tools lack Lockstep's functions, and could neither check
   * nor change the indexed tables.
   */
  static void mark(Connection connection) throws SQLException {
    String rows = ExportedCatalog.column(connection);
    try (Statement statement = connection.createStatement()) {
      statement.execute(
          "CREATE VIEW "
              + SqlMode.MARKER_VIEW
              + " AS SELECT 'standard' AS sql_mode"
              + ExportedTexts.column(connection, rows)
              + rows);
      for (StoredDefinition index : StoredDefinition.ofTypes(connection, "index")) {
        Words words = Words.of(index.sql());
        String plain =
            words.replaceEach(i ->
                words.are(i, "lockstep_lower")
                    ? "lower"
                    : words.are(i, "lockstep_upper") ? "upper" : null);
        if (!plain.equals(index.sql())) {
          replace(statement, index, plain);
        }
      }
    }
  }

  /**
   * Drops the index and recreates it with the CREATE INDEX statement {@code plain}. If SQLite
   * rejects that statement, rolls back and keeps the old index.
   */
  private static void replace(Statement statement, StoredDefinition index, String plain)
      throws SQLException {
    statement.execute("BEGIN");
    try {
      statement.execute(index.drop());
      statement.execute(plain);
      statement.execute("COMMIT");
    } catch (SQLException e) {
      if (!SqlErrors.classify(e).isStatementError()) {
        throw e;
      }
      statement.execute("ROLLBACK");
    }
  }

  /**
   * Switches a file with the marker view back to the standard mode. Other programs may have changed
   * the file, so all values and definitions are validated.
   *
   * @param file a copy that nobody else uses
   * @throws StatementException if something in the file does not fit the standard mode
   */
  public static void restore(Path file) throws StatementException, SQLException {
    switchBack(file, false);
  }

  /**
   * Like {@link #restore} for a file that nobody has changed since its export. Validation could
   * refuse what the database has held, such as a view on a feed.
   */
  public static void restoreUnchanged(Path file) throws StatementException, SQLException {
    switchBack(file, true);
  }

  private static void switchBack(Path file, boolean isUnchanged)
      throws StatementException, SQLException {
    try (SqliteWriter writer = SqliteWriter.open(file)) {
      if (!SqlMode.hasMarkerView(writer.connection())) {
        return;
      }
      writer.offerSequences();
      writer.offerAllFunctions();
      writer.execute("BEGIN");
      Map<String, String> texts = ExportedTexts.read(writer.connection());
      Map<ObjectId, CatalogRow> rows = ExportedCatalog.read(writer.connection());
      writer.execute("DROP VIEW " + SqlMode.MARKER_VIEW);
      Connection connection = writer.connection();
      List<String> statements =
          isUnchanged
              ? ModeSwitch.statements(connection, caseIndexes(connection))
              : ModeSwitch.statements(connection);
      for (String sql : statements) {
        writer.execute(sql);
      }
      ExportedTexts.restore(texts, writer);
      ExportedCatalog.restore(rows, writer);
      writer.execute("COMMIT");
    } catch (SQLException e) {
      SqlFailure failure = SqlErrors.classify(e);
      if (failure.isStatementError()) {
        throw new StatementException(failure.error());
      }
      throw e;
    }
  }

  /** Returns the indexes that {@link #mark} may have changed. */
  private static List<StoredDefinition> caseIndexes(Connection connection) throws SQLException {
    return StoredDefinition.ofTypes(connection, "index").stream()
        .filter(index -> index.sql().matches("(?s).*\\b(lower|upper)\\b.*"))
        .toList();
  }
}
