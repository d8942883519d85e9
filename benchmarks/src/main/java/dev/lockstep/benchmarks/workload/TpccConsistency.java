package dev.lockstep.benchmarks.workload;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * The consistency conditions of TPC-C (clause 3.3.2 of the specification). Condition 11 is left
 * out, because it holds only until the first delivery.
 */
public final class TpccConsistency {
  private static final String DELIVERED_AMOUNTS =
      "SELECT o_w_id, o_d_id, o_c_id, ol_amount FROM bench_orders JOIN bench_order_line"
          + " ON ol_w_id = o_w_id AND ol_d_id = o_d_id AND ol_o_id = o_id"
          + " WHERE ol_delivery_d IS NOT NULL AND ol_amount <> 0";

  private static final List<Condition> CONDITIONS =
      List.of(
          new Condition(
              1,
              "SELECT w_id, 0, 0, w_ytd FROM bench_warehouse",
              "SELECT d_w_id, 0, 0, d_ytd FROM bench_district"),
          new Condition(
              2,
              "SELECT d_w_id, d_id, 0, d_next_o_id - 1 FROM bench_district",
              "SELECT o_w_id, o_d_id, 0, max(o_id) FROM bench_orders GROUP BY 1, 2"),
          new Condition(
              2,
              "SELECT d_w_id, d_id, 0, d_next_o_id - 1 FROM bench_district WHERE EXISTS"
                  + " (SELECT 1 FROM bench_new_order WHERE no_w_id = d_w_id AND no_d_id = d_id)",
              "SELECT no_w_id, no_d_id, 0, max(no_o_id) FROM bench_new_order GROUP BY 1, 2"),
          new Condition(
              3,
              "SELECT no_w_id, no_d_id, 0, max(no_o_id) - min(no_o_id) + 1 FROM bench_new_order"
                  + " GROUP BY 1, 2",
              "SELECT no_w_id, no_d_id, 0, 1 FROM bench_new_order"),
          new Condition(
              4,
              "SELECT o_w_id, o_d_id, 0, sum(o_ol_cnt) FROM bench_orders GROUP BY 1, 2",
              "SELECT ol_w_id, ol_d_id, 0, count(*) FROM bench_order_line GROUP BY 1, 2"),
          new Condition(
              5,
              "SELECT o_w_id, o_d_id, o_id, 1 FROM bench_orders WHERE o_carrier_id IS NULL",
              "SELECT no_w_id, no_d_id, no_o_id, 1 FROM bench_new_order"),
          new Condition(
              6,
              "SELECT o_w_id, o_d_id, o_id, o_ol_cnt FROM bench_orders",
              "SELECT ol_w_id, ol_d_id, ol_o_id, count(*) FROM bench_order_line GROUP BY 1, 2, 3"),
          new Condition(
              7,
              "SELECT o_w_id, o_d_id, o_id, o_ol_cnt FROM bench_orders WHERE o_carrier_id IS NULL",
              "SELECT ol_w_id, ol_d_id, ol_o_id, count(*) FROM bench_order_line"
                  + " WHERE ol_delivery_d IS NULL GROUP BY 1, 2, 3"),
          new Condition(
              8,
              "SELECT w_id, 0, 0, w_ytd FROM bench_warehouse",
              "SELECT h_w_id, 0, 0, h_amount FROM bench_history"),
          new Condition(
              9,
              "SELECT d_w_id, d_id, 0, d_ytd FROM bench_district",
              "SELECT h_w_id, h_d_id, 0, h_amount FROM bench_history"),
          new Condition(
              10,
              "SELECT c_w_id, c_d_id, c_id, c_balance FROM bench_customer"
                  + " UNION ALL SELECT h_c_w_id, h_c_d_id, h_c_id, h_amount FROM bench_history",
              DELIVERED_AMOUNTS),
          new Condition(
              12,
              "SELECT c_w_id, c_d_id, c_id, c_balance + c_ytd_payment FROM bench_customer",
              DELIVERED_AMOUNTS));

  private TpccConsistency() {}

  /**
   * A TPC-C consistency condition. The queries {@code left} and {@code right} each return the
   * columns (warehouse, district, order or customer, amount), with 0 for an id that does not apply.
   * The condition holds if both queries give the same total amount for each combination of ids.
   */
  private record Condition(int number, String left, String right) {
    String violations() {
      return """
      WITH l (w, d, id, amount) AS (%s), r (w, d, id, amount) AS (%s)
      SELECT w, d, id
      FROM (SELECT * FROM l UNION ALL SELECT w, d, id, -amount FROM r) AS amounts
      GROUP BY w, d, id HAVING sum(amount) <> 0 LIMIT 1
      """
          .formatted(left, right);
    }
  }

  /**
   * Checks all consistency conditions.
   *
   * @throws IllegalStateException naming the conditions that do not hold
   */
  public static void check(Connection connection) throws SQLException {
    List<String> violations = new ArrayList<>();
    try (Statement statement = connection.createStatement()) {
      for (Condition condition : CONDITIONS) {
        try (ResultSet key = statement.executeQuery(condition.violations())) {
          if (key.next()) {
            violations.add(
                "condition %d at (%d, %d, %d)"
                    .formatted(condition.number(), key.getInt(1), key.getInt(2), key.getInt(3)));
          }
        }
      }
    }
    if (!violations.isEmpty()) {
      throw new IllegalStateException("the tables of TPC-C violate " + violations);
    }
  }
}
