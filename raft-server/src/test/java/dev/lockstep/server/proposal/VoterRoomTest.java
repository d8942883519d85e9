package dev.lockstep.server.proposal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.server.log.LogMembers;
import dev.lockstep.server.request.PeerStatus;
import dev.lockstep.server.state.MemberList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class VoterRoomTest {
  private enum Peer {
    ROOM,
    FULL,
    DEAD,
    SLOW,
    SLOW_DISK,
    /** Does not answer, and is leaving in a list that the leader has not applied. */
    LEAVING,
    /** Is leaving in that list, and Raft does not hear from it. */
    LEAVING_DEAD,
    /** Is listed as a voter, but died before Raft gave it a vote. */
    JOINER,
    /** Has applied that list, in which n1 is leaving. */
    AHEAD
  }

  @Test
  void fullLeaderHandsOverOnlyIfAMajorityHasRoom() {
    assertThat(of(Peer.ROOM, Peer.ROOM).successor()).contains("n2");
    assertThat(of(Peer.ROOM, Peer.ROOM, Peer.ROOM, Peer.FULL).successor()).contains("n3");
    for (VoterRoom voters :
        List.of(of(Peer.ROOM), of(Peer.ROOM, Peer.FULL), of(Peer.ROOM, Peer.DEAD))) {
      assertThat(voters.successor()).isEmpty();
      assertThat(voters.rulesOutSuccessor()).isTrue();
    }
  }

  @Test
  void voterWithASlowDiskIsNoSuccessorButMayStoreEntries() {
    assertThat(of(Peer.ROOM, Peer.SLOW_DISK).successor()).isEmpty();
    assertThat(of(Peer.ROOM, Peer.ROOM, Peer.ROOM, Peer.SLOW_DISK).successor()).contains("n3");
    assertThat(of(Peer.FULL, Peer.SLOW_DISK).blocksWrites()).isFalse();
  }

  @Test
  void leavingVoterCountsForTheMajorityWhileItVotes() {
    assertThat(of(Peer.LEAVING, Peer.AHEAD).successor()).contains("n2");
    assertThat(of(Peer.LEAVING_DEAD, Peer.AHEAD, Peer.ROOM).successor()).isEmpty();
    assertThat(of(Peer.LEAVING, Peer.AHEAD, Peer.ROOM).successor()).contains("n3");
    assertThat(of(Peer.LEAVING, Peer.ROOM, Peer.ROOM).successor()).isEmpty();
    assertThat(of(Peer.LEAVING, Peer.AHEAD, Peer.DEAD).successor()).isEmpty();
  }

  @Test
  void memberWithoutAVoteDoesNotRaiseTheMajority() {
    assertThat(of(Peer.ROOM, Peer.ROOM, Peer.JOINER).successor()).contains("n2");
    assertThat(of(Peer.ROOM, Peer.FULL, Peer.JOINER).blocksWrites()).isFalse();
  }

  @Test
  void slowAnswerDecidesNothing() {
    assertThat(of(Peer.ROOM, Peer.SLOW).successor()).isEmpty();
    assertThat(of(Peer.ROOM, Peer.SLOW).rulesOutSuccessor()).isFalse();
    assertThat(of(Peer.FULL, Peer.SLOW).blocksWrites()).isFalse();
    assertThat(VoterRoom.UNKNOWN.rulesOutSuccessor()).isFalse();
    assertThat(VoterRoom.UNKNOWN.blocksWrites()).isFalse();
  }

  @Test
  void writesAreBlockedIfAFullDiskCostsTheMajority() {
    assertThat(of(Peer.FULL, Peer.FULL).blocksWrites()).isTrue();
    assertThat(of(Peer.FULL, Peer.DEAD).blocksWrites()).isTrue();
    assertThat(of(Peer.FULL, Peer.ROOM).blocksWrites()).isFalse();
    assertThat(of(Peer.DEAD, Peer.DEAD).blocksWrites()).isFalse();
  }

  /** The leader is n0. Each further voter has applied more than the one before. */
  private static VoterRoom of(Peer... peers) {
    List<ClusterMember> members = new ArrayList<>();
    Map<String, PeerStatus> answers = new HashMap<>();
    Set<String> silent = new HashSet<>();
    Set<LogMembers.Address> voters = new HashSet<>();
    for (int i = 0; i <= peers.length; i++) {
      String id = "n" + i;
      members.add(new ClusterMember(id, id, 1, 1, ClusterMember.Role.VOTER, id));
      Peer peer = i == 0 ? Peer.SLOW : peers[i - 1];
      if (peer == Peer.JOINER) {
        continue;
      }
      voters.add(new LogMembers.Address(id, 1));
      if (peer == Peer.DEAD || peer == Peer.LEAVING_DEAD) {
        silent.add(id);
      } else if (peer != Peer.SLOW && peer != Peer.LEAVING) {
        String full = peer == Peer.FULL ? "0 MiB are free" : "";
        answers.put(
            id,
            PeerStatus.parse(
                Map.of(
                    "node",
                    id,
                    "cluster.id",
                    "c",
                    "applied.index",
                    "" + i,
                    "members.version",
                    peer == Peer.AHEAD ? "2" : "1",
                    "members.leaving",
                    "n1",
                    "disk.full",
                    full,
                    "disk.syncMillis",
                    peer == Peer.SLOW_DISK ? "1000" : "0")));
      }
    }
    return VoterRoom.of(
        "n0", new MemberList("c", 1, members), new LogMembers(voters, Set.of()), answers, silent);
  }
}
