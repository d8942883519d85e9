package dev.lockstep.jdbc.link;

/**
 * The address at which a node accepts client connections.
 *
 * @param host a host name or an IP address; an IPv6 address has no brackets
 */
public record NodeAddress(String host, int port) {
  public static final int DEFAULT_PORT = 7400;

  @Override
  public String toString() {
    return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
  }
}
