package dev.lockstep.server.cli.start;

import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.NodeStartException.Reason;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/**
 * Checks that a new node's ports are free before its data directory is created. This catches an
 * operator who starts a second node with a running node's options by mistake. Without the check,
 * the new directory would permanently record the running node's identity.
 */
public final class PortProbe {
  private PortProbe() {}

  /**
   * Checks that the node's Raft port and client port are free.
   *
   * @throws NodeStartException if a port cannot be bound; the message names the port
   */
  public static void check(NodeConfig config) throws NodeStartException {
    NodeConfig.Member self = config.self();
    check("raft", config.nodeListener());
    check(
        "client",
        new InetSocketAddress(
            config.bindHost().isEmpty() ? self.host() : config.bindHost(), self.clientPort()));
  }

  /**
   * Checks that one port is free.
   *
   * @param whose the port's purpose, for the error message
   */
  public static void check(String whose, InetSocketAddress address) throws NodeStartException {
    String host = address.getHostString();
    if (address.isUnresolved()) {
      throw notAvailable(whose + " address " + host + ": unknown host", null);
    }
    try (ServerSocket tried = new ServerSocket()) {
      tried.setReuseAddress(true);
      tried.bind(address);
    } catch (IOException e) {
      String where = whose + " port " + address.getPort() + " at " + host;
      throw notAvailable(
          String.valueOf(e.getMessage()).contains("in use")
              ? where + " is in use by another process"
              : where + " cannot be used: " + e.getMessage(),
          e);
    }
  }

  private static NodeStartException notAvailable(String message, IOException cause) {
    return new NodeStartException(Reason.ADDRESS_NOT_AVAILABLE, message, cause);
  }
}
