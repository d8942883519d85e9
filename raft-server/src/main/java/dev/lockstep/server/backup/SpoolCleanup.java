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

/**
 * Deletes the files left behind after archiving to an object store has been disabled. They are in
 * the spool directory, where database copies and log entries wait for upload.
 */
public final class SpoolCleanup {
  private static final Logger LOG = LoggerFactory.getLogger(SpoolCleanup.class);

  /**
   * How long log entries that await upload stay on disk after archiving is disabled. If it was
   * disabled by mistake, they can still be uploaded during this time.
   */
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
