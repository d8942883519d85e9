package dev.lockstep.server.transaction;

import dev.lockstep.server.lock.LockRequest;
import java.util.concurrent.CompletableFuture;

/**
 * A step or commit has to wait for a lock; nothing was done. The caller waits for the request's
 * outcome, tells it to {@link ActiveTransaction#waited}, and tries the same again.
 */
public final class LockWaitException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient LockRequest request;

  LockWaitException(LockRequest request) {
    super("another transaction has a lock", null, false, false);
    this.request = request;
  }

  public CompletableFuture<LockRequest.Outcome> outcome() {
    return request.outcome();
  }
}
