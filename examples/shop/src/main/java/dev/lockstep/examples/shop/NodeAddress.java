package dev.lockstep.examples.shop;

/**
 * A node's name and ports.
 *
 * @param raftPort where the other nodes reach it
 * @param clientPort where clients reach it
 */
record NodeAddress(String id, String host, int raftPort, int clientPort) {
  /** Formats this address for the option {@code --members}. */
  String member() {
    return id + "=" + host + ":" + raftPort + ":" + clientPort;
  }

  /** Formats this address for a JDBC URL. */
  String forClients() {
    return host + ":" + clientPort;
  }
}
