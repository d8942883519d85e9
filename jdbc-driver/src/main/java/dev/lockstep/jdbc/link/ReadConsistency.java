package dev.lockstep.jdbc.link;

import dev.lockstep.protocol.Consistency;

/** The values of the connection property {@code readConsistency}. */
public enum ReadConsistency {
  /** Reads see all acknowledged writes. */
  LINEARIZABLE(Consistency.LINEARIZABLE),
  /** Reads see everything that this connection has written or read. */
  SESSION(Consistency.SESSION),
  /**
   * Reads see everything that this process's connections to the same hosts have written or read.
   */
  PROCESS(Consistency.SESSION),
  /** Reads see a state that is no older than {@code maxStaleness}. */
  BOUNDED(Consistency.BOUNDED),
  /** Reads see whatever the serving node has applied so far. */
  LOCAL(Consistency.LOCAL);

  private final Consistency atNode;

  ReadConsistency(Consistency atNode) {
    this.atNode = atNode;
  }

  /** Returns the consistency level to request from the node. */
  public Consistency atNode() {
    return atNode;
  }
}
