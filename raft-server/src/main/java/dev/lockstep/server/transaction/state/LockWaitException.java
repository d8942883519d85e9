package dev.lockstep.server.transaction.state;

import dev.lockstep.server.lock.LockRequest;
import dev.lockstep.server.transaction.ActiveTransaction;
import java.util.concurrent.CompletableFuture;

/**
 * Signals that a request or commit must wait for a lock and has had no effect. The caller should
 * wait for {@link #outcome}, pass it to {@link ActiveTransaction#waited}, and retry.
 */
public final class LockWaitException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient LockRequest request;
  private final int timeoutMillis;

  public LockWaitException(LockRequest request) {
    this(request, 0);
  }

  private LockWaitException(LockRequest request, int timeoutMillis) {
    super("another transaction has a lock", null, false, false);
    this.request = request;
    this.timeoutMillis = timeoutMillis;
  }

  public LockWaitException withTimeout(int millis) {
    return new LockWaitException(request, millis);
  }

  /** Returns the limit for all of the statement's lock waits together, or 0 if it sets none. */
  public int timeoutMillis() {
    return timeoutMillis;
  }

  public CompletableFuture<LockRequest.Outcome> outcome() {
    return request.outcome();
  }
}
