package dev.lockstep.server.state;

import dev.lockstep.server.disk.Fsync;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows up to which log index this member may have committed entries that its state does not show.
 * SQLite loses commits in a power failure, and clients may have seen them. Thread-safe.
 *
 * <p>A file beside the state directory has the machine's boot id and that index. Without a file of
 * the current boot, everything is in doubt that the log holds at the start. So the file needs no
 * fsync, and deleting it, which needs no room, is always safe.
 */
public final class CommitDoubt {
  private static final Logger LOG = LoggerFactory.getLogger(CommitDoubt.class);
  private static final String SUFFIX = ".doubt";

  private final Path file;
  private final long boot;

  private long upTo;

  /** Whether {@link #upTo} accounts for all earlier runs of the node. */
  private boolean known;

  private boolean logOpen;
  private boolean faulty;

  /**
   * Reads what the previous run has left. Call before anything is applied.
   *
   * @param boot a number that changes whenever the machine reboots; 0 if unknown
   */
  public CommitDoubt(Path state, long boot) throws IOException {
    this.file = fileOf(state);
    this.boot = boot;
    if (boot != 0 && Files.exists(file)) {
      String text = Files.readString(file, StandardCharsets.ISO_8859_1);
      known = text.matches(boot + " [0-9]{1,18}\n");
      upTo = known ? Long.parseLong(text.substring(text.indexOf(' ')).strip()) : 0;
    }
    if (!known && Files.deleteIfExists(file)) {
      // The disk may return to the machine that wrote the file, after a power failure of this one.
      Fsync.force(file.toAbsolutePath().getParent());
    }
  }

  /** Call before an empty state is created, which may replace one that had applied entries. */
  public static void forget(Path state) throws IOException {
    Files.deleteIfExists(fileOf(state));
  }

  private static Path fileOf(Path state) {
    return state.resolveSibling(state.getFileName() + SUFFIX);
  }

  /** Whether this member may have committed the entry before. */
  public synchronized boolean covers(long index) {
    return !logOpen || faulty || index <= upTo;
  }

  /**
   * Limits the doubt. Only entries in the log on disk can have been applied.
   *
   * @param lastIndex the end of the log when it was opened
   * @param acknowledged the last entry that peers know this member to have stored
   */
  public synchronized void logOpened(long lastIndex, long acknowledged) {
    if (!known || acknowledged > lastIndex) {
      upTo = Math.max(upTo, Math.max(lastIndex, acknowledged));
    }
    known = true;
    logOpen = true;
    store();
  }

  /**
   * Notes that entries up to this index may have reached the file although they are not applied.
   */
  public synchronized void extendTo(long index) {
    if (index > upTo) {
      upTo = index;
      store();
    }
  }

  /** Notes that the state can no longer be relied on, as after a failed fsync. */
  public synchronized void stateFailed() {
    if (!faulty) {
      faulty = true;
      store();
    }
  }

  private void store() {
    try {
      Files.deleteIfExists(file);
      if (known && !faulty) {
        Files.writeString(file, boot + " " + upTo + "\n");
      }
    } catch (IOException e) {
      LOG.warn("{} was not written: {}", file, e.toString());
    }
  }
}
