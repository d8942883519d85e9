package dev.lockstep.jdbc.value;

import dev.lockstep.protocol.ValueInfo;
import java.sql.SQLException;

/**
 * A parameter value whose conversion depends on the column that it is stored in or compared with.
 *
 * <p>For example, a decimal with many digits must be sent as a string for a TEXT column, to keep
 * all its digits. A date that was read from a column must be sent in its original format when it is
 * compared with that column.
 */
public interface DependentValue {
  /** The context in which a statement uses a parameter. */
  interface Place {
    /**
     * Returns whether the statement may write a parameter to a table. False for queries and
     * deletes.
     */
    boolean mayStore();

    /**
     * Returns the parameter's type, which may take a request to a node. If the statement stores the
     * parameter in a column, the result also says whether NULL is allowed.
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
