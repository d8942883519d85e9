package dev.lockstep.jdbc.spi;

import java.sql.SQLException;

/**
 * Runs nodes inside this process, for {@code jdbc:lockstep:embedded:…}. The driver has no node in
 * it; {@code lockstep-embedded} on the class path provides this. Used by several threads.
 */
public interface EmbeddedNodes {
  /**
   * Where the node of a place accepts clients; starts it if it does not run. It goes on running
   * while there are connections to it, and for a while after this call and after the last one.
   *
   * @param place a directory, or {@code memory:} and a name
   * @throws SQLException 08001 if the node cannot be started, with what to do about it
   */
  Address open(String place) throws SQLException;

  /**
   * Where a node is reached.
   *
   * @param database the database that it keeps
   * @param secret which the node asks of its clients while it has no users; empty if it asks none
   */
  record Address(String host, int port, String database, String secret) {
    /** Of a node that asks for no secret. */
    public Address(String host, int port, String database) {
      this(host, port, database, "");
    }

    /** Without the secret. */
    @Override
    public String toString() {
      return host + ":" + port + "/" + database;
    }
  }
}
