package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.error.SqlError;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/**
 * Analyses a write that involves a foreign key whose parent table no longer exists. SQLite compiles
 * such a write only with {@code PRAGMA foreign_keys = OFF}. The cached analysis is shared by
 * clients with foreign keys on and off, so the write is accepted here. It fails at execution if the
 * client has foreign keys on.
 */
final class MissingParent {
  private static final String NO_SUCH_TABLE = "no such table: main.";

  private MissingParent() {}

  /**
   * Analyses the statement with foreign keys off. Returns null if the error was not caused by a
   * missing parent table.
   */
  static List<AnalyzedStatement> analyze(StatementShape shape, SqlError error, Catalog catalog)
      throws StatementException, SQLException {
    Connection connection = catalog.connection();
    if (!error.message().startsWith(NO_SUCH_TABLE)
        || !isEnforcedParent(error.message().substring(NO_SUCH_TABLE.length()), connection)) {
      return null;
    }
    try (SchemaCopy copy = SchemaCopy.of(connection)) {
      copy.execute("PRAGMA foreign_keys = OFF");
      return copy.compilerLike(catalog).analyze(shape.sql());
    }
  }

  private static boolean isEnforcedParent(String table, Connection connection) throws SQLException {
    try (PreparedStatement statement =
        connection.prepareStatement(
            "SELECT 1 FROM pragma_foreign_keys, pragma_table_list AS t,"
                + " pragma_foreign_key_list(t.name) AS f WHERE foreign_keys AND f.`table` = ?"
                + " COLLATE NOCASE")) {
      statement.setString(1, table);
      try (ResultSet rows = statement.executeQuery()) {
        return rows.next();
      }
    }
  }
}
