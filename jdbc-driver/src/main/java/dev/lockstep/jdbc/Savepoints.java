package dev.lockstep.jdbc;

import dev.lockstep.jdbc.error.DriverSqlState;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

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
    LockstepSavepoint savepoint =
        new LockstepSavepoint(++lastSavepoint, name, connection.client().lastConflict());
    run("SAVEPOINT " + savepoint.quotedName());
    valid.add(savepoint);
    return savepoint;
  }

  void rollbackTo(Savepoint savepoint) throws SQLException {
    int position = uncover(savepoint, true);
    runOn(valid.get(position), "ROLLBACK TO ");
    valid.subList(position + 1, valid.size()).clear();
  }

  void release(Savepoint savepoint) throws SQLException {
    releaseAt(uncover(savepoint, false));
  }

  /**
   * Releases later savepoints of the same name, because SQL can name only the latest one. Returns
   * the position of the given savepoint.
   *
   * @param rollsBack whether to roll back to them first, without which an aborted transaction
   *     refuses to release them
   */
  private int uncover(Savepoint savepoint, boolean rollsBack) throws SQLException {
    int position = valid.lastIndexOf(savepoint);
    if (position < 0) {
      throw DriverSqlState.INVALID_SAVEPOINT.exception(
          "the savepoint was released or rolled back, or belongs to another transaction");
    }
    for (int later = valid.size() - 1; later > position; later--) {
      if (valid.get(later).quotedName().equalsIgnoreCase(valid.get(position).quotedName())) {
        if (rollsBack) {
          runOn(valid.get(later), "ROLLBACK TO ");
        }
        releaseAt(later);
      }
    }
    return position;
  }

  private void releaseAt(int position) throws SQLException {
    runOn(valid.get(position), "RELEASE ");
    valid.subList(position, valid.size()).clear();
  }

  private void runOn(LockstepSavepoint savepoint, String verb) throws SQLException {
    checkNotLost(savepoint);
    try {
      run(verb + savepoint.quotedName());
    } catch (SQLTransactionRollbackException e) {
      checkNotLost(savepoint);
      throw e;
    }
  }

  /**
   * Fails if a conflict has ended the savepoint's transaction. The caller means to go on with that
   * transaction, so whatever it has run since must not commit either.
   */
  private void checkNotLost(LockstepSavepoint savepoint) throws SQLException {
    SQLException conflict = connection.client().lastConflict();
    if (!Objects.equals(conflict, savepoint.earlierConflict)) {
      connection.client().requireRollback(conflict);
      throw new SQLTransactionRollbackException(
          "the whole transaction was rolled back: " + conflict.getMessage(),
          conflict.getSQLState(),
          conflict);
    }
  }

  private void run(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
