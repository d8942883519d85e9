package dev.lockstep.server.query;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Waits until this node's state is as new as a request needs it. Safe for use by several threads.
 */
public final class Freshness {
  /** Time that a read waits for what its session has seen. */
  private static final long SESSION_WAIT_MILLIS = 2_000;

  private final ServedDatabase database;

  /** When a read index was asked for that this node has applied; the state is at least as new. */
  private volatile long freshSinceNanos;

  private volatile boolean everFresh;

  public Freshness(ServedDatabase database) {
    this.database = database;
  }

  /** Waits as the consistency of a read demands; returns the index that its state must have. */
  public long await(Request request, Execute execute) throws RefusedException {
    database.replica().reading();
    return switch (execute.consistency()) {
      case LINEARIZABLE -> awaitCommitted(request);
      case BOUNDED -> isFreshWithin(execute.maxStalenessMillis()) ? 0 : awaitCommitted(request);
      case SESSION -> awaitSeen(request, execute.appliedIndexMin());
      case LOCAL -> 0;
    };
  }

  /**
   * Waits until all is applied that was committed before the call; returns an index that has it.
   */
  public long awaitCommitted(Request request) throws RefusedException {
    long askedNanos = System.nanoTime();
    CompletableFuture<LogFailure> found = new CompletableFuture<>();
    database.readIndex((index, failure) -> found.complete(failure));
    LogFailure failure = request.await(found);
    if (failure != null) {
      throw new RefusedException(database.failureOfRead(failure));
    }
    if (!everFresh || askedNanos - freshSinceNanos > 0) {
      freshSinceNanos = askedNanos;
      everFresh = true;
    }
    return database.replica().appliedIndex();
  }

  private boolean isFreshWithin(long millis) {
    return everFresh && System.nanoTime() - freshSinceNanos <= millis * 1_000_000;
  }

  /** A node that lags far behind says so: the client may find elsewhere what it has seen. */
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
}
