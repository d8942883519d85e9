package dev.lockstep.server.node.admin;

import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.Topology;
import dev.lockstep.server.node.PeerLogin;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds a node that has a database, starting from any node of the cluster. */
public final class DatabaseLocator {
  private DatabaseLocator() {}

  /**
   * A node that has the database, and what it has reported.
   *
   * @param login the caller's login, whose connections go to this database
   * @param status the values that the caller may see
   */
  public record Located(
      PeerLogin login,
      InetSocketAddress node,
      ServerMessage.Welcome welcome,
      Map<String, String> status) {
    public String name() {
      return status.get("database");
    }

    /** Returns the names of the cluster's databases. An older node has one, and sends no list. */
    public List<String> allDatabases() {
      return List.of(status.getOrDefault("database.names", name()).split(" "));
    }

    public String firstDatabase() {
      return allDatabases().get(0);
    }

    /** Returns the client addresses of the nodes that have the database. */
    public List<InetSocketAddress> members() {
      return addresses(welcome.topology());
    }
  }

  /**
   * Logs in at the given node, or at one of those that its refusal names. No leader is needed.
   *
   * @param database the name; empty for the first database
   * @throws AdminClient.RefusedException if there is no such database, or the login is wrong
   */
  public static Located locate(
      PeerLogin login, InetSocketAddress node, String database, int timeoutMillis)
      throws IOException {
    PeerLogin inDatabase = login.in(database);
    try {
      return ask(inDatabase, node, timeoutMillis);
    } catch (AdminClient.RefusedException e) {
      List<InetSocketAddress> members = addresses(e.failure().topology());
      if (members.isEmpty() || isWrongLogin(e)) {
        throw e;
      }
      return askAny(inDatabase, members, timeoutMillis);
    }
  }

  private static Located askAny(PeerLogin login, List<InetSocketAddress> members, int timeoutMillis)
      throws IOException {
    List<String> failures = new ArrayList<>();
    for (InetSocketAddress member : members) {
      try {
        return ask(login, member, timeoutMillis);
      } catch (AdminClient.RefusedException e) {
        // Trying a wrong password on each node would multiply an attacker's attempts.
        if (isWrongLogin(e)) {
          throw e;
        }
        failures.add(e.getMessage());
      } catch (IOException e) {
        failures.add(member.getHostString() + ":" + member.getPort() + ": " + e.getMessage());
      }
    }
    throw new IOException("no node serves the database: " + String.join("; ", failures));
  }

  static boolean isWrongLogin(IOException failure) {
    return failure instanceof AdminClient.RefusedException refusal
        && refusal.failure().sqlState().startsWith("28");
  }

  private static Located ask(PeerLogin login, InetSocketAddress node, int timeoutMillis)
      throws IOException {
    AdminClient.Opened opened = open(login, node, timeoutMillis);
    try (AdminClient client = opened.client()) {
      Map<String, String> status = client.status();
      if (!status.containsKey("database")) {
        throw new IOException("the node is starting");
      }
      return new Located(login, node, opened.welcome(), status);
    }
  }

  /** Tries each address of the host's name, which may stand for all nodes. */
  private static AdminClient.Opened open(PeerLogin login, InetSocketAddress node, int timeoutMillis)
      throws IOException {
    InetAddress[] addresses = InetAddress.getAllByName(node.getHostString());
    for (int i = 0; ; i++) {
      try {
        return AdminClient.open(
            login, new InetSocketAddress(addresses[i], node.getPort()), "", timeoutMillis);
      } catch (SocketException | SocketTimeoutException e) {
        if (i == addresses.length - 1) {
          throw e;
        }
      }
    }
  }

  private static List<InetSocketAddress> addresses(Topology topology) {
    return topology.members().stream()
        .map(member -> InetSocketAddress.createUnresolved(member.host(), member.port()))
        .toList();
  }
}
