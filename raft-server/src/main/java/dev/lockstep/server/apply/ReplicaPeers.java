package dev.lockstep.server.apply;

import dev.lockstep.protocol.ClusterMember;
import java.util.List;

/** What a replica needs from its node to settle an entry that it cannot apply. Thread-safe. */
public interface ReplicaPeers {
  boolean isSelf(ClusterMember member);

  /** Whether this node was added to a running cluster, and has other members to ask. */
  boolean hasJoined();

  /** Returns the reports of the other members that answer. Blocks for about a second at most. */
  List<VoidReport> ask();

  /** Returns a statement's text as a log or status may show it. */
  String withoutLiterals(String sql);

  /** Requests a snapshot, so that the log can drop old entries. Does not block. */
  void compactLog();
}
