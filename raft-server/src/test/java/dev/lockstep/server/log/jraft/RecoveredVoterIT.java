package dev.lockstep.server.log.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.lockstep.server.disk.CopyDisks;
import dev.lockstep.server.disk.DiskWatch;
import dev.lockstep.server.log.LogOptions;
import dev.lockstep.server.log.jraft.LogCluster.Running;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A member that goes on alone knows what is committed only after its first entry is stored. */
@Tag("slow")
@Timeout(600)
final class RecoveredVoterIT {
  private final DiskWatch disk = DiskWatch.none();
  private final ListMachine machine =
      new ListMachine() {
        @Override
        public CopyDisks disks() {
          return CopyDisks.of(disk);
        }
      };

  @Test
  void confirmsNoReadBeforeItHasCommittedItsLog(@TempDir Path root) throws Exception {
    try (LogCluster cluster = new LogCluster(root, 2).startAll()) {
      long written = cluster.write("row", 3).get(2).index();
      cluster.awaitSameState();
      Running survivor = cluster.leader();
      cluster.running().forEach(cluster::kill);
      cluster.abstaining.add(survivor.id());
      CountDownLatch stored = new CountDownLatch(1);

      try (JRaftLog log = JRaftLog.open(alone(cluster.options(survivor.id())), machine)) {
        OptionalLong early;
        try {
          disk.simulate(() -> {
            if (log.member().isLeader(false)) {
              Uninterruptibles.awaitUninterruptibly(stored);
            }
          });
          cluster.abstaining.clear();
          await().atMost(LogCluster.PATIENCE).until(() -> log.member().isLeader(true));
          early = readIndex(log);
        } finally {
          stored.countDown();
        }

        assertThat(early).isEmpty();
        await().atMost(LogCluster.PATIENCE).until(() -> log.status().leads());
        assertThat(readIndex(log).orElseThrow()).isGreaterThanOrEqualTo(written);
      }
    }
  }

  private static OptionalLong readIndex(JRaftLog log) {
    CompletableFuture<OptionalLong> answer = new CompletableFuture<>();
    log.readIndex((index, failure) ->
        answer.complete(failure == null ? OptionalLong.of(index) : OptionalLong.empty()));
    return answer.join();
  }

  private static LogOptions alone(LogOptions options) {
    return new LogOptions(
        options.group(),
        options.cluster(),
        options.member(),
        options.members(),
        LogOptions.Beginning.ALONE,
        options.directory(),
        options.electionTimeoutMillis(),
        options.snapshots(),
        options.proposalsMax(),
        options.acknowledgedIndex(),
        options.abstains());
  }
}
