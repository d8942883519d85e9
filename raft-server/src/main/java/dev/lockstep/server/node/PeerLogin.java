package dev.lockstep.server.node;

import javax.net.ssl.SSLSocketFactory;

/**
 * The credentials for connecting to a node's client port.
 *
 * @param user name of a user; empty for none
 * @param password of the user; null without one
 * @param sockets for TLS, perhaps with a certificate; null for plain text
 */
public record PeerLogin(String user, Secret password, SSLSocketFactory sockets) {
  /** An anonymous login without TLS. */
  public static final PeerLogin NOBODY = new PeerLogin("", null, null);
}
