package dev.lockstep.benchmarks.workload;

import java.sql.SQLException;
import java.util.List;

/** The five transactions of TPC-C (clauses 2.4 to 2.8 of the specification) for one warehouse. */
interface TpccTransactions {
  record Line(int item, int supplier, int quantity) {}

  /** A customer, who is found by last name, or by id if the name is null. */
  record Customer(int warehouse, int district, int id, String lastName) {}

  /** Returns false, to request a rollback, if the order contains an unknown item. */
  boolean newOrder(int district, int customer, List<Line> lines) throws SQLException;

  void payment(int district, Customer payer, int amount) throws SQLException;

  void orderStatus(Customer customer) throws SQLException;

  void delivery(int carrier) throws SQLException;

  void stockLevel(int district, int threshold) throws SQLException;
}
