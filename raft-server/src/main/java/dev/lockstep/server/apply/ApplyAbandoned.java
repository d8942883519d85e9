package dev.lockstep.server.apply;

/** Signals that the log closed while applying waited for disk space or memory. Not a fault. */
final class ApplyAbandoned extends RuntimeException {
  private static final long serialVersionUID = 1L;

  ApplyAbandoned() {
    super("the log closes while its entries wait for room or memory", null, false, false);
  }
}
