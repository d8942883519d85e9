package dev.lockstep.server.log.entries;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** The position of a log's last entry. Raft compares logs by it: first the term, then the index. */
public record LastEntry(long index, long term) {
  /**
   * Reads the last entry of a closed log, without changing a file. A torn write does not count.
   *
   * @return nothing if the log has no entries
   * @throws IOException if the log is missing or damaged
   */
  public static Optional<LastEntry> in(Path directory) throws IOException {
    if (!FileDisk.hasLog(directory)) {
      throw new IOException("there is no log in " + directory);
    }
    Disk disk = FileDisk.in(directory);
    Segments segments = new Segments();
    try {
      BatchHeader batch = new LogRecovery(disk, Segment.numbersIn(disk), segments).run().batch();
      long index = batch.index() + batch.count() - 1;
      return index < batch.firstKept()
          ? Optional.empty()
          : Optional.of(new LastEntry(index, segments.of(index).read(index).term()));
    } finally {
      segments.close();
    }
  }
}
