package dev.lockstep.server.node;

import javax.net.ssl.SSLSocketFactory;

/**
 * The credentials for connecting to a node's client port.
 *
 * @param user the user name; empty for none
 * @param password the user's password, or null
 * @param sockets creates TLS sockets, optionally with a client certificate; null to connect without
 *     TLS
 * @param database the database for connections that name none; empty for the first
 * @param databaseId the id that the database must have; empty for any
 */
public record PeerLogin(
    String user, Secret password, SSLSocketFactory sockets, String database, String databaseId) {

  /** The property of a Hello that carries {@link #databaseId}. */
  public static final String DATABASE_ID = "databaseId";

  /** An anonymous login without TLS. */
  public static final PeerLogin NOBODY = new PeerLogin("", null, null);

  /** Creates a login to the first database. */
  public PeerLogin(String user, Secret password, SSLSocketFactory sockets) {
    this(user, password, sockets, "", "");
  }

  public PeerLogin with(Secret other) {
    return new PeerLogin(user, other, sockets, database, databaseId);
  }

  /** Returns the same credentials for another database. */
  public PeerLogin in(String name) {
    return in(name, "");
  }

  /** Like {@link #in(String)}, but a later or earlier database of that name refuses the login. */
  public PeerLogin in(String name, String id) {
    return new PeerLogin(user, password, sockets, name, id);
  }
}
