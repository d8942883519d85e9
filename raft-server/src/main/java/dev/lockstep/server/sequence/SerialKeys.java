package dev.lockstep.server.sequence;

import dev.lockstep.protocol.RowReader;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.StatementRunner;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.sequence.KeyCounter.Block;
import dev.lockstep.server.sequence.KeyCounter.Demand;
import dev.lockstep.server.sequence.KeyCounter.Outcome;
import dev.lockstep.server.sequence.KeyCounter.Reservation;
import dev.lockstep.server.transaction.workspace.SequenceReservations;
import dev.lockstep.server.transaction.workspace.TransactionKeys;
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
   * Takes consecutive spare keys above a floor, and returns the first; or 0 if there are too few.
   */
  long takeSpare(TransactionKeys own, String table, long count, long floor)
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

  /**
   * Reserves consecutive keys above a floor, in one entry with those of other transactions. Blocks.
   *
   * @return the first key, or 0 if the table's counter is near its end
   */
  long reserve(Request request, SequenceReservations own, String table, long count, long floor)
      throws RefusedException {
    own.letOthersWrite();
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

  /** Like {@link #reserve}, with an entry that passes the transaction's hold on the log. */
  long reserveAlone(
      Request request, SequenceReservations own, String table, String sql, long count, long floor)
      throws RefusedException {
    long last = writeAlone(request, own, table, SequenceAllocator.update(sql, floor, count));
    return last == 0 ? 0 : last - count + 1;
  }

  /** Sets a table's counter, and waits until that is applied. */
  void set(Request request, SequenceReservations own, String table, long last)
      throws RefusedException {
    writeAlone(request, own, table, SequenceAllocator.update(CounterUpdate.ofSet(table), last));
  }

  private long writeAlone(
      Request request, SequenceReservations own, String table, StatementCommand update)
      throws RefusedException {
    own.pass(() -> returnSpareKeysOf(table));
    CommandResult result = allocator.writeFor(request, own, update);
    RefusedException.throwIfAny(failureOf(result));
    return lastKeyOf(result);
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
    Reservation next = counter.nextReservation(System.nanoTime());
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
      counter.reserved(reservation, lastKey, System.nanoTime());
    } else {
      counter.failed(reservation, failure);
    }
    if (!counter.block().isEmpty()) {
      withSpareKeys.add(table);
    }
    proposeIfNeeded(table, counter, inTerm);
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
