package dev.lockstep.benchmarks.workload;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/**
 * The nine tables of TPC-C (clause 1.3 of the specification). Money is in cents, rates are in
 * hundredths of a percent and times in milliseconds, so that all databases compute exactly alike.
 */
final class TpccTables {
  private static final String SCHEMA =
      """
      CREATE TABLE bench_warehouse (
        w_id INTEGER NOT NULL PRIMARY KEY, w_name VARCHAR(10), w_street_1 VARCHAR(20),
        w_street_2 VARCHAR(20), w_city VARCHAR(20), w_state CHAR(2), w_zip CHAR(9),
        w_tax INTEGER, w_ytd BIGINT);
      CREATE TABLE bench_district (
        d_w_id INTEGER NOT NULL, d_id INTEGER NOT NULL, d_name VARCHAR(10), d_street_1 VARCHAR(20),
        d_street_2 VARCHAR(20), d_city VARCHAR(20), d_state CHAR(2), d_zip CHAR(9),
        d_tax INTEGER, d_ytd BIGINT, d_next_o_id INTEGER,
        PRIMARY KEY (d_w_id, d_id));
      CREATE TABLE bench_customer (
        c_w_id INTEGER NOT NULL, c_d_id INTEGER NOT NULL, c_id INTEGER NOT NULL,
        c_first VARCHAR(16), c_middle CHAR(2), c_last VARCHAR(16), c_street_1 VARCHAR(20),
        c_street_2 VARCHAR(20), c_city VARCHAR(20), c_state CHAR(2), c_zip CHAR(9),
        c_phone CHAR(16), c_since BIGINT, c_credit CHAR(2), c_credit_lim BIGINT,
        c_discount INTEGER, c_balance BIGINT, c_ytd_payment BIGINT, c_payment_cnt INTEGER,
        c_delivery_cnt INTEGER, c_data VARCHAR(500),
        PRIMARY KEY (c_w_id, c_d_id, c_id));
      CREATE INDEX bench_customer_name ON bench_customer (c_w_id, c_d_id, c_last, c_first);
      CREATE TABLE bench_history (
        h_c_w_id INTEGER, h_c_d_id INTEGER, h_c_id INTEGER, h_w_id INTEGER, h_d_id INTEGER,
        h_date BIGINT, h_amount INTEGER, h_data VARCHAR(24));
      CREATE TABLE bench_orders (
        o_w_id INTEGER NOT NULL, o_d_id INTEGER NOT NULL, o_id INTEGER NOT NULL, o_c_id INTEGER,
        o_entry_d BIGINT, o_carrier_id INTEGER, o_ol_cnt INTEGER, o_all_local INTEGER,
        PRIMARY KEY (o_w_id, o_d_id, o_id));
      CREATE INDEX bench_orders_customer ON bench_orders (o_w_id, o_d_id, o_c_id, o_id);
      CREATE TABLE bench_new_order (
        no_w_id INTEGER NOT NULL, no_d_id INTEGER NOT NULL, no_o_id INTEGER NOT NULL,
        PRIMARY KEY (no_w_id, no_d_id, no_o_id));
      CREATE TABLE bench_order_line (
        ol_w_id INTEGER NOT NULL, ol_d_id INTEGER NOT NULL, ol_o_id INTEGER NOT NULL,
        ol_number INTEGER NOT NULL, ol_i_id INTEGER, ol_supply_w_id INTEGER, ol_delivery_d BIGINT,
        ol_quantity INTEGER, ol_amount INTEGER, ol_dist_info CHAR(24),
        PRIMARY KEY (ol_w_id, ol_d_id, ol_o_id, ol_number));
      CREATE TABLE bench_item (
        i_id INTEGER NOT NULL PRIMARY KEY, i_im_id INTEGER, i_name VARCHAR(24), i_price INTEGER,
        i_data VARCHAR(50));
      CREATE TABLE bench_stock (
        s_w_id INTEGER NOT NULL, s_i_id INTEGER NOT NULL, s_quantity INTEGER, s_ytd INTEGER,
        s_order_cnt INTEGER, s_remote_cnt INTEGER, s_data VARCHAR(50),
        s_dist_1 CHAR(24), s_dist_2 CHAR(24), s_dist_3 CHAR(24), s_dist_4 CHAR(24),
        s_dist_5 CHAR(24), s_dist_6 CHAR(24), s_dist_7 CHAR(24), s_dist_8 CHAR(24),
        s_dist_9 CHAR(24), s_dist_10 CHAR(24),
        PRIMARY KEY (s_w_id, s_i_id))
      """;

  private static final List<String> TABLES =
      List.of(
          "warehouse",
          "district",
          "customer",
          "history",
          "orders",
          "new_order",
          "order_line",
          "item",
          "stock");

  private TpccTables() {}

  /** Recreates and populates the TPC-C tables. */
  static void create(Connection connection, Scale scale) throws SQLException {
    drop(connection);
    try (Statement statement = connection.createStatement()) {
      for (String sql : SCHEMA.split(";", -1)) {
        statement.execute(sql);
      }
      new TpccLoader(connection, scale).load();
      for (String table : TABLES) {
        statement.execute("ANALYZE bench_" + table);
      }
    }
  }

  static void drop(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String table : TABLES) {
        statement.execute("DROP TABLE IF EXISTS bench_" + table);
      }
    }
  }
}
