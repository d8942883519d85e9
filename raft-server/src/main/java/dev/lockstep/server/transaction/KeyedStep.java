package dev.lockstep.server.transaction;

import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.sql.connection.SqliteWriter;
import dev.lockstep.sql.connection.Stepping;
import dev.lockstep.sql.error.SqlErrors;
import dev.lockstep.sql.rows.KeyedInsert;
import java.sql.SQLException;
import java.util.List;

/**
 * An INSERT in a transaction, with keys allocated by the leader. Confined to the working thread.
 */
public final class KeyedStep {
  private final StatementCommand command;
  private final KeyedInsert insert;
  private final long given;
  private long firstKey;

  /**
   * @param given the first key, if another leader has drawn it; else 0
   */
  public KeyedStep(StatementCommand command, KeyedInsert insert, long given) {
    this.command = command;
    this.insert = insert;
    this.given = given;
  }

  /** The key of its first row, once it has run; 0 if SQLite has chosen it after all. */
  public long firstKey() {
    return firstKey;
  }

  /** Returns the step with the largest possible keys, to bound its encoded size. */
  List<StatementCommand> atItsLargest() {
    return withKeys(1L << RowidAllocator.KEY_BITS);
  }

  String table() {
    return insert.table();
  }

  /** The step as the client has sent it. */
  List<StatementCommand> withoutKeys() {
    return List.of(command);
  }

  /**
   * The step with its keys, which stay the same if it has to run again. With the writer's lock
   * held.
   *
   * @param own the greatest key of earlier steps that are not in place, if it is positive
   */
  List<StatementCommand> draw(
      RowidAllocator keys, Object transaction, SqliteWriter writer, long own) throws SQLException {
    int count = command.call().parameterRows().size();
    if (given > 0) {
      firstKey = given;
      keys.keep(transaction, insert.table(), given + count - 1);
    } else {
      long stored = own > 0 ? Math.max(own, greatestKey(writer)) : greatestKey(writer);
      // Reuse the keys, unless another insert took them while this step waited for a lock.
      firstKey =
          firstKey > Math.max(0, stored)
              ? firstKey
              : keys.draw(transaction, insert.table(), stored, count);
    }
    return firstKey == 0 ? withoutKeys() : withKeys(firstKey);
  }

  private long greatestKey(SqliteWriter writer) throws SQLException {
    try {
      return Stepping.queryLong(writer.prepare(insert.greatestKey()));
    } catch (SQLException e) {
      if (!SqlErrors.classify(e).isStatementError()) {
        throw e;
      }
      // The table was dropped or replaced, which the statement itself will report.
      return Long.MAX_VALUE;
    }
  }

  private List<StatementCommand> withKeys(long first) {
    List<Object[]> rows = insert.withKeys(command.call().parameterRows(), first);
    return List.of(command.withCall(new StatementCall(insert.exact(), rows)));
  }
}
