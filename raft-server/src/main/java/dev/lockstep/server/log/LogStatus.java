package dev.lockstep.server.log;

/**
 * A member's view of the Raft state.
 *
 * @param role the member's current role
 * @param term the current term
 * @param leader the id of the term's leader, or an empty string if unknown
 */
public record LogStatus(Role role, long term, String leader) {
  /** A member's Raft role. */
  public enum Role {
    LEADER,
    FOLLOWER,
    CANDIDATE,
    /** The member has failed or is closed, and no longer takes part in elections or replication. */
    STOPPED
  }

  public boolean leads() {
    return role == Role.LEADER;
  }
}
