package dev.lockstep.server.node.membership;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.ClusterMember.Role;
import dev.lockstep.server.log.LogMembers;
import dev.lockstep.server.log.LogMembers.Address;
import dev.lockstep.server.request.PeerStatus;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The leader's next step in bringing the Raft configuration in line with the replicated member
 * list. Each step is derived from the current state, so a new leader can continue after a crash.
 */
sealed interface MemberPlan {

  /** Change the Raft configuration to these members. */
  record Change(LogMembers members) implements MemberPlan {}

  /**
   * Transfer leadership, because the current leader is being removed or is not in the member list.
   */
  record HandOver() implements MemberPlan {}

  /** Remove these members from the list, since they have left the Raft configuration. */
  record Forget(List<ClusterMember> members) implements MemberPlan {}

  /**
   * Finds the next step.
   *
   * @param agreed the replicated member list
   * @param present the current Raft configuration
   * @param self the leader's address
   * @param isCaughtUp whether a member responds and has nearly all entries
   * @return empty if nothing needs to be done, or can be done now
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
    Set<Address> unlisted = unlisted(agreed, present);
    List<ClusterMember> waiting =
        withRole(agreed, Role.VOTER).stream()
            .filter(member -> !present.voters().contains(address(member)))
            .toList();
    if (unlisted.contains(self)) {
      return Optional.of(new HandOver());
    }
    if (waiting.isEmpty() && !unlisted.isEmpty()) {
      return Optional.of(new Change(present.without(unlisted)));
    }
    for (ClusterMember member : agreed) {
      Address address = address(member);
      if (!present.contains(address) && !(member.role() == Role.VOTER && isCaughtUp.test(member))) {
        return Optional.of(new Change(present.withLearner(address)));
      }
    }
    // Give a vote to all members that have caught up in a single change. A cluster that grows from
    // one voter to three then skips the stage with two, in which losing either node would stop it.
    List<ClusterMember> ready = waiting.stream().filter(isCaughtUp).toList();
    if (ready.isEmpty()) {
      return Optional.empty();
    }
    Set<Address> addresses =
        ready.stream()
            .map(MemberPlan::address)
            .collect(Collectors.toCollection(LinkedHashSet::new));
    if (addresses.stream().anyMatch(present.learners()::contains)) {
      // SOFAJRaft ignores the acknowledgements of a learner (non-voting member) that was promoted
      // to voter directly. So remove the learners now, and add them as voters in a later change.
      return Optional.of(new Change(present.without(addresses)));
    }
    // If this change adds the last of the waiting voters, let it also remove obsolete addresses
    // from the Raft configuration. These are the addresses missing from the member list, such as a
    // moved member's old one.
    LogMembers next = ready.size() == waiting.size() ? present.without(unlisted) : present;
    for (Address address : addresses) {
      next = next.withVoter(address);
    }
    return Optional.of(new Change(next));
  }

  /**
   * Whether a member serves, has applied this index, and can store further entries. With a vote but
   * a full disk, it could block all writes, even the one that removes it.
   */
  static boolean isFitToVote(PeerStatus status, long index) {
    return status.fault().isEmpty()
        && status.values().getOrDefault("disk.full", "").isEmpty()
        && status.appliedIndex() >= index;
  }

  /** Whether the Raft configuration matches the replicated member list. */
  static boolean isSettled(List<ClusterMember> agreed, LogMembers present) {
    return agreed.stream()
            .allMatch(member ->
                switch (member.role()) {
                  case VOTER -> present.voters().contains(address(member));
                  case LEARNER -> present.contains(address(member));
                  case LEAVING -> false;
                })
        && unlisted(agreed, present).isEmpty();
  }

  /**
   * Whether the address that a joining or moving member asks for still belongs to another node in
   * the Raft configuration. That must be refused: Raft identifies nodes by address, so the member
   * would inherit the other node's vote without having its data.
   *
   * @param agreed the member list before the change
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
    // The member is moving to an address that is still in the Raft configuration. Assume that it is
    // returning to its own former address, unless another member is also joining or moving.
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

  /** Returns the addresses in the Raft configuration that are not in the member list. */
  private static Set<Address> unlisted(List<ClusterMember> agreed, LogMembers present) {
    Set<Address> unlisted = new LinkedHashSet<>(present.voters());
    unlisted.addAll(present.learners());
    agreed.forEach(member -> unlisted.remove(address(member)));
    return unlisted;
  }

  private static List<ClusterMember> withRole(List<ClusterMember> agreed, Role role) {
    return agreed.stream().filter(member -> member.role() == role).toList();
  }

  static Address address(ClusterMember member) {
    return new Address(member.host(), member.raftPort());
  }
}
