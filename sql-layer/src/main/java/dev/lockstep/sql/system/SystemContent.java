package dev.lockstep.sql.system;

import java.sql.Connection;
import java.sql.SQLException;

/** Knows what is in the system tables. */
public interface SystemContent {
  /** Takes rows. */
  interface Rows {
    /**
     * @param values in the order of the table's columns: null, numbers, strings
     */
    void add(Object... values) throws SQLException;
  }

  /**
   * Gives the rows of a table as they are now. May block.
   *
   * @param connection shows the state of the database that the query will read
   */
  void read(SystemTable table, Connection connection, Rows rows) throws SQLException;

  /**
   * Ends what a client does, on whichever node; see {@link CancelFunction}. May block for a moment.
   *
   * @param connection as {@code lockstep.connections} names it
   * @param whole whether to end the connection, and not only what it is running
   * @return whether there is such a connection
   */
  default boolean end(String connection, boolean whole) {
    return false;
  }
}
