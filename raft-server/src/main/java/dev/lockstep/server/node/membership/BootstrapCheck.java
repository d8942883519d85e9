package dev.lockstep.server.node.membership;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.ClusterMember.Role;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Explains to the operator why a cluster cannot elect a leader although a majority is running. A
 * member with an empty log does not vote for members with data, because it might have lost its
 * disk. Some committed entries might then exist only on a member that is down. Only an operator can
 * decide to give up those entries.
 */
final class BootstrapCheck {
  /**
   * The index of a new cluster's first log entry, which holds no client data. A member with an
   * empty log normally refuses to vote for a candidate that has entries, but may vote for one that
   * has only this entry.
   */
  private static final long BEGINNING = 1;

  private BootstrapCheck() {}

  /**
   * Diagnoses a cluster without a leader.
   *
   * @param logs the last log index of each responding member, by id
   * @return a message that names the missing members and the remedy; empty if the cause is
   *     different
   */
  static Optional<String> obstacle(List<ClusterMember> members, Map<String, Long> logs) {
    List<String> voters =
        members.stream().filter(m -> m.role() == Role.VOTER).map(ClusterMember::id).toList();
    List<String> empty = voters.stream().filter(id -> logs.getOrDefault(id, -1L) == 0).toList();
    List<String> silent = voters.stream().filter(id -> !logs.containsKey(id)).toList();
    List<String> withData =
        voters.stream().filter(id -> logs.getOrDefault(id, 0L) > BEGINNING).toList();
    if (empty.isEmpty()
        || silent.isEmpty()
        || withData.isEmpty()
        || withData.size() > voters.size() / 2) {
      return Optional.empty();
    }
    String without = String.join(", ", empty);
    String missing = String.join(", ", silent);
    return Optional.of(
        "no leader can be elected without "
            + missing
            + ": "
            + without
            + " has no data yet and cannot vote for "
            + String.join(", ", withData)
            + "; start "
            + missing
            + ". Only if that is lost for good, see 'A majority is lost for good' in"
            + " OPERATIONS.md");
  }
}
