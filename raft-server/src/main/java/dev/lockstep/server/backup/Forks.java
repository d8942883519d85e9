package dev.lockstep.server.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Divides the archives of one history where its log was set back, as to a disk snapshot. The
 * history keeps its id then, but its old directories have writes that the database has lost.
 *
 * <p>A node that finds this marks its own directory. Other nodes may never return to do so. So the
 * mark also counts for every directory that has shown no sign of life since.
 */
final class Forks {
  /** Twice what the nodes' clocks may differ by. */
  private static final Duration CLOCK_ERROR = Duration.ofSeconds(60);

  private Forks() {}

  /**
   * The directories that recorded one log.
   *
   * @param since when that log had taken the place of an earlier one; empty for the first
   * @param abandoned when that log was found to be set back; empty for the present one
   */
  record Branch(List<NodeArchive> nodes, Optional<Instant> since, Optional<Instant> abandoned) {}

  /** Returns the branches, the oldest first. There is one if the log was never set back. */
  static List<Branch> divide(List<NodeArchive> nodes) {
    NavigableSet<Instant> forks = new TreeSet<>();
    for (NodeArchive node : nodes) {
      node.abandoned().ifPresent(forks::add);
      if (node.abandoned().isEmpty() && nodes.stream().anyMatch(other -> refutes(other, node))) {
        forks.add(node.lastSeen().plusMillis(1));
      }
    }
    TreeMap<Instant, List<NodeArchive>> byEnd = new TreeMap<>();
    for (NodeArchive node : nodes) {
      Instant end = Optional.ofNullable(forks.higher(node.lastSeen())).orElse(Instant.MAX);
      byEnd.computeIfAbsent(end, unused -> new ArrayList<>()).add(node);
    }
    List<Branch> branches = new ArrayList<>();
    byEnd.forEach((end, members) ->
        branches.add(
            new Branch(
                members,
                branches.isEmpty() ? Optional.empty() : Optional.of(since(members, forks)),
                Optional.of(end).filter(forks::contains))));
    return branches;
  }

  /**
   * Whether a heartbeat says that the log ended before entries which another directory had long
   * before. The only archiving node that is left may have stopped too early to notice a fork.
   */
  private static boolean refutes(NodeArchive witness, NodeArchive node) {
    long index =
        Math.max(
            node.newest().state().index(), node.heartbeat().map(ArchiveMark::index).orElse(0L));
    return witness
        .heartbeat()
        .filter(beat -> beat.index() < index)
        .filter(beat -> beat.time().isAfter(node.lastSeen().plus(CLOCK_ERROR)))
        .isPresent();
  }

  /** Each node dates the same fork anew, so the one before the first base backup counts. */
  private static Instant since(List<NodeArchive> nodes, NavigableSet<Instant> forks) {
    Instant begin =
        nodes.stream().map(node -> node.oldest().time()).min(Instant::compareTo).orElseThrow();
    return Optional.ofNullable(forks.floor(begin)).orElse(forks.first());
  }
}
