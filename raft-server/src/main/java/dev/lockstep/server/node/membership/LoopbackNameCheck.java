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

  /** Looks up names. */
  interface Names {
    InetAddress find(String host) throws UnknownHostException;
  }

  /**
   * @param names may wait for a name server
   * @return what is wrong, and what to do; empty if the others can reach this node, or there are
   *     none on other machines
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
      // A different problem, which is reported when the ports are used.
    }
    return Optional.empty();
  }
}
