package dev.lockstep.benchmarks;

import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.StateMachine;
import java.nio.file.Path;
import java.util.Iterator;

/** A no-op state machine that only acknowledges the entries it receives. */
final class StatelessMachine implements StateMachine {
  @Override
  public void apply(Iterator<CommittedEntry> batch) {
    while (batch.hasNext()) {
      if (batch.next().proposal() instanceof LogLoad.Timed timed) {
        timed.applied();
      }
    }
  }

  @Override
  public SnapshotWriter beginSnapshot() {
    return new SnapshotWriter() {
      @Override
      public void write(Path directory) {
        // This state machine has no data to save.
      }

      @Override
      public void close() {
        // There is nothing to release.
      }
    };
  }

  @Override
  public void loadSnapshot(Path directory, long index, long term) {
    // This state machine has no data to load.
  }

  @Override
  public void leadershipGained(long term) {
    // No action is needed: LogLoad detects leadership by polling the log's status.
  }

  @Override
  public void leadershipLost(LogStatus status) {
    System.err.println("the leadership was lost: the figures are worthless");
  }

  @Override
  public void leaderChanged(String leader, long term) {
    // The benchmark does not need to know which other member is the leader.
  }

  @Override
  public void stopped(String reason) {
    throw new IllegalStateException(reason);
  }
}
