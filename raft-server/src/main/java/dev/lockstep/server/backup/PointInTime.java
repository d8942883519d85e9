package dev.lockstep.server.backup;

import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.SetClock;
import dev.lockstep.server.state.AppliedState;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.server.state.StateOptions;
import dev.lockstep.server.state.snapshot.StateCopy;
import dev.lockstep.sql.runtime.connection.Connections;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores a database to a point in time. Starts from a base backup, and replays the archived log
 * entries with the same code that a node uses.
 */
public final class PointInTime {
  private static final Logger LOG = LoggerFactory.getLogger(PointInTime.class);
  private static final int ENTRIES_TOGETHER_MAX = 1_000;
  private static final long BYTES_TOGETHER_MAX = 4L << 20;

  /**
   * The time between two consecutive log entries above which a restore suspects that the leader's
   * clock jumped ahead.
   */
  private static final long LEAP_MILLIS = 240_000;

  private final Path archive;
  private final FileFetcher fetcher;
  private final Target target;
  private final Verification verification;
  private final Progress progress;

  /** The highest log index of the history in any node's archive. Set by {@link #bases}. */
  private long farthest;

  /** The last entry of each node's directory that belongs to the history. Set by {@link #bases}. */
  private final Map<Path, Long> historyEnds = new HashMap<>();

  /** The heartbeats of the history's nodes. Set by {@link #bases}. */
  private final List<ArchiveMark> heartbeats = new ArrayList<>();

  /** The highest log index of a node that writes heartbeats; -1 if none does. */
  private long farthestWithHeartbeats = -1;

  private boolean existed;

  /**
   * The point to restore to.
   *
   * @param index the highest log index to apply
   * @param time the latest time to include, by the database's clock
   */
  public record Target(long index, Instant time) {
    /**
     * A target with no limit on log index or time, so that the restore applies all archived
     * entries.
     */
    public static final Target LATEST = new Target(Long.MAX_VALUE, Instant.MAX);

    public static Target index(long index) {
      return new Target(index, Instant.MAX);
    }

    public static Target time(Instant time) {
      return new Target(Long.MAX_VALUE, time);
    }

    boolean includes(BackupFile base) {
      AppliedState state = base.manifest().state();
      return includes(state.index(), state.clockMillis());
    }

    boolean includes(long entryIndex, long clockMillis) {
      return entryIndex <= index && !Instant.ofEpochMilli(clockMillis).isAfter(time);
    }
  }

  /** Receives progress reports. */
  public interface Progress {
    void applied(AppliedState state);

    /** Receives what the operator should know about how far the archive goes. */
    default void notice(String text) {}
  }

  /** Creates a restore that uses {@link Verification#STRICT}. */
  public PointInTime(Path archive, FileFetcher fetcher, Target target, Progress progress) {
    this(archive, fetcher, target, Verification.STRICT, progress);
  }

  /**
   * Creates a restore with the given level of verification.
   *
   * @param archive the archive's root directory, or one node's subdirectory
   * @param fetcher downloads the archive's files on demand
   */
  public PointInTime(
      Path archive,
      FileFetcher fetcher,
      Target target,
      Verification verification,
      Progress progress) {
    this.archive = archive;
    this.verification = verification;
    this.fetcher = fetcher;
    this.target = target;
    this.progress = progress;
  }

  /** Returns the {@linkplain #bases(ArchivedHistory) base backups} of the first database. */
  public List<BackupFile> bases() throws IOException {
    return bases(
        new ArchivedDatabases(archive, fetcher).named("", HistoryChoice.UNSPECIFIED, target));
  }

  /**
   * Returns the base backups from which the restore could start: for each node, its newest backup
   * at or before the target. The node whose archive reaches farthest comes first.
   *
   * @throws BackupException if there is none
   */
  public List<BackupFile> bases(ArchivedHistory history) throws IOException {
    Map<BackupFile, Long> ends = new LinkedHashMap<>();
    for (NodeArchive node : history.nodes()) {
      Optional<BackupFile> base =
          node.bases().stream().filter(target::includes).reduce((older, newer) -> newer);
      long end = node.end(fetcher).index();
      farthest = Math.max(farthest, end);
      if (node.heartbeat().isPresent()) {
        heartbeats.add(node.heartbeat().get());
        farthestWithHeartbeats = Math.max(farthestWithHeartbeats, end);
      }
      if (base.isPresent()) {
        ends.put(base.get(), end);
        historyEnds.put(node.directory(), node.indexMax());
      }
    }
    if (ends.isEmpty()) {
      throw tooEarly(history);
    }
    return ends.keySet().stream()
        .sorted(
            Comparator.comparing((BackupFile base) -> ends.get(base))
                .thenComparing(base -> base.manifest().time())
                .reversed())
        .toList();
  }

