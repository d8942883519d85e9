package dev.lockstep.server.transaction;

import dev.lockstep.server.lock.LockRequest;
import java.util.concurrent.CompletableFuture;

/**
 * Signals that a request or commit must wait for a lock and has had no effect. The caller should
 * wait for {@link #outcome}, pass it to {@link ActiveTransaction#waited}, and retry.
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
