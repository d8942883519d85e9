package dev.lockstep.server.node.repair;

import com.google.common.collect.Maps;
import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.ClusterMember.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The result of comparing hashes (digests) of the members' data at one log index. The majority is
 * taken to be right, and that of the voters before that of all members.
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
   * Compares this node's digests with the others'. A majority of all voters decides, however long
   * they have been members. Without one, those that have just joined count like learners.
   *
   * @param listed the committed list of members
   * @param yields whether a member has joined, was never compared, and need not be waited for
   * @see #of
   */
  static DivergenceVerdict judge(
      long index,
      String self,
      Map<String, String> heard,
      UnaryOperator<String> originOf,
      List<ClusterMember> listed,
      Predicate<String> yields,
      int members) {
    Set<String> all =
        listed.stream()
            .filter(member -> member.role() != Role.LEARNER)
            .map(ClusterMember::id)
            .collect(Collectors.toSet());
    DivergenceVerdict ofVoters =
        among(index, heard.get(self), Maps.filterKeys(heard, all::contains), originOf, all.size());
    return ofVoters.hasMajority()
        ? ofVoters
        : votersFirst(index, self, heard, originOf, voters(listed, yields), members);
  }

  private boolean hasMajority() {
    return kind == Kind.ALIKE || kind == Kind.DIVERGED;
  }

  /**
   * Compares this node's digests with the others'. A majority of the voters decides. The other
   * members count only if all voters have reported and have none, so they can settle the voters'
   * dispute, but never overrule or stop them.
   *
   * @param voters the ids of the members that count first
   * @see #of
   */
  static DivergenceVerdict votersFirst(
      long index,
      String self,
      Map<String, String> heard,
      UnaryOperator<String> originOf,
      Set<String> voters,
      int members) {
    String own = heard.get(self);
    DivergenceVerdict ofVoters =
        among(index, own, Maps.filterKeys(heard, voters::contains), originOf, voters.size());
    if (ofVoters.hasMajority()) {
      return ofVoters;
    }
    DivergenceVerdict ofAll = of(index, self, heard, originOf, members);
    return ofVoters.kind == Kind.OPEN && ofAll.kind == Kind.DIVERGED
        ? new DivergenceVerdict(Kind.OPEN, ofAll.reason, "")
        : ofAll;
  }

  /**
   * Returns the members that count first: the voters, without those that have joined and were never
   * compared. These have run the log again, while clients were answered by the others.
   *
   * @return empty if the list is
   */
  static Set<String> voters(List<ClusterMember> members, Predicate<String> isUncompared) {
    List<Predicate<ClusterMember>> choices =
        List.of(
            member -> member.role() == Role.VOTER && !isUncompared.test(member.id()),
            member -> member.role() == Role.LEAVING && !isUncompared.test(member.id()),
            member -> member.role() == Role.VOTER);
    return choices.stream()
        .map(choice ->
            members.stream().filter(choice).map(ClusterMember::id).collect(Collectors.toSet()))
        .filter(ids -> !ids.isEmpty())
        .findFirst()
        .orElse(Set.of());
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
    return among(index, heard.get(self), heard, originOf, members);
  }

  private static DivergenceVerdict among(
      long index,
      String own,
      Map<String, String> heard,
      UnaryOperator<String> originOf,
      int members) {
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
