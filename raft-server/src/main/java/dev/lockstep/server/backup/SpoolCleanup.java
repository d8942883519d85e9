package dev.lockstep.server.backup;

import dev.lockstep.server.state.snapshot.StateCopy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Cleans up the spool directory of a node that no longer archives to an object store. */
public final class SpoolCleanup {
  private static final Logger LOG = LoggerFactory.getLogger(SpoolCleanup.class);

  /** A grace period, in case archiving was disabled by mistake before all entries were uploaded. */
  private static final long KEPT_MILLIS = TimeUnit.DAYS.toMillis(1);

  private SpoolCleanup() {}

  /**
   * Deletes the spool's database copies now, and schedules deletion of its log entries in one day.
   *
   * @return a handle that cancels the scheduled deletion when closed
   */
  public static AutoCloseable remove(Path spool, ScheduledExecutorService timer) {
    return remove(spool, timer, KEPT_MILLIS);
  }

  static AutoCloseable remove(Path spool, ScheduledExecutorService timer, long keptMillis) {
    if (!Files.isDirectory(spool)) {
      return () -> {};
    }
    try (Stream<Path> files = Files.list(spool)) {
      for (Path copy : files.filter(Files::isDirectory).toList()) {
        StateCopy.remove(copy);
      }
    } catch (IOException | UncheckedIOException e) {
      LOG.warn("copies of the state in {} were not removed", spool, e);
    }
    Future<?> task = timer.schedule(() -> removeAll(spool), keptMillis, TimeUnit.MILLISECONDS);
    return () -> task.cancel(false);
  }

  private static void removeAll(Path spool) {
    try {
      StateCopy.remove(spool);
      LOG.info("{} was removed: the node does not archive into a store any more", spool);
    } catch (IOException | UncheckedIOException e) {
      LOG.warn("{} was not removed", spool, e);
    }
  }
}
