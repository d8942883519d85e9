package dev.lockstep.server.node.membership;

import dev.lockstep.server.node.NodeConfig;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;

/**
 * Detects that the node's host name resolves to a loopback address, as with Debian's {@code
 * 127.0.1.1 NAME} in /etc/hosts. Other machines then cannot reach the node.
 */
final class LoopbackNameCheck {
  private LoopbackNameCheck() {}

  /** Resolves host names to IP addresses. */
  interface Names {
    InetAddress find(String host) throws UnknownHostException;
  }

  /**
   * Checks whether this node's host name resolves to a loopback address although some peer is on
   * another machine.
   *
   * @param names resolves host names, and may block
   * @return a message with the problem and its remedy, or empty if there is no such problem
   */
  static Optional<String> trouble(NodeConfig config, List<NodeConfig.Member> others, Names names) {
    String host = config.self().host();
    if (!config.nodeBind().isEmpty()) {
      return Optional.empty();
    }
    try {
      InetAddress own = names.find(host);
      if (!own.isLoopbackAddress()) {
        return Optional.empty();
      }
      for (NodeConfig.Member other : others) {
        if (!names.find(other.host()).isLoopbackAddress()) {
          return Optional.of(
              "other nodes cannot reach this one: on this machine its own name, "
                  + host
                  + ", means "
                  + own.getHostAddress()
                  + ". Correct that in /etc/hosts, or give --node-bind 0.0.0.0 and --bind 0.0.0.0");
        }
      }
    } catch (UnknownHostException e) {
      // An unknown host is a different problem, which is reported when binding or connecting fails.
    }
    return Optional.empty();
  }
}