  /** Says that the database is known to have existed at the target, though not yet archived. */
  public void existedAtTarget() {
    existed = true;
  }

  /** Returns whether any of these base backups was made at or before the target time. */
  private boolean wasThere(List<BackupFile> bases) {
    return bases.stream().anyMatch(base -> !base.manifest().time().isAfter(target.time()));
  }

  private BackupException tooEarly(ArchivedHistory history) {
    AppliedState oldest =
        history.nodes().stream()
            .map(node -> node.oldest().state())
            .min(Comparator.comparing(AppliedState::index))
            .orElseThrow();
    return new BackupException(
        "the oldest base backup in "
            + archive
            + " is of index "
            + oldest.index()
            + ", "
            + Instant.ofEpochMilli(oldest.clockMillis()));
  }

  /**
   * Restores the database from the first node's archive that has all required files.
   *
   * @param bases the result of {@link #bases}
   * @param file the output file, which must not exist; a temporary directory is created beside it
   * @return the restored database's position in the log
   * @throws BackupException if files are damaged in every node's archive
   * @throws IOException if entries are missing, the replay fails its {@link Verification}, or the
   *     disk fails
   */
  public AppliedState run(List<BackupFile> bases, Path file) throws IOException {
    return firstSuccess(bases, base -> run(base, file));
  }

  /**
   * Fails where {@link #run} would, except that it runs no entry, and so sees no result.
   *
   * @return the position that the restored database would have
   */
  public AppliedState check(List<BackupFile> bases) throws IOException {
    return firstSuccess(bases, this::check);
  }

  private AppliedState check(BackupFile newest) throws IOException {
    BackupFile base = whole(newest);
    try {
      AppliedState state;
      try (Connection connection = Connections.unchanging(base.file())) {
        state = StateConnection.readApplied(connection);
      }
      fetcher.release(base.file());
      return replayFrom(base, new Replay.Dry(state));
    } catch (SQLException e) {
      throw new BackupException(base.file() + " cannot be read: " + e.getMessage(), e);
    }
  }

  private interface Attempt {
    AppliedState from(BackupFile base) throws IOException;
  }

  private static AppliedState firstSuccess(List<BackupFile> bases, Attempt attempt)
      throws IOException {
    IOException failure = null;
    for (BackupFile base : bases) {
      try {
        return attempt.from(base);
      } catch (BackupException | MissingEntriesException e) {
        if (!base.equals(bases.get(bases.size() - 1))) {
          LOG.warn("passed over: {}", e.getMessage());
        }
        if (failure == null) {
          failure = e;
        } else {
          failure.addSuppressed(e);
        }
      }
    }
    throw failure == null ? new BackupException("there is no base backup") : failure;
  }

  /**
   * Fetches and verifies the given base backup. If it is damaged, returns the newest intact backup
   * before it.
   */
  private BackupFile whole(BackupFile newest) throws IOException {
    List<BackupFile> bases =
        new ArrayList<>(ArchiveDirectory.bases(newest.file().getParent(), damage -> {}));
    bases.removeIf(base -> base.manifest().state().index() > newest.manifest().state().index());
    Collections.reverse(bases);
    BackupException first = null;
    for (BackupFile base : bases) {
      fetcher.fetch(base.file());
      try {
        base.verify();
        return base;
      } catch (BackupException e) {
        fetcher.release(base.file());
        LOG.warn("passed over: {}", e.getMessage());
        first = first == null ? e : first;
      }
    }
    throw first == null ? new BackupException("there is no " + newest.file()) : first;
  }

