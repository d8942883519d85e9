package dev.lockstep.server.query;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.apply.StateVersion;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.state.ReaderGaps;
import dev.lockstep.sql.facts.bytecode.StatementCost.Loops;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays a request until this node has applied enough of the Raft log to satisfy the request's
 * consistency level, and during {@link ReaderGaps}. Thread-safe.
 */
public final class Freshness {
  private static final Logger LOG = LoggerFactory.getLogger(Freshness.class);

  /** How long a session-consistent read waits for this node to catch up. */
  private static final long SESSION_WAIT_MILLIS = 2_000;

  /**
   * The replica counts as stalled if it applies no log entry for this long. A waiting read then
   * checks whether it depends on the unapplied writes at all.
   */
  private static final long STALL_MILLIS = 4;

  /**
   * While a read waits for committed writes to be applied, it repeatedly checks whether they affect
   * its tables at all. This is the longest interval between two checks.
   */
  private static final long BACKOFF_MILLIS_MAX = 32;

  /**
   * How long a reader gap delays an autocommit lookup by key. Lookups are so brief that they no
   * longer overlap at this pace.
   */
  private static final long LOOKUP_DELAY_MILLIS = 10;

  private final ServedDatabase database;

  /**
   * Tracks which tables will be changed by log entries that are committed but not applied yet, so
   * that reads of other tables need not wait. Null until a waiting read first notices that the node
   * is slow to apply an entry.
   */
  private volatile UnappliedWrites unapplied;

  /**
   * A time at which this node is known to have been up to date: the local database contains all
   * writes that the cluster committed before then.
   */
  private volatile long freshSinceNanos;

  private volatile boolean everFresh;

  /**
   * The earliest read index that a read has passed without waiting, or null. It shows that the node
   * is fresh only once it is applied.
   */
  private final AtomicReference<Confirmation> passed = new AtomicReference<>();

  /** The log up to {@code index} holds all writes that were committed before {@code askedNanos}. */
  private record Confirmation(long askedNanos, long index) {}

  public Freshness(ServedDatabase database) {
    this.database = database;
  }

  /**
   * Waits until this node satisfies the read's consistency level, and returns the minimum log index
   * that the read must see.
   */
  public long await(Request request, Execute execute) throws RefusedException {
    return await(request, execute, null);
  }

  /**
   * Waits until this node satisfies the read's consistency level, and returns the minimum log index
   * that the read must see. Need not wait for a slow write to tables that the queries do not read.
   *
   * @param queries all queries that will run on the snapshot, or null if they are not known yet
   */
  long await(Request request, Execute execute, Plan queries) throws RefusedException {
    database.replica().reading();
    long indexMin =
        switch (execute.consistency()) {
          case LINEARIZABLE -> awaitCommitted(request, queries);
          case BOUNDED ->
              isFreshWithin(execute.maxStalenessMillis()) ? 0 : awaitCommitted(request, queries);
          case SESSION -> awaitSeen(request, execute.appliedIndexMin());
          case LOCAL -> 0;
        };
    awaitReaderGap(request, queries != null && queries.loops() == Loops.NONE);
    return indexMin;
  }

  /**
   * Waits until a transaction may take its first snapshot, which must include all earlier commits.
   * Returns whether it had to wait.
   *
   * @param keepsSnapshot whether the transaction would keep the WAL from being reset
   */
  public boolean awaitSnapshot(Request request, BooleanSupplier keepsSnapshot)
      throws RefusedException {
    long before = database.replica().appliedIndex();
    boolean wasBehind = awaitCommitted(request) > before;
    if (database.replica().storage().readerGaps().isInGap() && keepsSnapshot.getAsBoolean()) {
      awaitReaderGap(request, false);
      return true;
    }
    return wasBehind;
  }

  /** Delays a new snapshot while the WAL is being reset. */
  private void awaitReaderGap(Request request, boolean isLookup) throws RefusedException {
    ReaderGaps gaps = database.replica().storage().readerGaps();
    if (!gaps.isInGap()) {
      return;
    }
    CompletableFuture<Void> end = gaps.end();
    request.await(
        isLookup ? end.completeOnTimeout(null, LOOKUP_DELAY_MILLIS, TimeUnit.MILLISECONDS) : end);
  }

  /**
   * Waits until every entry committed before this call is applied, and returns the applied index.
   */
  public long awaitCommitted(Request request) throws RefusedException {
    return awaitCommitted(request, null);
  }

