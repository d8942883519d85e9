package dev.lockstep.sql.runtime.system;

import java.sql.Connection;
import java.sql.SQLException;

/** Supplies the rows of the system tables. */
public interface SystemContent {
  /** Receives the rows of a system table. */
  interface Rows {
    /** Adds a row of nulls, numbers and strings, in the order of the table's columns. */
    void add(Object... values) throws SQLException;
  }

  /**
   * Passes the current rows of a system table to {@code rows}. May block.
   *
   * @param connection a connection on the database snapshot that the query will read
   */
  void read(SystemTable table, Connection connection, Rows rows) throws SQLException;

  /**
   * Cancels the running request of a client connection, whichever node the client is connected to.
   * Implements the SQL functions of {@link CancelFunction}. May block briefly.
   *
   * @param connection an ID from {@code lockstep.connections}
   * @param whole whether to close the connection as well
   * @return whether the connection exists
   */
  default boolean end(String connection, boolean whole) {
    return false;
  }
}
