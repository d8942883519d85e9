package dev.lockstep.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.disk.CopyDisks;
import dev.lockstep.server.disk.DiskWatch;
import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.Proposal;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.state.ReplicaFault;
import dev.lockstep.server.state.StateOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What supervisors and load balancers are told in states that are hard to bring about. */
final class NodeHealthTest {
  private static final int PATIENCE_MILLIS = 20;

  @TempDir Path directory;

  private Replica replica;
  private boolean current = true;
  private LogStatus status = new LogStatus(LogStatus.Role.FOLLOWER, 3, "n2");

  /** Answers a read index at once, or never: a member that lags, or is cut off. */
  private final ReplicatedLog log =
      new ReplicatedLog() {
        @Override
        public void readIndex(ReadIndexCompletion completion) {
          if (current) {
            completion.completed(7, null);
          }
        }

        @Override
        public LogStatus status() {
          return status;
        }

        @Override
        public void propose(long term, Proposal proposal) {
          throw new UnsupportedOperationException();
        }

        @Override
        public void snapshot(Completion completion) {
          throw new UnsupportedOperationException();
        }

        @Override
        public void transferLeadership(String targetMember, Completion completion) {
          throw new UnsupportedOperationException();
        }

        @Override
        public void close() {}
      };

  @BeforeEach
  void open() {
    replica = Replica.open(new StateOptions(directory, "test", "shop"));
  }

  @AfterEach
  void close() {
    replica.close();
  }

  private void assertHealth(boolean live, boolean ready, String reason) {
    NodeHealth health = NodeHealth.of(log, replica, PATIENCE_MILLIS);
    assertThat(health.reasons().toString()).contains(reason);
    assertThat(health.live()).isEqualTo(live);
    assertThat(health.ready()).isEqualTo(ready);
  }

  @Test
  void nodeThatKeepsUpIsReady() {
    assertHealth(true, true, "[]");
  }

  @Test
  void nodeThatLagsIsNotReadyButGoesOn() {
    current = false;
    assertHealth(true, false, "more than 20 ms behind the leader");
    status = new LogStatus(LogStatus.Role.CANDIDATE, 4, "");
    assertHealth(true, false, "no leader is known");
    assertThat(NodeHealth.of(log, replica, 0).ready()).as("not asked").isTrue();
  }

  @Test
  void nodeIsNotStartedAnewWhereThatWouldDecideWhoIsRight() {
    replica.suspend("the replicas differ");
    assertHealth(true, false, "out of service: the replicas differ");
  }

  @Test
  void nodeWithAHungDiskIsLiveButNotReady() throws IOException {
    DiskWatch disk = new DiskWatch(directory);
    replica.storage().watch(CopyDisks.of(disk));

    disk.sync(() -> disk.advance(DiskWatch.HUNG_MILLIS));

    assertHealth(true, false, "the disk fails: a sync in " + directory + " takes 5 s");
  }

  /** If all disks are slow, a load balancer must still have a node. */
  @Test
  void leaderThatStaysWithASlowDiskIsReadyUntilTheDiskHangs() throws IOException {
    DiskWatch disk = new DiskWatch(directory);
    replica.storage().watch(CopyDisks.of(disk));
    disk.sync(() -> disk.advance(DiskWatch.SLOW_MILLIS));
    disk.advance(DiskWatch.HUNG_MILLIS);
    assertHealth(true, false, "the disk fails");

    status = new LogStatus(LogStatus.Role.LEADER, 4, "n1");
    assertHealth(true, true, "the disk fails");

    disk.sync(() -> disk.advance(DiskWatch.HUNG_MILLIS));
    assertHealth(true, false, "the disk fails");
  }

  @Test
  void nodeThatCannotReadAnEntryNeedsANewStart() {
    List<CommittedEntry> unreadable = List.of(new CommittedEntry(1, 1, new byte[] {-1, -1}, null));
    assertThatThrownBy(() -> replica.apply(unreadable.iterator())).isInstanceOf(ReplicaFault.class);
    replica.stopped("the state machine has failed");

    assertHealth(false, false, "cannot be read");
  }

  @Test
  void nodeWhoseLogHasFailedOpensItAgainByItself() {
    replica.stopped("the disk fails");
    assertHealth(true, false, "out of service: the disk fails");
  }
}
