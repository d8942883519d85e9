package dev.lockstep.server.backup;

import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.backup.BackupManifest.Form;
import dev.lockstep.server.disk.DiskSpace;
import dev.lockstep.server.disk.PrivateFiles;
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
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the state into the archive now and then, after each gap in its entries, and when the node
 * has another SQLite, on a thread of its own; removes what is older than the copies that are kept.
 * Safe for use by several threads.
 */
final class BaseBackups implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BaseBackups.class);

  /** How often it looks whether one is due. */
  private static final long LOOK_MILLIS = 1_000;

  private static final long RETRY_MILLIS = 30_000;

  /** How often it looks, at least, whether the newest one is still there. */
  private static final long LOOK_AGAIN_MILLIS = 600_000;

  /** Docker kills a node 10 s after it was told to end; a store that hangs must not use them up. */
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

  /** Entries that an operator has this node skip, until they are marked. Of the one thread. */
  private Set<Long> skipped;

  // All below is guarded by this object.
  private long indexMin;
  private BackupManifest newest;
  private String failure = "";
  private boolean closed;

  /** Where the copies come from, for their manifests. */
  record Origin(
      String cluster, String database, String node, String sqliteVersion, String lockstepVersion) {}

  /**
   * @param directory where copies are made
   * @param store where they are kept: the same directory, or the node's own part of an archive;
   *     closed with this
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
    thread.start();
  }

  /** Has one made that holds this entry: those after it would be of no use otherwise. */
  synchronized void require(long index) {
    indexMin = Math.max(indexMin, index);
    notifyAll();
  }

  /** The newest one, or null. */
  synchronized BackupManifest newest() {
    return newest;
  }

  /** Why the last one could not be made; empty if it was. */
  synchronized String failure() {
    return failure;
  }

  private void run() {
    boolean looked = false;
    long lookedNanos = 0;
    boolean hasOld = false;
    while (!isClosed()) {
      long pauseMillis = LOOK_MILLIS;
      try {
        if (looked && isLongAgo(lookedNanos)) {
          looked = false;
          looked = isNewestThere();
          lookedNanos = System.nanoTime();
        }
        if (!looked) {
          PrivateFiles.createDirectories(directory);
          StateCopy.remove(directory.resolve(UNFINISHED));
          markSkipped();
          List<BackupManifest> bases = bases(store.list(""));
          made(bases.isEmpty() ? null : bases.get(bases.size() - 1));
          require(GapMarkers.newest(directory));
          looked = true;
          lookedNanos = System.nanoTime();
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
   * A state that is found to be wrong may have been so when it was last copied: has another base
   * backup made as soon as the node has the right one, also if it is killed before.
   */
  private void distrust() throws IOException {
    if (!replica.isTrusted()) {
      BackupManifest base = newest();
      // Which ones there are is not known before the store has answered.
      GapMarkers.put(directory, (base == null ? replica.appliedIndex() : base.state().index()) + 1);
    }
  }

  /** A restore would run them: has another base backup made behind them, for it to begin there. */
  private void markSkipped() throws IOException {
    for (long index : skipped) {
      GapMarkers.put(directory, index);
    }
    skipped = Set.of();
  }

  private boolean isLongAgo(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos)
        >= Math.min(options.everyMillis(), LOOK_AGAIN_MILLIS);
  }

  /** The place may have been emptied, or be another one: entries alone are of no use there. */
  private boolean isNewestThere() throws IOException {
    BackupManifest base = newest();
    String name = base == null ? "" : ArchiveDirectory.baseName(base.state().index());
    return base == null || store.list(name).contains(name);
  }

  private synchronized boolean isDue() {
    return replica.isTrusted()
        && replica.appliedIndex() >= Math.max(1, indexMin)
        && (newest == null
            || newest.state().index() < indexMin
            // A node that is no member any more, or of a cluster that was given up, hears of
            // nothing new. A copy made by it now would be the newest of all, and a restore begin
            // there.
            || (replica.appliedIndex() > Math.max(startIndex, newest.state().index())
                && isOutdated(newest)));
  }

  /** Whether it is old, or of another SQLite: a restore should not replay across an upgrade. */
  private boolean isOutdated(BackupManifest base) {
    // The absolute value also replaces one that was made when the clock was far ahead.
    return Duration.between(base.time(), Instant.now()).abs().toMillis() >= options.everyMillis()
        || !base.sqliteVersion().equals(origin.sqliteVersion());
  }

  private BackupManifest make() throws IOException, SQLException {
    Path unfinished = directory.resolve(UNFINISHED);
    StateCopy.remove(unfinished);
    DiskSpace.require(
        directory, replica.stateBytes() + EntryArchive.ROOM_BYTES_LEFT, "a base backup");
    try {
      Instant time = Instant.now();
      StateCopy copy = replica.copyState(unfinished, () -> !isClosed());
      requireTrusted();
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
              origin.lockstepVersion());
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

  /** A store that is away for a while gets the same copy later. */
  private void put(String manifestName, Path manifest, String name, Path file) throws IOException {
    while (true) {
      try {
        // The manifest first: where the database file is, the backup is complete.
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

  /** Gives up a copy that waits if the node needs its room, or if it is of a wrong state. */
  private void awaitRetry() throws IOException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS);
    while (!isClosed() && System.nanoTime() - end < 0) {
      if (!replica.hasRoom()) {
        throw new IOException(
            "there is no room on the node's disk for a base backup that waits for " + store);
      }
      requireTrusted();
      pause(LOOK_MILLIS);
    }
  }

  private void requireTrusted() throws IOException {
    if (!replica.isTrusted()) {
      throw new IOException("the state was found to be wrong");
    }
  }

  /** What the complete base backups say of themselves, the oldest first. */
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
            // It must not keep others from being made.
            LOG.warn("{} in {} is damaged and ignored", name, store, e);
          }
        }
      }
    } finally {
      Files.deleteIfExists(read);
    }
    return bases;
  }

  /** Keeps the newest, and the entries since the oldest of them. */
  private void removeOld() throws IOException {
    List<String> names = store.list("");
    List<BackupManifest> bases = bases(names);
    if (bases.isEmpty()) {
      throw new IOException("the base backup that was just made is not in " + store);
    }
    int removed = tooOld(bases.stream().map(BackupManifest::time).toList(), Instant.now(), options);
    long oldest = bases.get(removed).state().index();
    String oldestName = ArchiveDirectory.baseName(oldest);
    // Each file before its manifest; also one that lacks the other.
    for (String name : names) {
      if ((ArchiveDirectory.isBase(name) || ArchiveDirectory.isManifest(name))
          && name.compareTo(oldestName) < 0) {
        store.remove(name);
      }
    }
    List<String> segments =
        names.stream().filter(name -> ArchiveSegment.previousOf(name) >= 0).toList();
    for (int i = 0; i + 1 < segments.size(); i++) {
      // One whose name does not say how far it goes ends where the next one begins.
      long last = ArchiveSegment.lastOf(segments.get(i));
      if ((last < 0 ? ArchiveSegment.previousOf(segments.get(i + 1)) : last) <= oldest) {
        store.remove(segments.get(i));
      }
    }
  }

  /**
   * How many of these base backups, the oldest first, need not be kept. Each gap has one made
   * beside the usual ones, which must not push out the others: what counts is their age, too. One
   * that was made when the clock was ahead is as old as the next one at least.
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

  /** Of the first. */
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

  /** Says why something does not work; the empty text if everything does. */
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
      // Nobody interrupts this thread but the JVM's end.
      closed = true;
    }
  }

  /** Gives up what is being made, and ends. */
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
