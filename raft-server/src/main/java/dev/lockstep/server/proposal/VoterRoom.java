package dev.lockstep.server.proposal;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.server.log.LogMembers;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.request.NodeStatuses;
import dev.lockstep.server.request.PeerStatus;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.state.MemberList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Which of a leader's fellow voters can store entries. The voters are those of the Raft
 * configuration, which differs from the member list while a member joins or leaves.
 *
 * @param majority how many voters must store an entry
 * @param withRoom the statuses of those that serve, and have a working disk with room
 * @param full what the others with a full disk say about it, by node
 * @param leaving how many others are being removed: they still vote, but cannot lead
 * @param unknown how many others may store entries: they take part in Raft, but have not answered,
 *     or have a slow disk
 */
record VoterRoom(
    int majority, List<PeerStatus> withRoom, Map<String, String> full, int leaving, int unknown) {
  /** Before anybody was asked, or if this node does not lead. */
  static final VoterRoom UNKNOWN = new VoterRoom(1, List.of(), Map.of(), 0, 1);

  /** Asks the other nodes. Blocks. */
  static VoterRoom ask(ServedDatabase database, NodeStatuses others) {
    Map<String, PeerStatus> answers = others.ask();
    String node = database.options().nodeId();
    ReplicatedLog log = database.log();
    return log.members()
        .map(raft -> of(node, database.replica().members(), raft, answers, log.silentVoters()))
        .orElse(UNKNOWN);
  }

  /**
   * Sorts the voters other than {@code leader} by their answers.
   *
   * @param silent the voters that Raft does not hear from
   */
  static VoterRoom of(
      String leader,
      MemberList list,
      LogMembers raft,
      Map<String, PeerStatus> answers,
      Set<String> silent) {
    List<PeerStatus> withRoom = new ArrayList<>();
    Map<String, String> full = new TreeMap<>();
    int leaving = 0;
    int unknown = 0;
    for (ClusterMember member : list.members()) {
      String voter = member.id();
      if (voter.equals(leader)
          || !raft.voters().contains(new LogMembers.Address(member.host(), member.raftPort()))) {
        continue;
      }
      PeerStatus status = answers.getOrDefault(voter, PeerStatus.UNKNOWN);
      boolean hasAnswered = status.isFrom(voter, list.clusterId());
      String shortage = status.values().getOrDefault("disk.full", "");
      if (hasAnswered && !shortage.isEmpty()) {
        full.put(voter, shortage);
      } else if (isLeaving(member, list, answers)) {
        leaving += silent.contains(voter) ? 0 : 1;
      } else if (!hasAnswered) {
        unknown += silent.contains(voter) ? 0 : 1;
      } else if (status.fault().isEmpty() && status.hasSlowDisk()) {
        unknown++;
      } else if (status.fault().isEmpty()) {
        withRoom.add(status);
      }
    }
    return new VoterRoom(raft.voters().size() / 2 + 1, withRoom, full, leaving, unknown);
  }

  /**
   * Whether a member is being removed. The leader's list may lack the removal, because a leader
   * with a failed disk still commits entries, but cannot apply them.
   */
  private static boolean isLeaving(
      ClusterMember member, MemberList list, Map<String, PeerStatus> answers) {
    return member.role() == ClusterMember.Role.LEAVING
        || answers.values().stream()
            .filter(status -> status.belongsTo(list.clusterId()))
            .anyMatch(status -> status.knowsAsLeaving(member.id(), list.version()));
  }

  /** Returns the voter with room that has applied the most. */
  Optional<String> fittest() {
    return withRoom.stream()
        .max(Comparator.comparingLong(PeerStatus::appliedIndex))
        .map(PeerStatus::node);
  }

  /**
   * Returns who should replace a leader with a full or failed disk: nobody, unless a majority can
   * store entries.
   */
  Optional<String> successor() {
    return withRoom.size() + leaving >= majority ? fittest() : Optional.empty();
  }

  /** Whether it is certain that a leader with a full disk has no {@link #successor}. */
  boolean rulesOutSuccessor() {
    return withRoom.size() + leaving + unknown < majority;
  }

  /** Whether full disks keep even a leader with room from committing. */
  boolean blocksWrites() {
    return !full.isEmpty() && 1 + withRoom.size() + leaving + unknown < majority;
  }

  String describeFull() {
    return full.entrySet().stream()
        .map(voter -> "the disk of node " + voter.getKey() + " is full: " + voter.getValue())
        .collect(Collectors.joining("; "));
  }
}
