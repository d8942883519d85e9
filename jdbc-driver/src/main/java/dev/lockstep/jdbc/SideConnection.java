package dev.lockstep.jdbc;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * Gives a connection a second one, for statements that must not be part of its transaction, such as
 * drawing a block of ids. Taking that connection from a pool could deadlock, because all threads
 * may hold one and wait for another. Obtain it with {@code
 * connection.unwrap(SideConnection.class)}.
 */
public interface SideConnection {
  /**
   * Returns a connection with the same URL and user, in autocommit mode. It is opened at the first
   * call, and closed together with its owner.
   */
  Connection get() throws SQLException;
}
