package dev.lockstep.server.log.jraft.snapshot;

import dev.lockstep.server.log.TermStarts;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a member's {@link TermStarts} across restarts. No member needs them to work, so a failure
 * of the file is only logged. The apply thread changes them; any thread may read.
 */
public final class TermRecord {
  private static final Logger LOG = LoggerFactory.getLogger(TermRecord.class);

  private final Path directory;
  private volatile TermStarts starts;

  /** Reads the record in a log's directory. */
  TermRecord(Path directory) {
    this.directory = directory;
    this.starts = readIn(directory);
  }

  public TermStarts starts() {
    return starts;
  }

  /** Notes that the commands from this index on are of this term, or of a later one. */
  public void add(long term, long start) {
    change(starts.with(term, start));
  }

  /** Adds the terms that came with the state of a snapshot. */
  public void addFrom(Path state) {
    change(starts.withAll(readIn(state)));
  }

  private void change(TermStarts changed) {
    if (changed.equals(starts)) {
      return;
    }
    starts = changed;
    try {
      changed.writeIn(directory);
    } catch (IOException e) {
      LOG.warn("the terms of {} were not saved: {}", directory, e.toString());
    }
  }

  private static TermStarts readIn(Path directory) {
    try {
      return TermStarts.readIn(directory);
    } catch (IOException e) {
      LOG.warn("the terms in {} cannot be read: {}", directory, e.toString());
      return TermStarts.NONE;
    }
  }
}
