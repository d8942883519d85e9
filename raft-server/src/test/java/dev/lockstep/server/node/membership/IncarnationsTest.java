package dev.lockstep.server.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.ClusterMember.Role;
import dev.lockstep.server.log.jraft.transport.Incarnation;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.TestNodes;
import dev.lockstep.server.node.directory.DataDirectory;
import dev.lockstep.server.node.directory.MembersFile;
import dev.lockstep.server.state.MemberList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class IncarnationsTest {
  @TempDir private Path path;
  private NodeConfig config;
  private DataDirectory directory;
  private Members members;
  private Incarnations incarnations;

  @BeforeEach
  void open() throws Exception {
    config = TestNodes.single(path);
    directory = DataDirectory.open(config);
    members = Members.load(config, directory);
    incarnations = new Incarnations(members);
  }

  @AfterEach
  void close() throws IOException {
    directory.close();
  }

  private MemberList list(long version, ClusterMember... rows) {
    return new MemberList(members.identity().clusterId(), version, List.of(rows));
  }

  private MemberList withThird(long version, String incarnation) {
    return list(version, members.own(Role.VOTER), third(incarnation));
  }

  private static ClusterMember third(String incarnation) {
    return new ClusterMember("n3", "127.0.0.1", 1, 2, Role.VOTER, incarnation);
  }

  private static String text(MemberList list) {
    return new MembersFile.Content(list, true).text();
  }

  @Test
  void onlyTheListedIncarnationCounts() {
    members.membersChanged(withThird(20, "new"));

    assertThat(incarnations.isFormer(new Incarnation("n3", "new", 0))).isFalse();
    assertThat(incarnations.isFormer(new Incarnation("n3", "old", 5))).isTrue();
    assertThat(incarnations.isFormer(new Incarnation("n3", "empty", 0))).isTrue();
    assertThat(incarnations.isFormer(new Incarnation("n4", "removed", 5))).isTrue();
  }

  @Test
  void memberThatLagsAcceptsThoseWhoHaveJoinedSince() {
    members.membersChanged(withThird(5, "old"));

    assertThat(incarnations.isFormer(new Incarnation("n3", "new", 20))).isFalse();
    assertThat(incarnations.isFormer(new Incarnation("n4", "added", 20))).isFalse();
  }

  @Test
  void foundersAndOlderVersionsCount() {
    assertThat(incarnations.isFormer(new Incarnation("n3", "any", 0))).isFalse();
    members.membersChanged(withThird(2, ""));
    assertThat(incarnations.isFormer(new Incarnation("n3", "any", 0))).isFalse();
    members.membersChanged(withThird(5, "known"));
    assertThat(incarnations.isFormer(new Incarnation("", "", 0))).isFalse();
  }

  @Test
  void formerMemberDoesNotPassForANewOneByKnowingANewerList() {
    members.membersChanged(withThird(5, "other"));
    assertThat(incarnations.own().listVersion()).isEqualTo(5);

    members.membersChanged(list(30, members.own(Role.VOTER).born("successor"), third("other")));

    assertThat(incarnations.own().listVersion()).isZero();
  }

  @Test
  void onlyASuccessorAtItsOwnAddressLetsARemovedCopyReturn() throws Exception {
    members.membersChanged(withThird(5, "other"));
    ClusterMember successor = members.own(Role.VOTER).born("successor");

    members.membersChanged(list(10, third("other")));
    assertThat(members.replacement()).isEmpty();
    members.membersChanged(list(20, successor.at("elsewhere", 3, 4), third("other")));
    assertThat(members.replacement()).isEmpty();
    members.membersChanged(list(30, successor, third("other")));

    assertThat(Members.load(config, directory).replacement())
        .hasValueSatisfying(why -> assertThat(why).contains("the data of a former member"));
  }

  @Test
  void leadersListIsRefusedUntilItIsOnDisk() throws Exception {
    Path obstacle = directory.membersOf(config.database()).resolveSibling("members.new");
    Files.createDirectories(obstacle.resolve("file"));
    String newer = text(withThird(20, "new"));

    assertThatThrownBy(() -> incarnations.storeMemberList(newer)).isInstanceOf(IOException.class);
    assertThatThrownBy(() -> incarnations.storeMemberList(newer)).isInstanceOf(IOException.class);
    Files.delete(obstacle.resolve("file"));
    Files.delete(obstacle);
    incarnations.storeMemberList(newer);
    incarnations.storeMemberList(text(withThird(5, "old")));

    assertThat(Members.load(config, directory).list()).isEqualTo(withThird(20, "new"));
  }
}
