package dev.lockstep.cli.init;

import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import dev.lockstep.server.cli.common.Addresses;
import dev.lockstep.server.cli.common.Range;
import dev.lockstep.server.node.NodeConfig.Member;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Turns the hosts of the command line into nodes with names and ports. It resolves no name, because
 * the machines may not exist yet.
 */
final class Hosts {
  private static final int DEFAULT_PORT = 7400;
  private static final int RAFT_PORT_OFFSET = 10;
  private static final int METRICS_PORT_OFFSET = 80;
  private static final int WEB_PORT_OFFSET = 90;

  /** The service has no right to listen at lower ports. */
  private static final int PORT_MIN = 1_024;

  private static final int PORT_MAX = 65_535 - WEB_PORT_OFFSET;
  private static final String LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";

  /** A host name (RFC 1123). Its last label is no number, which would be a mistyped address. */
  private static final Pattern NAME =
      Pattern.compile("(?=.{1,253}$)(" + LABEL + "\\.)*(?!\\d+$)" + LABEL);

  private Hosts() {}

  /**
   * Returns a new node for each {@code HOST[:PORT]}.
   *
   * @param existing the nodes that the cluster has already
   * @param firstNumber the number in the first new node's name
   * @throws IllegalArgumentException if a host is malformed, or does not fit the other nodes
   */
  static List<Member> toNodes(List<String> hosts, List<Member> existing, int firstNumber) {
    List<Member> all = new ArrayList<>(existing);
    for (int i = 0; i < hosts.size(); i++) {
      HostAndPort given = parse(hosts.get(i));
      String id = "n" + (firstNumber + i);
      int port = Range.check("port", given.getPortOrDefault(DEFAULT_PORT), PORT_MIN, PORT_MAX);
      Member node = node(id, canonical(given.getHost()), port);
      while (!given.hasPort() && isLocal(node) && sharesPort(node, all)) {
        node = node(id, node.host(), node.clientPort() + 1);
      }
      checkFits(node, all);
      all.add(node);
    }
    return List.copyOf(all.subList(existing.size(), all.size()));
  }

  private static HostAndPort parse(String text) {
    if (text.contains("@") || text.contains("/")) {
      // Do not echo the input, which may contain a password.
      throw new IllegalArgumentException("a machine is HOST or HOST:PORT, without a user or path");
    }
    return HostAndPort.fromString(text.toLowerCase(Locale.ROOT));
  }

  private static String canonical(String host) {
    if (NAME.matcher(host).matches()) {
      return host;
    }
    if (host.contains("%") || !InetAddresses.isInetAddress(host)) {
      throw new IllegalArgumentException(
          "'" + host + "' is neither an IP address nor a host name of letters, digits, - and .");
    }
    InetAddress address = InetAddresses.forString(host);
    if (address.isAnyLocalAddress()) {
      throw new IllegalArgumentException("nobody reaches a node at " + host + "; name its machine");
    }
    return InetAddresses.toAddrString(address);
  }

  private static Member node(String id, String host, int clientPort) {
    return new Member(id, host, clientPort + RAFT_PORT_OFFSET, clientPort);
  }

  private static void checkFits(Member node, List<Member> others) {
    for (Member other : others) {
      if (isLocal(node) != isLocal(other)) {
        throw new IllegalArgumentException(
            "%s and %s cannot reach each other, because only one is a loopback address"
                .formatted(other.host(), node.host()));
      }
      if (!isLocal(node) && node.host().equals(other.host())) {
        throw new IllegalArgumentException(
            node.host()
                + " has the node "
                + other.id()
                + " already; only localhost can have several");
      }
    }
    if (isLocal(node) && sharesPort(node, others)) {
      throw new IllegalArgumentException(
          node.id() + " needs the ports " + ports(node) + ", and another node has one of them");
    }
  }

  private static boolean sharesPort(Member node, List<Member> others) {
    return others.stream().anyMatch(other -> !Collections.disjoint(ports(node), ports(other)));
  }

  private static List<Integer> ports(Member node) {
    return List.of(node.clientPort(), node.raftPort(), metricsPort(node), webPort(node));
  }

  /**
   * Returns the address at which the node listens. A name will not do, because it may mean another
   * address on the machine itself: Debian and Ubuntu map it to 127.0.1.1.
   */
  static String bindAddress(Member node) {
    return isLocal(node) || InetAddresses.isInetAddress(node.host()) ? node.host() : "0.0.0.0";
  }

  static int metricsPort(Member node) {
    return node.clientPort() + METRICS_PORT_OFFSET;
  }

  static int webPort(Member node) {
    return node.clientPort() + WEB_PORT_OFFSET;
  }

  /**
   * Whether the node is at a loopback address. It then runs in its directory, without a service.
   */
  static boolean isLocal(Member node) {
    return InetAddresses.isInetAddress(node.host())
        ? InetAddresses.forString(node.host()).isLoopbackAddress()
        : node.host().equals("localhost");
  }

  /** Returns {@code HOST:CLIENTPORT,…}. */
  static String clientAddresses(List<Member> nodes) {
    return nodes.stream()
        .map(node -> Addresses.text(node.host(), node.clientPort()))
        .collect(Collectors.joining(","));
  }
}
