package dev.lockstep.web.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lockstep.jdbc.Driver;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.access.LoginDelays;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.AdminClient;
import dev.lockstep.server.node.admin.DatabaseLocator;
import dev.lockstep.server.tls.NodeTls;
import dev.lockstep.sql.runtime.error.SqlState;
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
 * Holds the nodes' addresses, and connects to the nodes with an HTTP caller's credentials. This
 * class has no credentials of its own, so a request never exceeds its user's privileges.
 * Thread-safe.
 */
public final class ClusterAddress {
  /**
   * The login timeouts for two passes over the list of nodes. The first timeout is short, to skip
   * unresponsive nodes quickly. The second pass runs only if the first fails on every node.
   */
  private static final List<Integer> LOGIN_TIMEOUTS_MILLIS = List.of(5_000, 30_000);

  private final List<InetSocketAddress> seeds;
  private final Path authority;
  private final SSLSocketFactory sockets;
  private volatile List<InetSocketAddress> members = List.of();
  private volatile InetSocketAddress lastAnswering;

  /** The names of the databases at the last login, beginning with the first database. */
  private volatile List<String> databases = List.of("");

  /**
   * The information that a node returns for a successful login.
   *
   * @param hasUsers false if the node requires no authentication
   * @param members the nodes that have the database
   */
  record LoginResult(
      String database, boolean first, boolean hasUsers, List<InetSocketAddress> members) {}

  /**
   * Loads the CA certificate, without connecting to any node.
   *
   * @param nodes client addresses of the form HOST:PORT; at least one
   * @param authority the PEM file of the nodes' certificate authority; null if the nodes do not use
   *     TLS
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

  /**
   * Returns the unresolved addresses of the configured nodes and of the members discovered at the
   * last login.
   */
  public List<InetSocketAddress> nodes() {
    return Stream.concat(seeds.stream(), members.stream()).distinct().toList();
  }

  /** Returns the name of the first database; empty before the first login. */
  String firstDatabase() {
    return databases.get(0);
  }

  /**
   * Returns the name under which a user's logins are throttled. Equally named users of different
   * databases are told apart. An unknown database counts as the first, which checks such logins.
   */
  String throttledName(UserPassword caller, String database) {
    return caller.user().isEmpty() || databases.indexOf(database) <= 0
        ? caller.user()
        : database + "/" + caller.user();
  }

  public boolean usesTls() {
    return authority != null;
  }

  PeerLogin peerLogin(UserPassword caller) {
    return new PeerLogin(caller.user(), caller.password(), sockets);
  }

  /**
   * Verifies the password with the first node that responds. No leader is needed.
   *
   * @param database empty for the first database
   * @param known the nodes to ask
   */
  LoginResult logIn(UserPassword caller, String database, List<InetSocketAddress> known)
      throws HttpException {
    List<InetSocketAddress> candidates = new ArrayList<>(known);
    Collections.rotate(candidates, -Math.max(0, candidates.indexOf(lastAnswering)));
    String reason = "";
    ServerMessage.Failure unknown = null;
    for (int timeoutMillis : LOGIN_TIMEOUTS_MILLIS) {
      for (InetSocketAddress node : candidates) {
        try {
          return logIn(caller, database, node, timeoutMillis);
        } catch (IOException e) {
          if (e instanceof AdminClient.RefusedException refusal) {
            throwIfFinal(refusal.failure());
            if (refusal.failure().sqlState().equals(SqlState.INVALID_CATALOG_NAME.code())) {
              // Ask the others too: this node may not have heard of a new database yet.
              unknown = refusal.failure();
            }
          }
          reason = Objects.toString(e.getMessage(), "the node has closed the connection");
        }
      }
      if (unknown != null) {
        throw HttpException.ofSqlState(unknown.sqlState(), unknown.message());
      }
    }
    throw HttpException.unavailable("no node can check the login: " + reason);
  }

  private LoginResult logIn(
      UserPassword caller, String database, InetSocketAddress node, int timeoutMillis)
      throws IOException {
    DatabaseLocator.Located found =
        DatabaseLocator.locate(peerLogin(caller), node, database, timeoutMillis);
    boolean first = found.name().equals(found.firstDatabase());
    lastAnswering = node;
    databases = found.allDatabases();
    if (first || members.isEmpty()) {
      members = found.members();
    }
    return new LoginResult(
        found.name(), first, !found.welcome().proof().isEmpty(), found.members());
  }

  /**
   * Throws if a node rejected the credentials, or the user lacks CONNECT. The login is not retried
   * on other nodes, because that would multiply an attacker's attempts.
   */
  private static void throwIfFinal(ServerMessage.Failure failure) throws HttpException {
    if (failure.kind() == FailureKind.STATEMENT
        && failure.sqlState().startsWith("28")
        && !failure.sqlState().equals(Limits.TLS_REQUIRED)) {
      throw failure.message().equals(LoginDelays.TOO_MANY_FAILURES)
          ? HttpException.tooManyLogins()
          : HttpException.unauthorized(failure.message());
    } else if (failure.sqlState().equals(SqlState.INSUFFICIENT_PRIVILEGE.code())) {
      throw HttpException.ofSqlState(failure.sqlState(), failure.message());
    }
  }

  /**
   * Opens a JDBC connection with the HTTP caller's credentials. No text from the HTTP request is
   * put into the JDBC URL.
   */
  Connection connect(
      UserPassword caller, String database, List<InetSocketAddress> known, SessionOptions options)
      throws SQLException {
    Properties properties = new Properties();
    properties.setProperty("user", caller.user());
    properties.setProperty("password", caller.password().text());
    properties.setProperty("ApplicationName", "lockstep-web");
    // Require an explicit ROLLBACK after an aborted transaction. HTTP clients do not notice the
    // abort, and would otherwise commit the remaining statements.
    properties.setProperty("requireRollback", "true");
    options.addTo(properties);
    if (authority != null) {
      properties.setProperty("sslmode", "verify-ca");
      properties.setProperty("sslrootcert", authority.toString());
    }
    String hosts =
        known.stream()
            .map(node -> NetUtil.toSocketAddressString(node.getHostString(), node.getPort()))
            .collect(Collectors.joining(","));
    return new Driver()
        .connect("jdbc:lockstep://" + hosts + "/" + URLEncoder.encode(database, UTF_8), properties);
  }
}
