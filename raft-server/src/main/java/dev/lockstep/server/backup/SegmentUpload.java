package dev.lockstep.server.backup;

import dev.lockstep.server.disk.PrivateFiles;
import dev.lockstep.server.state.snapshot.StateCopy;
import dev.lockstep.server.store.ObjectStore;
import dev.lockstep.server.thread.DaemonThreads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Uploads archive segments (files of log entries) from a local staging directory, the spool, to an
 * object store. Runs on a background thread. Thread-safe.
 *
 * <p>An object store cannot append, so new entries become a new object. To keep the number of
 * objects small, the upload also includes the entries of preceding objects that are no larger than
 * the new one, and then deletes those objects. Each entry is thus uploaded only a few times, which
 * matters if the store keeps old versions. Objects with the same name always have the same content,
 * so a request that arrives late does no harm. After a restart, the object names and the spool show
 * where to resume.
 */
final class SegmentUpload implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SegmentUpload.class);

  /** How long entries are batched, since each upload costs a request. */
  private static final long GATHER_MILLIS = 5_000;

  /**
   * How long closing waits for the thread. Docker kills a node 10 s after asking it to stop, and a
   * hanging object store must not use up that time.
   */
  private static final long END_MILLIS_MAX = 3_000;

  private static final String COPIES = "upload";

  private final Path spool;
  private final ObjectStore store;
  private final Thread thread;

  // The next two fields are confined to the upload thread.
  /** The length of each file at its last upload. */
  private final Map<Path, Long> carried = new HashMap<>();

  /**
   * The names of the segment files in the object store; null until the store has been listed. A
   * segment is omitted if another segment contains all its entries.
   */
  private List<String> stored;

  // The following fields are guarded by this object's lock.
  /** Index of the last entry in the store; -1 until that is known. */
  private long uploaded = -1;

  /** When the last successful upload pass started. */
  private long completeNanos = System.nanoTime();

  private String failure = "";
  private boolean closed;

  /**
   * Creates the uploader without starting its thread.
   *
   * @param spool the local directory of segments to upload
   * @param store this node's part of the archive; closed when this object is closed
   */
  SegmentUpload(Path spool, ObjectStore store, String database) {
    this.spool = spool;
    this.store = store;
    this.thread = DaemonThreads.create("lockstep-archive-upload-" + database, this::run);
  }

  void start() {
    thread.start();
  }

  /** Returns the log index of the last entry in the store; -1 if that is not known yet. */
  synchronized long uploaded() {
    return uploaded;
  }

  /**
   * Returns how far the upload lags in time, or 0 if it is up to date.
   *
   * @param archived index of the last entry on the disk
   */
  synchronized long lagMillis(long archived) {
    return archived > uploaded
        ? Math.max(1, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - completeNanos))
        : 0;
  }

  /** Returns the error of the last upload, or an empty string. */
  synchronized String failure() {
    return failure;
  }

  private void run() {
    boolean ends;
    do {
      ends = isClosed();
      long began = System.nanoTime();
      try {
        carryAll();
        completed(began);
      } catch (IOException | RuntimeException | OutOfMemoryError e) {
        failed(e);
      }
      pause();
    } while (!ends);
  }

  private void carryAll() throws IOException {
    List<Path> files = ArchiveDirectory.segments(spool);
    for (int i = 0; i < files.size(); i++) {
      Path file = files.get(i);
      long bytes = Files.size(file);
      if (carried.getOrDefault(file, -1L) != bytes && carry(file)) {
        // Delete the older local files, which have been uploaded. Keep the newest non-empty file,
        // because a restarted node reads the last archived index from it.
        for (Path older : files.subList(0, i)) {
          Files.deleteIfExists(older);
          carried.remove(older);
        }
      }
      carried.put(file, bytes);
    }
  }

  /** Uploads a segment file's new entries. Returns false if the file has no entries yet. */
  private boolean carry(Path file) throws IOException {
    long previous = ArchiveSegment.previousOf(file);
    Path copies = spool.resolve(COPIES);
    // The upload works on a temporary copy of the file. Delete any such copy that a killed process
    // has left behind.
    StateCopy.remove(copies);
    try {
      Path copy = PrivateFiles.createDirectories(copies).resolve(file.getFileName());
      Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
      long last = ArchiveSegmentWriter.complete(copy);
      if (last == previous) {
        return false;
      }
      if (stored == null) {
        stored = ArchiveSegment.uncovered(store.list(""));
      }
      put(copy, previous, last);
      return true;
    } finally {
      StateCopy.remove(copies);
    }
  }

  /**
   * Uploads those entries of a segment file that are not in the object store yet, as one new
   * object. To limit the number of objects, the new object also takes in the preceding objects that
   * are no larger than it, and those are then deleted.
   */
  private void put(Path file, long previous, long last) throws IOException {
    List<String> parts =
        stored.stream().filter(name -> ArchiveSegment.lastOf(name) > previous).toList();
    long from = parts.isEmpty() ? previous : ArchiveSegment.lastOf(parts.get(parts.size() - 1));
    if (from >= last) {
      uploaded(last);
      return;
    }
    NavigableMap<Long, Long> ends = ArchiveSegmentReader.ends(file);
    int kept = parts.size();
    while (kept > 0
        && ArchiveSegment.previousOf(parts.get(kept - 1)) >= previous
        && bytes(ends, ArchiveSegment.previousOf(parts.get(kept - 1)), from)
            <= bytes(ends, from, last)) {
      kept--;
      from = ArchiveSegment.previousOf(parts.get(kept));
    }
    String name = ArchiveSegment.storedName(from, last);
    Path part = file.resolveSibling(name);
    ArchiveSegmentWriter.copyAfter(from, file, part);
    store.put(name, part);
    uploaded(last);
    List<String> joined = parts.subList(kept, parts.size());
    stored = new ArrayList<>(stored);
    stored.removeAll(joined);
    stored.add(name);
    for (String former : joined) {
      store.remove(former);
    }
  }

  /**
   * Returns the size of the entries from index {@code from} (exclusive) to {@code to} (inclusive).
   */
  private static long bytes(NavigableMap<Long, Long> ends, long from, long to) {
    return ends.floorEntry(to).getValue() - ends.floorEntry(from).getValue();
  }

  private synchronized void uploaded(long last) {
    uploaded = Math.max(uploaded, last);
  }

  private synchronized void completed(long beganNanos) {
    uploaded = Math.max(uploaded, 0);
    completeNanos = beganNanos;
    failure = "";
  }

  private synchronized void failed(Throwable cause) {
    stored = null;
    if (failure.isEmpty() && !closed) {
      LOG.error("log entries are not uploaded to {}", store, cause);
    }
    failure = cause.getMessage() == null ? cause.toString() : cause.getMessage();
  }

  private synchronized boolean isClosed() {
    return closed;
  }

  private synchronized void pause() {
    try {
      if (!closed) {
        TimeUnit.MILLISECONDS.timedWait(this, GATHER_MILLIS);
      }
    } catch (InterruptedException e) {
      // This thread is interrupted only at JVM shutdown.
      closed = true;
    }
  }

  /**
   * Makes a last, time-limited upload attempt and stops. The remaining entries stay in the spool.
   */
  @Override
  public void close() throws InterruptedException {
    synchronized (this) {
      closed = true;
      notifyAll();
    }
    thread.join(END_MILLIS_MAX);
    store.close();
  }
}
