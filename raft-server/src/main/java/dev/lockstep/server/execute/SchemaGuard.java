package dev.lockstep.server.execute;

import dev.lockstep.protocol.SqlModes;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.stored.SqlMode;
import java.sql.SQLException;
import java.util.List;

/**
 * Rejects statements that were analyzed under a schema that an earlier log entry has since changed.
 * In the standard SQL mode, the rewritten SQL depends on column types. In any mode, an INSERT with
 * a drawn key depends on which column is the key, and some translated writes on their table's
 * definition. The driver resends rejected statements.
 */
final class SchemaGuard {
  private SchemaGuard() {}

  static void check(StateConnection connection, List<StatementCommand> statements)
      throws SQLException, StatementRefused {
    int digest = statements.get(0).schemaDigest();
    if (digest != 0 && isCurrent(digest, connection)) {
      return;
    }
    // In the standard SQL mode, a CREATE or ALTER carries a digest of the schema. One without it
    // was analyzed before the database switched to that mode, and lacks the mode's type checks.
    if (!haveOnlyCurrentTableDigests(connection, statements)
        || (createsOrAlters(statements) && SqlMode.isStandard(connection.writer().connection()))) {
      throw stale();
    }
  }

  private static boolean isCurrent(int digest, StateConnection connection) throws SQLException {
    return digest == connection.schemaDigest()
        || (connection.hasAgreedOn(FirstFormat.CATALOG_DIGEST)
            && digest == SqlMode.catalogDigest(connection.writer().connection()));
  }

  static StatementRefused stale() {
    return new StatementRefused(
        SqlModes.SCHEMA_CHANGED,
        "the schema changed while the statement was on its way; try again");
  }

  private static boolean haveOnlyCurrentTableDigests(
      StateConnection connection, List<StatementCommand> statements) throws SQLException {
    for (StatementCommand statement : statements) {
      int digest = statement.schemaDigest();
      if (digest != 0 && !connection.tableDigests().contains(digest)) {
        return false;
      }
    }
    return true;
  }

  private static boolean createsOrAlters(List<StatementCommand> statements) {
    for (StatementCommand statement : statements) {
      String sql = statement.call().sql();
      if (statement.kind() == StatementCommand.Kind.DEFINITION
          && (sql.regionMatches(true, 0, "CREATE", 0, 6)
              || sql.regionMatches(true, 0, "ALTER", 0, 5))) {
        return true;
      }
    }
    return false;
  }
}
