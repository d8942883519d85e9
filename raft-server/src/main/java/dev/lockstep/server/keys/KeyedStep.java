package dev.lockstep.server.keys;

import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.facts.rows.KeyedInsert;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.connection.Stepping;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import java.sql.SQLException;
import java.util.List;

/**
 * An INSERT statement that runs inside a transaction and needs generated primary keys. The leader
 * chooses the keys, because SQLite would give concurrent transactions the same ones. Confined to
 * the thread that runs the transaction.
 */
public final class KeyedStep {
  private final StatementCommand command;
  private final KeyedInsert insert;
  private final long given;

  /** Whether the given keys are serial keys, which a log entry has reserved. */
  private final boolean areReserved;

  private long firstKey;

  /** Wraps an INSERT whose keys no log entry has reserved. */
  public KeyedStep(StatementCommand command, KeyedInsert insert, long given) {
    this(command, insert, given, false);
  }

  /**
   * Wraps an INSERT that needs generated primary keys.
   *
   * @param given the first key if the keys are reserved or from a previous leader, otherwise 0
   */
  public KeyedStep(StatementCommand command, KeyedInsert insert, long given, boolean areReserved) {
    this.areReserved = areReserved;
    this.command = command;
    this.insert = insert;
    this.given = given;
  }

  /**
   * Returns the key allocated for the first inserted row, or 0 if the choice was left to SQLite.
   * Valid after the INSERT has run.
   */
  public long firstKey() {
    return firstKey;
  }

  /**
   * Returns the INSERT with the largest possible keys filled in, which gives an upper bound for its
   * encoded size.
   */
  public List<StatementCommand> atItsLargest() {
    return withKeys(1L << RowidAllocator.KEY_BITS);
  }

  public KeyRange supremum() {
    return insert.supremum();
  }

  public String table() {
    return insert.table();
  }

  /** Returns the INSERT as the client sent it, without allocated keys. */
  public List<StatementCommand> withoutKeys() {
    return List.of(command);
  }

  /**
   * Allocates primary keys for the new rows, and returns the INSERT with the keys filled in. The
   * caller must hold the write connection's lock.
   *
   * @param own the greatest key that this transaction has inserted so far, or 0 or less for none.
   *     It is passed in because the transaction's uncommitted rows may not be visible to {@code
   *     writer}
   */
  public List<StatementCommand> draw(
      RowidAllocator keys, Object transaction, SqliteWriter writer, long own) throws SQLException {
    int count = command.call().parameterRows().size();
    if (areReserved) {
      firstKey = given;
    } else if (given > 0) {
      firstKey = given;
      keys.keep(transaction, insert.table(), given + count - 1);
    } else {
      long stored = own > 0 ? Math.max(own, greatestKey(writer)) : greatestKey(writer);
      firstKey = keys.draw(transaction, insert.table(), stored, count);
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
      // The table was dropped or replaced. Do not fail here; the INSERT will report the error when
      // it runs.
      return Long.MAX_VALUE;
    }
  }

  private List<StatementCommand> withKeys(long first) {
    List<Object[]> rows = insert.withKeys(command.call().parameterRows(), first);
    String sql =
        command.isProgram()
            ? RoutineProgram.parse(command.call().sql())
                .withAnswer(insert.sql(), rows.get(0).length)
                .text()
            : insert.sql();
    return List.of(command.withCall(new StatementCall(sql, rows)));
  }
}
