package dev.lockstep.server.health;

import java.util.Set;

/**
 * The nodes on which one database's majority depends.
 *
 * @param wanted the nodes that should vote
 * @param voters the nodes that vote now
 * @param current those of the voters that serve, have room, and have caught up with a leader
 * @param hasLeader whether any copy leads, or follows a leader
 */
public record Quorum(
    String database,
    Set<String> wanted,
    Set<String> voters,
    Set<String> current,
    boolean hasLeader) {
  public int majority() {
    return voters.size() / 2 + 1;
  }

  /** Returns how many more voters may fail before writes stop. */
  public int spare() {
    return Math.max(0, current.size() - majority());
  }

  /** Returns how many current voters there are besides this node. */
  public long currentWithout(String node) {
    return current.stream().filter(other -> !other.equals(node)).count();
  }

  /** Whether the node votes, and the other voters are no majority. */
  public boolean dependsOn(String node) {
    return voters.contains(node) && currentWithout(node) < majority();
  }

  /** Whether the database has fewer voters than it should, and this node is to fill the gap. */
  boolean lacks(String node) {
    return wanted.contains(node) && !voters.contains(node) && voters.size() < wanted.size();
  }
}
