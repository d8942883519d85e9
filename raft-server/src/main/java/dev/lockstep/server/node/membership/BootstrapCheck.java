package dev.lockstep.server.node.membership;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.ClusterMember.Role;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Why members that found a cluster together may be unable to elect a leader, though a majority of
 * them runs: one that has no data has no vote for those who have. It cannot be told from one that
 * has lost its disk, and with it what only the one that is missing has too. So a person decides.
 */
final class BootstrapCheck {
  /** With a log that ends here nobody has written anything: then all vote for all. */
  private static final long BEGINNING = 1;

  private BootstrapCheck() {}

  /**
   * Looks at a cluster without a leader.
   *
   * @param members the list of the members
   * @param logs index of the last entry in the log of each member that answers, by its id
   * @return for whom the cluster waits, and what to do; empty if that is not what it lacks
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
    String fullest = withData.stream().max(Comparator.comparing(logs::get)).orElseThrow();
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
            + ". Only if that is lost for good, with what it alone had: stop all, on "
            + fullest
            + " run 'lockstep recover --data DIR --lose-what-the-others-had' and start it, then "
            + without
            + " with an empty data directory and --join");
  }
}
