package dev.lockstep.server.log.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.log.jraft.LogCluster.Running;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A snapshot on its way, while those at both ends come and go. */
@Timeout(180)
@Tag("slow")
final class ResumedSnapshotIT {
  private static final int MEBIBYTES = 30;

  @TempDir Path root;
  private LogCluster cluster;

  @AfterEach
  void closeAll() {
    cluster.close();
  }

  @Test
  void itGoesOnWhereItWasAfterARestartAndAChangeOfTheLeader() throws Exception {
    cluster = new LogCluster(root, 3).snapshotBytesPerSecond(6 << 20);
    // On a busy machine the only follower takes more than a second for these entries.
    List.of("n0", "n1", "n2").forEach(id -> cluster.electionTimeout(id, 5_000));
    cluster.startAll();
    cluster.write("early", 1);
    Running away = cluster.follower();
    cluster.stop(away);
    // The engine keeps the log back to the snapshot before the last.
    cluster.write("x".repeat(1 << 20), MEBIBYTES);
    takeSnapshots();
    cluster.write("late", 1);
    takeSnapshots();

    Running receiver = cluster.start(away.id());
    awaitReceived(receiver, 5 << 20);
    long before = received(receiver);
    cluster.kill(receiver);
    Running restarted = cluster.start(away.id());
    awaitReceived(restarted, 1);
    assertThat(received(restarted)).isGreaterThanOrEqualTo(before);
    cluster.leader().log().transferLeadership("", failure -> {});
    awaitReceived(restarted, received(restarted) + (10 << 20));

    cluster.awaitSameState();
    assertThat(restarted.machine().loadedSnapshots()).isEqualTo(1);
  }

  /** Of all that run: any of them may lead later. */
  private void takeSnapshots() throws InterruptedException {
    for (Running member : cluster.running()) {
      takeSnapshot(member);
    }
  }

  private static void takeSnapshot(Running member) throws InterruptedException {
    CountDownLatch taken = new CountDownLatch(1);
    member.log().snapshot(failure -> taken.countDown());
    assertThat(taken.await(60, TimeUnit.SECONDS)).isTrue();
  }

  private static void awaitReceived(Running member, long bytes) {
    long[] before = {0};
    await()
        .atMost(LogCluster.PATIENCE)
        .until(() -> {
          long now = received(member);
          assertThat(now).as("begins anew").isGreaterThanOrEqualTo(before[0]);
          before[0] = now;
          return now >= bytes;
        });
  }

  private static long received(Running member) {
    Map<String, String> values = new HashMap<>();
    member.log().describe(values);
    return Long.parseLong(values.getOrDefault("snapshot.receivedBytes", "0"));
  }
}
