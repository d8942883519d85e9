package dev.lockstep.server.state;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.lockstep.server.disk.MappedLongs;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects a log entry that crashes the node again and again. A small file records which entry is
 * being applied, and how many crashes that entry has caused. The file is never fsynced and may be
 * stale after a power failure, so a crash is not counted if the machine has rebooted. Nor is it
 * counted if the process was killed after being asked to stop.
 *
 * <p>A crash counts against the running entries of all databases. Those entries are therefore
 * retried one at a time, so that a second crash blames only the one that has caused it.
 *
 * <p>Only the apply thread may call {@link #set}; any thread may call {@link #stopping}.
 */
public final class ApplyingMark implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ApplyingMark.class);
  private static final String SUFFIX = ".applying";
  private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

  // This and the following constants are offsets in the file.
  private static final int INDEX = 0;
  private static final int UNFINISHED = 8;
  private static final int DEATHS = 16;
  private static final int BOOT = 24;
  private static final int STOPPING = 32;
  private static final int BYTES = 40;

  /** Held while an entry runs that was running in a crash. It is static because processes crash. */
  private static final Semaphore RETRY = new Semaphore(1, true);

  private static final long STOP_POLL_MILLIS = 100;

  private final AtomicBoolean retries = new AtomicBoolean();
  private final Path path;

  /** The memory-mapped file. Mapping avoids a system call for every applied entry. */
  private final MappedLongs values;

  /** When a stop was requested, or null. */
  private volatile Long stopNanos;

  private ApplyingMark(Path path) throws IOException {
    this.path = path;
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      if (file.length() != BYTES) {
        file.setLength(0);
        file.write(ByteBuffer.allocate(BYTES).putLong(BOOT, bootId()).array());
      }
      values = new MappedLongs(file.getChannel());
    }
  }

  /**
   * Opens or creates the file that records which log entry is being applied.
   *
   * @param state the replica's state directory, beside which the file is stored
   */
  public static ApplyingMark open(Path state) throws IOException {
    return new ApplyingMark(fileOf(state));
  }

  /**
   * Unmaps and deletes the marker file. The file is kept if it names a log entry that was not
   * completely applied, so that the next process can read it.
   */
  @Override
  public void close() {
    endRetry();
    values.close();
    try {
      if (values.getLong(INDEX) == 0 && unfinished() == 0) {
        Files.deleteIfExists(path);
      }
    } catch (IOException e) {
      LOG.debug("{} was not closed in order", path, e);
    }
  }

  /**
   * Reads the marker left by the previous process, and counts a crash if that process died while
   * applying an entry. Call before the first {@link #set}.
   *
   * @param appliedIndex the state's applied index; entries up to it did not cause a crash
   */
  public void takeOver(long appliedIndex) {
    takeOver(appliedIndex, bootId());
  }

  /**
   * Counts a crash if the previous process died while applying a log entry and the machine has not
   * rebooted since.
   *
   * @param boot a number that changes whenever the machine reboots
   */
  public void takeOver(long appliedIndex, long boot) {
    long index = values.getLong(INDEX);
    boolean died = values.getLong(BOOT) == boot && values.getLong(STOPPING) == 0;
    // Clear the record before counting the crash. Otherwise, if this process died in between, the
    // next one would count the same crash again.
    values.putLong(INDEX, 0);
    values.putLong(STOPPING, 0);
    values.putLong(BOOT, boot);
    if (index > appliedIndex) {
      long before = index == unfinished() ? deaths() : 0;
      values.putLong(DEATHS, died ? before + 1 : before);
      values.putLong(UNFINISHED, index);
    } else if (unfinished() <= appliedIndex) {
      values.putLong(DEATHS, 0);
      values.putLong(UNFINISHED, 0);
    }
  }

  /** Returns the kernel's boot id, or 0 if unavailable, in which case reboots go unnoticed. */
  public static long bootId() {
    try {
      UUID id = UUID.fromString(Files.readString(BOOT_ID).strip());
      return id.getMostSignificantBits() ^ id.getLeastSignificantBits();
    } catch (IOException | IllegalArgumentException e) {
      return 0;
    }
  }

  /**
   * Reads from the marker file which log entry was being applied when the node's process died.
   * Returns the entry's index, or 0 if there was no such entry or it has been applied since.
   *
   * @param state the replica's state directory
   */
  public static long read(Path state) throws IOException {
    Path file = fileOf(state);
    if (!Files.exists(file) || Files.size(file) != BYTES) {
      return 0;
    }
    ByteBuffer values = ByteBuffer.wrap(Files.readAllBytes(file));
    return values.getLong(INDEX) > 0 ? values.getLong(INDEX) : values.getLong(UNFINISHED);
  }

  /**
   * Returns the index of the log entry that this node's previous process was applying when it died,
   * or 0 if there was none.
   */
  public long unfinished() {
    return values.getLong(UNFINISHED);
  }

  /** Returns the number of consecutive crashes while applying the {@link #unfinished} entry. */
  public long deaths() {
    return values.getLong(DEATHS);
  }

  /** Returns the file that an operator deletes to reset the crash count. */
  public Path file() {
    return path;
  }

  /** Records the index of the entry being applied; 0 for none. May wait for another retry. */
  public void set(long newIndex) {
    if (newIndex != 0 && newIndex == unfinished() && deaths() > 0) {
      beginRetry();
      values.putLong(INDEX, newIndex);
    } else {
      values.putLong(INDEX, newIndex);
      endRetry();
    }
  }

  private void beginRetry() {
    // During a stop, a crash does not count.
    while (!retries.get() && stopNanos == null) {
      values.putLong(INDEX, 0);
      retries.set(
          Uninterruptibles.tryAcquireUninterruptibly(
              RETRY, STOP_POLL_MILLIS, TimeUnit.MILLISECONDS));
    }
  }

  private void endRetry() {
    if (retries.get() && retries.getAndSet(false)) {
      RETRY.release();
    }
  }

  /** Returns the index that was last {@linkplain #set set}. */
  public long index() {
    return values.getLong(INDEX);
  }

  /** Records whether a stop was requested, so that a subsequent kill does not count as a crash. */
  public void stopping(boolean wanted) {
    values.putLong(STOPPING, wanted ? 1 : 0);
    if (!wanted) {
      stopNanos = null;
    } else if (stopNanos == null) {
      stopNanos = System.nanoTime();
    }
  }

  /** Whether a stop was requested at least this long ago. */
  public boolean isStoppingFor(Duration duration) {
    Long since = stopNanos;
    return since != null && System.nanoTime() - since >= duration.toNanos();
  }

  private static Path fileOf(Path state) {
    return state.resolveSibling(state.getFileName() + SUFFIX);
  }
}
