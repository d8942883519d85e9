package dev.lockstep.server.node.repair;

import dev.lockstep.server.compare.CheckpointReport;
import java.util.Arrays;

/** Tells when the slices of successive checkpoints have covered the whole database. */
final class ContentPass {
  /** The last slice of the current pass, or null if the pass has a gap. */
  private CheckpointReport last;

  private long lastIndex;
  private long firstIndex;

  /**
   * Adds a slice, unless it is not newer than the previous one.
   *
   * @return whether it completes a pass
   */
  boolean add(CheckpointReport slice) {
    if (slice.index() <= lastIndex) {
      return false;
    }
    lastIndex = slice.index();
    if (slice.place().length == 0) {
      firstIndex = slice.index();
    } else if (!continues(slice)) {
      last = null;
      return false;
    }
    last = slice;
    return slice.next().length == 0;
  }

  /** A new leader may repeat the last slice. */
  private boolean continues(CheckpointReport slice) {
    return last != null
        && (Arrays.equals(slice.place(), last.next())
            || Arrays.equals(slice.place(), last.place()));
  }

  /** Returns the log index at which the latest pass began. */
  long firstIndex() {
    return firstIndex;
  }
}
