package dev.lockstep.server.node.repair;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The result of comparing hashes (digests) of the members' data at one log index. The majority is
 * taken to be right.
 *
 * @param digests the digests reported by the majority; empty if there is no majority
 */
record DivergenceVerdict(Kind kind, String reason, String digests) {
  enum Kind {
    /** This node matches the majority. */
    ALIKE,
    /** A majority agrees, and this node differs from it. */
    DIVERGED,
    /** All members have reported, and no majority agrees. */
    NO_MAJORITY,
    /** Undecided until more members report. */
    OPEN
  }

  /**
   * Compares this node's digests with the majority's digests at one checkpoint.
   *
   * @param self this node's id, which must be a key of {@code heard}
   * @param heard the reported digests, by member id
   * @param originOf gives each member's {@link StateOrigin}. If digests differ, members of one
   *     origin count once
   * @param members the total number of members
   */
  static DivergenceVerdict of(
      long index,
      String self,
      Map<String, String> heard,
      UnaryOperator<String> originOf,
      int members) {
    String own = heard.get(self);
    Map<String, List<String>> holders = new TreeMap<>();
    new TreeMap<>(heard)
        .forEach(
            (member, value) -> holders.computeIfAbsent(value, v -> new ArrayList<>()).add(member));
    int majority = members / 2 + 1;
    for (Map.Entry<String, List<String>> entry : holders.entrySet()) {
      long votes =
          holders.size() == 1
              ? heard.size()
              : entry.getValue().stream().map(originOf).distinct().count();
      if (votes >= majority) {
        return entry.getKey().equals(own)
            ? new DivergenceVerdict(Kind.ALIKE, "", own)
            : new DivergenceVerdict(
                Kind.DIVERGED,
                "this replica has diverged: its digests at index "
                    + index
                    + " are "
                    + own
                    + ", those of "
                    + String.join(", ", entry.getValue())
                    + " are "
                    + entry.getKey(),
                entry.getKey());
      }
    }
    String text = "no majority of the replicas is alike at index " + index + ": " + holders;
    for (String member : new TreeMap<>(heard).keySet()) {
      if (!originOf.apply(member).equals(member)) {
        text += "; " + StateOrigin.describe(member, originOf.apply(member));
      }
    }
    return new DivergenceVerdict(heard.size() == members ? Kind.NO_MAJORITY : Kind.OPEN, text, "");
  }
}
