package dev.lockstep.server.log.jraft.transport;

/**
 * Distinguishes this cluster's members from those of an earlier cluster with the same name and
 * addresses. With its longer log, such a member could become leader and destroy the new cluster.
 * Each member sends its lineage to connecting peers, which disconnect on a mismatch.
 * Implementations must be thread-safe and must not block.
 */
public interface ClusterIdentityCheck {
  /** Accepts every peer, and sends no lineage. */
  ClusterIdentityCheck ANYBODY =
      new ClusterIdentityCheck() {
        @Override
        public String own() {
          return "";
        }

        @Override
        public boolean mayInclude(String other) {
          return true;
        }
      };

  /** Returns this member's lineage, of at most 1,000 characters; empty if unknown. */
  String own();

  /**
   * Whether a peer may belong to this cluster.
   *
   * @param other the peer's lineage; empty if unknown or if its version sends none
   */
  boolean mayInclude(String other);
}
