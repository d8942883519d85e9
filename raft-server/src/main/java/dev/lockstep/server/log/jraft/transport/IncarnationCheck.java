package dev.lockstep.server.log.jraft.transport;

import java.io.IOException;

/**
 * Tells a member from a former one that had the same address. The former one has not stored what
 * its successor has acknowledged, so its answers must not count. Implementations are thread-safe,
 * and only {@link #storeMemberList} may block.
 */
public interface IncarnationCheck {
  /** Knows no members, and counts everybody. */
  IncarnationCheck ANYBODY = new IncarnationCheck() {};

  /** Returns what this member tells the peers that connect to it. */
  default Incarnation own() {
    return Incarnation.UNKNOWN;
  }

  /** Whether a peer is known to be no member any more. Called for each of its answers. */
  default boolean isFormer(Incarnation peer) {
    return false;
  }

  /** Returns the committed member list as text; empty if there is none. */
  default String memberList() {
    return "";
  }

  /**
   * Takes a leader's {@link #memberList}, unless this member has a newer one.
   *
   * @throws IOException unless this member's list is on disk
   */
  default void storeMemberList(String text) throws IOException {}
}
