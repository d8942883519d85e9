package dev.lockstep.server.backup;

import dev.lockstep.server.store.ObjectStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Writes the {@linkplain ArchiveMark#HEARTBEAT heartbeats} by which a restore tells an idle
 * database from an archive that has fallen behind. Thread-safe.
 *
 * <p>A heartbeat is a linearizable read. The node notes the time, has the leader confirm the commit
 * index with a majority, and writes the time once the archive has everything up to that index. So a
 * node that is cut off writes none, even if it takes itself for the leader. A follower writes them
 * too, because it may be the only node that archives.
 */
final class Heartbeats {
  private static final long INTERVAL_MILLIS = 10_000;

  private final LongSupplier lastCommand;

  // The following fields are guarded by {@code this}.
  /** The newest heartbeat that is confirmed but not written, or null. */
  private ArchiveMark confirmed;

  private boolean asks;
  private long writtenMillis;

  /**
   * Creates the heartbeats of one database.
   *
   * @param lastCommand gives the index of the last command that the log has delivered
   */
  Heartbeats(LongSupplier lastCommand) {
    this.lastCommand = lastCommand;
  }

  /** Asks for the next heartbeat if it is due, and the last one is done. Does not block. */
  void askIfDue(CommittedLog log) {
    synchronized (this) {
      if (asks
          || confirmed != null
          || Math.abs(log.nowMillis() - writtenMillis) < INTERVAL_MILLIS) {
        return;
      }
      asks = true;
    }
    ask(log);
  }

  /** Asks for a heartbeat. The result completes when the leader has answered, or nobody will. */
  CompletableFuture<?> ask(CommittedLog log) {
    // A time in the future would claim writes that the archive lacks, and refute other archives.
    boolean isDated = !log.isClockDoubtful();
    Instant time = Instant.ofEpochMilli(log.nowMillis());
    return log.readIndex()
        .orTimeout(INTERVAL_MILLIS, TimeUnit.MILLISECONDS)
        .handle((index, failure) -> answered(isDated && failure == null, time));
  }

  private synchronized boolean answered(boolean success, Instant time) {
    asks = false;
    if (success && (confirmed == null || confirmed.time().isBefore(time))) {
      confirmed = new ArchiveMark(lastCommand.getAsLong(), time);
    }
    return success;
  }

  /**
   * Writes the confirmed heartbeat, if the archive has reached its index. Blocks.
   *
   * @param stored the last index that is durable in the archive
   */
  void write(long stored, ObjectStore store, Path work) throws IOException {
    ArchiveMark heartbeat;
    synchronized (this) {
      heartbeat = confirmed;
    }
    if (heartbeat != null && heartbeat.index() <= stored) {
      heartbeat.put(ArchiveMark.HEARTBEAT, store, work);
      synchronized (this) {
        writtenMillis = heartbeat.time().toEpochMilli();
        confirmed = heartbeat.equals(confirmed) ? null : confirmed;
      }
    }
  }
}
