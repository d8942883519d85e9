package dev.lockstep.server.log.jraft.transport;

/**
 * Tells the members of a cluster from those of a former one, which had the same name, members and
 * addresses: with its longer log such a member could lead the new cluster, and end it. Each member
 * says what it knows to whoever connects to it, who hangs up on a stranger. May be called by
 * several threads, and must not block.
 */
public interface ClusterIdentityCheck {
  /** Takes everybody for one of its own, and says nothing. */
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

  /** What this member knows of its cluster: 1,000 characters at most, none if it knows nothing. */
  String own();

  /**
   * @param other what another member says; the empty text if it knows nothing, or is of a version
   *     that does not say it
   */
  boolean mayInclude(String other);
}
