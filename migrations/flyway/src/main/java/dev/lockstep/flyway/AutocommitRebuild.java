package dev.lockstep.flyway;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;

/**
 * Protects child rows from a rebuild that runs without a transaction. The cluster can roll back
 * only a rebuild in a transaction; of a single DROP TABLE it may just warn.
 */
final class AutocommitRebuild {
  private AutocommitRebuild() {}

  /** Tries a drop and rolls it back. Fails if the drop would change another table. */
  static void checkDrop(Connection connection, String drop) throws SQLException {
    if (drop.matches("(?s).*;\\s*\\S.*")) {
      // Several statements in one text are a transaction, which the cluster checks.
      return;
    }
    SQLWarning warning;
    try (Statement statement = connection.createStatement()) {
      statement.execute("BEGIN");
      try {
        statement.execute(drop);
        warning = statement.getWarnings();
      } finally {
        statement.execute("ROLLBACK");
      }
    }
    if (warning != null && warning.getMessage().startsWith("DROP TABLE")) {
      throw new SQLException(
          "the drop is undone, because it may be part of a rebuild: "
              + warning.getMessage()
              + ". Run PRAGMA foreign_keys = OFF before a rebuild, or drop the referring tables"
              + " first",
          "2BP01");
    }
  }
}
