package dev.lockstep.server.sequence;

import dev.lockstep.protocol.NumberRange;
import dev.lockstep.protocol.RowReader;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.execute.StatementRunner;
import dev.lockstep.server.execute.StepNumbers;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.sequence.KeyCounter.Block;
import dev.lockstep.server.sequence.KeyCounter.Demand;
import dev.lockstep.server.sequence.KeyCounter.Outcome;
import dev.lockstep.server.sequence.KeyCounter.Reservation;
import dev.lockstep.server.transaction.TransactionKeys;
import dev.lockstep.sql.runtime.stored.CounterUpdate;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reserves serial keys for open transactions. A log entry raises the table's counter before anybody
 * sees a key, so no rollback or failover gives that key out again. Whatever SQLite numbers itself
 * lands above the counter, and so never takes a reserved key. Thread-safe.
 */
public final class SerialKeys {
  /** The class of the SQLSTATEs for a missing table or column. */
  private static final String UNDEFINED = "42";

  private final ServedDatabase database;
  private final SequenceAllocator allocator;

  /** The counters of {@link #term}, by their tables' declared names. Guarded by {@code this}. */
  private final Map<String, KeyCounter> counters = new HashMap<>();

  /** The tables that may have spare keys, which every autocommit write looks at. */
  private final Set<String> withSpareKeys = ConcurrentHashMap.newKeySet();

  private long term;

  SerialKeys(ServedDatabase database, SequenceAllocator allocator) {
    this.database = database;
    this.allocator = allocator;
  }

  /**
   * Returns consecutive keys above a floor. Blocks until they are durable.
   *
   * @return null if the table's counter is near its end
   */
  NumberRange draw(
      Request request, TransactionKeys own, SerialInserts.Target target, long count, long floor)
      throws RefusedException, SQLException {
    String table = target.table();
    NumberRange spare = own.takeSpare(table, count, floor);
    if (spare != null) {
      return spare;
    }
    long drawn = count;
    long first = takeSpare(own, target.declaredName(), count, floor);
    if (first == 0) {
      drawn += own.beforeReservation(table);
      first = reserve(request, target.declaredName(), drawn, floor);
    }
    return first == 0
        ? null
        : own.take(table, new NumberRange(StepNumbers.keysOf(table), first, 1, drawn), count);
  }

  private long takeSpare(TransactionKeys own, String table, long count, long floor)
      throws RefusedException, SQLException {
    Block block;
    synchronized (this) {
      block = counterOf(table).block();
    }
    if (block.isEmpty()) {
      return 0;
    }
    Long greatestKey = own.greatestKeyIfCounterAt(table, block.last());
    synchronized (this) {
      KeyCounter counter = counterOf(table);
      counter.correct(block.last(), greatestKey);
      return counter.take(count, floor, System.nanoTime());
    }
  }

  private long reserve(Request request, String table, long count, long floor)
      throws RefusedException {
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    synchronized (this) {
      KeyCounter counter = counterOf(table);
      counter.await(new Demand(count, floor, outcome));
      proposeIfNeeded(table, counter, term);
    }
    Outcome drawn = request.await(outcome);
    RefusedException.throwIfAny(drawn.failure());
    return drawn.first();
  }

  private KeyCounter counterOf(String table) throws RefusedException {
    database.requireLeader();
    long current = database.log().status().term();
    if (current != term) {
      term = current;
      counters.clear();
    }
    return counters.computeIfAbsent(table, first -> new KeyCounter());
  }

  private void proposeIfNeeded(String table, KeyCounter counter, long inTerm) {
    Reservation next = counter.nextReservation(greatestUnreserved(table), System.nanoTime());
    if (next != null) {
      allocator.write(
          inTerm,
          SequenceAllocator.update(CounterUpdate.ofReservation(table), next.floor(), next.count()),
          result -> ended(table, counter, inTerm, next, lastKeyOf(result), failureOf(result)),
          failure -> ended(table, counter, inTerm, next, 0, failure));
    }
  }

  private synchronized void ended(
      String table,
      KeyCounter counter,
      long inTerm,
      Reservation reservation,
      long lastKey,
      Failure failure) {
    if (lastKey > 0) {
      counter.reserved(reservation, lastKey, greatestUnreserved(table), System.nanoTime());
    } else {
      counter.failed(reservation, failure);
    }
    if (!counter.block().isEmpty()) {
      withSpareKeys.add(table);
    }
    proposeIfNeeded(table, counter, inTerm);
  }

  /** A transaction that cannot reserve keys draws them in memory, and no counter shows those. */
  private long greatestUnreserved(String table) {
    return database.transactions().keys().greatestDrawn(SqlNames.lower(table));
  }

  private static long lastKeyOf(CommandResult result) {
    if (!(result instanceof CommandResult.Executed executed)) {
      return 0;
    }
    RowReader row = new RowReader(executed.results().get(0).rows().batch(), 1);
    return row.next() && row.value(0) instanceof Long last ? last : 0;
  }

  private static Failure failureOf(CommandResult result) {
    if (result instanceof CommandResult.Executed) {
      return null;
    }
    return result instanceof CommandResult.Failed failed && !failed.sqlState().startsWith(UNDEFINED)
        ? Failures.failure(failed)
        : SequenceAllocator.SCHEMA_CHANGED;
  }

  /**
   * Returns the spare keys of the tables that an autocommit write may insert into, so that it
   * leaves no gap. Call before that write is proposed. Does not block.
   */
  public void returnSpareKeys(String sql) {
    if (withSpareKeys.isEmpty() || !StatementRunner.mayInsert(sql)) {
      return;
    }
    String text = SqlNames.lower(sql);
    for (String table : withSpareKeys) {
      if (text.contains(SqlNames.lower(table))) {
        returnSpareKeysOf(table);
      }
    }
  }

  synchronized void returnSpareKeysOf(String table) {
    withSpareKeys.remove(table);
    Block spare = counters.containsKey(table) ? counters.get(table).close() : Block.NONE;
    if (!spare.isEmpty()) {
      allocator.write(
          term,
          SequenceAllocator.update(CounterUpdate.ofReturn(table), spare.taken(), spare.last()),
          result -> {},
          failure -> {});
    }
  }
}
