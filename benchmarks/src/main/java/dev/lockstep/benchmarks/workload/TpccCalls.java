package dev.lockstep.benchmarks.workload;

import java.sql.SQLException;
import java.util.List;

/** TPC-C's transactions as one call each. The routines are in {@code procedures/tpcc.sql}. */
record TpccCalls(Terminal terminal, int warehouse) implements TpccTransactions {
  private static final String NO_DATA_FOUND = "P0002";

  @Override
  public boolean newOrder(int district, int customer, List<Line> lines) throws SQLException {
    try {
      terminal.queryOne(
          "CALL bench_place_order(?, ?, ?, ?, ?, ?, ?, ?, NULL)",
          warehouse,
          district,
          customer,
          lines.stream().mapToInt(Line::item).toArray(),
          lines.stream().mapToInt(Line::supplier).toArray(),
          lines.stream().mapToInt(Line::quantity).toArray(),
          lines.stream().allMatch(line -> line.supplier() == warehouse) ? 1 : 0,
          System.currentTimeMillis());
      return true;
    } catch (SQLException e) {
      if (NO_DATA_FOUND.equals(e.getSQLState())) {
        return false;
      }
      throw e;
    }
  }

  @Override
  public void payment(int district, Customer payer, int amount) throws SQLException {
    terminal.queryOne(
        "CALL bench_pay(?, ?, ?, ?, ?, ?, ?, ?, NULL)",
        warehouse,
        district,
        payer.warehouse(),
        payer.district(),
        payer.id(),
        payer.lastName(),
        amount,
        System.currentTimeMillis());
  }

  @Override
  public void orderStatus(Customer customer) throws SQLException {
    terminal.query(
        "SELECT * FROM bench_order_status(?, ?, ?, ?)",
        warehouse,
        customer.district(),
        customer.id(),
        customer.lastName());
  }

  @Override
  public void delivery(int carrier) throws SQLException {
    terminal.update("CALL bench_deliver(?, ?, ?)", warehouse, carrier, System.currentTimeMillis());
  }

  @Override
  public void stockLevel(int district, int threshold) throws SQLException {
    terminal.queryOne("CALL bench_stock_level(?, ?, ?, NULL)", warehouse, district, threshold);
  }
}
