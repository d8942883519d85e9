package dev.lockstep.jdbc;

import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.text.SqlText;
import java.sql.SQLException;
import java.sql.Savepoint;

/** A JDBC savepoint, valid only in the transaction that created it. */
final class LockstepSavepoint implements Savepoint {
  private final int id;
  private final String name;

  /** The connection's latest conflict when this savepoint was set, or null. */
  final SQLException earlierConflict;

  /**
   * Creates a savepoint.
   *
   * @param name the name given by the application, or null
   */
  LockstepSavepoint(int id, String name, SQLException earlierConflict) {
    this.id = id;
    this.name = name;
    this.earlierConflict = earlierConflict;
  }

  @Override
  public int getSavepointId() throws SQLException {
    if (name != null) {
      throw DriverSqlState.INVALID_SAVEPOINT.exception("the savepoint has a name, not a number");
    }
    return id;
  }

  @Override
  public String getSavepointName() throws SQLException {
    if (name == null) {
      throw DriverSqlState.INVALID_SAVEPOINT.exception("the savepoint has a number, not a name");
    }
    return name;
  }

  /** Returns the quoted name for use in SQL. */
  String quotedName() {
    return SqlText.quotedName(name == null ? "lockstep_" + id : name);
  }
}
