package dev.lockstep.jdbc;

import dev.lockstep.protocol.ValueInfo;
import java.sql.SQLException;

/**
 * The value of a parameter whose form depends on what the parameter meets: SQLite would lose a part
 * of it in one column and not in another, or not find its row again.
 */
interface DependentValue {
  /** Where a parameter stands. */
  interface Place {
    /** Whether the statement can store a parameter; one that only reads or deletes cannot. */
    boolean mayStore();

    /** What the parameter meets; its nullability is known only where it is stored in a column. */
    ValueInfo info() throws SQLException;

    /** Whether the parameter is compared with this column of a table. */
    boolean isComparedWith(String table, String column);
  }

  /**
   * The value as it is sent.
   *
   * @throws SQLException 22003 if it is to be stored in a column that would keep another one
   */
  Object at(Place place) throws SQLException;
}
