package dev.lockstep.jdbc;

import dev.lockstep.jdbc.error.DriverSqlState;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;

/** Implements a connection's JDBC savepoints with SQL statements. Not thread-safe. */
final class Savepoints {
  private final LockstepConnection connection;

  /** Counts transactions, to detect savepoints whose transaction has ended. */
  private long transaction;

  private int lastSavepoint;

  Savepoints(LockstepConnection connection) {
    this.connection = connection;
  }

  /** Invalidates all existing savepoints. */
  void transactionEnded() {
    transaction++;
  }

  /** Sets a savepoint, which is unnamed if {@code name} is null. */
  Savepoint set(String name) throws SQLException {
    LockstepSavepoint savepoint = new LockstepSavepoint(++lastSavepoint, name, transaction);
    run("SAVEPOINT " + savepoint.quotedName());
    return savepoint;
  }

  void rollbackTo(Savepoint savepoint) throws SQLException {
    run("ROLLBACK TO " + usable(savepoint).quotedName());
  }

  void release(Savepoint savepoint) throws SQLException {
    LockstepSavepoint own = usable(savepoint);
    run("RELEASE " + own.quotedName());
    own.released();
  }

  private LockstepSavepoint usable(Savepoint savepoint) throws SQLException {
    if (!(savepoint instanceof LockstepSavepoint own)) {
      throw DriverSqlState.INVALID_SAVEPOINT.exception(
          "not a savepoint of this driver: " + savepoint);
    }
    own.checkUsableIn(transaction);
    return own;
  }

  private void run(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
