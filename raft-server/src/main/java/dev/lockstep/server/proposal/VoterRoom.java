package dev.lockstep.server.proposal;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.server.request.PeerStatus;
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
 * Which of a leader's fellow voters can store entries.
 *
 * @param majority how many voters must store an entry
 * @param withRoom the statuses of those that serve, and have a working disk with room
 * @param full what the others with a full disk say about it, by node
 * @param unknown how many others may store entries: they take part in Raft, but have not answered,
 *     or have a slow disk
 */
record VoterRoom(int majority, List<PeerStatus> withRoom, Map<String, String> full, int unknown) {
  /** Before anybody was asked. */
  static final VoterRoom UNKNOWN = new VoterRoom(1, List.of(), Map.of(), 1);

  /**
   * Sorts the voters other than {@code leader} by their answers.
   *
   * @param silent the voters that Raft does not hear from
   */
  static VoterRoom of(
      String leader, MemberList list, Map<String, PeerStatus> answers, Set<String> silent) {
    List<String> voters =
        list.members().stream()
            .filter(member -> member.role() == ClusterMember.Role.VOTER)
            .map(ClusterMember::id)
            .filter(voter -> voter.equals(leader) || !isLeaving(voter, list, answers))
            .toList();
    List<PeerStatus> withRoom = new ArrayList<>();
    Map<String, String> full = new TreeMap<>();
    int unknown = 0;
    for (String voter : voters) {
      if (voter.equals(leader)) {
        continue;
      }
      PeerStatus status = answers.getOrDefault(voter, PeerStatus.UNKNOWN);
      String shortage = status.values().getOrDefault("disk.full", "");
      if (!status.isFrom(voter, list.clusterId())) {
        unknown += silent.contains(voter) ? 0 : 1;
      } else if (!shortage.isEmpty()) {
        full.put(voter, shortage);
      } else if (status.fault().isEmpty() && status.hasSlowDisk()) {
        unknown++;
      } else if (status.fault().isEmpty()) {
        withRoom.add(status);
      }
    }
    return new VoterRoom(voters.size() / 2 + 1, withRoom, full, unknown);
  }

  /**
   * Whether the others have applied a removal that the leader's list lacks. A leader with a failed
   * disk still commits entries, but cannot apply them.
   */
  private static boolean isLeaving(String voter, MemberList list, Map<String, PeerStatus> answers) {
    return answers.values().stream()
        .filter(status -> status.belongsTo(list.clusterId()))
        .anyMatch(status -> status.knowsAsLeaving(voter, list.version()));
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
    return withRoom.size() >= majority ? fittest() : Optional.empty();
  }

  /** Whether it is certain that a leader with a full disk has no {@link #successor}. */
  boolean rulesOutSuccessor() {
    return withRoom.size() + unknown < majority;
  }

  /** Whether full disks keep even a leader with room from committing. */
  boolean blocksWrites() {
    return !full.isEmpty() && 1 + withRoom.size() + unknown < majority;
  }

  String describeFull() {
    return full.entrySet().stream()
        .map(voter -> "the disk of node " + voter.getKey() + " is full: " + voter.getValue())
        .collect(Collectors.joining("; "));
  }
}
