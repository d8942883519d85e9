package dev.lockstep.jdbc;

import java.sql.SQLException;
import java.util.List;

/**
 * A connection without JDBC's escapes and conversions, for gateways to other protocols. Get it by
 * {@code connection.unwrap(RawConnection.class)}.
 *
 * <p>Values are those that SQLite stores: null, {@link Long}, {@link Double}, {@link String} and
 * {@code byte[]}. Used by one thread at a time, but {@link #cancel} by any.
 */
public interface RawConnection {
  /**
   * What a statement would do.
   *
   * @param columns empty if the statement returns no rows
   */
  record Description(List<RawResult.Column> columns, boolean writes) {}

  /**
   * The names of a statement's parameters with their prefixes, in the order of their numbers. A
   * plain {@code ?} and an unused number have null.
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

  /** Whether statements belong to a transaction. A lost transaction counts until its ROLLBACK. */
  boolean isInTransaction();

  /** Rolls the transaction back, and refuses statements until ROLLBACK. A COMMIT fails. */
  void abortTransaction(SQLException reason) throws SQLException;

  /** False after {@code PRAGMA foreign_keys = OFF}. */
  boolean enforcesForeignKeys();

  /** Stops the running statement, if there is one. */
  void cancel() throws SQLException;

  /** Rolls back, and restores the settings of a new connection. Named locks are kept. */
  void reset() throws SQLException;
}
