package dev.lockstep.server.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;

/**
 * Judges one disk by how long its syncs take. The disk <em>fails</em> if its syncs stay slow, or if
 * its {@link DiskProbe} keeps getting errors. It is also <em>hung</em> while a single sync takes
 * {@link #HUNG_MILLIS} or more.
 *
 * <p>Time passes only by {@link #advance}. Thread-safe; only {@link #sync} waits for the disk.
 */
public final class DiskWatch {
  /** A sync is slow if it takes this long. */
  public static final long SLOW_MILLIS = 1_000;

  public static final long HUNG_MILLIS = 5_000;

  /** The hysteresis: how long a disk must be slow to fail, and quick to work again. */
  static final long CHANGE_MILLIS = HUNG_MILLIS - SLOW_MILLIS;

  /** A call that forces something to the disk. */
  public interface Sync {
    void run() throws IOException;
  }

  private final Path directory;

  /**
   * When each running sync began, the oldest first. This and the next fields are under the lock.
   */
  private final Deque<Long> running = new ArrayDeque<>();

  private long nowMillis;

  /** The duration of the sync that ended last. */
  private long lastMillis;

  /** For how long the syncs have contradicted {@link #failure}. */
  private long contradictedMillis;

  private volatile long syncMillis;
  private volatile String probeError = "";
  private volatile String failure = "";
  private volatile Sync simulated = () -> {};

  /**
   * Creates the watch of a disk that works.
   *
   * @param directory names the disk in messages
   */
  public DiskWatch(Path directory) {
    this.directory = directory;
  }

  /** Returns a watch whose time stands still, so that its disk never fails. */
  public static DiskWatch none() {
    return new DiskWatch(Path.of(""));
  }

  /** Runs a sync on the calling thread, and measures it. */
  public void sync(Sync sync) throws IOException {
    Long began = begin();
    try {
      simulated.run();
      sync.run();
    } finally {
      end(began);
    }
  }

  private synchronized Long begin() {
    Long began = nowMillis;
    running.addLast(began);
    return began;
  }

  private synchronized void end(Long began) {
    running.removeFirstOccurrence(began);
    lastMillis = nowMillis - began;
  }

  /** Records the error of the latest probe, or an empty string. */
  void probed(String error) {
    probeError = error;
  }

  /** Lets time pass, and judges the disk anew. */
  public synchronized void advance(long millis) {
    nowMillis += millis;
    syncMillis = Math.max(lastMillis, running.isEmpty() ? 0 : nowMillis - running.getFirst());
    String symptom = symptom();
    contradictedMillis = symptom.isEmpty() == failure.isEmpty() ? 0 : contradictedMillis + millis;
    if (contradictedMillis > CHANGE_MILLIS || isHung() || (!symptom.isEmpty() && hasFailed())) {
      failure = symptom;
      contradictedMillis = 0;
    }
  }

  private boolean hasFailed() {
    return !failure.isEmpty();
  }

  private String symptom() {
    if (syncMillis >= SLOW_MILLIS) {
      return String.format(Locale.ROOT, "a sync in %s takes %d s", directory, syncMillis / 1_000);
    }
    String error = probeError;
    return error.isEmpty() ? "" : "a write in " + directory + " has failed: " + error;
  }

  /** Says why the disk counts as failed; empty if it works. */
  public String failure() {
    return failure;
  }

  public boolean isHung() {
    return syncMillis >= HUNG_MILLIS;
  }

  /** Whether the disk completes writes at present, however slowly. */
  public boolean takesWrites() {
    return !isHung() && probeError.isEmpty();
  }

  /** Returns the age of the oldest running sync, or the duration of the last if that is longer. */
  public long syncMillis() {
    return syncMillis;
  }

  /** For tests: runs {@code fault}, which may block or throw, at the start of every sync. */
  public void simulate(Sync fault) {
    simulated = fault;
  }
}
