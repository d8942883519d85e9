package dev.lockstep.sql.file;

import dev.lockstep.sql.connection.Connections;
import dev.lockstep.sql.function.ReplacedFunctions;
import dev.lockstep.sql.function.StatementContext;
import java.nio.file.Path;
import java.sql.Connection;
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
  /**
   * Matches full-text tables that the application itself keeps in step with their content. SQLite
   * reports a stale one as damage.
   */
  private static final String MAY_BE_STALE =
      "(type = 'table' AND rootpage = 0 AND sql LIKE '%fts%content%=%')";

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
      for (String scope : scopes(connection, problemsMax)) {
        problems.addAll(texts(connection, "PRAGMA integrity_check(" + scope + ")"));
      }
      return problems.stream().filter(text -> !text.equals("ok")).limit(problemsMax).toList();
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

  /** Returns the PRAGMA's arguments: a limit to check the whole file, or else table names. */
  private static List<String> scopes(Connection connection, int problemsMax) throws SQLException {
    if (texts(connection, "SELECT name FROM sqlite_schema WHERE " + MAY_BE_STALE).isEmpty()) {
      return List.of(String.valueOf(problemsMax));
    }
    return texts(
        connection,
        "SELECT 'sqlite_schema' UNION ALL SELECT quote(name) FROM sqlite_schema WHERE type ="
            + " 'table' AND NOT "
            + MAY_BE_STALE);
  }

  private static List<String> texts(Connection connection, String sql) throws SQLException {
    List<String> texts = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        texts.add(rows.getString(1));
      }
    }
    return texts;
  }
}
