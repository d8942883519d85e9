package dev.lockstep.server.execute;

import dev.lockstep.protocol.StatementResult;
import dev.lockstep.protocol.Values;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.sql.runtime.connection.Stepping;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.stored.CounterUpdate;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;

/**
 * The savepoints of a program's blocks with handlers. Undoing a block keeps its sequences advanced,
 * because a variable may still hold one of their numbers. If the program fails, the savepoint of
 * its script removes those that are left.
 */
final class BlockSavepoints {

  private static final String NAME = "sqlite_lockstep_block";

  /**
   * What the program had done to the tables of sequences when a block began.
   *
   * @param counts how many numbers it had taken from each sequence
   * @param keys the last key that it had taken from each table's counter
   */
  private record Taken(Map<String, Long> counts, Map<String, Long> keys) {}

  private final StateConnection connection;
  private final StepNumbers numbers;
  private final Taken queried = new Taken(new TreeMap<>(), new TreeMap<>());
  private final Deque<Taken> open = new ArrayDeque<>(0);

  BlockSavepoints(StateConnection connection, StepNumbers numbers) {
    this.connection = connection;
    this.numbers = numbers;
  }

  void begin() throws SQLException {
    connection.writer().checkTransaction();
    connection.writer().control("SAVEPOINT " + NAME);
    open.push(taken());
  }

  void keep() throws SQLException {
    open.pop();
    connection.writer().control("RELEASE " + NAME);
  }

  /** Notes a write, which may be the translated query for a sequence's next number. */
  void wrote(String sql, StatementResult result) {
    SequenceUpdate.Query query =
        open.isEmpty() || result.rows() == null ? null : SequenceUpdate.queryOf(sql);
    if (query == null || result.rows().batch().rowCount() == 0) {
      return;
    }
    if (query.counter() == null) {
      queried.counts().merge(query.sequence(), 1L, Long::sum);
    } else if (Values.read(result.rows().batch().reader()) instanceof Long key) {
      queried.keys().put(query.counter(), key);
    }
  }

  /** Undoes the innermost block. Returns false if SQLite has rolled back the whole transaction. */
  boolean undo() throws SQLException {
    connection.writer().checkTransaction();
    try {
      connection.writer().control("ROLLBACK TO " + NAME);
    } catch (SQLException e) {
      if (connection.inTransaction()) {
        throw e;
      }
      connection.writer().forgetRollbacks();
      return false;
    }
    Taken before = open.peek();
    keep();
    for (Map.Entry<String, Long> now : taken().counts().entrySet()) {
      long count = now.getValue() - before.counts().getOrDefault(now.getKey(), 0L);
      if (count > 0) {
        advance(SequenceUpdate.ofRange(now.getKey()), count);
      }
    }
    for (Map.Entry<String, Long> now : queried.keys().entrySet()) {
      if (!now.getValue().equals(before.keys().get(now.getKey()))) {
        advance(CounterUpdate.ofRange(now.getKey()), now.getValue());
      }
    }
    return true;
  }

  private Taken taken() {
    Map<String, Long> counts = new TreeMap<>(queried.counts());
    numbers.lacking().forEach((sequence, count) -> counts.merge(sequence, count, Long::sum));
    return new Taken(counts, Map.copyOf(queried.keys()));
  }

  private void advance(String sql, long argument) throws SQLException {
    try {
      PreparedStatement update = connection.writer().prepare(sql);
      try {
        boolean onRow = Stepping.start(update, argument);
        while (onRow) {
          onRow = Stepping.next(update);
        }
      } finally {
        Stepping.reset(update);
      }
    } catch (SQLException e) {
      // The block may have failed just because there is no such sequence.
      if (!SqlErrors.classify(e).isStatementError()) {
        throw e;
      }
    }
  }
}
