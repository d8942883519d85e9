package dev.lockstep.server.backup;

import dev.lockstep.server.command.Digest;
import dev.lockstep.server.disk.DiskSpace;
import dev.lockstep.server.disk.PrivateFiles;
import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.thread.DaemonThreads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes committed log entries to segment files on a background thread, without ever blocking the
 * log. If the queue overflows because the disk is slow, full or missing, entries are dropped, which
 * leaves a detectable gap. Thread-safe.
 */
final class EntryArchive implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(EntryArchive.class);

  /** How long entries are batched to share an fsync. */
  private static final long GATHER_MILLIS = 1_000;

  private static final long RETRY_MILLIS = 1_000;

  /** How long startup waits for the background thread to find the last archived index. */
  private static final long OPEN_MILLIS_MAX = 10_000;

  private static final long QUEUE_BYTES_MAX = 32L << 20;
  private static final long APPEND_BYTES_MAX = 4L << 20;

  /**
   * The disk space that archiving leaves free in addition to the node's own reserve. As the disk
   * fills up, archiving thus stops before client writes are refused.
   */
  static final long DISK_RESERVE_BYTES = 128L << 20;

  private final Kind kind;
  private final String cluster;
  private final String database;
  private final LongConsumer gap;

  // These two change only while no thread runs.
  private volatile Path directory;
  private volatile Thread thread;

  // The entries waiting to be written. This field and the following fields are guarded by {@code
  // this}.
  private final Deque<Queued> queue = new ArrayDeque<>();
  private long queueBytes;

  /** The index of the last command received from the log or skipped by installing a snapshot. */
  private long given;

  private long givenNanos = System.nanoTime();

  /** The last log index that has been reported as missing from the archive. */
  private long missed;

  /** Whether the queue has overflowed. New entries are then dropped until the queue is empty. */
  private boolean full;

  /** Index of the last entry on the disk; -1 until that is known. */
  private long archived = -1;

  /**
   * The highest log index that a caller has asked to have on disk. Entries up to it are written at
   * once, instead of waiting to share an fsync with later entries.
   */
  private long wanted;

  /** The highest index that the directory had at first or was given since; -1 before that. */
  private long known = -1;

  private boolean mustLeaveDirectory;
  private boolean hasLeftDirectory;
  private String failure = "";

  /** Whether the log is closing, which ends all waits for the archive. */
  private boolean logCloses;

  private boolean closed;

  /**
   * Whether the local directory is the archive itself, or only holds its files until they are
   * uploaded.
   */
  enum Kind {
    /** The directory is the archive's final location. */
    ARCHIVE(16L << 20, Long.MAX_VALUE),
    /**
     * The directory holds files until they are uploaded to an object store. Files are kept small,
     * because a growing file is uploaded repeatedly. Their total size is limited, because the
     * node's data is on the same disk.
     */
    SPOOL(4L << 20, 1L << 30);

    private final long fileBytesMax;
    private final long bytesMax;

    Kind(long fileBytesMax, long bytesMax) {
      this.fileBytesMax = fileBytesMax;
      this.bytesMax = bytesMax;
    }
  }

  private record Queued(ArchiveSegment.Entry entry, long sinceNanos) {}

  /**
   * Creates the archiver without starting its thread.
   *
   * @param gap called on that thread for each gap in the archive, with the last missing log index
   */
  EntryArchive(Path directory, Kind kind, String cluster, String database, LongConsumer gap) {
    this.directory = directory;
    this.kind = kind;
    this.cluster = cluster;
    this.database = database;
    this.gap = gap;
  }

  /** Starts the thread, and waits a limited time for it to find the last archived index. */
  void start() {
    startIn(directory);
  }

  /** Like {@link #start}, in another directory. Call again only after {@link #hasLeftDirectory}. */
  synchronized void startIn(Path chosen) {
    if (closed) {
      return;
    }
    directory = chosen;
    known = -1;
    mustLeaveDirectory = false;
    hasLeftDirectory = false;
    thread = DaemonThreads.create("lockstep-archive-" + database, this::run);
    thread.start();
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(OPEN_MILLIS_MAX);
    while (known < 0 && failure.isEmpty() && await(end)) {
      // The call of await() in the loop condition does the waiting.
    }
  }

  /** Sets the last archived index before the thread starts. Entries up to it are not queued. */
  synchronized void expect(long last) {
    archived = last;
  }

  /** Asks the thread to end, because the directory has been replaced. */
  synchronized void leaveDirectory() {
    mustLeaveDirectory = true;
    notifyAll();
  }

  /**
   * Whether the thread has ended because the directory was replaced by one that it must not simply
   * continue, as when a volume is mounted late. Entries are still queued.
   */
  synchronized boolean hasLeftDirectory() {
    return hasLeftDirectory;
  }

  /**
   * Waits on this object's monitor until notified or until the deadline {@code endNanos}. Returns
   * false if the deadline had already passed, or if the thread was interrupted.
   */
  private boolean await(long endNanos) {
    long left = endNanos - System.nanoTime();
    if (left <= 0) {
      return false;
    }
    try {
      TimeUnit.NANOSECONDS.timedWait(this, left);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /**
   * Queues an entry without blocking. Duplicates are ignored.
   *
   * @param digest as in {@link ArchiveSegment.Entry}
   */
  synchronized void offer(CommittedEntry entry, Digest digest) {
    if (entry.index() <= given) {
      return;
    }
    long previous = given;
    given = entry.index();
    givenNanos = System.nanoTime();
    if (entry.index() <= archived) {
      return;
    }
    if (full && !queue.isEmpty()) {
      return;
    }
    full = queueBytes > QUEUE_BYTES_MAX;
    if (full) {
      LOG.error("log entries are not archived from index {} on: {}", entry.index(), failure);
      return;
    }
    ArchiveSegment.Entry archivable =
        new ArchiveSegment.Entry(
            previous,
            new CommittedEntry(entry.index(), entry.term(), entry.command(), null),
            digest);
    queue.add(new Queued(archivable, givenNanos));
    queueBytes += archivable.bytes();
    if (queue.size() == 1) {
      notifyAll();
    }
  }

  /**
   * Skips the entries up to this index, because the node has installed a snapshot that covers them.
   */
  synchronized void skipTo(long index) {
    if (index > given) {
      given = index;
      givenNanos = System.nanoTime();
    }
  }

  /** Returns the index of the last command received from the log. */
  synchronized long given() {
    return given;
  }

  /** Sets whether the log is closing. While it is, {@link #awaitArchived} does not wait. */
  synchronized void logCloses(boolean closes) {
    logCloses = closes;
    notifyAll();
  }

  /**
   * Waits until the entry with this index is on disk, or the queue is empty.
   *
   * @return false if the wait ended earlier, for example by timeout
   */
  boolean awaitArchived(long index, long millis) {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    synchronized (this) {
      wanted = Math.max(wanted, index);
      notifyAll();
      while (archived < index && !queue.isEmpty() && !logCloses && await(end)) {
        // The call of await() in the loop condition does the waiting.
      }
      return archived >= index || queue.isEmpty();
    }
  }

  /**
   * Returns how many milliseconds the archive is behind the Raft log, or 0 if it is up to date.
   *
   * @param copied the log index of the newest base backup. Entries up to this index count as
   *     archived, because the backup contains their effects
   */
  synchronized long lagMillis(long copied) {
    if (!queue.isEmpty()) {
      return waitedMillis();
    }
    return given > Math.max(archived, copied) ? Math.max(1, millisSince(givenNanos)) : 0;
  }

  /** Returns how many milliseconds the oldest queued entry has been waiting. */
  private long waitedMillis() {
    return millisSince(queue.element().sinceNanos());
  }

  private static long millisSince(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
  }

  /** Returns the log index of the last entry on the disk; -1 if that is not known yet. */
  synchronized long archived() {
    return archived;
  }

  /** Returns the error that currently prevents archiving, or an empty string if there is none. */
  synchronized String failure() {
    return failure;
  }

  private void run() {
    ArchiveSegmentWriter writer = null;
    long last = -1;
    try {
      while (true) {
        try {
          if (last < 0) {
            last = recover();
          }
          if (last < 0) {
            break;
          }
          List<ArchiveSegment.Entry> entries = next();
          if (entries.isEmpty()) {
            break;
          }
          if (writer == null || writer.bytes() > kind.fileBytesMax) {
            writer = nextFile(writer, entries.get(0).previous());
          }
          report(entries, last);
          writer.append(entries);
          last = entries.get(entries.size() - 1).index();
          done(last, entries.size());
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
          // Close the file and forget the last archived index. The retry then rescans the
          // directory, which may have been replaced.
          close(writer);
          writer = null;
          last = -1;
          if (!failed(e)) {
            break;
          }
        }
      }
      if (writer != null) {
        writer.finish();
      }
    } catch (IOException e) {
      LOG.warn("the last file of the archive in {} was not completed", directory, e);
    } finally {
      close(writer);
    }
  }

  private ArchiveSegmentWriter nextFile(ArchiveSegmentWriter former, long previous)
      throws IOException {
    if (former != null) {
      // Write the old file's end marker before creating the next file, because only the newest file
      // of an archive may lack that marker.
      former.finish();
      close(former);
    }
    return ArchiveSegmentWriter.create(directory, previous, cluster, database);
  }

  private static void close(ArchiveSegmentWriter writer) {
    if (writer != null) {
      try {
        writer.close();
      } catch (IOException e) {
        LOG.warn("a file of the archive did not close", e);
      }
    }
  }

  /**
   * Repairs the last segment file if a crash left it unfinished, and returns the last archived
   * index. Returns -1 if the thread must {@linkplain #hasLeftDirectory leave the directory}.
   */
  private long recover() throws IOException {
    PrivateFiles.createDirectories(directory);
    List<Path> files = ArchiveDirectory.segments(directory);
    long last = 0;
    for (int i = files.size() - 1; i >= 0; i--) {
      last = ArchiveSegmentWriter.complete(files.get(i));
      if (Files.exists(files.get(i))) {
        break;
      }
      // The file had no entries and was deleted, so get the last index from the previous file.
      last = 0;
    }
    boolean abandoned = Files.exists(directory.resolve(ArchiveMark.ABANDONED));
    synchronized (this) {
      if (kind == Kind.ARCHIVE && known >= 0 && (last > known || abandoned || mustLeaveDirectory)) {
        hasLeftDirectory = true;
        return -1;
      }
      known = Math.max(known, last);
      archived = last;
      missed = 0;
      while (!queue.isEmpty() && queue.peek().entry().index() <= last) {
        queueBytes -= queue.remove().entry().bytes();
      }
      if (queue.isEmpty()) {
        failure = "";
      }
      notifyAll();
    }
    return last;
  }

  /** Waits for the next batch of entries. Returns an empty list once closed and drained. */
  private List<ArchiveSegment.Entry> next() throws IOException {
    List<ArchiveSegment.Entry> entries = new ArrayList<>();
    synchronized (this) {
      try {
        while (!closed && (queue.isEmpty() || (!isHurried() && waitedMillis() < GATHER_MILLIS))) {
          if (mustLeaveDirectory) {
            throw new IOException(directory + " was removed or replaced");
          }
          if (queue.isEmpty() && given > archived) {
            miss(archived, given);
          }
          wait(GATHER_MILLIS);
        }
      } catch (InterruptedException e) {
        // This thread is interrupted only at JVM shutdown.
        closed = true;
      }
      long bytes = 0;
      for (Queued queued : queue) {
        bytes += queued.entry().bytes();
        if (!entries.isEmpty() && bytes > APPEND_BYTES_MAX) {
          break;
        }
        entries.add(queued.entry());
        known = Math.max(known, queued.entry().index());
      }
    }
    if (!entries.isEmpty()) {
      requireDiskSpace();
    }
    return entries;
  }

  private void requireDiskSpace() throws IOException {
    DiskSpace.require(directory, DISK_RESERVE_BYTES, "archived log entries");
    if (kind == Kind.SPOOL) {
      long bytes = 0;
      for (Path file : ArchiveDirectory.segments(directory)) {
        // File.length() does not throw if the upload thread has deleted the file.
        bytes += file.toFile().length();
      }
      if (bytes > kind.bytesMax) {
        throw new IOException(
            bytes
                + " bytes of log entries are waiting for the archive's store, which is the limit");
      }
    }
  }

  private boolean isHurried() {
    return wanted > archived || queueBytes > APPEND_BYTES_MAX;
  }

  private void report(List<ArchiveSegment.Entry> entries, long last) throws IOException {
    long before = last;
    for (ArchiveSegment.Entry entry : entries) {
      if (entry.previous() > before) {
        GapMarkers.put(directory, entry.previous());
        miss(before, entry.previous());
      }
      before = entry.index();
    }
  }

  /** Logs a gap in the archive and notifies the listener, unless the gap was already reported. */
  private synchronized void miss(long after, long upTo) {
    if (upTo > missed) {
      missed = upTo;
      if (after == 0) {
        // That is usual: a created, moved or restored database begins with a snapshot.
        LOG.info("the archive begins after entry {}", upTo);
      } else {
        LOG.warn("the archive lacks the entries after {} up to {}", after, upTo);
      }
      gap.accept(upTo);
    }
  }

  private synchronized void done(long last, int count) {
    for (int i = 0; i < count; i++) {
      queueBytes -= queue.remove().entry().bytes();
    }
    archived = last;
    failure = "";
    notifyAll();
  }

  /** Records a failure and waits before the retry. Returns false if the archive is closed. */
  private synchronized boolean failed(Throwable cause) {
    if (failure.isEmpty()) {
      LOG.error("log entries cannot be archived in {}", directory, cause);
    }
    failure = cause.getMessage() == null ? cause.toString() : cause.getMessage();
    notifyAll();
    if (!closed) {
      await(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS));
    }
    return !closed;
  }

  /** Flushes the queued entries if possible, and stops the thread. */
  @Override
  public void close() throws InterruptedException {
    synchronized (this) {
      closed = true;
      notifyAll();
    }
    if (thread != null) {
      thread.join(OPEN_MILLIS_MAX);
    }
  }
}
