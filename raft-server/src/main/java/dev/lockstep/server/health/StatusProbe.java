package dev.lockstep.server.health;

import dev.lockstep.protocol.AdminRequest;
import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.protocol.Topology;
import dev.lockstep.server.history.HistoryReport;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.AdminClient;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Queries one node's status, reusing the connection between requests. Not thread-safe. */
public final class StatusProbe implements AutoCloseable {
  /**
   * The maximum round-trip time at which a response is still used to estimate the node's clock
   * offset.
   */
  private static final long TRIP_MILLIS_MAX = 1_000;

  private final PeerLogin login;
  private final String host;
  private final int port;
  private final int timeoutMillis;

  /** The connection to the node; null before the first request and after a failure. */
  private AdminClient.Opened opened;

  public StatusProbe(PeerLogin login, String host, int port, int timeoutMillis) {
    this.login = login;
    this.host = host;
    this.port = port;
    this.timeoutMillis = timeoutMillis;
  }

  /** Returns the members of the cluster, as the node knew them when the connection was opened. */
  public List<Topology.Member> members() throws IOException {
    return connection().welcome().topology().members();
  }

  /** Returns the values of the node's status, by name. */
  public Map<String, String> values() throws IOException {
    try {
      return connection()
          .client()
          .ask(AdminResponse.StatusReport.class, new AdminRequest.GetStatus())
          .values();
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  /**
   * Returns the node's entry for a cluster report: its status, or the reason why the status is
   * unavailable.
   */
  public MemberStatus report(String id) {
    String address = address(host, port);
    try {
      // Log in first, so that the round trip is that of the request alone.
      connection();
      long askedNanos = System.nanoTime();
      Map<String, String> values = new LinkedHashMap<>(values());
      long tripMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - askedNanos);
      long answeredMillis = System.currentTimeMillis() - tripMillis / 2;
      // The clock value may be missing, because nodes report it only to administrators.
      if (tripMillis < TRIP_MILLIS_MAX && values.containsKey("clock.millis")) {
        long aheadMillis = Long.parseLong(values.get("clock.millis")) - answeredMillis;
        values.put(MemberStatus.CLOCK_OFFSET, String.valueOf(aheadMillis));
      }
      // An older node does not report its certificate, but has shown it.
      connection()
          .client()
          .certificate()
          .map(shown -> String.valueOf(shown.getNotAfter().toInstant().toEpochMilli()))
          .ifPresent(end -> values.putIfAbsent(MemberStatus.CERTIFICATE_END, end));
      return new MemberStatus(id, address, values, "");
    } catch (AdminClient.RefusedException e) {
      return new MemberStatus(id, address, Map.of(MemberStatus.RUNS, "true"), reason(e));
    } catch (IOException e) {
      return new MemberStatus(id, address, Map.of(), reason(e));
    }
  }

  /** Returns the cluster's recent events, and its load after the given time. */
  public HistoryReport history(long afterMillis) throws IOException {
    try {
      return connection().client().history(afterMillis);
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  /** Explains a failure of this probe, without repeating the address. */
  public String reason(IOException failure) {
    return reason(InetSocketAddress.createUnresolved(host, port), failure);
  }

  /** Explains a failure to ask a node, without repeating its address. */
  public static String reason(InetSocketAddress node, IOException failure) {
    String host = node.getHostString();
    int port = node.getPort();
    if (failure instanceof UnknownHostException) {
      return "unknown host";
    }
    if (failure instanceof EOFException) {
      return "the connection was closed before the answer came; is this the port for clients?";
    }
    String message = String.valueOf(failure.getMessage());
    // Try both address forms, because the message may contain an IPv6 address without brackets.
    for (String where : List.of(address(host, port) + ": ", host + ":" + port + ": ")) {
      if (message.startsWith(where)) {
        return message.substring(where.length());
      }
    }
    return message;
  }

  private static String address(String host, int port) {
    return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
  }

  private AdminClient.Opened connection() throws IOException {
    if (opened == null) {
      if (new InetSocketAddress(host, port).isUnresolved()) {
        throw new IOException("unknown host");
      }
      // The login names the database.
      opened = AdminClient.open(login, host, port, "", timeoutMillis);
    }
    return opened;
  }

  /** Closes the connection. A further request opens a new one. */
  @Override
  public void close() {
    if (opened != null) {
      try {
        opened.client().close();
      } catch (IOException e) {
        // Ignore the error: the socket is released even if close() fails.
      }
      opened = null;
    }
  }
}
