package dev.lockstep.server.node.membership;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.ClusterMember.Role;
import dev.lockstep.server.log.LogMembers;
import dev.lockstep.server.log.LogMembers.Address;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What the leader does next so that the log counts with those whom the cluster has agreed on. One
 * small step at a time, each found from what is there: whoever leads after a crash goes on,
 * whatever had been done.
 */
sealed interface MemberPlan {

  /** The log is to count with these. */
  record Change(LogMembers members) implements MemberPlan {}

  /** Another member is to lead, because this one does not belong to the cluster (any more). */
  record HandOver() implements MemberPlan {}

  /** These members have left: the list can do without them. */
  record Forget(List<ClusterMember> members) implements MemberPlan {}

  /**
   * Finds the next step.
   *
   * @param agreed the list of the members
   * @param present whom the log counts with
   * @param self where the leader is
   * @param isCaughtUp whether a member answers, and has nearly all entries
   * @return empty if there is nothing to do, or nothing that can be done now
   */
  static Optional<MemberPlan> next(
      List<ClusterMember> agreed,
      LogMembers present,
      Address self,
      Predicate<ClusterMember> isCaughtUp) {
    List<ClusterMember> leaving = withRole(agreed, Role.LEAVING);
    if (!leaving.isEmpty()) {
      return Optional.of(remove(leaving, present, self));
    }
    Set<Address> strangers = strangers(agreed, present);
    List<ClusterMember> waiting =
        withRole(agreed, Role.VOTER).stream()
            .filter(member -> !present.voters().contains(address(member)))
            .toList();
    if (strangers.contains(self)) {
      return Optional.of(new HandOver());
    }
    if (waiting.isEmpty() && !strangers.isEmpty()) {
      return Optional.of(new Change(present.without(strangers)));
    }
    for (ClusterMember member : agreed) {
      Address address = address(member);
      if (!present.contains(address) && !(member.role() == Role.VOTER && isCaughtUp.test(member))) {
        return Optional.of(new Change(present.withLearner(address)));
      }
    }
    // All at once: a cluster of one that grows to three should not be one of two in between.
    List<ClusterMember> ready = waiting.stream().filter(isCaughtUp).toList();
    if (ready.isEmpty()) {
      return Optional.empty();
    }
    Set<Address> addresses =
        ready.stream()
            .map(MemberPlan::address)
            .collect(Collectors.toCollection(LinkedHashSet::new));
    if (addresses.stream().anyMatch(present.learners()::contains)) {
      // Not at once: the engine would go on not counting what these members acknowledge.
      return Optional.of(new Change(present.without(addresses)));
    }
    // The last ones take with them whom nobody knows: their own former addresses, if they moved.
    LogMembers next = ready.size() == waiting.size() ? present.without(strangers) : present;
    for (Address address : addresses) {
      next = next.withVoter(address);
    }
    return Optional.of(new Change(next));
  }

  /** Whether the log counts with exactly those that the cluster has agreed on. */
  static boolean isSettled(List<ClusterMember> agreed, LogMembers present) {
    return agreed.stream()
            .allMatch(
                member ->
                    switch (member.role()) {
                      case VOTER -> present.voters().contains(address(member));
                      case LEARNER -> present.contains(address(member));
                      case LEAVING -> false;
                    })
        && strangers(agreed, present).isEmpty();
  }

  /**
   * Whether the log still counts with somebody else at a member's address: the member would have
   * the other one's vote without its data.
   *
   * @param agreed the list before the member is there
   */
  static boolean isAnothers(List<ClusterMember> agreed, LogMembers present, ClusterMember member) {
    Address address = address(member);
    if (!present.contains(address)) {
      return false;
    }
    Optional<ClusterMember> former =
        agreed.stream().filter(other -> other.id().equals(member.id())).findFirst();
    if (former.isEmpty() || address(former.get()).equals(address)) {
      return former.isEmpty();
    }
    // It may come back to where it was before the log has followed it, if nobody else is on the
    // way.
    return agreed.stream()
        .anyMatch(other -> !other.id().equals(member.id()) && !present.contains(address(other)));
  }

  private static MemberPlan remove(List<ClusterMember> leaving, LogMembers present, Address self) {
    Set<Address> addresses = new LinkedHashSet<>();
    leaving.forEach(member -> addresses.add(address(member)));
    if (addresses.stream().noneMatch(present::contains)) {
      return new Forget(leaving);
    }
    return addresses.contains(self) ? new HandOver() : new Change(present.without(addresses));
  }

  /** Addresses that the log counts with, and which are no member's. */
  private static Set<Address> strangers(List<ClusterMember> agreed, LogMembers present) {
    Set<Address> strangers = new LinkedHashSet<>(present.voters());
    strangers.addAll(present.learners());
    agreed.forEach(member -> strangers.remove(address(member)));
    return strangers;
  }

  private static List<ClusterMember> withRole(List<ClusterMember> agreed, Role role) {
    return agreed.stream().filter(member -> member.role() == role).toList();
  }

  static Address address(ClusterMember member) {
    return new Address(member.host(), member.raftPort());
  }
}
