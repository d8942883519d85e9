package dev.lockstep.server.node.runtime;

import dev.lockstep.server.node.directory.DataDirectory;
import dev.lockstep.server.node.membership.PollBackoff;
import dev.lockstep.server.thread.DaemonThreads;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Notices a volume that is mounted or unmounted under the running node. The node's open files are
 * then those of one directory, and the files that it opens next those of another. Thread-safe.
 */
final class VolumeWatch implements AutoCloseable {
  /** Shorter than the two looks of a {@code FileCheck}, which would repair the other directory. */
  private static final long INTERVAL_MILLIS = 250;

  private final PollBackoff pace = new PollBackoff(INTERVAL_MILLIS);
  private final DataDirectory directory;
  private final Consumer<String> whenDisplaced;

  private VolumeWatch(DataDirectory directory, Consumer<String> whenDisplaced) {
    this.directory = directory;
    this.whenDisplaced = whenDisplaced;
  }

  /**
   * Begins to watch a node's data directory.
   *
   * @param whenDisplaced is told the reason, at most once
   */
  static VolumeWatch start(DataDirectory directory, Consumer<String> whenDisplaced) {
    VolumeWatch watch = new VolumeWatch(directory, whenDisplaced);
    DaemonThreads.create("lockstep-volume", watch::run).start();
    return watch;
  }

  private void run() {
    while (pace.pause(INTERVAL_MILLIS)) {
      Optional<String> displacement = directory.displacement();
      if (displacement.isPresent()) {
        whenDisplaced.accept(displacement.get());
        return;
      }
    }
  }

  /** Does not wait for the thread, which a hung disk may block. */
  @Override
  public void close() {
    pace.close();
  }
}
