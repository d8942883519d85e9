package dev.lockstep.server.log.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import dev.lockstep.server.log.jraft.LogCluster.Running;
import dev.lockstep.server.log.jraft.internals.RaftNode;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Entries that take longer than the election timeout to be sent. */
@Timeout(120)
@Tag("slow")
final class LargeEntriesIT {
  /** So slow that a large entry takes twice the election timeout. */
  private static final long BYTES_PER_SECOND = 2_400_000;

  /** Longer than a busy machine keeps a thread waiting: only the entries are in question here. */
  private static final int ELECTION_TIMEOUT_MILLIS = 2_500;

  private static final String LARGE = "x".repeat(12_000_000);

  @TempDir Path root;
  private LogCluster cluster;

  private void start() throws Exception {
    cluster = new LogCluster(root, 3).networkBytesPerSecond(BYTES_PER_SECOND);
    for (String id : List.of("n0", "n1", "n2")) {
      cluster.electionTimeout(id, ELECTION_TIMEOUT_MILLIS);
    }
    cluster.startAll();
  }

  @AfterEach
  void closeAll() {
    cluster.close();
  }

  @Test
  void aLeaderKeepsItsPlaceWhileTheyAreSent() throws Exception {
    start();
    cluster.write("a", 1);
    cluster.awaitSameState();
    long term = cluster.leader().log().status().term();

    cluster.write(LARGE, 2);

    assertThat(cluster.leader().log().status().term()).isEqualTo(term);
  }

  @Test
  void aHeartbeatDoesNotWaitWhileAFollowerTakesOne() throws Exception {
    cluster = new LogCluster(root, 3).startAll();
    cluster.write("a", 1);
    cluster.awaitSameState();
    Running follower = cluster.follower();
    RaftNode member = follower.log().member();
    long term = follower.log().status().term();
    AppendEntriesRequest request = AppendEntriesRequest.newBuilder().setTerm(term).buildPartial();

    member.awaitAppend(request);
    try {
      member.settled(term);

      assertThat(CompletableFuture.supplyAsync(() -> getsTheLock(member, request)))
          .succeedsWithin(30, TimeUnit.SECONDS)
          .isEqualTo(false);
    } finally {
      member.endAppend();
    }
  }

  private static boolean getsTheLock(RaftNode member, AppendEntriesRequest request) {
    boolean got = member.beginAppend(request);
    if (got) {
      member.endAppend();
    }
    return got;
  }

  @Test
  void aLeaderKeepsItsPlaceWhileTheOnlyOtherMemberCatchesUp() throws Exception {
    start();
    Running away = cluster.follower();
    cluster.stop(away);
    for (int i = 0; i < 6; i++) {
      cluster.write("x".repeat(3_000_000), 1);
    }
    Running other = cluster.follower();
    long term = cluster.leader().log().status().term();
    Running back = cluster.start(away.id());
    await().atMost(LogCluster.PATIENCE).until(() -> !back.machine().commands().isEmpty());

    cluster.kill(other);
    cluster.awaitSameState();

    assertThat(cluster.leader().log().status().term()).isEqualTo(term);
  }
}
