package dev.lockstep.jdbc;

import dev.lockstep.jdbc.error.DriverSqlState;
import java.sql.SQLException;
import java.sql.Savepoint;

/** A JDBC savepoint, valid only in the transaction that created it. */
final class LockstepSavepoint implements Savepoint {
  private final int id;
  private final String name;
  private final long transaction;
  private boolean released;

  /**
   * Creates a savepoint.
   *
   * @param name the name given by the application, or null
   * @param transaction the connection's number for the current transaction
   */
  LockstepSavepoint(int id, String name, long transaction) {
    this.id = id;
    this.name = name;
    this.transaction = transaction;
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

  void released() {
    released = true;
  }

  void checkUsableIn(long present) throws SQLException {
    if (released || transaction != present) {
      throw DriverSqlState.INVALID_SAVEPOINT.exception(
          released ? "the savepoint was released" : "the savepoint's transaction is over");
    }
  }
}
