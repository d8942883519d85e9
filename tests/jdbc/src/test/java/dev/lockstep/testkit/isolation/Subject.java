package dev.lockstep.testkit.isolation;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;

/**
 * Tables, the ways in which generated transactions use them, and the invariants that PostgreSQL
 * then keeps at READ COMMITTED. All clients share one instance, so it must be thread-safe.
 */
interface Subject {
  /** Returns the statements that create and fill the tables. */
  String schema();

  /** Runs one statement, which is a whole transaction in autocommit mode. */
  void write(GeneratedTransaction transaction) throws SQLException;

  /** Runs a part of a transaction, which has not locked rows of this subject before. */
  void step(GeneratedTransaction transaction) throws SQLException;

  /** Returns the broken invariants, after all transactions have ended. */
  Set<String> anomalies(Connection connection) throws SQLException;
}
