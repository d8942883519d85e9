package dev.lockstep.jdbc;

import dev.lockstep.protocol.ValueInfo;
import java.sql.SQLException;

/**
 * A parameter value that can be converted for sending only when the driver knows which column the
 * value is stored in or compared with. For example, a decimal with many digits must be sent as a
 * string for a TEXT column, or it would lose precision. Likewise a date must be sent in its stored
 * format to match the row that it was read from.
 */
interface DependentValue {
  /** The context in which a statement uses a parameter. */
  interface Place {
    /**
     * Returns whether the statement may write a parameter to a table. False for queries and
     * deletes.
     */
    boolean mayStore();

    /**
     * Returns the parameter's inferred type. Its nullability is known only if the statement writes
     * the parameter to a column.
     */
    ValueInfo info() throws SQLException;

    /** Whether the parameter is compared with this column of a table. */
    boolean isComparedWith(String table, String column);
  }

  /**
   * Returns the value to send to the database, given how the statement uses the parameter.
   *
   * @throws SQLException 22003 if the target column cannot store the value exactly
   */
  Object at(Place place) throws SQLException;
}
