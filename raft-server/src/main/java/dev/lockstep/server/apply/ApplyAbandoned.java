package dev.lockstep.server.apply;

/** The log was closed while the replica waited for what an entry needs; nothing is wrong. */
final class ApplyAbandoned extends RuntimeException {
  private static final long serialVersionUID = 1L;

  ApplyAbandoned() {
    super("the log closes while its entries wait for room or memory", null, false, false);
  }
}