  private AppliedState run(BackupFile newest, Path file) throws IOException {
    BackupFile base = whole(newest);
    BackupManifest manifest = base.manifest();
    Path work = file.resolveSibling(file.getFileName() + ".replay");
    // A replica expects its database file in a numbered subdirectory, so put the backup in "1".
    Path states = work.resolve("state");
    Path first = Files.createDirectories(states.resolve("1"));
    try {
      Files.copy(base.file(), StateCopy.fileIn(first));
      fetcher.release(base.file());
      AppliedState state;
      Path result;
      try (Replica replica =
          Replica.open(new StateOptions(states, manifest.cluster(), manifest.database()))) {
        state = replayFrom(base, new Replay.OnReplica(replica));
        result = replica.currentFile();
      }
      // Open and close the database for writing, so that SQLite removes any leftover write-ahead
      // log (WAL) file.
      SqliteWriter.open(result).close();
      if (Files.exists(result.resolveSibling(result.getFileName() + "-wal"))) {
        throw new IOException("the state cannot be made: " + result + " is still in use");
      }
      Files.move(result, file);
      return state;
    } catch (SQLException e) {
      throw new IOException("the state cannot be made: " + e.getMessage(), e);
    } finally {
      StateCopy.remove(work);
    }
  }

  private AppliedState replayFrom(BackupFile base, Replay replay) throws IOException, SQLException {
    AppliedState expected = base.manifest().state();
    if (!replay.applied().equals(expected)) {
      throw new BackupException(
          base.file() + " holds " + replay.applied() + ", its manifest says " + expected);
    }
    Path directory = base.file().getParent();
    ReplayCheck check = new ReplayCheck(base, replay, verification);
    long leap = replay(directory, replay, check, 0);
    while (leap > 0) {
      long corrected = correctionAfter(directory, leap);
      leap = corrected > 0 ? replay(directory, replay, check, corrected) : 0;
    }
    check.finish();
    requireBegun(directory, replay.applied());
    return replay.applied();
  }

  /**
   * Throws if the time to restore to is earlier than the archive's first base backup. This check
   * covers only a database that has never been written, because such a database has no timestamp of
   * its own to compare with that time.
   */
  private void requireBegun(Path directory, AppliedState state) throws IOException {
    if (existed || state.clockMillis() > 0) {
      return;
    }
    List<BackupFile> bases = ArchiveDirectory.bases(directory, damage -> {});
    if (!bases.isEmpty() && !wasThere(bases)) {
      throw new BackupException(
          "the archive in "
              + directory
              + " begins at "
              + bases.get(0).manifest().time()
              + ", after "
              + target.time());
    }
  }

  /**
   * Finds the log entry that reset the database's clock after the clock had jumped into the future
   * at log index {@code leap}. Entries between the jump and the reset were written earlier than
   * their timestamps claim. If the restore includes the reset, it must therefore include those
   * entries too.
   *
   * @return the log index of the reset; 0 if there is no reset or it is after the target
   */
  private long correctionAfter(Path directory, long leap) {
    try (ArchivedEntries entries = ArchivedEntries.after(directory, leap, fetcher)) {
      for (ArchiveSegment.Entry next = entries.next(); next != null; next = entries.next()) {
        if (Command.decode(next.entry().command()) instanceof SetClock set) {
          return target.includes(next.index(), set.clockMillis()) ? next.index() : 0;
        }
      }
    } catch (IOException e) {
      LOG.warn("it is not known whether the clock was wrong at index {}", leap, e);
    }
    return 0;
  }

