package dev.lockstep.server.log.jraft.transport;

import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.ProtobufMsgFactory;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import com.alipay.sofa.jraft.rpc.impl.PingRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.InstallSnapshotRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.ReadIndexRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.RequestVoteRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.TimeoutNowRequestProcessor;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.NamedThreadFactory;
import com.google.protobuf.Message;
import dev.lockstep.server.disk.TransferThrottle;
import dev.lockstep.server.log.jraft.snapshot.SnapshotRequests;
import dev.lockstep.server.tls.NodeTls;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens on the Raft port, and provides the threads for incoming and outgoing peer connections.
 * Raft groups with the same address in one process share a server, which the first group starts and
 * the last group stops. Thread-safe.
 *
 * <p>Unlike SOFAJRaft's own server, this server binds only to the member's address and has no
 * administrative commands, so access to the port does not allow membership changes.
 */
public final class PeerServer {
  private static final Logger LOG = LoggerFactory.getLogger(PeerServer.class);

  /**
   * The maximum number of request threads. Each incoming snapshot occupies a thread, so the pool
   * must be larger than vote requests alone would need.
   */
  private static final int THREADS_MAX = 64;

  private static final long THREAD_IDLE_SECONDS = 30;
  private static final int CONNECTIONS_MAX = 1_024;

  /**
   * The error message for a peer that fails to prove that it knows the cluster secret. Both sides
   * of a connection use this message.
   */
  static final String NO_SECRET =
      "it does not know the cluster's secret; all nodes need the same --cluster-secret-file";

  private static final long CLOSE_MILLIS = 5_000;

  /** The limits for buffered responses, above which reading from the peer pauses. */
  private static final WriteBufferWaterMark ANSWERS = new WriteBufferWaterMark(1 << 20, 4 << 20);

  private static final Map<Endpoint, PeerServer> OPEN = new HashMap<>();

  private final Endpoint address;

  /** The TLS settings, or null if connections are unencrypted. */
  private final NodeTls tls;

  private final ThreadPoolExecutor executor;
  private final EventLoopGroup eventLoops;
  private final ChannelGroup accepted = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
  private final AppendRequests appends = new AppendRequests();
  private final SilentPeers silentPeers = new SilentPeers();
  private final AdaptiveTimeout adaptiveTimeout = new AdaptiveTimeout(System::nanoTime);
  private final Map<PeerMessage, RpcProcessor<?>> processors = new EnumMap<>(PeerMessage.class);
  private final Map<String, Group> groups = new ConcurrentHashMap<>();
  private final List<Runnable> whenClosed = new CopyOnWriteArrayList<>();
  private final PeerQuestions questions = new PeerQuestions(this::execute);
  private Channel acceptor;
  private TransferThrottle snapshotRate;

  /** The cluster id and access settings of a Raft group that uses this server. */
  private record Group(String cluster, PeerAccess access) {
    PeerSecret secret() {
      return access.secret();
    }
  }

  private PeerServer(Endpoint address, NodeTls tls) {
    this.address = address;
    this.tls = tls;
    this.executor =
        new ThreadPoolExecutor(
            2,
            THREADS_MAX,
            THREAD_IDLE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            new NamedThreadFactory("JRaft-Peer-Requests-", true));
    this.eventLoops = PeerThreads.start();
    processors.put(PeerMessage.VOTE, new RequestVoteRequestProcessor(executor));
    processors.put(PeerMessage.INSTALL_SNAPSHOT, new InstallSnapshotRequestProcessor(executor));
    processors.put(PeerMessage.GET_FILE, new SnapshotRequests(executor));
    processors.put(PeerMessage.STAND_NOW, new TimeoutNowRequestProcessor(executor));
    processors.put(PeerMessage.READ_INDEX, new ReadIndexRequestProcessor(executor));
    processors.put(PeerMessage.PING, new PingRequestProcessor(executor));
  }

  /**
   * Registers a group at the address, and starts the server if it is not running yet.
   *
   * @param cluster the id of the only cluster whose members are accepted
   * @throws IOException if the address cannot be bound
   */
  public static PeerServer acquire(
      Endpoint address, String cluster, String group, PeerAccess access) throws IOException {
    synchronized (OPEN) {
      PeerServer server = OPEN.get(address);
      if (server == null) {
        ProtobufMsgFactory.load();
        server = new PeerServer(address, access.tls());
        server.start(access.listener());
        OPEN.put(address, server);
        NodeManager.getInstance().addAddress(address);
      }
      if (server.groups.putIfAbsent(group, new Group(cluster, access)) != null) {
        throw new BindException("a member of " + group + " is open at " + address + " already");
      }
      return server;
    }
  }

