package dev.lockstep.server.apply;

/**
 * Signals that the Raft log was closed while the apply thread was waiting for disk space, memory or
 * other members. This does not count as a failure of the replica.
 */
final class ApplyAbandoned extends RuntimeException {
  private static final long serialVersionUID = 1L;

  ApplyAbandoned() {
    super(
        "the log closes while its entries wait for room, memory or other members",
        null,
        false,
        false);
  }
}
