package dev.lockstep.server.backup;

import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.thread.DaemonThreads;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides into which directory of the archive a node writes, and then writes its heartbeats. Has
 * its own thread, and is thread-safe.
 *
 * <p>Nothing is added to a directory before its {@link ArchiveEnd} has been compared with the log.
 * A directory of another log is marked as {@linkplain ArchiveMark#ABANDONED abandoned}, and the
 * node goes on to the next: {@code NODE}, {@code NODE.2} and so on. That mark is the only record of
 * the change, so a crash finds it done or not begun. It lies in the archive, because the node's own
 * disk may be set back again.
 */
final class ArchiveSupervisor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ArchiveSupervisor.class);

  private static final long POLL_MILLIS = 1_000;
  private static final long STORE_RETRY_MILLIS = 5_000;

  /** How long a start or a stop waits for a directory. */
  private static final long DIRECTORY_MILLIS_MAX = 10_000;

  /** How long a stop waits for the leader or an object store. Docker kills a node after 10 s. */
  private static final long NETWORK_MILLIS_MAX = 1_000;

  /** How long an abandoned directory is reported, so that no operator misses it. */
  static final long REPORT_MILLIS = TimeUnit.HOURS.toMillis(1);

  private final ArchiveOptions options;
  private final Destination.Stores stores;
  private final BaseBackups.Origin origin;
  private final Replica replica;
  private final EntryArchive entries;
  private final Heartbeats heartbeats;
  private final Thread thread;

  /** The index of the last command that the log has delivered, or that a snapshot has. */
  private final AtomicLong lastCommand = new AtomicLong();

  /** The log may have dropped the entries up to this index. */
  private final AtomicLong lastInSnapshot = new AtomicLong();

  /** The index that the next base backup must reach, in whichever directory. */
  private final AtomicLong baseIndexMin = new AtomicLong();

  private volatile Destination destination;

  /** Null until the log is open. */
  private volatile CommittedLog log;

  /** The directory that was last abandoned since the start, or null. */
  private volatile Abandoned abandoned;

  private volatile String failure = "";

  // The next three fields are confined to the thread.
  private int number = 1;

  /** The end of the destination; null until it has been read. */
  private ArchiveEnd end;

  /** The request for the commit index with which the end is compared, or null. */
  private CompletableFuture<Long> committed;

  // The following fields are guarded by {@code this}.
  private boolean hasLooked;
  private boolean hasNews;
  private boolean closing;
  private boolean closed;

  private record Abandoned(String place, long millis) {}

  ArchiveSupervisor(
      ArchiveOptions options, Destination.Stores stores, BaseBackups.Origin origin, Replica replica)
      throws IOException {
    this.options = options;
    this.stores = stores;
    this.origin = origin;
    this.replica = replica;
    this.destination = new Destination(options, stores, origin, replica);
    this.entries =
        new EntryArchive(
            options.directory(),
            isStored() ? EntryArchive.Kind.SPOOL : EntryArchive.Kind.ARCHIVE,
            origin.cluster(),
            origin.database(),
            this::requireBase);
    this.heartbeats = new Heartbeats(() -> Math.max(lastCommand.get(), replica.appliedIndex()));
    this.thread = DaemonThreads.create("lockstep-archive-check-" + origin.database(), this::run);
  }

  private boolean isStored() {
    return options.store() != null;
  }

  /** Starts the threads, and waits a limited time until the last archived index is known. */
  void start() {
    if (isStored()) {
      // The spool is on the log's disk, so it needs no check, and fills while the store is down.
      entries.start();
    }
    destination.bases().startWithoutPermit();
    thread.start();
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(DIRECTORY_MILLIS_MAX);
    synchronized (this) {
      while (!isStored() && !hasLooked && await(deadline)) {
        // The call of await() in the loop condition does the waiting.
      }
    }
  }

  EntryArchive entries() {
    return entries;
  }

  void logOpened(CommittedLog opened) {
    log = opened;
    wake();
  }

  /** Notes that the log has delivered a command. Cheap. */
  void delivered(long index) {
    lastCommand.accumulateAndGet(index, Math::max);
  }

  /** Notes that the log has a snapshot with the entries up to an index. */
  void snapshotHas(long index) {
    lastInSnapshot.accumulateAndGet(index, Math::max);
  }

  /** Has a pending comparison repeated at once, since entries are queued until it is done. */
  void wake() {
    if (!destination.isPermitted() && failure.isEmpty()) {
      synchronized (this) {
        hasNews = true;
        notifyAll();
      }
    }
  }

  private void requireBase(long index) {
    baseIndexMin.accumulateAndGet(index, Math::max);
    destination.bases().require(index);
  }

  private void run() {
    boolean ends;
    do {
      ends = isClosing();
      try {
        step();
        failure = "";
      } catch (IOException | RuntimeException | OutOfMemoryError e) {
        if (failure.isEmpty() && !isClosing()) {
          LOG.error("the archive in {} cannot be used", destination, e);
        }
        failure = e.getMessage() == null ? e.toString() : e.getMessage();
      } catch (InterruptedException e) {
        // This thread is interrupted only at JVM shutdown.
        return;
      }
      pause();
    } while (!ends);
  }

  private void step() throws IOException, InterruptedException {
    if (destination.isPermitted() && entries.hasLeftDirectory()) {
      moveTo(1);
    } else if (destination.isPermitted() && destination.isReplaced()) {
      entries.leaveDirectory();
    }
    while (!destination.isPermitted() && decide()) {
      // The next directory needs a decision too.
    }
    CommittedLog known = log;
    if (destination.isPermitted() && known != null && !isClosing()) {
      heartbeats.askIfDue(known);
      writeHeartbeat();
    }
  }

  /** Takes or leaves the destination. Returns false if that must wait for the log. */
  private boolean decide() throws IOException, InterruptedException {
    if (end == null || destination.isReplaced()) {
      if (destination.isAbandoned()) {
        return moveTo(number + 1);
      }
      end = destination.readEnd();
      if (!isStored()) {
        entries.expect(end.lastEntry());
      }
    }
    CommittedLog known = log;
    if (end.index() == 0) {
      return permit();
    } else if (known == null) {
      return false;
    }
    // Take the commit index first. The log then knows that the entries up to it are committed.
    long commitIndex = commitIndex(known);
    ArchiveEnd.Match match =
        end.compare(known, index -> replica.isTrusted() ? replica.history().termFrom(index) : 0);
    if (match == ArchiveEnd.Match.SAME) {
      return permit();
    } else if (match == ArchiveEnd.Match.DIFFERENT) {
      return abandon(known, "the log has other entries");
    } else if (commitIndex < 0) {
      return false;
    } else if (commitIndex < end.index()) {
      return abandon(known, "the log ends at index " + commitIndex);
    } else if (end.index() <= lastInSnapshot.get()) {
      // Nothing is left to compare. Later moments must not depend on what the directory has.
      GapMarkers.put(destination.directory(), end.index() + 1);
      requireBase(end.index() + 1);
      return permit();
    }
    return false;
  }

  /** Returns a commit index that a leader has confirmed since the start, or else -1. */
  private long commitIndex(CommittedLog known) {
    if (committed == null || committed.isCompletedExceptionally()) {
      committed = known.readIndex().orTimeout(DIRECTORY_MILLIS_MAX, TimeUnit.MILLISECONDS);
      committed.thenRun(this::wake);
    }
    return committed.exceptionally(failed -> -1L).getNow(-1L);
  }

  private boolean permit() {
    synchronized (this) {
      if (closed) {
        return false;
      }
      destination.permit();
    }
    if (!isStored()) {
      entries.startIn(destination.directory());
    }
    return true;
  }

  private boolean abandon(CommittedLog known, String why) throws IOException, InterruptedException {
    if (!replica.isTrusted()) {
      // The state is about to be replaced, and its index may be one that the log lacks.
      return false;
    }
    // The spool stays, and must not make the first base backup wait for such an index.
    if (isStored()) {
      GapMarkers.removeUpTo(destination.directory(), Long.MAX_VALUE);
    }
    long now = known.nowMillis();
    new ArchiveMark(end.index(), Instant.ofEpochMilli(now))
        .put(ArchiveMark.ABANDONED, destination.store(), destination.directory());
    LOG.error(
        "the archive in {} does not continue this log: it ends at index {}, and {}. It is kept, and"
            + " a new one begins with a base backup",
        destination,
        end.index(),
        why);
    abandoned = new Abandoned(destination.toString(), now);
    return moveTo(number + 1);
  }

  private boolean moveTo(int next) throws IOException, InterruptedException {
    end = null;
    committed = null;
    destination.close();
    synchronized (this) {
      if (closed) {
        return false;
      }
      destination = new Destination(options.numbered(next), stores, origin, replica);
      number = next;
    }
    destination.bases().require(baseIndexMin.get());
    destination.bases().startWithoutPermit();
    return true;
  }

  private void writeHeartbeat() throws IOException {
    Destination current = destination;
    long stored = Math.max(current.lastEntry(entries.archived()), current.baseIndex());
    if (current.isPermitted() && !entries.hasLeftDirectory() && !current.isReplaced()) {
      heartbeats.write(stored, current.store(), current.directory());
    }
  }

  /** Has the leader confirm the heartbeat that {@link #close} writes. Waits a limited time. */
  void confirmLastHeartbeat() {
    CommittedLog known = log;
    try {
      if (known != null) {
        heartbeats.ask(known).get(NETWORK_MILLIS_MAX, TimeUnit.MILLISECONDS);
      }
    } catch (ExecutionException | TimeoutException e) {
      LOG.debug("no last heartbeat is confirmed", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Adds the archive's location, progress and last error to a node's status. */
  void describe(Map<String, String> values) {
    Destination current = destination;
    BackupManifest newest = current.isPermitted() ? current.bases().newest() : null;
    long written = entries.archived();
    long lagMillis =
        Math.max(entries.lagMillis(current.baseIndex()), current.uploadLagMillis(written));
    values.put("archive.directory", current.toString());
    values.put("archive.index", String.valueOf(current.lastEntry(written)));
    values.put("archive.lagMillis", String.valueOf(lagMillis));
    values.put("archive.base.index", newest == null ? "" : "" + newest.state().index());
    values.put("archive.base.time", newest == null ? "" : newest.time().toString());
    values.put(
        "archive.failure",
        Stream.of(current.uploadFailure(), entries.failure(), failure, current.bases().failure())
            .filter(reason -> !reason.isEmpty())
            .findFirst()
            .orElse(""));
    Abandoned left = abandoned;
    if (left != null && (newest == null || log.nowMillis() - left.millis() < REPORT_MILLIS)) {
      values.put("archive.abandoned", left.place());
    }
  }

  private synchronized boolean isClosing() {
    return closing;
  }

  private synchronized void pause() {
    hasLooked = true;
    notifyAll();
    long millis = isStored() && !failure.isEmpty() ? STORE_RETRY_MILLIS : POLL_MILLIS;
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    while (!closing && !hasNews && await(deadline)) {
      // The call of await() in the loop condition does the waiting.
    }
    hasNews = false;
  }

  /** Waits for a notification. Returns false after the deadline or an interrupt. */
  private boolean await(long deadlineNanos) {
    long left = deadlineNanos - System.nanoTime();
    try {
      TimeUnit.NANOSECONDS.timedWait(this, left);
      return left > 0;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Flushes the queued entries, writes the last heartbeat, and stops the threads. */
  @Override
  public void close() throws InterruptedException {
    long millisMax = isStored() ? NETWORK_MILLIS_MAX : DIRECTORY_MILLIS_MAX;
    synchronized (this) {
      closing = true;
      notifyAll();
    }
    thread.join(millisMax);
    synchronized (this) {
      closed = true;
    }
    try {
      entries.close();
      destination.stopWriters();
      if (!thread.isAlive()) {
        Thread last = DaemonThreads.create(thread.getName(), this::writeLastHeartbeat);
        last.start();
        last.join(millisMax);
      }
    } finally {
      destination.store().close();
    }
  }

  private void writeLastHeartbeat() {
    try {
      writeHeartbeat();
    } catch (IOException | RuntimeException e) {
      LOG.warn("the last heartbeat was not written to {}: {}", destination, e.toString());
    }
  }
}
