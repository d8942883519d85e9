package dev.lockstep.server.log.jraft.transport;

/**
 * Distinguishes this cluster's members from the members of an earlier cluster with the same name
 * and addresses. An old member could win an election with its longer log, and destroy the new
 * cluster. Each member therefore sends its lineage, a string that identifies its cluster, to
 * connecting peers, which disconnect on a mismatch. Implementations must be thread-safe and must
 * not block.
 */
public interface ClusterIdentityCheck {
  /** Accepts every peer, and sends no cluster identity. */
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

  /**
   * Returns this member's lineage: a string of at most 1,000 characters that identifies its
   * cluster. Empty if unknown.
   */
  String own();

  /**
   * Whether a peer may belong to this cluster.
   *
   * @param other the peer's result of {@link #own}; empty if unknown or if the peer's version does
   *     not send it
   */
  boolean mayInclude(String other);
}
