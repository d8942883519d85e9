package dev.lockstep.web.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lockstep.jdbc.Driver;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.access.LoginDelays;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.AdminClient;
import dev.lockstep.server.tls.NodeTls;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocketFactory;

/**
 * Where the nodes are, and how to reach them as a caller. It has no credentials of its own, so a
 * request can never do more than its user may. Safe for use by several threads.
 */
public final class ClusterAddress {
  /** A silent node is soon passed over, and gets more time only if no node answers. */
  private static final List<Integer> LOGIN_TIMEOUTS_MILLIS = List.of(5_000, 30_000);

  private final List<InetSocketAddress> seeds;
  private final Path authority;
  private final SSLSocketFactory sockets;
  private volatile List<InetSocketAddress> members = List.of();
  private volatile InetSocketAddress lastAnswering;

  /**
   * What a node has said at a login.
   *
   * @param hasUsers false if the node lets everybody in
   */
  record LoginResult(String database, boolean hasUsers) {}

  /**
   * Reads the authority, and connects to nobody.
   *
   * @param nodes client addresses of the form HOST:PORT; at least one
   * @param authority PEM file with the nodes' authority; null if the nodes speak plain text
   */
  public ClusterAddress(List<String> nodes, Path authority) throws IOException {
    this.seeds = nodes.stream().map(ClusterAddress::parse).toList();
    this.authority = authority;
    this.sockets = authority == null ? null : NodeTls.socketsTrusting(authority);
    this.lastAnswering = seeds.get(0);
  }

  private static InetSocketAddress parse(String node) {
    int colon = node.lastIndexOf(':');
    return InetSocketAddress.createUnresolved(
        node.substring(0, colon).replaceAll("[\\[\\]]", ""),
        Integer.parseInt(node.substring(colon + 1)));
  }

  /** The given nodes, and the members that the last login has named. Names are not resolved. */
  public List<InetSocketAddress> nodes() {
    return Stream.concat(seeds.stream(), members.stream()).distinct().toList();
  }

  PeerLogin peerLogin(UserPassword caller) {
    return new PeerLogin(caller.user(), caller.password(), sockets);
  }

  /** Has any node check the password, which needs no leader. */
  LoginResult logIn(UserPassword caller) throws HttpException {
    List<InetSocketAddress> candidates = new ArrayList<>(nodes());
    Collections.rotate(candidates, -Math.max(0, candidates.indexOf(lastAnswering)));
    String reason = "";
    for (int timeoutMillis : LOGIN_TIMEOUTS_MILLIS) {
      for (InetSocketAddress node : candidates) {
        try {
          return logIn(caller, node, timeoutMillis);
        } catch (IOException e) {
          if (e instanceof AdminClient.RefusedException refusal) {
            throwIfFinal(refusal.failure());
          }
          reason = Objects.toString(e.getMessage(), "the node has closed the connection");
        }
      }
    }
    throw HttpException.unavailable("no node can check the login: " + reason);
  }

  private LoginResult logIn(UserPassword caller, InetSocketAddress node, int timeoutMillis)
      throws IOException {
    AdminClient.Opened opened =
        AdminClient.open(
            peerLogin(caller), node.getHostString(), node.getPort(), "", timeoutMillis);
    try (AdminClient client = opened.client()) {
      String database =
          client
              .ask(ServerMessage.StatusReport.class, new ClientMessage.GetStatus())
              .values()
              .get("database");
      if (database == null) {
        throw new IOException("the node is starting");
      }
      lastAnswering = node;
      members =
          opened.welcome().topology().members().stream()
              .map(member -> InetSocketAddress.createUnresolved(member.host(), member.port()))
              .toList();
      return new LoginResult(database, !opened.welcome().proof().isEmpty());
    }
  }

  /** A refused password is not tried at other nodes, which would multiply a guesser's attempts. */
  private static void throwIfFinal(ServerMessage.Failure failure) throws HttpException {
    if (failure.kind() == FailureKind.STATEMENT
        && failure.sqlState().startsWith("28")
        && !failure.sqlState().equals(Limits.TLS_REQUIRED)) {
      throw failure.message().equals(LoginDelays.TOO_MANY_FAILURES)
          ? HttpException.tooManyLogins()
          : HttpException.unauthorized(failure.message());
    }
  }

  /** Opens a JDBC connection. Nothing that a request has sent becomes part of the URL. */
  Connection connect(UserPassword caller, String database) throws SQLException {
    Properties properties = new Properties();
    properties.setProperty("user", caller.user());
    properties.setProperty("password", caller.password().text());
    properties.setProperty("ApplicationName", "lockstep-web");
    // HTTP clients do not notice a lost transaction, and would commit its second half.
    properties.setProperty("requireRollback", "true");
    if (authority != null) {
      properties.setProperty("sslmode", "verify-ca");
      properties.setProperty("sslrootcert", authority.toString());
    }
    String hosts =
        nodes().stream()
            .map(node -> NetUtil.toSocketAddressString(node.getHostString(), node.getPort()))
            .collect(Collectors.joining(","));
    return new Driver()
        .connect("jdbc:lockstep://" + hosts + "/" + URLEncoder.encode(database, UTF_8), properties);
  }
}
