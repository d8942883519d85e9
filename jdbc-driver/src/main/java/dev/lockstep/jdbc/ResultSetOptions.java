package dev.lockstep.jdbc;

import dev.lockstep.jdbc.error.DriverSqlState;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;

/** Validates the result set type, concurrency and holdability requested for a new statement. */
final class ResultSetOptions {
  private ResultSetOptions() {}

  /** Applies the result set options. An unsupported type is downgraded with a warning, per JDBC. */
  static void apply(
      LockstepConnection connection,
      LockstepStatement statement,
      int type,
      int concurrency,
      int holdability)
      throws SQLException {
    checkConstant(type, ResultSet.TYPE_FORWARD_ONLY, ResultSet.TYPE_SCROLL_SENSITIVE);
    checkConstant(concurrency, ResultSet.CONCUR_READ_ONLY, ResultSet.CONCUR_UPDATABLE);
    checkConstant(
        holdability, ResultSet.HOLD_CURSORS_OVER_COMMIT, ResultSet.CLOSE_CURSORS_AT_COMMIT);
    if (type != ResultSet.TYPE_FORWARD_ONLY) {
      statement.scroll();
    }
    if (concurrency == ResultSet.CONCUR_UPDATABLE) {
      statement.makeUpdatable();
    }
    if (type == ResultSet.TYPE_SCROLL_SENSITIVE) {
      SQLWarning warning =
          new SQLWarning(
              "results do not show later changes: TYPE_SCROLL_INSENSITIVE is used instead",
              DriverSqlState.WARNING_DOWNGRADED.code());
      statement.warn(warning);
      connection.warn(warning);
    }
  }

  private static void checkConstant(int value, int min, int max) throws SQLException {
    if (value < min || value > max) {
      throw DriverSqlState.INVALID_ARGUMENT.exception("unknown constant " + value);
    }
  }
}
