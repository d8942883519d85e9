package dev.lockstep.server.transaction;

import dev.lockstep.protocol.NumberRange;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.StepNumbers;
import dev.lockstep.sql.runtime.connection.Stepping;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.stored.CounterUpdate;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a transaction's earlier steps mean for its serial keys: whether they can be reserved in a
 * log entry of their own, and above which key. Confined to the thread that runs the transaction.
 */
public final class TransactionKeys {
  private final TransactionContext context;
  private final ExecutedSteps steps;
  private final WriterSession session;
  private final LongWork longWork;
  private final SequenceReservations numbers;

  /** For each table, the greatest key of the transaction's rows, which no counter shows yet. */
  private final Map<String, Long> greatest = new HashMap<>(0);

  /** For each table, how many keys the transaction has got. */
  private final Map<String, Long> counts = new HashMap<>(0);

  /** For each table, the keys that a long transaction has reserved for its later steps. */
  private final Map<String, NumberRange> spare = new HashMap<>(0);

  /**
   * The tables whose counters the first {@link #stepsSeen} steps may have used: by name, or because
   * SQLite has numbered their rows.
   */
  private final Set<String> usedCounters = new HashSet<>(0);

  /** For each table, the position of the last step whose keys {@link #greatest} has taken in. */
  private final Map<String, Integer> countedSteps = new HashMap<>(0);

  /** The tables that may have greater keys, which an UPDATE or a trigger has stored. */
  private final Set<String> withUncountedKeys = new HashSet<>(0);

  private boolean mayUseAnyCounter;
  private int stepsSeen;

  TransactionKeys(
      TransactionContext context,
      ExecutedSteps steps,
      WriterSession session,
      LongWork longWork,
      SequenceReservations numbers) {
    this.context = context;
    this.steps = steps;
    this.session = session;
    this.longWork = longWork;
    this.numbers = numbers;
  }

  /**
   * Whether a table's keys can be reserved. That raises the committed counter, so it must not
   * change the result of an earlier step, and the transaction must not have a counter of its own.
   */
  public boolean mayReserve(String table) {
    for (; stepsSeen < steps.count(); stepsSeen++) {
      ExecutedStep step = steps.list().get(stepsSeen);
      if (step.ranges != null) {
        usedCounters.addAll(step.ranges.appendedTables());
        step.ranges.ranges().stream()
            .flatMap(statement -> statement.tablesWithNewKeys().stream())
            .filter(changed -> countedSteps.getOrDefault(changed, -1) != step.position)
            .forEach(withUncountedKeys::add);
      }
      for (StatementCommand statement : step.step.statements()) {
        Set<String> named = CounterUpdate.tablesUsedBy(statement.call().sql());
        if (named == null) {
          mayUseAnyCounter = true;
        } else {
          usedCounters.addAll(named);
        }
      }
    }
    return !steps.definesSchema()
        && !mayUseAnyCounter
        && !usedCounters.contains(table)
        && !numbers.isRow(StepNumbers.keysOf(table));
  }

  /** Returns the key that the table's further keys must exceed. */
  public long floor(String table) {
    return greatest.getOrDefault(table, 0L);
  }

  /** Notes the greatest key that the last step has inserted into a table. */
  public void noteInserted(String table, long key) {
    greatest.merge(table, key, Math::max);
    countedSteps.put(table, steps.count() - 1);
  }

  /**
   * Reads the {@link #floor} from the table if a step may have stored keys without showing them.
   * Call after {@link #mayReserve}.
   */
  public void completeFloor(String table) throws TransactionLostException, LockWaitException {
    if (!withUncountedKeys.contains(table)) {
      return;
    }
    try {
      greatest.merge(table, session.run(List.of(), () -> readGreatestKey(table)), Math::max);
      withUncountedKeys.remove(table);
    } catch (Interrupted cancelled) {
      // The request's step is cancelled too, and reports that.
    }
  }

  private long readGreatestKey(String table)
      throws SQLException, Interrupted, TransactionLostException {
    session.validate();
    session.replay(steps.neededBy(List.of(), Set.of(table)));
    return Stepping.queryLong(
        session.writer().prepare("SELECT ifnull(max(_rowid_), 0) FROM " + Words.name(table)));
  }

  /** Returns the greatest key that the step which has just run has drawn or given, or 0. */
  public long greatestOfLastRun(String table) {
    return numbers.greatestKeys().getOrDefault(table, 0L);
  }

  /** Takes keys that the transaction has reserved earlier, or returns null. */
  public NumberRange takeSpare(String table, long count, long floor) {
    NumberRange left = spare.remove(table);
    return left == null || left.count() < count || left.first() <= floor
        ? null
        : take(table, left, count);
  }

  /**
   * Lets a reservation into the log, and returns how many keys it should add for later steps. Each
   * reservation makes a long transaction replay its steps, so their sizes double.
   */
  public long beforeReservation(String table) {
    boolean replaysMuch = session.isLong() && !session.isCheap();
    longWork.release();
    return replaysMuch ? counts.getOrDefault(table, 0L) : 0;
  }

  /** Takes the first of some reserved keys, and keeps the others. */
  public NumberRange take(String table, NumberRange keys, long count) {
    counts.merge(table, count, Long::sum);
    if (keys.count() > count) {
      spare.put(
          table, new NumberRange(keys.sequence(), keys.number(count), 1, keys.count() - count));
    }
    return new NumberRange(keys.sequence(), keys.first(), 1, count);
  }

  /** Returns a table's greatest committed key, or null unless its counter has the given value. */
  public Long greatestKeyIfCounterAt(String declaredName, long counter) throws SQLException {
    SnapshotReader reader = context.readers.take();
    try {
      PreparedStatement query =
          reader.connection().prepare(CounterUpdate.ofGreatestKeyIfAt(declaredName));
      query.setLong(1, counter);
      try (ResultSet row = query.executeQuery()) {
        return row.next() && row.getObject(1) != null ? row.getLong(1) : null;
      }
    } catch (SQLException e) {
      if (SqlErrors.classify(e).isStatementError()) {
        return null;
      }
      throw e;
    } finally {
      context.readers.giveBack(reader);
    }
  }
}
