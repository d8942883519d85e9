package dev.lockstep.server.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.ClusterMember.Role;
import dev.lockstep.server.log.LogMembers;
import dev.lockstep.server.log.LogMembers.Address;
import dev.lockstep.server.request.PeerStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class MemberPlanTest {
  private static final Address SELF = at(1);

  private static Address at(int port) {
    return new Address("db", port);
  }

  private static Set<Address> all(int... ports) {
    return IntStream.of(ports).mapToObj(MemberPlanTest::at).collect(Collectors.toSet());
  }

  private static ClusterMember member(int port, Role role) {
    return new ClusterMember("n" + port, "db", port, port + 100, role, "");
  }

  private static Optional<MemberPlan> next(LogMembers present, ClusterMember... agreed) {
    return MemberPlan.next(List.of(agreed), present, SELF, member -> true);
  }

  @Test
  void nothingIsDoneWhenTheLogCountsWithTheMembers() {
    LogMembers present = new LogMembers(all(1, 2), all(3));
    ClusterMember[] agreed = {
      member(1, Role.VOTER), member(2, Role.VOTER), member(3, Role.LEARNER)
    };

    assertThat(next(present, agreed)).isEmpty();
    assertThat(MemberPlan.isSettled(List.of(agreed), present)).isTrue();
  }

  @Test
  void memberWithAFullDiskGetsNoVote() {
    PeerStatus withRoom = PeerStatus.parse(Map.of("applied.index", "7", "disk.full", ""));
    PeerStatus full = PeerStatus.parse(Map.of("applied.index", "7", "disk.full", "1 MiB is free"));

    assertThat(MemberPlan.isFitToVote(withRoom, 7)).isTrue();
    assertThat(MemberPlan.isFitToVote(withRoom, 8)).isFalse();
    assertThat(MemberPlan.isFitToVote(full, 7)).isFalse();
  }

  @Test
  void memberThatHasNotCaughtUpOnlyLearns() {
    List<ClusterMember> agreed = List.of(member(1, Role.VOTER), member(2, Role.VOTER));
    LogMembers alone = new LogMembers(all(1), Set.of());

    assertThat(MemberPlan.next(agreed, alone, SELF, member -> member.raftPort() == 1))
        .contains(new MemberPlan.Change(new LogMembers(all(1), all(2))));
    assertThat(
            MemberPlan.next(
                agreed, new LogMembers(all(1), all(2)), SELF, member -> member.raftPort() == 1))
        .isEmpty();
    assertThat(MemberPlan.isSettled(agreed, new LogMembers(all(1), all(2)))).isFalse();
  }

  @Test
  void leaderThatIsRemovedHandsOverBeforeItGoes() {
    LogMembers present = new LogMembers(all(1, 2, 3), Set.of());

    assertThat(next(present, member(1, Role.LEAVING), member(2, Role.VOTER), member(3, Role.VOTER)))
        .contains(new MemberPlan.HandOver());
  }

  @Test
  void newAddressTakesThePlaceOfTheFormerOneInOneStep() {
    // n3 was at 3, and is at 4 now.
    LogMembers present = new LogMembers(all(1, 2, 3), Set.of());

    assertThat(next(present, member(1, Role.VOTER), member(2, Role.VOTER), member(4, Role.VOTER)))
        .contains(new MemberPlan.Change(new LogMembers(all(1, 2, 4), Set.of())));
  }

  @Test
  void addressThatTheLogStillCountsWithIsNoNewMembers() {
    // n3 was at 3, and is at 4 now, which the log does not know yet.
    LogMembers present = new LogMembers(all(1, 2, 3), Set.of());
    ClusterMember moved = memberAt("n3", 4);
    List<ClusterMember> agreed = List.of(member(1, Role.VOTER), member(2, Role.VOTER), moved);

    assertThat(MemberPlan.isAnothers(agreed, present, member(5, Role.VOTER))).isFalse();
    assertThat(MemberPlan.isAnothers(agreed, present, memberAt("n5", 3))).isTrue();
    assertThat(MemberPlan.isAnothers(agreed, present, memberAt("n2", 3))).isTrue();
    assertThat(MemberPlan.isAnothers(agreed, present, memberAt("n2", 2))).isFalse();
    assertThat(MemberPlan.isAnothers(agreed, present, memberAt("n3", 3))).isFalse();
  }

  private static ClusterMember memberAt(String id, int port) {
    return new ClusterMember(id, "db", port, port + 100, Role.VOTER, "");
  }

  /** From each list to each other one: whatever was begun before, it ends where it should. */
  @Test
  void stepsLeadFromAnyMembersToAnyOthers() {
    List<List<Role>> lists = new ArrayList<>();
    Role[] roles = {null, Role.VOTER, Role.LEARNER, Role.LEAVING};
    for (int code = 0; code < 64; code++) {
      List<Role> list = new ArrayList<>();
      Stream.of(code % 4, code / 4 % 4, code / 16).forEach(role -> list.add(roles[role]));
      lists.add(list);
    }
    int ways = 0;
    for (List<Role> from : lists) {
      for (List<Role> to : lists) {
        LogMembers present = new LogMembers(all(1), Set.of());
        List<ClusterMember> agreed = run(agreed(from), present);
        present = counted;
        run(agreed(to), present);
        assertThat(agreed).isNotEmpty();
        ways++;
      }
    }
    assertThat(ways).isEqualTo(64 * 64);
  }

  private LogMembers counted;

  /** Node 1 leads and stays; the others are as given. */
  private static List<ClusterMember> agreed(List<Role> others) {
    List<ClusterMember> agreed = new ArrayList<>(List.of(member(1, Role.VOTER)));
    for (int i = 0; i < others.size(); i++) {
      if (others.get(i) != null) {
        agreed.add(member(i + 2, others.get(i)));
      }
    }
    return agreed;
  }

  private List<ClusterMember> run(List<ClusterMember> wanted, LogMembers begin) {
    List<ClusterMember> agreed = wanted;
    LogMembers present = begin;
    for (int step = 0; step < 20; step++) {
      Optional<MemberPlan> plan = MemberPlan.next(agreed, present, SELF, member -> true);
      if (plan.isEmpty()) {
        assertThat(MemberPlan.isSettled(agreed, present)).as("%s, %s", agreed, present).isTrue();
        counted = present;
        return agreed;
      }
      if (plan.get() instanceof MemberPlan.Change change) {
        assertThat(change.members().voters()).contains(SELF);
        assertThat(change.members()).isNotEqualTo(present);
        present = change.members();
      } else if (plan.get() instanceof MemberPlan.Forget forget) {
        agreed = new ArrayList<>(agreed);
        agreed.removeAll(forget.members());
      } else {
        throw new AssertionError("the leader stays: " + plan);
      }
    }
    throw new AssertionError("no end from " + begin + " to " + wanted + ": " + present);
  }
}
