package dev.lockstep.server.backup;

import dev.lockstep.protocol.History;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What one node has archived of one history. A node's directory holds several of these if the node
 * has gone on alone after the loss of a majority.
 *
 * @param bases the base backups, the oldest first; never empty
 * @param indexMax the last entry that may belong to this history
 * @param heartbeat the directory's heartbeat, if this is its last history
 * @param abandoned when the node left the directory, if this is its last history
 */
record NodeArchive(
    Path directory,
    List<BackupFile> bases,
    long indexMax,
    Optional<ArchiveMark> heartbeat,
    Optional<Instant> abandoned) {
  private static final Logger LOG = LoggerFactory.getLogger(NodeArchive.class);

  /** Divides a directory's base backups, the oldest first, by history. */
  static List<NodeArchive> in(Path directory, List<BackupFile> bases) throws IOException {
    List<NodeArchive> archives = new ArrayList<>();
    int from = 0;
    for (int i = 1; i < bases.size(); i++) {
      History next = historyOf(bases.get(i)).orElse(null);
      if (next != null && begins(next, bases.get(i - 1))) {
        long last = lastIndexBefore(next, bases.subList(i, bases.size()));
        archives.add(
            new NodeArchive(
                directory, bases.subList(from, i), last, Optional.empty(), Optional.empty()));
        from = i;
      }
    }
    if (!bases.isEmpty()) {
      archives.add(
          new NodeArchive(
              directory,
              bases.subList(from, bases.size()),
              Long.MAX_VALUE,
              heartbeatIn(directory),
              ArchiveMark.read(directory, ArchiveMark.ABANDONED).map(ArchiveMark::time)));
    }
    return archives;
  }

  /** A damaged heartbeat proves nothing, but must not prevent a restore. */
  private static Optional<ArchiveMark> heartbeatIn(Path directory) throws IOException {
    try {
      return ArchiveMark.read(directory, ArchiveMark.HEARTBEAT);
    } catch (BackupException e) {
      LOG.warn("passed over: {}", e.getMessage());
      return Optional.empty();
    }
  }

  /** Returns the last time at which the node is known to have archived this history here. */
  Instant lastSeen() {
    Instant base = newest().time();
    Instant last = heartbeat.map(ArchiveMark::time).filter(base::isBefore).orElse(base);
    // A clock may have been set back together with the disk.
    return abandoned.map(left -> left.minusMillis(1)).filter(last::isAfter).orElse(last);
  }

  /** Returns where a history has left its ancestor. Its very first backup may not know yet. */
  private static long lastIndexBefore(History history, List<BackupFile> bases) {
    return bases.stream()
        .flatMap(base -> historyOf(base).stream())
        .filter(history::mayBe)
        .flatMap(recorded -> recorded.ancestors().stream())
        .map(History.Ancestor::lastIndex)
        .findFirst()
        .filter(index -> index > 0)
        .orElse(Long.MAX_VALUE);
  }

  /** Whether a history began after a base backup. An upgrade only gives the old one an id. */
  private static boolean begins(History history, BackupFile before) {
    return historyOf(before)
        .map(earlier -> !earlier.id().equals(history.id()))
        .orElse(
            history.beginning() == History.Beginning.RECOVERED
                && history.beganMillis() > before.manifest().time().toEpochMilli());
  }

  /** Returns a backup's history, unless it is from before the history had an id. */
  static Optional<History> historyOf(BackupFile base) {
    return base.manifest().history().filter(history -> !history.id().isEmpty());
  }

  BackupManifest oldest() {
    return bases.get(0).manifest();
  }

  BackupManifest newest() {
    return bases.get(bases.size() - 1).manifest();
  }

  /** Returns the history's id, or an empty string if no base backup has recorded it. */
  String id() {
    return historyOf(bases.get(bases.size() - 1)).map(History::id).orElse("");
  }

  /** Returns how far the archive goes. */
  ArchiveDirectory.End end(FileFetcher fetcher) throws IOException {
    ArchiveDirectory.End entries = ArchiveDirectory.endOf(directory, indexMax, fetcher);
    return new ArchiveDirectory.End(
        Math.max(entries.index(), newest().state().index()),
        Math.max(entries.clockMillis(), newest().time().toEpochMilli()));
  }
}
