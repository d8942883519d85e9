package dev.lockstep.server.node.repair;

import dev.lockstep.server.command.Digest;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;

/**
 * Where a replica began to differ from the majority: at an index from {@code first} to {@code
 * last}. The two are equal if the entry is known.
 */
record Divergence(Kind kind, long first, long last) {
  /** What differs. */
  enum Kind {
    /** The result of a command: counts, returned rows, or an error. */
    RESULTS,
    /** Stored rows, although all results were the same. */
    CONTENT
  }

  /** Whether this node was the leader, and so has answered clients from its own results. */
  enum Led {
    YES,
    NO,
    UNKNOWN
  }

  /**
   * Narrows the range by the running digests of results of two replicas. Once such digests differ,
   * all later ones do.
   */
  Divergence narrowed(NavigableMap<Long, Digest> own, NavigableMap<Long, Digest> other) {
    long from = first;
    for (Map.Entry<Long, Digest> entry : own.subMap(first - 1, true, last, true).entrySet()) {
      long index = entry.getKey();
      Digest theirs = other.get(index);
      if (entry.getValue().equals(theirs)) {
        // The indexes between two commands are the engine's, and have no result.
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

  /** For the node's status. */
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
