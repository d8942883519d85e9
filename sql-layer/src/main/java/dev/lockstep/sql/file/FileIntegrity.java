package dev.lockstep.sql.file;

import dev.lockstep.sql.connection.Connections;
import dev.lockstep.sql.function.ReplacedFunctions;
import dev.lockstep.sql.function.StatementContext;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.sqlite.SQLiteConnection;

/**
 * Runs SQLite's integrity check on a database file that is not being written. Creates no side
 * files.
 */
public final class FileIntegrity {
  private FileIntegrity() {}

  /**
   * Whether the file's expression indexes were built with SQLite's SQL functions or with Lockstep's
   * replacements for them.
   */
  public enum Functions {
    /**
     * The indexes were built with the deterministic functions that Lockstep uses in place of some
     * of SQLite's own.
     */
    OF_A_NODE,
    /** SQLite's built-in functions. */
    OF_SQLITE
  }

  /**
   * Returns the problems found; empty if the file is intact.
   *
   * @param problemsMax the most problems to report
   * @throws SQLException if SQLite cannot read the file at all
   */
  public static List<String> problems(Path file, Functions functions, int problemsMax)
      throws SQLException {
    SQLiteConnection connection = Connections.unchanging(file);
    ReplacedFunctions replaced = null;
    try (connection) {
      if (functions == Functions.OF_A_NODE) {
        StatementContext context = new StatementContext();
        context.begin(0, 0, 0);
        replaced =
            ReplacedFunctions.register(
                connection, context, ReplacedFunctions.Session.OF_THE_CLIENT);
      }
      List<String> problems = new ArrayList<>();
      try (Statement statement = connection.createStatement();
          ResultSet rows = statement.executeQuery("PRAGMA integrity_check(" + problemsMax + ")")) {
        while (rows.next()) {
          problems.add(rows.getString(1));
        }
      }
      return problems.equals(List.of("ok")) ? List.of() : problems;
    } catch (SQLException e) {
      if (functions != Functions.OF_SQLITE
          || !e.getMessage().contains("unknown function: lockstep_")) {
        throw e;
      }
      return List.of("an index needs a function of the standard mode");
    } finally {
      if (replaced != null) {
        replaced.close();
      }
    }
  }
}
