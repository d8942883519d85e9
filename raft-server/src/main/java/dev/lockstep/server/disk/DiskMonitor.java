package dev.lockstep.server.disk;

import dev.lockstep.server.thread.DaemonThreads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Probes the disks of a node, and keeps the time of their watches. All copies share the watch of
 * the data directory's disk. Thread-safe.
 *
 * <p>The time is counted in ticks of a thread that never waits for a disk. A paused process or an
 * overloaded processor delays the ticks as well as the syncs, and so does not look like a slow
 * disk.
 */
public final class DiskMonitor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DiskMonitor.class);
  private static final long TICK_MILLIS = 250;

  private final Path dataDirectory;
  private final List<DiskProbe> probes = new CopyOnWriteArrayList<>();
  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(1, DaemonThreads.factory("lockstep-disk-timer"));

  /** The probe of the data directory; null until the first copy opens. Guarded by this. */
  private DiskProbe shared;

  public DiskMonitor(Path dataDirectory) {
    this.dataDirectory = dataDirectory;
    timer.setRemoveOnCancelPolicy(true);
    // A fixed delay, because a fixed rate would make up for the ticks that a pause has cost.
    var unused =
        timer.scheduleWithFixedDelay(this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void tick() {
    try {
      probes.forEach(probe -> probe.watch().advance(TICK_MILLIS));
    } catch (OutOfMemoryError e) {
      // A periodic task that throws is never run again.
    }
  }

  /** Returns the timer for checks that must go on while a disk hangs. Tasks must not block. */
  public ScheduledExecutorService timer() {
    return timer;
  }

  /** Begins to watch the disks of a copy. The directories need not exist yet. */
  public CopyDisks watch(Path log, Path state) {
    List<DiskProbe> own = new ArrayList<>();
    return new CopyDisks(watchOf(log, own), watchOf(state, own), () -> own.forEach(this::end));
  }

  private synchronized DiskWatch watchOf(Path directory, List<DiskProbe> own) {
    if (shared == null) {
      shared = begin(dataDirectory);
    }
    Path existing = directory.toAbsolutePath();
    while (Files.notExists(existing) && existing.getParent() != null) {
      existing = existing.getParent();
    }
    if (isOnSharedDisk(existing)) {
      return shared.watch();
    }
    DiskProbe probe = begin(existing);
    own.add(probe);
    return probe.watch();
  }

  private boolean isOnSharedDisk(Path directory) {
    try {
      return Files.getFileStore(directory).equals(Files.getFileStore(dataDirectory));
    } catch (IOException e) {
      LOG.debug("the disk of {} is not known", directory, e);
      return true;
    }
  }

  private DiskProbe begin(Path directory) {
    DiskProbe probe = new DiskProbe(directory);
    probes.add(probe);
    return probe;
  }

  private void end(DiskProbe probe) {
    probe.close();
    probes.remove(probe);
  }

  @Override
  public void close() {
    probes.forEach(this::end);
    timer.shutdownNow();
  }
}