  /** Unregisters a group, and stops the server after the last one. */
  public void release(String group) {
    synchronized (OPEN) {
      groups.remove(group);
      questions.forget(group);
      // Their handshakes must not count for a later group of the same name.
      for (Channel channel : accepted) {
        AcceptedPeer peer = channel.pipeline().get(AcceptedPeer.class);
        if (peer != null && peer.isOf(group)) {
          channel.close();
        }
      }
      if (groups.isEmpty()) {
        OPEN.remove(address);
        NodeManager.getInstance().removeAddress(address);
        stop();
      }
    }
  }

  /**
   * Binds the port and starts accepting connections.
   *
   * @param listener the bind address, or null to use the advertised address
   */
  private void start(InetSocketAddress listener) throws IOException {
    InetSocketAddress own =
        listener == null ? new InetSocketAddress(address.getIp(), address.getPort()) : listener;
    if (own.isUnresolved()) {
      stop();
      throw new BindException("raft address " + own.getHostString() + ": unknown host");
    }
    ChannelFuture bound =
        new ServerBootstrap()
            .group(eventLoops)
            .channel(PeerThreads.serverChannel())
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.SO_KEEPALIVE, true)
            .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, ANSWERS)
            .childHandler(
                new ChannelInitializer<Channel>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    accept(channel);
                  }
                })
            .bind(own)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      stop();
      BindException notBound =
          new BindException(
              "raft port "
                  + own.getPort()
                  + " at "
                  + own.getHostString()
                  + " is in use by another process, or the address is not this machine's");
      notBound.initCause(bound.cause());
      throw notBound;
    }
    acceptor = bound.channel();
  }

  /** Stops the server, and waits until the port is free and the event loops have ended. */
  private void stop() {
    if (acceptor != null) {
      acceptor.close().awaitUninterruptibly(CLOSE_MILLIS);
    }
    // The channel group stays closed, and so also closes any connection accepted after this call.
    accepted.close().awaitUninterruptibly(CLOSE_MILLIS);
    eventLoops.shutdownGracefully(0, CLOSE_MILLIS, TimeUnit.MILLISECONDS);
    eventLoops.terminationFuture().awaitUninterruptibly(2 * CLOSE_MILLIS);
    executor.shutdown();
  }

  private void accept(Channel channel) {
    if (accepted.size() >= CONNECTIONS_MAX) {
      channel.close();
      return;
    }
    accepted.add(channel);
    if (tls != null) {
      // Fetch the TLS context for each connection, because the certificate may have been renewed.
      channel.pipeline().addLast(tls.forNodes().newHandler(channel.alloc(), executor));
    }
    channel.pipeline().addLast(new AcceptedPeer(this));
  }

  /**
   * Starts connecting to another member, without blocking.
   *
   * @param eventLoop the event loop that serves the connection
   * @param timeoutMillis the TCP connect timeout
   * @param whenOpen runs on the event loop after the handshake succeeds
   */
  PeerConnection connect(
      EventLoop eventLoop,
      PeerConnection.Use use,
      PeerGreeting greeting,
      Endpoint to,
      int timeoutMillis,
      Runnable whenOpen) {
    Group group = groups.get(greeting.group());
    PeerConnection connection =
        new PeerConnection(
            use,
            greeting,
            group == null ? PeerAccess.OPEN : group.access,
            to.toString(),
            tls != null,
            whenOpen);
    // Connect on another thread, because the DNS lookup may block.
    if (!execute(() -> connect(eventLoop, connection, to, timeoutMillis))) {
      connection.close("this member has no thread to connect with");
    }
    return connection;
  }

  private void connect(
      EventLoop eventLoop, PeerConnection connection, Endpoint to, int timeoutMillis) {
    new Bootstrap()
        .group(eventLoop)
        .channel(PeerThreads.socketChannel())
        .option(ChannelOption.TCP_NODELAY, true)
        .option(ChannelOption.SO_KEEPALIVE, true)
        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, timeoutMillis)
        .handler(
            new ChannelInitializer<Channel>() {
              @Override
              protected void initChannel(Channel channel) {
                if (tls != null) {
                  SslContext own = tls.toNodes();
                  channel
                      .pipeline()
                      .addLast(
                          own.newHandler(
                              channel.alloc(), Peers.plain(to.getIp()), to.getPort(), executor));
                }
                channel.pipeline().addLast(connection);
              }
            })
        .connect(new InetSocketAddress(to.getIp(), to.getPort()))
        .addListener(connected -> {
          if (!connected.isSuccess()) {
            connection.close(String.valueOf(connected.cause().getMessage()));
          }
        });
  }

  /** Runs a task that may block. Returns false if no thread is available. */
  boolean execute(Runnable task) {
    try {
      executor.execute(task);
      return true;
    } catch (RejectedExecutionException e) {
      LOG.debug("no thread at {}", address, e);
      return false;
    }
  }

  /** Returns an event loop, for non-blocking tasks only. */
  EventLoop eventLoop() {
    return eventLoops.next();
  }

  /** Whether the current thread is one of this server's event loops, which must not block. */
  boolean isEventLoop() {
    for (EventExecutor eventLoop : eventLoops) {
      if (eventLoop.inEventLoop()) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the object that extends Raft timeouts while a large entry is in flight. All Raft groups
   * on this server share one instance, because they also share threads and JVM pauses.
   */
  AdaptiveTimeout adaptiveTimeout() {
    return adaptiveTimeout;
  }

  /** Returns the rate that all groups share for copies of snapshots. The first caller sets it. */
  public synchronized TransferThrottle snapshotRate(long bytesPerSecond) {
    if (snapshotRate == null) {
      snapshotRate = new TransferThrottle(bytesPerSecond);
    }
    return snapshotRate;
  }

  SilentPeers silentPeers() {
    return silentPeers;
  }

  public PeerQuestions questions() {
    return questions;
  }

  AppendQueue appendQueue(
      EventLoop eventLoop, Supplier<IncarnationCheck> incarnations, Runnable onCapacityChange) {
    return new AppendQueue(appends, incarnations, eventLoop, executor, onCapacityChange);
  }

  IncarnationCheck incarnationsOf(String groupName) {
    Group group = groups.get(groupName);
    return group == null ? IncarnationCheck.ANYBODY : group.access.incarnations();
  }

  /**
   * Returns why the connecting peer is rejected, or an empty string if its group and cluster id
   * match.
   */
  String refusalOf(PeerGreeting greeting) {
    Group group = groups.get(greeting.group());
    if (group == null) {
      return "there is no " + greeting.group() + " here";
    }
    // Do not reveal this cluster's id to the caller.
    return group.cluster.equals(greeting.cluster())
        ? ""
        : "this is a member of another cluster than " + greeting.cluster();
  }

  /** Whether the caller must prove that it knows the cluster's secret. */
  boolean hasSecret(PeerGreeting greeting) {
    Group group = groups.get(greeting.group());
    return group != null && group.secret() != null;
  }

  /**
   * Verifies the connecting peer's proof that it knows the cluster secret. Returns this member's
   * own proof to send back, or an empty string if the peer's proof is wrong.
   */
  String proofFor(PeerGreeting greeting, String challenge, PeerGreeting.Reply reply) {
    Group group = groups.get(greeting.group());
    PeerSecret.Meeting meeting =
        new PeerSecret.Meeting(greeting, address.toString(), challenge, reply.first());
    return group != null
            && group.secret() != null
            && group.secret().isProof(reply.second(), PeerSecret.Side.CALLER, meeting)
        ? group.secret().proof(PeerSecret.Side.CALLED, meeting)
        : "";
  }

  /** Returns this member's lineage, the string that identifies its cluster to a connecting peer. */
  String lineage(PeerGreeting greeting) {
    Group group = groups.get(greeting.group());
    return group == null ? "" : group.access.identityCheck().own();
  }

  /**
   * Disconnects the peers that were accepted before this member knew its cluster identity
   * (lineage). They receive that identity when they reconnect.
   */
  public void repeatHandshake() {
    for (Channel channel : accepted) {
      AcceptedPeer peer = channel.pipeline().get(AcceptedPeer.class);
      if (peer != null) {
        peer.repeatHandshake();
      }
    }
  }

  /** Whether the caller's requests pass the {@link PeerFilter}. Always true outside tests. */
  boolean hears(PeerGreeting caller) {
    Group group = groups.get(caller.group());
    return group != null && group.access.filter().accepts(caller.host(), caller.port());
  }

  /**
   * Handles a ping on the calling thread, and any other request on a pool thread that may block.
   */
  @SuppressWarnings("unchecked")
  void handle(PeerMessage type, Message request, IncarnationCheck incarnations, PeerAnswer answer) {
    RpcProcessor<Message> processor = (RpcProcessor<Message>) processors.get(type);
    Runnable blocking =
        () -> {
          if (AttachedMemberList.store(request, incarnations, answer)) {
            processor.handleRequest(answer, request);
          }
        };
    if (request instanceof PingRequest ping) {
      adaptiveTimeout.recordPing(ping);
      processor.handleRequest(answer, request);
    } else if (!execute(blocking)) {
      answer.sendResponse(
          ErrorResponse.newBuilder()
              .setErrorCode(RaftError.EBUSY.getNumber())
              .setErrorMsg(THREADS_MAX + " requests are being handled")
              .build());
    }
  }

  /** Notifies the listeners that an incoming peer connection has closed. */
  void lost(PeerGreeting caller) {
    LOG.debug("the connection of {} was closed", caller);
    whenClosed.forEach(Runnable::run);
  }

  /**
   * Adds a listener for closed incoming peer connections.
   *
   * @param listener must not block
   */
  public void addWhenClosed(Runnable listener) {
    whenClosed.add(listener);
  }

  public void removeWhenClosed(Runnable listener) {
    whenClosed.remove(listener);
  }
}
