package dev.lockstep.server.log.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.jraft.LogCluster.Running;
import dev.lockstep.server.log.jraft.internals.RaftNode;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(600)
@Tag("slow")
final class ReadLeaseIT {
  @TempDir Path root;

  @Test
  void leaderAnswersAloneWithAllThatIsCommitted() throws Exception {
    try (LogCluster cluster = new LogCluster(root, 3).startAll()) {
      long written = cluster.write("a", 1).get(0).index();

      assertThat(readAlone(cluster.leader())).isGreaterThanOrEqualTo(written);
    }
  }

  @Test
  void memberThatWronglyBelievesTheLeaderDeadLeadsOnlyAfterItsLease() throws Exception {
    try (LogCluster cluster = new LogCluster(root, 3).startAll()) {
      for (int round = 0; round < 5; round++) {
        Running follower = cluster.follower();
        Running leader = cluster.leader();
        long term = leader.log().status().term();
        RaftNode former = engineOf(cluster, leader);
        RaftNode usurper = engineOf(cluster, follower);
        readAlone(leader);

        standForElection(usurper, term);

        boolean overlap = false;
        while (former.lease().holds(term) && !overlap) {
          overlap = usurper.isLeader(false) && former.lease().holds(term);
        }
        assertThat(overlap).isFalse();
        await()
            .atMost(LogCluster.PATIENCE)
            .until(() ->
                cluster.running().stream().allMatch(member -> member.log().status().term() > term));
      }
    }
  }

  /** The two others could have elected a leader, since they never got the change. */
  @Test
  void majorityOfTheNewVotersAloneConfirmsNoRead() throws Exception {
    try (LogCluster cluster = new LogCluster(root, 3).startAll()) {
      cluster.write("a", 1);
      Running leader = cluster.leader();
      RaftNode engine = engineOf(cluster, leader);
      for (Running member : List.copyOf(cluster.running())) {
        if (!member.id().equals(leader.id())) {
          cluster.kill(member);
        }
      }

      engine.changePeers(new Configuration(List.of(engine.getServerId())), status -> {});
      CompletableFuture<LogFailure> refusal = new CompletableFuture<>();
      leader.log().readIndex((index, failure) -> refusal.complete(failure));

      assertThat(refusal).succeedsWithin(LogCluster.PATIENCE).isNotNull();
    }
  }

  /** Reads until a read is answered within its call, and returns that one's index. */
  private static long readAlone(Running leader) {
    Thread caller = Thread.currentThread();
    while (leader.leads()) {
      CompletableFuture<Long> found = new CompletableFuture<>();
      leader
          .log()
          .leasedReadIndex(
              (index, failure) -> found.complete(Thread.currentThread() == caller ? index : -1));
      if (found.join() >= 0) {
        return found.join();
      }
    }
    return -1;
  }

  private static RaftNode engineOf(LogCluster cluster, Running member) {
    int port = cluster.member(member.id()).port();
    return (RaftNode)
        NodeManager.getInstance().getAllNodes().stream()
            .filter(node -> node.getNodeId().getPeerId().getPort() == port)
            .findFirst()
            .orElseThrow();
  }

  private static void standForElection(RaftNode member, long term) {
    String self = member.getServerId().toString();
    member.handleTimeoutNowRequest(
        TimeoutNowRequest.newBuilder()
            .setGroupId(member.getGroupId())
            .setServerId(self)
            .setPeerId(self)
            .setTerm(term)
            .build(),
        new RpcRequestClosure(DiscardingRpcContext.INSTANCE));
  }
}
