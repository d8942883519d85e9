package dev.lockstep.server.apply;

/**
 * Signals that an optimization has failed while a log entry was applied. The caller must roll back
 * the SQLite transaction and apply its entries again; the second attempt omits the optimization.
 */
final class RetryBatch extends Exception {
  private static final long serialVersionUID = 1L;

  RetryBatch() {
    super("the batch must be applied again", null, false, false);
  }
}