  /**
   * Applies archived log entries, up to the time or index that is being restored.
   *
   * @param beforeIndex entries up to this index are applied regardless of their timestamps
   * @return the index of the entry at which the replay stopped, if its timestamp is so far after
   *     the previous one that the leader's clock may have jumped ahead; otherwise 0
   */
  private long replay(Path directory, Replay replay, ReplayCheck check, long beforeIndex)
      throws IOException {
    long clock = replay.applied().clockMillis();
    long leap = 0;
    // List the base backups before reading the log entries, because a running node may still be
    // adding backups and entries to this archive.
    List<BackupFile> bases = ArchiveDirectory.bases(directory, damage -> {});
    try (ArchivedEntries entries =
        ArchivedEntries.after(directory, replay.applied().index(), fetcher)) {
      List<ArchiveSegment.Entry> together = new ArrayList<>();
      long bytes = 0;
      ArchiveSegment.Entry next = next(entries);
      long historyEnd = historyEnds.getOrDefault(directory, Long.MAX_VALUE);
      while (next != null && next.index() <= historyEnd) {
        long former = clock;
        clock = Command.decode(next.entry().command()).clockAfter(clock);
        if (next.index() > beforeIndex && !target.includes(next.index(), clock)) {
          leap = clock - former > LEAP_MILLIS ? next.index() : 0;
          break;
        }
        together.add(next);
        bytes += next.bytes();
        if (together.size() == ENTRIES_TOGETHER_MAX || bytes > BYTES_TOGETHER_MAX) {
          apply(replay, check, together);
          bytes = 0;
        }
        next = next(entries);
      }
      apply(replay, check, together);
      if (next == null && entries.last() < target.index()) {
        requireEnd(directory, bases, entries.last(), clock);
      } else if (next != null && next.index() > historyEnd) {
        requireEnd(directory, List.of(), historyEnd, clock);
      }
    }
    return leap;
  }

  /**
   * Returns the next entry, or null once the target index is reached. Later entries are not read,
   * because they may be missing or damaged.
   */
  private ArchiveSegment.Entry next(ArchivedEntries entries) throws IOException {
    return entries.last() < target.index() ? entries.next() : null;
  }

  /**
   * Throws if log entries that the restore needs are missing. Called when the archived entries run
   * out before the restore's target is reached.
   */
  private void requireEnd(Path directory, List<BackupFile> bases, long last, long clockMillis)
      throws IOException {
    Optional<Instant> heartbeat =
        heartbeats.stream()
            .filter(mark -> mark.index() <= last)
            .map(ArchiveMark::time)
            .max(Comparator.naturalOrder());
    if (heartbeat.filter(time -> !time.isBefore(target.time())).isPresent()) {
      return;
    }
    for (BackupFile base : bases) {
      long index = base.manifest().state().index();
      if (index > last) {
        throw new MissingEntriesException(base.file() + " begins after them", last, index);
      }
    }
    if (target.index() != Long.MAX_VALUE) {
      throw new BackupException("the archive in " + directory + " ends at index " + last);
    }
    if (farthest > last) {
      throw new MissingEntriesException(
          "in "
              + directory
              + ", where another node's goes farther (to do without them, give this directory as"
              + " --archive)",
          last,
          farthest);
    }
    long promised = heartbeats.stream().mapToLong(ArchiveMark::index).max().orElse(0);
    if (promised > last) {
      throw new MissingEntriesException("a heartbeat says that they were there", last, promised);
    }
    Instant lastWrite = Instant.ofEpochMilli(clockMillis);
    requireTime(last, heartbeat.filter(lastWrite::isBefore).orElse(lastWrite));
  }

  /**
   * Throws if the target is a time about which the archive knows nothing.
   *
   * @param reached the time up to which the archive, which ends at {@code last}, is complete
   */
  private void requireTime(long last, Instant reached) throws BackupException {
    // Versions up to 0.4.0 write no heartbeats, and one of their nodes may have gone on alone.
    boolean hasHeartbeats = farthestWithHeartbeats >= last;
    if (target.equals(Target.LATEST)) {
      if (hasHeartbeats) {
        progress.notice("the archive has every write up to " + reached);
      }
    } else if (reached.isBefore(target.time()) && hasHeartbeats) {
      throw new BackupException(
          ("the archive reaches only %s, so it may lack writes before %s. If the database runs, try"
                  + " again in some seconds; otherwise give --to-time %s, or no time")
              .formatted(reached, target.time(), reached));
    } else if (reached.isBefore(target.time())) {
      progress.notice(
          ("warning: the archive ends at %s, and has no heartbeats. Either nothing was written from"
                  + " then to %s, or the archive lacks it")
              .formatted(reached, target.time()));
    }
  }

  private void apply(Replay replay, ReplayCheck check, List<ArchiveSegment.Entry> entries)
      throws IOException {
    if (!entries.isEmpty()) {
      replay.apply(entries);
      check.applied(entries);
      entries.clear();
      progress.applied(replay.applied());
    }
  }
}
