package dev.lockstep.server.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.ClusterMember.Role;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.NodeConfig.Origin;
import dev.lockstep.server.node.directory.DataDirectory;
import dev.lockstep.server.state.MemberList;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MembersTest {
  private static final String CLUSTER_ID = "7d0c";

  @TempDir private Path path;

  private NodeConfig joining() {
    List<Member> members =
        List.of(
            new Member("n1", "127.0.0.1", 7101, 7001), new Member("n2", "127.0.0.1", 7102, 7002));
    return new NodeConfig("shops", "n2", members, path)
        .withOrigin(new Origin(CLUSTER_ID, true, false, false, List.of()));
  }

  private static ClusterMember voter(String id, int number, String incarnation) {
    return new ClusterMember(
        id, "127.0.0.1", 7100 + number, 7000 + number, Role.VOTER, incarnation);
  }

  @Test
  void listFromBeforeANodeJoinedDoesNotSayThatItWasRemoved() throws Exception {
    ClusterMember first = voter("n1", 1, "a");
    try (DataDirectory directory = DataDirectory.open(joining())) {
      Members members = Members.open(joining(), directory);

      members.membersChanged(new MemberList(CLUSTER_ID, 5, List.of(first)));

      assertThat(KnownCluster.stored(path)).isNotNull();
      assertThat(members.removal()).isEmpty();

      ClusterMember own = voter("n2", 2, members.identity().incarnation());
      members.membersChanged(new MemberList(CLUSTER_ID, 9, List.of(first, own)));
      assertThat(members.isKnown()).isTrue();

      members.membersChanged(new MemberList(CLUSTER_ID, 12, List.of(first)));
      assertThat(members.removal()).isPresent();
    }
  }

  /** It gets the log from its beginning, when nobody had noted its data yet. */
  @Test
  void founderThatHasLostItsDataIsNotTakenForOneThatWasRemoved() throws Exception {
    NodeConfig founding =
        joining().withOrigin(new Origin(CLUSTER_ID, false, false, false, List.of()));
    ClusterMember first = voter("n1", 1, "a");
    try (DataDirectory directory = DataDirectory.open(founding)) {
      Members members = Members.open(founding, directory);
      members.membersChanged(new MemberList(CLUSTER_ID, 2, List.of(first, voter("n2", 2, ""))));
      assertThat(members.loss()).isEmpty();

      members.membersChanged(new MemberList(CLUSTER_ID, 4, List.of(first, voter("n2", 2, "lost"))));

      assertThat(members.removal()).isEmpty();
      assertThat(members.loss())
          .hasValueSatisfying(why -> assertThat(why).contains("member remove n2"));
      assertThatThrownBy(() -> Members.open(founding, directory))
          .hasMessageContaining("what it had is not in");
    }
  }

  @Test
  void founderThatWasRemovedIsToldToJoin() throws Exception {
    NodeConfig founding =
        joining().withOrigin(new Origin(CLUSTER_ID, false, false, false, List.of()));
    try (DataDirectory directory = DataDirectory.open(founding)) {
      Members members = Members.open(founding, directory);

      members.membersChanged(new MemberList(CLUSTER_ID, 9, List.of(voter("n1", 1, "a"))));

      assertThat(members.loss()).hasValueSatisfying(why -> assertThat(why).contains("--join"));
    }
  }

  @Test
  void nodeWhoseVoteMayBeNeededForItsRemovalStarts() throws Exception {
    ClusterMember first = voter("n1", 1, "a");
    try (DataDirectory directory = DataDirectory.open(joining())) {
      Members members = Members.open(joining(), directory);
      ClusterMember own = voter("n2", 2, members.identity().incarnation());
      members.membersChanged(
          new MemberList(CLUSTER_ID, 9, List.of(first, own.withRole(Role.LEAVING))));

      assertThat(Members.open(joining(), directory).removal()).isPresent();

      members.membersChanged(new MemberList(CLUSTER_ID, 12, List.of(first)));
      assertThatThrownBy(() -> Members.open(joining(), directory))
          .hasMessageContaining("n2 was removed");
    }
  }
}
