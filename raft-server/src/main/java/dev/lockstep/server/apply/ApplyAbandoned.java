package dev.lockstep.server.apply;

/**
 * Signals that the Raft log was closed while the apply thread was waiting for disk space, memory or
 * other members, or had a long backlog. This does not count as a failure of the replica.
 */
final class ApplyAbandoned extends RuntimeException {
  private static final long serialVersionUID = 1L;

  ApplyAbandoned() {
    super(
        "the log closes before all entries are applied; the next start applies them",
        null,
        false,
        false);
  }
}