  private long awaitCommitted(Request request, Plan queries) throws RefusedException {
    long askedNanos = System.nanoTime();
    ReadIndex read = new ReadIndex();
    database.readIndex(read);
    if (queries != null && !read.applied.isDone()) {
      StateVersion sufficient = awaitOrPass(request, read, queries);
      if (sufficient != null) {
        // The unapplied writes do not touch this read's tables, so stop waiting. Other tables may
        // still be out of date.
        read.withdraw.run();
        settlePassed();
        passed.compareAndSet(null, new Confirmation(askedNanos, read.index));
        return sufficient.index();
      }
    }
    LogFailure failure = request.await(read.applied);
    if (failure != null) {
      throw new RefusedException(database.failureOfRead(failure));
    }
    wasFreshAt(askedNanos);
    return database.replica().appliedIndex();
  }

  private void wasFreshAt(long nanos) {
    if (!everFresh || nanos - freshSinceNanos > 0) {
      freshSinceNanos = nanos;
      everFresh = true;
    }
  }

  private void settlePassed() {
    Confirmation confirmation = passed.get();
    if (confirmation != null && confirmation.index() <= database.replica().appliedIndex()) {
      wasFreshAt(confirmation.askedNanos());
      passed.compareAndSet(confirmation, null);
    }
  }

  /**
   * Waits until this node has applied the log up to the read index. If applying is slow, checks
   * whether the remaining entries affect the queries at all, and stops waiting if they do not.
   *
   * @return the database version on which the queries may already run; or null if there is no such
   *     shortcut, and the caller must wait for the read index
   */
  private StateVersion awaitOrPass(Request request, ReadIndex read, Plan queries) {
    BooleanSupplier wanted = () -> !read.applied.isDone();
    try {
      for (long millis = STALL_MILLIS; ; millis = Math.min(2 * millis, BACKOFF_MILLIS_MAX)) {
        StateVersion state = database.replica().version();
        UnappliedWrites writes = unapplied;
        if (writes != null
            && writes.state().equals(state)
            && read.withdraw != null
            && writes.leaveAlone(queries, read.index, wanted)) {
          return state;
        }
        if (request.await(read.applied, millis)) {
          return null;
        }
        noteIfStalled(state);
      }
    } catch (SQLException | ProtocolException e) {
      // Fall back to waiting. The error need not be thrown here, because it will recur when the log
      // entries are applied or the queries run.
      LOG.debug("a read waits, because the entries before it cannot be examined", e);
      return null;
    }
  }

  private synchronized void noteIfStalled(StateVersion state) {
    if (state.equals(database.replica().version())
        && (unapplied == null || !unapplied.state().equals(state))) {
      unapplied = new UnappliedWrites(state, database.analyzer(), database.log()::committedCommand);
    }
  }

  private boolean isFreshWithin(long millis) {
    settlePassed();
    return everFresh && System.nanoTime() - freshSinceNanos <= millis * 1_000_000;
  }

  /**
   * Waits until this node has applied the highest log index that the client's session has seen, and
   * returns that index. Fails after a timeout, so that the client can try another node.
   */
  private long awaitSeen(Request request, long index) throws RefusedException {
    if (database.replica().appliedIndex() < index) {
      Failure behind =
          Failures.unavailable(
              "node " + database.options().nodeId() + " is behind what this session has read");
      awaitApplied(
          request,
          index,
          new CompletableFuture<Failure>()
              .completeOnTimeout(behind, SESSION_WAIT_MILLIS, TimeUnit.MILLISECONDS));
    }
    return index;
  }

  /** Waits until an entry is applied, however long that takes. */
  public void awaitApplied(Request request, long index) throws RefusedException {
    awaitApplied(request, index, new CompletableFuture<>());
  }

  private void awaitApplied(Request request, long index, CompletableFuture<Failure> applied)
      throws RefusedException {
    Replica.Waiting waiting =
        database
            .replica()
            .whenApplied(
                index,
                failure ->
                    applied.complete(
                        failure == null ? null : Failures.of(failure, database.topology())));
    try {
      RefusedException.throwIfAny(request.await(applied));
    } finally {
      waiting.cancel();
    }
  }

  /** Receives the result of one read-index request. */
  private static final class ReadIndex implements ReplicatedLog.ReadIndexCompletion {
    /**
     * Completes with null once this node has applied the log up to the read index, or with the
     * failure if the read-index request fails.
     */
    final CompletableFuture<LogFailure> applied = new CompletableFuture<>();

    volatile long index;

    /**
     * Tells the log that this read no longer waits for {@code index} to be applied. Null until the
     * log has reported that index.
     */
    volatile Runnable withdraw;

    @Override
    public void found(long readIndex, Runnable withdrawRead) {
      index = readIndex;
      withdraw = withdrawRead;
    }

    @Override
    public void completed(long appliedIndex, LogFailure failure) {
      applied.complete(failure);
    }
  }
}
