package dev.lockstep.server.log.jraft.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.Message;
import dev.lockstep.server.FreePorts;
import dev.lockstep.server.log.jraft.internals.EngineSettings;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the transport does with the verdicts and the lists of an {@link IncarnationCheck}. */
final class FormerMemberTest {
  private static final Message PING = PingRequest.newBuilder().setSendTimestamp(1).build();

  private final Member leader = new Member("n1");
  private final Member follower = new Member("n2");
  private final RaftRpcClient client = new RaftRpcClient();

  private static final class Member implements IncarnationCheck {
    final Incarnation own;
    final List<String> stored = new CopyOnWriteArrayList<>();
    volatile Incarnation former;
    volatile boolean diskFails;
    Endpoint address;
    PeerServer server;

    Member(String id) {
      own = new Incarnation(id, "disk-of-" + id, 7);
    }

    void listen() throws IOException {
      address = new Endpoint("127.0.0.1", FreePorts.find(1).get(0));
      server =
          PeerServer.acquire(
              address, "home", "shop", PeerAccess.OPEN.among(ClusterIdentityCheck.ANYBODY, this));
    }

    @Override
    public Incarnation own() {
      return own;
    }

    @Override
    public boolean isFormer(Incarnation peer) {
      return peer.equals(former);
    }

    @Override
    public String memberList() {
      return "list of " + own.member();
    }

    @Override
    public void storeMemberList(String text) throws IOException {
      if (diskFails) {
        throw new IOException("no room");
      }
      stored.add(text);
    }
  }

  @BeforeEach
  void connect() throws IOException {
    EngineSettings.apply();
    leader.listen();
    follower.listen();
    client.init(
        new MemberOptions(
            "shop", leader.server, new PeerGreeting("home", "shop", "127.0.0.1", 9), () -> true));
  }

  @AfterEach
  void close() {
    client.shutdown();
    leader.server.release("shop");
    follower.server.release("shop");
  }

  private Object ask(Message request) throws Exception {
    return client.invokeSync(follower.address, request, null, 60_000);
  }

  @Test
  void formerMemberIsSentNothing() {
    leader.former = follower.own;

    assertThatThrownBy(() -> ask(append(EntryType.ENTRY_TYPE_CONFIGURATION)))
        .hasMessageContaining("former member");
    assertThat(follower.stored).isEmpty();
  }

  @Test
  void answerOnAnOpenConnectionDoesNotCountOnceItsSenderIsKnownToBeFormer() throws Exception {
    assertThat(ask(PING)).isNotNull();

    leader.former = follower.own;

    assertThatThrownBy(() -> ask(PING)).hasMessageContaining("former member");
  }

  @Test
  void onlyConfigurationsAndSnapshotsBringTheList() throws Exception {
    ask(append(EntryType.ENTRY_TYPE_DATA));
    assertThat(follower.stored).isEmpty();

    ask(append(EntryType.ENTRY_TYPE_CONFIGURATION));
    ask(snapshot());

    assertThat(follower.stored).containsExactly("list of n1", "list of n1");
  }

  @Test
  void configurationIsRefusedIfItsListCannotBeStored() throws Exception {
    follower.diskFails = true;

    for (Message request : List.of(append(EntryType.ENTRY_TYPE_CONFIGURATION), snapshot())) {
      assertThat(ask(request))
          .isInstanceOfSatisfying(
              ErrorResponse.class,
              error -> assertThat(error.getErrorCode()).isEqualTo(RaftError.EBUSY.getNumber()));
    }
  }

  private Message append(EntryType type) {
    return AppendEntriesRequest.newBuilder()
        .setGroupId("shop")
        .setServerId(leader.address.toString())
        .setPeerId(follower.address.toString())
        .setTerm(1)
        .setPrevLogTerm(1)
        .setPrevLogIndex(1)
        .setCommittedIndex(1)
        .addEntries(EntryMeta.newBuilder().setTerm(1).setType(type))
        .build();
  }

  private Message snapshot() {
    return InstallSnapshotRequest.newBuilder()
        .setGroupId("shop")
        .setServerId(leader.address.toString())
        .setPeerId(follower.address.toString())
        .setTerm(1)
        .setMeta(SnapshotMeta.newBuilder().setLastIncludedIndex(1).setLastIncludedTerm(1))
        .setUri("remote://nowhere")
        .build();
  }
}
