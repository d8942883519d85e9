package dev.lockstep.jdbc;

import dev.lockstep.jdbc.error.DriverSqlState;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Implements a connection's JDBC savepoints with SQL statements. Not thread-safe. */
final class Savepoints {
  private final LockstepConnection connection;

  /** The savepoints that are still valid, oldest first. */
  private final List<LockstepSavepoint> valid = new ArrayList<>();

  private int lastSavepoint;

  Savepoints(LockstepConnection connection) {
    this.connection = connection;
  }

  /** Invalidates all existing savepoints. */
  void transactionEnded() {
    valid.clear();
  }

  /** Sets a savepoint, which is unnamed if {@code name} is null. */
  Savepoint set(String name) throws SQLException {
    LockstepSavepoint savepoint = new LockstepSavepoint(++lastSavepoint, name);
    run("SAVEPOINT " + savepoint.quotedName());
    valid.add(savepoint);
    return savepoint;
  }

  /**
   * The caller means to go on, so after a conflict it must not begin a new transaction unawares.
   */
  void rollbackTo(Savepoint savepoint) throws SQLException {
    if (valid.contains(savepoint)) {
      connection.client().requireRollbackIfLost();
    }
    try {
      int position = uncover(savepoint);
      run("ROLLBACK TO " + valid.get(position).quotedName());
      valid.subList(position + 1, valid.size()).clear();
    } catch (SQLTransactionRollbackException e) {
      connection.client().requireRollbackIfLost();
      throw e;
    }
  }

  void release(Savepoint savepoint) throws SQLException {
    releaseAt(uncover(savepoint));
  }

  /**
   * Releases later savepoints of the same name, because SQL can name only the latest one. Returns
   * the position of the given savepoint.
   */
  private int uncover(Savepoint savepoint) throws SQLException {
    int position = valid.lastIndexOf(savepoint);
    if (position < 0) {
      throw DriverSqlState.INVALID_SAVEPOINT.exception(
          "the savepoint was released or rolled back, or belongs to another transaction");
    }
    for (int later = valid.size() - 1; later > position; later--) {
      if (valid.get(later).quotedName().equalsIgnoreCase(valid.get(position).quotedName())) {
        releaseAt(later);
      }
    }
    return position;
  }

  private void releaseAt(int position) throws SQLException {
    run("RELEASE " + valid.get(position).quotedName());
    valid.subList(position, valid.size()).clear();
  }

  private void run(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
