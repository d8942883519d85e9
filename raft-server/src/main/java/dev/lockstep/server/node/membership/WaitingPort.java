package dev.lockstep.server.node.membership;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.Frame;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.server.access.LoginOptions;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.NodeSecurity;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.AdminClient;
import dev.lockstep.server.node.admin.LeaderCall;
import dev.lockstep.server.thread.DaemonThreads;
import dev.lockstep.sql.runtime.error.SqlState;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The client port of a node that has no data, and waits for a cluster. It refuses every greeting.
 * The refusal tells nodes and tools that this node waits, and the greeting of a leader tells this
 * node where its cluster is. Drivers get no answer, as from a node that is down. Thread-safe.
 */
public final class WaitingPort implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(WaitingPort.class);
  private static final int TIMEOUT_MILLIS = 2_000;
  private static final int TLS_HANDSHAKE_RECORD = 22;
  private static final String WAITS = " has no data, and waits for its cluster; its log says why";

  /** The properties of a leader's greeting to a silent member. */
  private static final String MEMBER = "member";

  private static final String CLUSTER = "cluster";
  private static final String LEADER_HOST = "leaderHost";
  private static final String LEADER_PORT = "leaderPort";

  private final ServerSocket listener = new ServerSocket();
  private final NodeSecurity security;
  private final String cluster;
  private final String node;
  private final Thread thread = DaemonThreads.create("lockstep-waiting", this::serve);
  private volatile InetSocketAddress leader;

  /**
   * Opens the port.
   *
   * @param cluster the name of the cluster for which the node waits; null for any
   */
  public WaitingPort(InetSocketAddress address, NodeSecurity security, String cluster, String node)
      throws IOException {
    this.security = security;
    this.cluster = cluster;
    this.node = node;
    try {
      listener.setReuseAddress(true);
      listener.bind(address);
    } catch (IOException e) {
      listener.close();
      throw e;
    }
    thread.start();
  }

  /** Returns the properties with which a leader greets a silent member. */
  static Map<String, String> greeting(String cluster, Member leader, String member) {
    return Map.of(
        CLUSTER,
        cluster,
        MEMBER,
        member,
        LEADER_HOST,
        leader.host(),
        LEADER_PORT,
        String.valueOf(leader.clientPort()));
  }

  /** Whether the node at this address says that it waits. Silence says nothing about its data. */
  static boolean isAt(InetSocketAddress node, PeerLogin login, int timeoutMillis) {
    try {
      for (InetSocketAddress address : LeaderCall.resolved(List.of(node))) {
        try {
          AdminClient.open(login, address, "", timeoutMillis).client().close();
          return false;
        } catch (AdminClient.RefusedException e) {
          return e.failure().message().endsWith(WAITS);
        } catch (IOException e) {
          LOG.debug("{} does not answer", address, e);
        }
      }
    } catch (IOException e) {
      LOG.debug("{} has no address", node, e);
    }
    return false;
  }

  /** Returns the client address of the last leader that has greeted this node as its member. */
  public Optional<InetSocketAddress> leader() {
    return Optional.ofNullable(leader);
  }

  private void serve() {
    while (!listener.isClosed()) {
      try (Socket socket = listener.accept()) {
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.setTcpNoDelay(true);
        if (security.tls() == null) {
          // The cluster secret is proved only after the greeting, so a stranger may have sent it.
          refuse(socket, !security.knowsNodes() && !security.loginRequired());
        } else if (socket.getInputStream().read() == TLS_HANDSHAKE_RECORD) {
          try (SSLSocket tls = secured(socket)) {
            refuse(tls, security.tls().isNode(tls.getSession()));
          }
        }
      } catch (IOException | ProtocolException | IllegalArgumentException e) {
        LOG.debug("a connection to the waiting node has failed", e);
      }
    }
  }

  private SSLSocket secured(Socket socket) throws IOException {
    ByteArrayInputStream consumed = new ByteArrayInputStream(new byte[] {TLS_HANDSHAKE_RECORD});
    SSLSocket tls =
        (SSLSocket) security.tls().socketsOfClientPort().createSocket(socket, consumed, true);
    tls.setWantClientAuth(true);
    return tls;
  }

  private void refuse(Socket socket, boolean trusted) throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    byte[] content = new byte[Frame.checkLength(in.readInt(), Limits.HELLO_BYTES_MAX)];
    in.readFully(content);
    Frame frame = Frame.decodeFromClient(content);
    if (frame.message() instanceof ClientMessage.Hello hello
        && LoginOptions.NODE.equals(hello.properties().get("driver"))) {
      if (trusted) {
        noteLeader(hello.properties());
      }
      WireWriter out = new WireWriter();
      Frame.encode(
          out,
          frame.requestId(),
          new ServerMessage.Failure(
              FailureKind.UNAVAILABLE, SqlState.CANNOT_CONNECT_NOW.code(), node + WAITS));
      socket.getOutputStream().write(out.buffer(), 0, out.size());
    }
  }

  private void noteLeader(Map<String, String> greeting) {
    if (node.equals(greeting.get(MEMBER))
        && (cluster == null || cluster.equals(greeting.get(CLUSTER)))) {
      leader =
          InetSocketAddress.createUnresolved(
              greeting.get(LEADER_HOST), Integer.parseInt(greeting.get(LEADER_PORT)));
    }
  }

  /** Returns when the port is free. */
  @Override
  public void close() throws IOException {
    listener.close();
    Uninterruptibles.joinUninterruptibly(thread, Duration.ofMillis(TIMEOUT_MILLIS));
  }
}
