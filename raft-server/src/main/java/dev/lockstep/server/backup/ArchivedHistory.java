package dev.lockstep.server.backup;

import dev.lockstep.protocol.History;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** One history of one database in an archive, as all nodes together have recorded it. */
public final class ArchivedHistory {
  private static final double MIB = 1 << 20;

  /** The node that began to archive first comes first. */
  private final List<NodeArchive> nodes = new ArrayList<>();

  /** The {@linkplain Forks branches} with the same id that this one has taken the place of. */
  private final List<ArchivedHistory> earlierBranches;

  private final Optional<Instant> since;
  private final Optional<Instant> abandoned;

  private ArchivedHistory(NodeArchive first) {
    this(new Forks.Branch(List.of(first), Optional.empty(), Optional.empty()), List.of());
  }

  private ArchivedHistory(Forks.Branch branch, List<ArchivedHistory> earlierBranches) {
    this.nodes.addAll(branch.nodes());
    this.earlierBranches = List.copyOf(earlierBranches);
    this.since = branch.since();
    this.abandoned = branch.abandoned();
  }

  /** Groups the nodes' archives by history, the oldest history first. */
  static List<ArchivedHistory> of(List<NodeArchive> archives, FileFetcher fetcher) {
    List<ArchivedHistory> histories = new ArrayList<>();
    for (NodeArchive archive :
        archives.stream().sorted(Comparator.comparing(each -> each.oldest().time())).toList()) {
      ArchivedHistory own = new ArchivedHistory(archive);
      // An archive without an id can be the link between two others.
      for (ArchivedHistory earlier : List.copyOf(histories)) {
        if (earlier.isSameAs(own, fetcher)) {
          earlier.nodes.addAll(own.nodes);
          histories.remove(own);
          own = earlier;
        }
      }
      if (!histories.contains(own)) {
        histories.add(own);
      }
    }
    return histories.stream().flatMap(history -> history.branches().stream()).toList();
  }

  private List<ArchivedHistory> branches() {
    List<ArchivedHistory> branches = new ArrayList<>();
    for (Forks.Branch branch : Forks.divide(nodes)) {
      branches.add(new ArchivedHistory(branch, branches));
    }
    return branches;
  }

  /** Versions up to 0.3.0 recorded no id. Only the entries that their archives share can tell. */
  private boolean isSameAs(ArchivedHistory other, FileFetcher fetcher) {
    if (!recordedId().isEmpty() && !other.recordedId().isEmpty()) {
      return recordedId().equals(other.recordedId());
    }
    return !sharesDirectoryWith(other)
        && nodes.stream()
            .anyMatch(mine ->
                other.nodes.stream()
                    .anyMatch(theirs ->
                        ArchiveDirectory.areOfOneLog(
                            mine.directory(), theirs.directory(), fetcher)));
  }

  private boolean sharesDirectoryWith(ArchivedHistory other) {
    return nodes.stream()
        .anyMatch(mine ->
            other.nodes.stream().anyMatch(node -> node.directory().equals(mine.directory())));
  }

  private String recordedId() {
    return nodes.stream().map(NodeArchive::id).filter(id -> !id.isEmpty()).findAny().orElse("");
  }

  /** Returns the id by which an operator names the history. */
  public String id() {
    return (abandoned.isEmpty() ? "" : "abandoned-" + (earlierBranches.size() + 1) + "-")
        + sharedId();
  }

  /** Whether the log was known at that time to have been set back, and to lack these writes. */
  boolean wasAbandonedAt(Instant time) {
    return abandoned.filter(found -> !found.isAfter(time)).isPresent();
  }

  /**
   * Returns the id that all branches of the history have. If none is recorded, the first
   * directory's name stands for it.
   */
  String sharedId() {
    return recordedId().isEmpty()
        ? nodes.get(0).directory().getFileName().toString()
        : recordedId();
  }

  public String database() {
    return nodes.get(0).newest().database();
  }

  List<NodeArchive> nodes() {
    return nodes;
  }

  private Stream<BackupFile> bases() {
    return nodes.stream().flatMap(node -> node.bases().stream());
  }

  /** Returns what its base backups up to a time say of the history. */
  private Stream<History> recordsUntil(Instant time) {
    return bases()
        .filter(base -> !base.manifest().time().isAfter(time))
        .map(NodeArchive::historyOf)
        .flatMap(Optional::stream);
  }

  /** Returns the time of the first base backup. */
  Instant begin() {
    return bases().map(base -> base.manifest().time()).min(Comparator.naturalOrder()).orElseThrow();
  }

  boolean existedAt(Instant time) {
    if (since.isPresent()) {
      return !since.get().isAfter(time);
    }
    return !begin().isAfter(time)
        || recordsUntil(Instant.MAX)
            .map(History::beganMillis)
            .anyMatch(began -> began > 0 && !Instant.ofEpochMilli(began).isAfter(time));
  }

  boolean canReach(PointInTime.Target target) {
    return bases().anyMatch(target::includes);
  }

  /** Whether this history had retired the other one at that time. */
  boolean replaces(ArchivedHistory other, Instant time) {
    if (this == other) {
      return false;
    } else if (earlierBranches.contains(other)) {
      return existedAt(time);
    }
    // A node's directory passes to another history only by a recovery.
    return (sharesDirectoryWith(other) && begin().isAfter(other.begin()))
        || recordsUntil(time)
            .anyMatch(own -> other.recordsUntil(Instant.MAX).anyMatch(own::replaces));
  }

  /** Returns a line by which an operator can recognise the history. */
  String describe(FileFetcher fetcher) throws IOException {
    long endMillis = 0;
    long index = 0;
    for (NodeArchive node : nodes) {
      ArchiveDirectory.End end = node.end(fetcher);
      endMillis = Math.max(endMillis, end.clockMillis());
      index = Math.max(index, end.index());
    }
    BackupManifest newest =
        bases()
            .map(BackupFile::manifest)
            .max(Comparator.comparing(BackupManifest::time))
            .orElseThrow();
    return String.format(
        Locale.ROOT,
        "%s  %s of cluster %s, %s to %s, up to index %d, last base backup %.2f MiB",
        id(),
        database(),
        newest.cluster(),
        begin().truncatedTo(ChronoUnit.SECONDS),
        Instant.ofEpochMilli(endMillis).truncatedTo(ChronoUnit.SECONDS),
        index,
        newest.bytes() / MIB);
  }
}
