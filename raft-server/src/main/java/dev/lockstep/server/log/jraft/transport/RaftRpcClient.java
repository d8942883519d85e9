package dev.lockstep.server.log.jraft.transport;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.InvokeTimeoutException;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.Message;
import dev.lockstep.server.log.jraft.internals.GroupThreads;
import dev.lockstep.server.log.jraft.internals.SendWindow;
import io.netty.channel.EventLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Sends SOFAJRaft's requests to other members. Entries and snapshot chunks use a separate
 * connection, so that megabytes of data cannot delay a heartbeat and cause an election.
 * Thread-safe.
 */
public final class RaftRpcClient implements RpcClient {
  private static final int TIMEOUT_CHECK_MILLIS = 50;
  private static final int ENTRIES_TIMEOUT_CHECK_MILLIS = 500;

  private final FollowerBatcher spare = new FollowerBatcher(System::nanoTime);

  private MemberOptions options;
  private ReplicatorGroup replicators;
  private IncarnationCheck incarnations;

  /** The connections for small requests: heartbeats, votes and read indexes. */
  private PeerConnectionPool urgent;

  private PeerConnectionPool bulk;

  @Override
  public boolean init(RpcOptions given) {
    options = (MemberOptions) given;
    options.client(this);
    incarnations = options.server().incarnationsOf(options.greeting().group());
    bulk =
        new PeerConnectionPool(
            options, PeerConnection.Use.BULK, ENTRIES_TIMEOUT_CHECK_MILLIS, opened -> {});
    urgent =
        new PeerConnectionPool(
            options, PeerConnection.Use.URGENT, TIMEOUT_CHECK_MILLIS, this::connected);
    GroupThreads.of(options.group()).add(bulk.eventLoop());
    return true;
  }

  /** Closes all connections. Must not block, because SOFAJRaft holds its lock during this call. */
  @Override
  public void shutdown() {
    GroupThreads.of(options.group()).remove(bulk.eventLoop());
    urgent.close();
    bulk.close();
  }

  @Override
  public void registerConnectEventListener(ReplicatorGroup group) {
    replicators = group;
  }

  /** Returns the event loop of the connections for small requests. */
  public EventLoop eventLoop() {
    return urgent.eventLoop();
  }

  public ReplicatorGroup replicators() {
    return replicators;
  }

  public PeerId self() {
    return new PeerId(options.greeting().host(), options.greeting().port());
  }

  public void verifyClusterIdentity() {
    urgent.verifyClusterIdentity();
    bulk.verifyClusterIdentity();
  }

  /** Whether the member is connected and has no unanswered requests for entries or snapshots. */
  public boolean isIdle(Endpoint to) {
    PeerConnection entries = bulk.known(to);
    return checkConnection(to) && (entries == null || entries.isIdle());
  }

  /** Whether a connection is open. If not, SOFAJRaft connects and waits. */
  @Override
  public boolean checkConnection(Endpoint to) {
    return isOpen(urgent.known(to));
  }

  /**
   * Whether the connection for small requests to this member is open. Ignores the separate
   * connection for log entries. Does not block.
   */
  @Override
  public boolean checkConnection(Endpoint to, boolean createIfAbsent) {
    return isOpen(createIfAbsent ? urgent.to(to) : urgent.known(to));
  }

  private static boolean isOpen(PeerConnection connection) {
    return connection != null && connection.isOpen();
  }

  @Override
  public void closeConnection(Endpoint to) {
    urgent.hangUp(to);
    bulk.hangUp(to);
  }

