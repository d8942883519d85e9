package dev.lockstep.server.node;

import javax.net.ssl.SSLSocketFactory;

/**
 * The credentials for connecting to a node's client port.
 *
 * @param user the user name; empty for none
 * @param password the user's password, or null
 * @param sockets creates TLS sockets, optionally with a client certificate; null to connect without
 *     TLS
 */
public record PeerLogin(String user, Secret password, SSLSocketFactory sockets) {
  /** An anonymous login without TLS. */
  public static final PeerLogin NOBODY = new PeerLogin("", null, null);
}
