package dev.lockstep.server.compare;

import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.server.command.Checkpoint;
import dev.lockstep.server.state.AppliedState;
import dev.lockstep.server.thread.OnDemandThread;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds read snapshots of the database at specific log indexes, for comparing replicas. The apply
 * thread opens them between commits. A background thread hashes the range of rows that each
 * checkpoint entry names, and workers read the snapshots kept for a full comparison. Thread-safe.
 */
public final class ContentSnapshots implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ContentSnapshots.class);

  /**
   * The maximum number of snapshots waiting to be hashed for the periodic comparison of replicas.
   * On overflow the oldest is dropped.
   */
  private static final int WAITING_MAX = 2;

  /**
   * The maximum number of snapshots kept for full comparisons. On overflow the oldest is released.
   */
  private static final int KEPT_MAX = 2;

  private static final long KEPT_UNUSED_NANOS = 30_000_000_000L;
  private static final int REPORTS_MAX = 16;
  private static final int PART_BYTES_MAX = 4 << 20;

  private final Consumer<String> damaged;
  private final OnDemandThread thread;
  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private final List<Kept> kept = new ArrayList<>();
  private final Deque<CheckpointReport> reports = new ArrayDeque<>();
  private ContentReader digesting;
  private long passes;

  // Why a part of the content was not compared in this pass and in the one before; else empty.
  private String unread = "";
  private String unreadBefore = "";
  private boolean closed;

  private record Waiting(AppliedState state, Checkpoint checkpoint, ContentReader reader) {}

  /** A snapshot kept for a full comparison of replicas. One worker at a time reads it. */
  private static final class Kept {
    private final long index;
    private final ContentReader reader;
    private final long takenNanos = System.nanoTime();
    private long usedNanos = takenNanos;
    private int users;
    private boolean unwanted;

    Kept(long index, ContentReader reader) {
      this.index = index;
      this.reader = reader;
    }
  }

  /**
   * Prepares the background thread that computes digests.
   *
   * @param damaged receives the error message if the database file is corrupt
   */
  public ContentSnapshots(String database, Consumer<String> damaged) {
    this.damaged = damaged;
    this.thread = new OnDemandThread("lockstep-digest-" + database, this::run);
  }

  /**
   * Takes a snapshot, and queues the rows that the checkpoint command names for hashing in the
   * background. Call on the apply thread before the next entry is applied; otherwise replicas would
   * hash different data.
   */
  public void checkpoint(Path file, AppliedState state, Checkpoint checkpoint) {
    ContentReader reader = pin(file, state);
    if (reader == null) {
      return;
    }
    Waiting dropped = null;
    synchronized (this) {
      if (closed) {
        close(reader);
        return;
      }
      if (waiting.size() == WAITING_MAX) {
        dropped = waiting.poll();
      }
      waiting.add(new Waiting(state, checkpoint, reader));
      notifyAll();
      thread.wake();
    }
    if (dropped != null) {
      close(dropped.reader());
    }
  }

  /**
   * Keeps a snapshot of the current database for a full comparison of replicas. Call on the thread
   * that applies log entries.
   */
  public void keep(Path file, AppliedState state) {
    ContentReader reader = pin(file, state);
    if (reader == null) {
      return;
    }
    Kept dropped = null;
    synchronized (this) {
      if (closed) {
        close(reader);
        return;
      }
      if (kept.size() == KEPT_MAX) {
        dropped = giveUp(kept.get(0));
      }
      kept.add(new Kept(state.index(), reader));
      notifyAll();
      thread.wake();
    }
    if (dropped != null) {
      close(dropped.reader);
    }
  }

  /** Releases the kept snapshots that are too old, judged by the time at which they were taken. */
  public void releaseKept(LongPredicate tooOld) {
    List<Kept> unused = new ArrayList<>();
    synchronized (this) {
      for (Kept content : List.copyOf(kept)) {
        if (tooOld.test(content.takenNanos) && giveUp(content) != null) {
          unused.add(content);
        }
      }
    }
    unused.forEach(each -> close(each.reader));
  }

  private ContentReader pin(Path file, AppliedState state) {
    try {
      return ContentReader.pin(file);
    } catch (SQLException e) {
      // Only log the error. The other replicas compare without this replica, and a real fault will
      // surface at the next commit.
      LOG.warn("the content at index {} is not pinned", state.index(), e);
      return null;
    }
  }

  /** Returns the hashes computed for the most recent comparisons of replicas, newest last. */
  public synchronized List<CheckpointReport> reports() {
    return List.copyOf(reports);
  }

  /**
   * Returns how many complete passes over the database the periodic replica comparison has made.
   * Each comparison hashes only one range of rows.
   */
  public synchronized long passes() {
    return passes;
  }

  /**
   * Hashes a range of rows in the snapshot kept at this log index.
   *
   * @return the result, or null if no such snapshot is kept
   */
  public ContentPart read(long index, byte[] place, int rowsMax, boolean text) throws SQLException {
    Kept content = take(index);
    if (content == null) {
      return null;
    }
    try {
      ContentPosition from = ContentPosition.decode(place);
      synchronized (content.reader) {
        return content.reader.part(from, rowsMax, PART_BYTES_MAX, text);
      }
    } finally {
      giveBack(content);
    }
  }

  private synchronized Kept take(long index) {
    for (Kept candidate : kept) {
      if (candidate.index == index) {
        candidate.users++;
        return candidate;
      }
    }
    return null;
  }

  private void giveBack(Kept content) {
    boolean close;
    synchronized (this) {
      content.users--;
      content.usedNanos = System.nanoTime();
      close = content.unwanted && content.users == 0;
    }
    if (close) {
      close(content.reader);
    }
  }

  /**
   * Stops keeping a snapshot. The caller must hold this object's lock.
   *
   * @return the snapshot, which the caller must close; or null if it is still being read, in which
   *     case its last reader closes it
   */
  private Kept giveUp(Kept content) {
    kept.remove(content);
    content.unwanted = true;
    return content.users == 0 ? content : null;
  }

  private void run() {
    while (true) {
      Waiting next;
      List<Kept> unused = new ArrayList<>();
      synchronized (this) {
        try {
          next = waiting.poll();
          if (next == null && !closed) {
            if (kept.isEmpty()) {
              return;
            }
            wait(1_000);
            next = waiting.poll();
          }
        } catch (InterruptedException e) {
          return;
        }
        for (Kept candidate : List.copyOf(kept)) {
          if (candidate.users == 0 && System.nanoTime() - candidate.usedNanos > KEPT_UNUSED_NANOS) {
            unused.add(giveUp(candidate));
          }
        }
        digesting = next == null ? null : next.reader();
      }
      unused.forEach(each -> close(each.reader));
      if (next != null) {
        digest(next);
      }
      synchronized (this) {
        digesting = null;
        if (closed && waiting.isEmpty()) {
          return;
        }
      }
    }
  }

  private void digest(Waiting next) {
    try (ContentReader reader = next.reader()) {
      if (isClosed()) {
        return;
      }
      Checkpoint checkpoint = next.checkpoint();
      ContentPart slice =
          reader.slice(
              ContentPosition.decode(checkpoint.place()),
              checkpoint.rowsMax(),
              checkpoint.bytesMax());
      report(next, slice, reader.unreadable());
    } catch (SQLException e) {
      if (SqlErrors.isDamage(e)) {
        damaged.accept("the database file is damaged: " + e.getMessage());
      } else if (!isClosed()) {
        // close() interrupts the hashing, which causes a harmless error.
        report(next, null, String.valueOf(e.getMessage()));
      }
    } catch (ProtocolException e) {
      LOG.error("the checkpoint at index {} has no place", next.state().index(), e);
    } catch (OutOfMemoryError e) {
      // Keep this thread alive despite the error. It releases the open database snapshots, which
      // would otherwise make the WAL grow forever.
      report(next, null, "memory ran out");
    }
  }

  /**
   * Publishes a checkpoint's digests.
   *
   * @param slice null if the content could not be read; the results are compared nevertheless
   * @param problem why content is missing, or the empty text
   */
  private synchronized void report(Waiting done, ContentPart slice, String problem) {
    AppliedState state = done.state();
    byte[] place = done.checkpoint().place();
    if (!problem.isEmpty()) {
      LOG.warn("a part of the content at index {} is not compared: {}", state.index(), problem);
      unread = problem;
    }
    if (reports.size() == REPORTS_MAX) {
      reports.poll();
    }
    if (slice == null) {
      reports.add(new CheckpointReport(state.index(), state.digest(), null, "", place, place));
      return;
    }
    reports.add(
        new CheckpointReport(
            state.index(), state.digest(), slice.digest(), slice.table(), place, slice.next()));
    if (slice.next().length == 0) {
      passes++;
      unreadBefore = unread;
      unread = "";
    }
  }

  /** Says why the current or the last pass has left out content; empty if neither has. */
  public synchronized String unread() {
    return unread.isEmpty() ? unreadBefore : unread;
  }

  private synchronized boolean isClosed() {
    return closed;
  }

  private static void close(ContentReader reader) {
    try {
      reader.close();
    } catch (SQLException e) {
      LOG.warn("a reader did not close", e);
    }
  }

  /** Releases all snapshots and stops the thread. Idempotent. */
  @Override
  public void close() {
    List<Kept> unused = new ArrayList<>();
    synchronized (this) {
      closed = true;
      if (digesting != null) {
        digesting.interrupt();
      }
      for (Kept content : List.copyOf(kept)) {
        if (giveUp(content) == null) {
          content.reader.interrupt();
        } else {
          unused.add(content);
        }
      }
      notifyAll();
    }
    unused.forEach(each -> close(each.reader));
    thread.wake();
    thread.close();
  }
}
