package dev.lockstep.jdbc.spi;

import java.sql.SQLException;

/**
 * The service that runs nodes inside this process for {@code jdbc:lockstep:embedded:…} URLs. The
 * artifact {@code lockstep-embedded} provides it. Implementations must be thread-safe.
 */
public interface EmbeddedNodes {
  /**
   * Returns the address of the embedded node for {@code place}, starting the node if necessary. The
   * node keeps running while it has connections. It also stays up for a grace period, both after
   * this call and after its last connection closes.
   *
   * @param place a directory, or {@code memory:} and a name
   * @param sqliteMode whether a database that is founded now gets SQLite's kind
   * @throws SQLException 08001 if the node cannot be started; the message says how to fix the
   *     problem
   */
  Address open(String place, boolean sqliteMode) throws SQLException;

  /**
   * The connection details of an embedded node.
   *
   * @param database the name of the node's first database
   * @param secret the secret that clients need while the node has no users; empty if none is needed
   */
  record Address(String host, int port, String database, String secret) {
    /** Creates the address of a node that requires no secret. */
    public Address(String host, int port, String database) {
      this(host, port, database, "");
    }

    /** Returns {@code host:port/database}, deliberately omitting the secret. */
    @Override
    public String toString() {
      return host + ":" + port + "/" + database;
    }
  }
}