  /**
   * Sends a request, and reports any failure to the callback. Never throws, because SOFAJRaft has
   * already counted the request as in flight and would stop replicating to the target member.
   */
  @Override
  public void invokeAsync(
      Endpoint to,
      Object request,
      InvokeContext context,
      InvokeCallback callback,
      long timeoutMillis) {
    // While a large log entry is in flight, responses are slow and the election timeout is
    // extended. Extend this request's timeout too. Otherwise late responses would be discarded, and
    // the leader could conclude that it has lost its majority.
    int extraMillis = options.server().adaptiveTimeout().extraMillis();
    PeerCall call = new PeerCall(callback, timeoutMillis + extraMillis);
    if (request instanceof RequestVoteRequest && !options.mayStartElection()) {
      call.failed(new RemotingException("this member lacks entries that a candidate needs"));
      return;
    }
    try {
      if (request instanceof AppendEntriesRequest append && append.getEntriesCount() > 0) {
        sendEntries(bulk.to(to), append, call);
      } else if (request instanceof GetFileRequest || request instanceof InstallSnapshotRequest) {
        bulk.to(to).send(AttachedMemberList.attach((Message) request, incarnations), call);
      } else {
        urgent.to(to).send((Message) request, call);
      }
    } catch (RuntimeException | Error e) {
      PeerWarnings.warn("a request to " + to, "could not be made, and is tried again: " + e);
      call.failed(e);
    }
  }

  private void sendEntries(PeerConnection connection, AppendEntriesRequest request, PeerCall call) {
    // Sending a large entry takes time, so ask the members to extend their Raft timeouts. They were
    // already asked when the entry was proposed, but that extension may have expired by the time a
    // lagging follower gets the entry.
    announce(request.getData().size());
    call.firstIndex(request.getPrevLogIndex() + 1);
    connection.send(
        AttachedMemberList.attach(request, incarnations),
        call,
        spare.delayNanos(request, connection::owesAnswerFor));
    SendWindow.sent(connection);
  }

  /**
   * Asks all members to extend their Raft timeouts if an entry of this size counts as large. Does
   * not block.
   */
  public void announce(int bytes) {
    if (!AdaptiveTimeout.isLarge(bytes)) {
      return;
    }
    options.server().adaptiveTimeout().expect(bytes);
    for (PeerConnection connection : urgent.open()) {
      connection.send(
          AdaptiveTimeout.announcement(bytes),
          new PeerCall((answer, failure) -> {}, options.getRpcDefaultTimeout()));
    }
  }

  @Override
  public Object invokeSync(Endpoint to, Object request, InvokeContext context, long timeoutMillis)
      throws InterruptedException, RemotingException {
    SilentPeers silent = options.server().silentPeers();
    if (options.server().isEventLoop() || (silent.contains(to) && !checkConnection(to))) {
      // Waiting would deadlock the event loop, or delay the elections of other groups. Only start
      // connecting and fail this call; SOFAJRaft will retry it.
      urgent.to(to);
      throw new RemotingException("not connected to " + to + " yet");
    }
    long begun = System.nanoTime();
    CompletableFuture<Object> answer = new CompletableFuture<>();
    invokeAsync(
        to, request, context, (result, failure) -> end(answer, result, failure), timeoutMillis);
    try {
      return answer.get(timeoutMillis, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      silent.failed(to, timeoutMillis, timeoutMillis);
      throw new InvokeTimeoutException(to + " has not answered within " + timeoutMillis + " ms");
    } catch (ExecutionException e) {
      silent.failed(to, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun), timeoutMillis);
      throw new RemotingException(e.getCause().getMessage(), e.getCause());
    }
  }

  private static void end(CompletableFuture<Object> answer, Object result, Throwable failure) {
    if (failure == null) {
      answer.complete(result);
    } else {
      answer.completeExceptionally(failure);
    }
  }

  /**
   * Starts replication to a newly connected member, in case the member was unreachable when this
   * leader was elected.
   */
  private void connected(Endpoint to) {
    options.server().silentPeers().connected(to);
    ReplicatorGroup group = replicators;
    if (group != null) {
      options
          .server()
          .execute(() -> group.checkReplicator(new PeerId(to.getIp(), to.getPort()), true));
    }
  }
}
