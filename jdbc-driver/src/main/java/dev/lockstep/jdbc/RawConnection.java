package dev.lockstep.jdbc;

import java.sql.SQLException;
import java.util.List;

/**
 * A low-level view of a connection that skips JDBC's escape processing and type conversions. It is
 * meant for gateways from other protocols. Obtain it with {@code
 * connection.unwrap(RawConnection.class)}.
 *
 * <p>Values have SQLite's storage types: null, {@link Long}, {@link Double}, {@link String} and
 * {@code byte[]}. Not thread-safe, except for {@link #cancel}.
 */
public interface RawConnection {
  /**
   * The result columns of a statement, and whether the statement writes.
   *
   * @param columns empty if the statement returns no rows
   */
  record Description(List<RawResult.Column> columns, boolean writes) {}

  /**
   * Returns the names of a statement's parameters, such as {@code :id}, ordered by parameter
   * number. The element is null for a plain {@code ?} and for a number that no parameter uses.
   */
  List<String> parameterNames(String sql);

  /**
   * Executes a single statement.
   *
   * @param values one for each parameter
   * @param generatedKeys whether an INSERT without RETURNING returns its keys as rows
   * @param rowsMax 0 for all rows
   */
  RawResult execute(String sql, Object[] values, boolean generatedKeys, long rowsMax)
      throws SQLException;

  /** Describes a single statement without executing it. */
  Description describe(String sql) throws SQLException;

  /**
   * Returns whether the next statement would run in a transaction instead of in autocommit mode. If
   * the cluster has rolled the transaction back, the result stays true until the caller ends the
   * transaction too, for example with ROLLBACK.
   */
  boolean isInTransaction();

  /**
   * Rolls back the current transaction and marks it as failed. Further statements are rejected
   * until the caller executes ROLLBACK. An attempt to COMMIT fails.
   */
  void abortTransaction(SQLException reason) throws SQLException;

  /**
   * Returns whether foreign keys are enforced, which {@code PRAGMA foreign_keys = OFF} disables.
   */
  boolean enforcesForeignKeys();

  /**
   * Returns whether the database is in the standard SQL mode. Asks no node.
   *
   * @throws UnsupportedOperationException if an application's own implementation, such as a
   *     wrapper, does not override this method
   */
  default boolean isStandardMode() {
    throw new UnsupportedOperationException(getClass().getName() + " does not know the SQL mode");
  }

  /** Stops the running statement, if there is one. */
  void cancel() throws SQLException;

  /**
   * Rolls back any open transaction and resets the connection's settings to their initial values.
   * Does not release named locks that the connection holds.
   */
  void reset() throws SQLException;
}
