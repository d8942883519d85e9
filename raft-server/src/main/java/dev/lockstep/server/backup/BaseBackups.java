package dev.lockstep.server.backup;

import dev.lockstep.protocol.History;
import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.backup.BackupManifest.Form;
import dev.lockstep.server.disk.DiskSpace;
import dev.lockstep.server.disk.PrivateFiles;
import dev.lockstep.server.state.MemberList;
import dev.lockstep.server.state.snapshot.InitialState;
import dev.lockstep.server.state.snapshot.StateCopy;
import dev.lockstep.server.store.ObjectStore;
import dev.lockstep.server.thread.DaemonThreads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes base backups (full copies of the database) to the archive on a background thread:
 * periodically, after a gap in the archived log, and after a change of SQLite version or history.
 * Also deletes expired backups and log entries. Thread-safe.
 */
final class BaseBackups implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BaseBackups.class);

  /** The interval between checks whether a base backup is due. */
  private static final long POLL_MILLIS = 1_000;

  /** How long the first base backup waits for an id. A cluster with old nodes draws none. */
  private static final int HISTORY_POLLS_MAX = 15;

  private static final long RETRY_MILLIS = 30_000;

  /** The longest interval between checks that the newest base backup still exists. */
  private static final long RECHECK_MILLIS = 600_000;

  /**
   * How long closing waits for the thread. Docker kills a node 10 s after asking it to stop, and a
   * hanging object store must not use up that time.
   */
  private static final long END_MILLIS_MAX = 3_000;

  private static final String UNFINISHED = "base.unfinished";
  private static final String READ = "base.read";

  private final Path directory;
  private final ObjectStore store;
  private final Origin origin;
  private final Replica replica;
  private final ArchiveOptions options;
  private final Thread thread;

  /** Index of the last command that was applied when the node was started. */
  private final long startIndex;

  /**
   * The indexes of log entries that an operator has told this node to skip. Emptied once a {@link
   * GapMarkers} file has been written for each index. Confined to the backup thread.
   */
  private Set<Long> skipped;

  // A new base backup is due if the newest one does not include this log index. This field and the
  // following fields are guarded by {@code this}.
  private long indexMin;
  private BackupManifest newest;
  private String failure = "";
  private boolean permitted;
  private boolean closed;
  private int pollsWithoutHistory;

  /** Identifies the source of the base backups in their manifests. */
  record Origin(
      String cluster, String database, String node, String sqliteVersion, String lockstepVersion) {}

  /**
   * Creates the backup task without starting its thread.
   *
   * @param directory the local directory in which backups are prepared
   * @param store the destination: either that same directory or this node's part of an object
   *     store. Closed when this object is closed
   */
  BaseBackups(
      Path directory, ObjectStore store, Origin origin, Replica replica, ArchiveOptions options) {
    this.directory = directory;
    this.store = store;
    this.origin = origin;
    this.replica = replica;
    this.options = options;
    this.startIndex = replica.appliedIndex();
    this.skipped = replica.skipsAhead();
    this.thread = DaemonThreads.create("lockstep-base-backup-" + origin.database(), this::run);
  }

  void start() {
    permit();
    startWithoutPermit();
  }

  /** Starts the thread, which only notes the backups that are owed until {@link #permit}. */
  void startWithoutPermit() {
    thread.start();
  }

  /** Allows base backups, because the destination is known to belong to this node's log. */
  synchronized void permit() {
    permitted = true;
    notifyAll();
  }

  /**
   * Requests a base backup at or after the given log index. Used after a gap in the archive,
   * because entries after a gap can be restored only from such a backup.
   */
  synchronized void require(long index) {
    indexMin = Math.max(indexMin, index);
    notifyAll();
  }

  /** Returns the manifest of the newest base backup, or null. */
  synchronized BackupManifest newest() {
    return newest;
  }

  /** Returns why the last base backup failed, or an empty string. */
  synchronized String failure() {
    return failure;
  }

  private void run() {
    boolean looked = false;
    long polledNanos = 0;
    boolean hasOld = false;
    while (!isClosed()) {
      long pauseMillis = POLL_MILLIS;
      try {
        if (looked && isLongAgo(polledNanos)) {
          looked = false;
          looked = isNewestThere();
          polledNanos = System.nanoTime();
        }
        if (!looked) {
          PrivateFiles.createDirectories(directory);
          StateCopy.remove(directory.resolve(UNFINISHED));
          markSkipped();
          List<BackupManifest> bases = bases(store.list(""));
          made(bases.isEmpty() ? null : bases.get(bases.size() - 1));
          require(GapMarkers.newest(directory));
          looked = true;
          polledNanos = System.nanoTime();
        }
        distrust();
        if (isDue()) {
          made(make());
          hasOld = true;
        }
        if (hasOld) {
          GapMarkers.removeUpTo(directory, newest().state().index());
          removeOld();
          hasOld = false;
        }
        failed("");
      } catch (IOException | SQLException | RuntimeException | OutOfMemoryError e) {
        if (!isClosed()) {
          LOG.error("no base backup could be made in {}", store, e);
        }
        failed(e.getMessage() == null ? e.toString() : e.getMessage());
        pauseMillis = RETRY_MILLIS;
      }
      pause(pauseMillis);
    }
    try {
      distrust();
    } catch (IOException e) {
      LOG.warn("the newest base backup in {} may be wrong, and is not replaced", store, e);
    }
  }

  /**
   * If this node's database is known to have wrong content, schedules a new base backup, because
   * the newest one may have the same wrong content. The new backup is made once the database has
   * been replaced. A {@link GapMarkers} file records that it is due, even across a crash.
   */
  private void distrust() throws IOException {
    if (!replica.isTrusted()) {
      BackupManifest base = newest();
      // The new backup must be later than all existing ones. Even if none is known, the store may
      // have some that have not been listed yet, so use the applied index in that case.
      GapMarkers.put(directory, (base == null ? replica.appliedIndex() : base.state().index()) + 1);
    }
  }

  /**
   * Requests a base backup after each log entry that an operator marked to be skipped. A restore
   * from an earlier backup would execute those entries.
   */
  private void markSkipped() throws IOException {
    for (long index : skipped) {
      GapMarkers.put(directory, index);
    }
    skipped = Set.of();
  }

  private boolean isLongAgo(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos)
        >= Math.min(options.everyMillis(), RECHECK_MILLIS);
  }

  /** Whether the newest base backup still exists. The store may have been emptied or replaced. */
  private boolean isNewestThere() throws IOException {
    BackupManifest base = newest();
    String name = base == null ? "" : ArchiveDirectory.baseName(base.state().index());
    return base == null || store.list(name).contains(name);
  }

  private synchronized boolean isDue() {
    return permitted
        && replica.isTrusted()
        && replica.appliedIndex() >= Math.max(1, indexMin)
        && !(newest == null && awaitsHistory())
        && (newest == null
            || newest.state().index() < indexMin
            || lacksHistory(newest)
            // Replace an outdated backup only if this node has applied new entries since it
            // started. A node that is no longer part of its cluster applies none. If it made a
            // backup, a restore would mistake its stale data for the newest state.
            || (replica.appliedIndex() > Math.max(startIndex, newest.state().index())
                && isOutdated(newest)));
  }

  /**
   * Whether the first base backup should wait, because the history of a new cluster is about to get
   * its id. A restore could not tell to which history a backup without one belongs.
   */
  private boolean awaitsHistory() {
    MemberList members = replica.members();
    return members.version() > 0
        && members.history().isEmpty()
        && History.of(members.clusterId()).id().isEmpty()
        && ++pollsWithoutHistory <= HISTORY_POLLS_MAX;
  }

  /** A restore learns from the manifests which history an archive has, and what that replaces. */
  private boolean lacksHistory(BackupManifest base) {
    Optional<History> recorded = replica.members().history();
    return recorded.isPresent()
        && !recorded.equals(base.history())
        && replica.appliedIndex() > base.state().index();
  }

  /**
   * Returns whether a base backup is too old or was made with another SQLite version. A restore
   * should not replay log entries across a SQLite upgrade.
   */
  private boolean isOutdated(BackupManifest base) {
    // Use the absolute age, so that a backup made while the clock was far ahead is also replaced.
    return Duration.between(base.time(), Instant.now()).abs().toMillis() >= options.everyMillis()
        || !base.sqliteVersion().equals(origin.sqliteVersion());
  }

  private BackupManifest make() throws IOException, SQLException {
    Path unfinished = directory.resolve(UNFINISHED);
    StateCopy.remove(unfinished);
    DiskSpace.require(
        directory, replica.stateBytes() + EntryArchive.DISK_RESERVE_BYTES, "a base backup");
    try {
      Instant time = Instant.now();
      StateCopy copy = replica.snapshots().copyState(unfinished, () -> !isClosed());
      requireTrusted();
      Optional<History> history = InitialState.historyOf(copy.file());
      BackupManifest manifest =
          new BackupManifest(
              Form.STATE,
              origin.cluster(),
              origin.database(),
              origin.node(),
              copy.state(),
              time,
              Files.size(copy.file()),
              BackupManifest.sha256Of(copy.file()),
              origin.sqliteVersion(),
              origin.lockstepVersion(),
              Map.of(),
              history);
      Path written = unfinished.resolve("written");
      manifest.write(written);
      String name = ArchiveDirectory.baseName(copy.state().index());
      put(BackupManifest.nameFor(name), written, name, copy.file());
      LOG.info("base backup at index {}: {} in {}", copy.state().index(), name, store);
      return manifest;
    } finally {
      StateCopy.remove(unfinished);
    }
  }

  /** Uploads a base backup, retrying while the store is unavailable. */
  private void put(String manifestName, Path manifest, String name, Path file) throws IOException {
    while (true) {
      try {
        // Upload the manifest first, so that the presence of the database file implies a complete
        // backup.
        store.put(manifestName, manifest);
        store.put(name, file);
        return;
      } catch (IOException e) {
        if (isClosed() || !Files.exists(manifest) || !Files.exists(file)) {
          throw e;
        }
        if (failure().isEmpty()) {
          LOG.warn("the base backup {} waits for {}", name, store, e);
        }
        failed(e.getMessage());
        awaitRetry();
      }
    }
  }

  /**
   * Waits before retrying the upload of a base backup. Throws to abandon the upload if the node
   * runs out of disk space, or if its database turns out to be incorrect.
   */
  private void awaitRetry() throws IOException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS);
    while (!isClosed() && System.nanoTime() - end < 0) {
      if (!replica.hasRoom()) {
        throw new IOException(
            "there is no room on the node's disk for a base backup that waits for " + store);
      }
      requireTrusted();
      pause(POLL_MILLIS);
    }
  }

  private void requireTrusted() throws IOException {
    if (!replica.isTrusted()) {
      throw new IOException("the state was found to be wrong");
    }
  }

  /** Reads the manifests of the complete base backups, oldest first. */
  private List<BackupManifest> bases(List<String> names) throws IOException {
    Path read = directory.resolve(READ);
    List<BackupManifest> bases = new ArrayList<>();
    try {
      for (String name : names) {
        String manifest = BackupManifest.nameFor(name);
        if (ArchiveDirectory.isBase(name) && names.contains(manifest)) {
          store.get(manifest, read);
          try {
            BackupManifest found = BackupManifest.read(read);
            ArchiveDirectory.checkIndex(name, found);
            bases.add(found);
          } catch (BackupException e) {
            // A damaged backup must not prevent new ones.
            LOG.warn("{} in {} is damaged and ignored", name, store, e);
          }
        }
      }
    } finally {
      Files.deleteIfExists(read);
    }
    return bases;
  }

  /** Deletes expired base backups, and the entries before the oldest remaining one. */
  private void removeOld() throws IOException {
    List<String> names = store.list("");
    List<BackupManifest> bases = bases(names);
    if (bases.isEmpty()) {
      throw new IOException("the base backup that was just made is not in " + store);
    }
    int removed = tooOld(bases.stream().map(BackupManifest::time).toList(), Instant.now(), options);
    long oldest = bases.get(removed).state().index();
    String oldestName = ArchiveDirectory.baseName(oldest);
    // Delete the base backups before the oldest one to keep, including incomplete backups that have
    // only a database file or only a manifest. The names are sorted, so a database file is deleted
    // before its manifest.
    for (String name : names) {
      if ((ArchiveDirectory.isBase(name) || ArchiveDirectory.isManifest(name))
          && name.compareTo(oldestName) < 0) {
        store.remove(name);
      }
    }
    List<String> segments =
        names.stream().filter(name -> ArchiveSegment.previousOf(name) >= 0).toList();
    for (int i = 0; i + 1 < segments.size(); i++) {
      // Find the segment's last log index. If the file name does not include it, derive it from
      // where the next segment starts.
      long last = ArchiveSegment.lastOf(segments.get(i));
      if ((last < 0 ? ArchiveSegment.previousOf(segments.get(i + 1)) : last) <= oldest) {
        store.remove(segments.get(i));
      }
    }
  }

  /**
   * Returns how many of the oldest base backups may be deleted. A backup must meet two conditions:
   * at least {@code options.keep()} newer backups exist, and it is at least that many backup
   * intervals old. The second condition keeps unscheduled backups, which follow gaps in the
   * archive, from pushing out the regular ones. A backup dated in the future counts as being as old
   * as the next backup.
   */
  static int tooOld(List<Instant> times, Instant now, ArchiveOptions options) {
    int count = 0;
    while (times.size() - count > options.keep()
        && ageMillis(times.subList(count, times.size()), now) / options.keep()
            >= options.everyMillis()) {
      count++;
    }
    return count;
  }

  /**
   * Returns the age in milliseconds of the first element of {@code times} that is not in the
   * future, or 0 if there is no such element.
   */
  private static long ageMillis(List<Instant> times, Instant now) {
    return times.stream()
        .filter(time -> !time.isAfter(now))
        .findFirst()
        .map(time -> Duration.between(time, now).toMillis())
        .orElse(0L);
  }

  private synchronized void made(BackupManifest manifest) {
    newest = manifest;
  }

  /** Records the current error message. An empty string clears the error. */
  private synchronized void failed(String why) {
    failure = why;
  }

  private synchronized boolean isClosed() {
    return closed;
  }

  private synchronized void pause(long millis) {
    try {
      if (!closed) {
        TimeUnit.MILLISECONDS.timedWait(this, millis);
      }
    } catch (InterruptedException e) {
      // This thread is interrupted only at JVM shutdown.
      closed = true;
    }
  }

  /** Aborts a running backup, and stops the thread. */
  @Override
  public void close() throws InterruptedException {
    synchronized (this) {
      closed = true;
      notifyAll();
    }
    store.close();
    thread.join(END_MILLIS_MAX);
  }
}
