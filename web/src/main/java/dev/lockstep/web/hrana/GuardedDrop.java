package dev.lockstep.web.hrana;

import dev.lockstep.jdbc.RawConnection;
import dev.lockstep.jdbc.RawResult;
import dev.lockstep.protocol.CascadingDrop;
import dev.lockstep.sql.runtime.error.SqlState;
import java.sql.SQLException;

/**
 * Runs a DROP TABLE that must not change other tables, because its user has {@linkplain LostPragmas
 * lost a PRAGMA}. The cluster warns of a drop that does, and the drop is then rolled back.
 */
final class GuardedDrop {
  private static final Object[] NO_VALUES = {};
  private static final String ADVICE =
      "DROP TABLE is refused, because it would change rows of another table, and this user's PRAGMA"
          + " foreign_keys = OFF applied only to another stream. Send the PRAGMA and the whole"
          + " rebuild on one stream, as client.migrate() and drizzle-kit's dialect turso do. To"
          + " drop the table for good, first drop its children or delete its rows";

  private GuardedDrop() {}

  /** Executes the drop. Undoing it also aborts the client's transaction, if there is one. */
  static RawResult execute(RawConnection connection, String drop) throws SQLException {
    if (connection.isInTransaction()) {
      return executeInTransaction(connection, drop);
    }
    run(connection, "BEGIN");
    try {
      RawResult result = executeInTransaction(connection, drop);
      run(connection, "COMMIT");
      return result;
    } finally {
      if (connection.isInTransaction()) {
        run(connection, "ROLLBACK");
      }
    }
  }

  private static RawResult executeInTransaction(RawConnection connection, String drop)
      throws SQLException {
    RawResult result;
    try {
      result = connection.execute(drop, NO_VALUES, false, 0);
    } catch (SQLException e) {
      // The cluster's own refusal advises allowing the drop, which would lose the rows here.
      throw SqlState.DEPENDENT_OBJECTS_STILL_EXIST.code().equals(e.getSQLState())
              && e.getMessage().contains("cascading_drop")
          ? refusal()
          : e;
    }
    if (CascadingDrop.isReportedBy(result.warning())) {
      result.close();
      SQLException refusal = refusal();
      connection.abortTransaction(refusal);
      throw refusal;
    }
    return result;
  }

  private static SQLException refusal() {
    return new SQLException(ADVICE, SqlState.DEPENDENT_OBJECTS_STILL_EXIST.code());
  }

  private static void run(RawConnection connection, String sql) throws SQLException {
    connection.execute(sql, NO_VALUES, false, 0).close();
  }
}
