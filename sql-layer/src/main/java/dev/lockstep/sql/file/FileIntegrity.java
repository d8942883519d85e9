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

/** Has SQLite look through a database file that nobody writes. Nothing is written beside it. */
public final class FileIntegrity {
  private FileIntegrity() {}

  /** Whose functions have computed what stands in the indexes. */
  public enum Functions {
    /** Those of nodes. */
    OF_A_NODE,
    /** SQLite's own. */
    OF_SQLITE
  }

  /**
   * What is wrong with the file; empty if nothing is.
   *
   * @param problemsMax as many are told
   * @throws SQLException if SQLite cannot read it at all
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
