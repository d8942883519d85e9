package dev.lockstep.server.node.repair;

import dev.lockstep.server.command.Digest;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;

/**
 * The range of log indexes in which a replica began to differ from the majority. {@code first}
 * equals {@code last} if the exact entry is known.
 */
record Divergence(Kind kind, long first, long last) {
  /** The way in which the replica differs from the majority. */
  enum Kind {
    /** The result of a command differs: its update counts, returned rows or error. */
    RESULTS,
    /** The stored rows differ, although all commands had the same results. */
    CONTENT
  }

  /**
   * Whether this node was the leader when it diverged, and so may have sent wrong results to
   * clients.
   */
  enum Led {
    YES,
    NO,
    UNKNOWN
  }

  /**
   * Returns a narrower index range, found by comparing two replicas' running digests of command
   * results. Once the digests differ at one index, they differ at all later indexes.
   */
  Divergence narrowed(NavigableMap<Long, Digest> own, NavigableMap<Long, Digest> other) {
    long from = first;
    for (Map.Entry<Long, Digest> entry : own.subMap(first - 1, true, last, true).entrySet()) {
      long index = entry.getKey();
      Digest theirs = other.get(index);
      if (entry.getValue().equals(theirs)) {
        // Skip to the next command. Any entries in between are internal to Raft and have no result.
        from = Math.min(commandAfter(index, own), commandAfter(index, other));
      } else if (theirs != null) {
        return new Divergence(kind, Math.min(from, index), index);
      }
    }
    return new Divergence(kind, Math.min(from, last), last);
  }

  private static long commandAfter(long index, NavigableMap<Long, Digest> digests) {
    Long next = digests.higherKey(index);
    return next == null ? index + 1 : next;
  }

  /** Returns the node status values that describe this divergence. */
  Map<String, String> values(Led led) {
    return Map.of(
        "divergence", inWords(led),
        "divergence.index", String.valueOf(first),
        "divergence.indexMax", String.valueOf(last),
        "divergence.leader", led.name().toLowerCase(Locale.ROOT));
  }

  String inWords(Led led) {
    String when = first == last ? "then" : "in that time";
    return "its "
        + kind.name().toLowerCase(Locale.ROOT)
        + " began to differ "
        + (first == last ? "at index " + first : "between index " + first + " and " + last)
        + switch (led) {
          case YES -> "; it was the leader " + when + ", so clients may have got wrong answers";
          case NO -> "; it was not the leader " + when;
          case UNKNOWN -> "; it is not known whether it was the leader " + when;
        };
  }
}
