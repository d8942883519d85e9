package dev.lockstep.server.backup;

import dev.lockstep.server.command.Command;
import dev.lockstep.server.state.AppliedState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Consumer;

/** Verifies a whole archive, and reports the time ranges that can be restored from it. */
public final class ArchiveSurvey {
  private ArchiveSurvey() {}

  /**
   * Verifies every file of the archive.
   *
   * @param fetcher downloads the archive's files on demand
   * @param progress receives a message for each base backup being read
   * @return one line per base backup, with the range that can be restored from that backup; and one
   *     per history if there are several
   * @throws BackupException if a file is damaged, or there is no base backup
   */
  public static String of(Path archive, FileFetcher fetcher, Consumer<String> progress)
      throws IOException {
    return of(archive, "", fetcher, progress);
  }

  /** Verifies the files of the database with this name, or all files if it is empty. */
  public static String of(
      Path archive, String database, FileFetcher fetcher, Consumer<String> progress)
      throws IOException {
    ArchivedDatabases databases = new ArchivedDatabases(archive, fetcher);
    List<Path> directories =
        database.isEmpty()
            ? ArchiveDirectory.nodes(archive)
            : databases.nodesOf(database).stream().map(NodeArchive::directory).distinct().toList();
    if (directories.isEmpty()) {
      throw new BackupException("there is no base backup in " + archive);
    }
    StringJoiner lines = new StringJoiner(System.lineSeparator());
    for (Path directory : directories) {
      List<BackupFile> bases = ArchiveDirectory.bases(directory);
      Optional<ArchiveMark> heartbeat = ArchiveMark.read(directory, ArchiveMark.HEARTBEAT);
      boolean named = !databases.furtherNames().isEmpty() && !bases.isEmpty();
      lines.add(
          directory + (named ? ", database " + bases.get(0).manifest().database() : "") + ":");
      for (int i = 0; i < bases.size(); i++) {
        BackupFile base = bases.get(i);
        progress.accept("reading " + base.file());
        fetcher.fetch(base.file());
        base.verify();
        fetcher.release(base.file());
        AppliedState state = base.manifest().state();
        long next =
            i + 1 < bases.size() ? bases.get(i + 1).manifest().state().index() : Long.MAX_VALUE;
        lines.add("  " + base.file().getFileName() + ": " + reach(directory, fetcher, state, next));
      }
      heartbeat.ifPresent(mark ->
          lines.add("  heartbeat: complete up to " + mark.time() + ", index " + mark.index()));
      ArchiveMark.read(directory, ArchiveMark.ABANDONED)
          .ifPresent(mark -> lines.add("  abandoned at " + mark.time() + ": the log was set back"));
    }
    List<ArchivedHistory> histories =
        database.isEmpty()
            ? databases.histories()
            : ArchivedHistory.of(databases.nodesOf(database), fetcher);
    if (histories.size() > 1) {
      lines.add("histories:" + HistoryChoice.list(histories, fetcher).stripTrailing());
    }
    return lines.toString();
  }

  /**
   * Describes, for the user, how far the database can be restored by replaying archived log entries
   * on top of one base backup. Looks no further than {@code next}, the log index of the next base
   * backup.
   */
  private static String reach(Path directory, FileFetcher fetcher, AppliedState base, long next)
      throws IOException {
    long clock = base.clockMillis();
    String end = "";
    long last;
    try (ArchivedEntries entries = ArchivedEntries.after(directory, base.index(), fetcher)) {
      try {
        ArchiveSegment.Entry entry = entries.next();
        while (entry != null && entries.last() < next) {
          clock = Command.decode(entry.entry().command()).clockAfter(clock);
          entry = entries.next();
        }
      } catch (MissingEntriesException e) {
        end = missingUpTo(e.lastMissing());
      }
      last = entries.last();
      if (end.isEmpty() && last < next && next < Long.MAX_VALUE) {
        end = missingUpTo(next);
      }
    }
    return "index " + base.index() + " to " + last + ", " + period(base.clockMillis(), clock) + end;
  }

  /** A database has no time until its first write. */
  private static String period(long firstMillis, long lastMillis) {
    if (lastMillis == 0) {
      return "before the first write";
    }
    return (firstMillis == 0 ? "the beginning" : Instant.ofEpochMilli(firstMillis))
        + " to "
        + Instant.ofEpochMilli(lastMillis);
  }

  private static String missingUpTo(long index) {
    return "; then entries are missing, up to " + index;
  }
}
