package dev.lockstep.server.log.jraft.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.ByteString;
import dev.lockstep.server.FreePorts;
import dev.lockstep.server.log.jraft.LogCluster;
import dev.lockstep.server.log.jraft.internals.EngineSettings;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

final class RaftRpcClientTest {
  @BeforeAll
  static void settings() {
    EngineSettings.apply();
  }

  /** The engine holds a lock while it sends, and has not noted the request yet. */
  @Test
  void aRequestThatCannotBeMadeFailsOnAnotherThread() throws Exception {
    Endpoint address = new Endpoint("127.0.0.1", FreePorts.find(1).get(0));
    PeerServer server = PeerServer.acquire(address, "home", "shop", PeerAccess.OPEN);
    RaftRpcClient client = new RaftRpcClient();
    try {
      client.init(
          new MemberOptions(
              "shop", server, new PeerGreeting("home", "shop", "127.0.0.1", 9), () -> true));
      CompletableFuture<Thread> end = new CompletableFuture<>();

      client.invokeAsync(address, tooLarge(), null, new FullQueue(end), 60_000);

      assertThat(end.get(30, TimeUnit.SECONDS)).isNotSameAs(Thread.currentThread());
    } finally {
      client.shutdown();
      server.release("shop");
    }
  }

  @Test
  void aLargeEntryIsAnnouncedSoThatBothSidesWaitLonger() throws Exception {
    List<Integer> ports = FreePorts.find(2);
    Endpoint other = new Endpoint("127.0.0.1", ports.get(1));
    PeerServer leader =
        PeerServer.acquire(
            new Endpoint("127.0.0.1", ports.get(0)), "home", "shop", PeerAccess.OPEN);
    PeerServer follower = PeerServer.acquire(other, "home", "shop", PeerAccess.OPEN);
    PeerGreeting greeting = new PeerGreeting("home", "shop", "127.0.0.1", 9);
    MemberOptions leading = new MemberOptions("shop", leader, greeting, () -> true);
    MemberOptions following = new MemberOptions("shop", follower, greeting, () -> true);
    int lease = leading.getLeaderLeaseTimeoutMs();
    int timeout = following.getElectionTimeoutMs();
    RaftRpcClient client = new RaftRpcClient();
    try {
      client.init(leading);
      await().atMost(LogCluster.PATIENCE).until(() -> client.checkConnection(other, true));

      client.announce(32 << 20);

      assertThat(leading.getLeaderLeaseTimeoutMs()).as("while the engine starts").isEqualTo(lease);
      leading.started(() -> 0);
      following.started(() -> 0);
      assertThat(leading.getLeaderLeaseTimeoutMs()).isEqualTo(lease + 4_000);
      await()
          .atMost(LogCluster.PATIENCE)
          .until(() -> following.getElectionTimeoutMs() == timeout + 4_000);
    } finally {
      client.shutdown();
      leader.release("shop");
      follower.release("shop");
    }
  }

  @Test
  void onlyTheFirstGroupWaitsForASilentPeer() throws Exception {
    Endpoint address = new Endpoint("127.0.0.1", FreePorts.find(1).get(0));
    PeerServer server = PeerServer.acquire(address, "home", "shop", PeerAccess.OPEN);
    PeerGreeting greeting = new PeerGreeting("home", "shop", "127.0.0.1", 9);
    PingRequest ping = PingRequest.newBuilder().setSendTimestamp(1).build();
    List<RaftRpcClient> groups = List.of(new RaftRpcClient(), new RaftRpcClient());
    groups.forEach(group -> group.init(new MemberOptions("shop", server, greeting, () -> true)));
    try (ServerSocket frozen = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      Endpoint peer = new Endpoint("127.0.0.1", frozen.getLocalPort());

      assertThatThrownBy(() -> groups.get(0).invokeSync(peer, ping, null, 100))
          .hasMessageContaining("has not answered");
      assertThatThrownBy(() -> groups.get(1).invokeSync(peer, ping, null, 60_000))
          .hasMessageContaining("not connected");

      server.silentPeers().failed(address, 100, 100);
      await()
          .atMost(LogCluster.PATIENCE)
          .ignoreExceptions()
          .until(() -> groups.get(1).invokeSync(address, ping, null, 60_000) != null);
      assertThat(server.silentPeers().contains(address)).isFalse();
    } finally {
      groups.forEach(RaftRpcClient::shutdown);
      server.release("shop");
    }
  }

  private static AppendEntriesRequest tooLarge() {
    return AppendEntriesRequest.newBuilder()
        .setGroupId("shop")
        .setServerId("a")
        .setPeerId("b")
        .setTerm(1)
        .setPrevLogTerm(1)
        .setPrevLogIndex(1)
        .setCommittedIndex(1)
        .setData(ByteString.copyFrom(new byte[PeerMessage.FRAME_BYTES_MAX]))
        .build();
  }

  /** A callback whose executor rejects all tasks. */
  private record FullQueue(CompletableFuture<Thread> end) implements InvokeCallback {
    @Override
    public void complete(Object result, Throwable cause) {
      if (cause != null) {
        end.complete(Thread.currentThread());
      }
    }

    @Override
    public Executor executor() {
      return task -> {
        throw new RejectedExecutionException();
      };
    }
  }
}
