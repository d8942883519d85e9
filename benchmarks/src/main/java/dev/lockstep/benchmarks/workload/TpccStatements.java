package dev.lockstep.benchmarks.workload;

import dev.lockstep.benchmarks.workload.Terminal.Row;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * TPC-C's transactions as single statements. These keep the tables consistent at READ COMMITTED
 * too: a transaction updates a row before it relies on the row's values.
 */
final class TpccStatements implements TpccTransactions {
  private static final String CUSTOMER_KEY = " WHERE c_w_id = ? AND c_d_id = ? AND c_id = ?";
  private static final String DISTRICT_KEY = " WHERE d_w_id = ? AND d_id = ?";
  private static final String ORDER_KEY = " WHERE o_w_id = ? AND o_d_id = ? AND o_id = ?";
  private static final String LINES_OF_ORDER = " WHERE ol_w_id = ? AND ol_d_id = ? AND ol_o_id = ?";
  private static final String STOCK_KEY = " WHERE s_w_id = ? AND s_i_id = ?";
  private static final int CUSTOMER_DATA_LENGTH_MAX = 500;

  private final Terminal terminal;
  private final int warehouse;

  TpccStatements(Terminal terminal, int warehouse) {
    this.terminal = terminal;
    this.warehouse = warehouse;
  }

  @Override
  public boolean newOrder(int district, int customer, List<Line> lines) throws SQLException {
    long order = insertOrder(district, customer, lines);
    List<Object[]> stockChanges = new ArrayList<>();
    List<Object[]> orderLines = new ArrayList<>();
    for (Line line : lines) {
      List<Row> item =
          terminal.query(
              "SELECT i_price, i_name, i_data FROM bench_item WHERE i_id = ?", line.item());
      if (item.isEmpty()) {
        return false;
      }
      Row stock =
          terminal.queryOne(
              "SELECT s_dist_" + district + ", s_quantity, s_data FROM bench_stock" + STOCK_KEY,
              line.supplier(),
              line.item());
      int count = line.quantity();
      int remote = line.supplier() == warehouse ? 0 : 1;
      stockChanges.add(new Object[] {count, count, count, remote, line.supplier(), line.item()});
      long amount = count * item.get(0).number(0);
      int number = orderLines.size() + 1;
      String info = stock.text(0);
      orderLines.add(
          new Object[] {
            warehouse, district, order, number, line.item(), line.supplier(), count, amount, info
          });
    }
    terminal.batch(
        "UPDATE bench_stock"
            + " SET s_quantity = s_quantity - ? + CASE WHEN s_quantity - ? < 10 THEN 91 ELSE 0 END,"
            + " s_ytd = s_ytd + ?, s_order_cnt = s_order_cnt + 1, s_remote_cnt = s_remote_cnt + ?"
            + STOCK_KEY,
        stockChanges);
    terminal.batch(
        "INSERT INTO bench_order_line VALUES (?, ?, ?, ?, ?, ?, NULL, ?, ?, ?)", orderLines);
    return true;
  }

  private long insertOrder(int district, int customer, List<Line> lines) throws SQLException {
    terminal.queryOne("SELECT w_tax FROM bench_warehouse WHERE w_id = ?", warehouse);
    terminal.updateOne(
        "UPDATE bench_district SET d_next_o_id = d_next_o_id + 1" + DISTRICT_KEY,
        warehouse,
        district);
    long order =
        terminal
            .queryOne(
                "SELECT d_next_o_id - 1, d_tax FROM bench_district" + DISTRICT_KEY,
                warehouse,
                district)
            .number(0);
    terminal.queryOne(
        "SELECT c_discount, c_last, c_credit FROM bench_customer" + CUSTOMER_KEY,
        warehouse,
        district,
        customer);
    boolean allLocal = lines.stream().allMatch(line -> line.supplier() == warehouse);
    terminal.updateOne(
        "INSERT INTO bench_orders VALUES (?, ?, ?, ?, ?, NULL, ?, ?)",
        warehouse,
        district,
        order,
        customer,
        System.currentTimeMillis(),
        lines.size(),
        allLocal ? 1 : 0);
    terminal.updateOne("INSERT INTO bench_new_order VALUES (?, ?, ?)", warehouse, district, order);
    return order;
  }

  @Override
  public void payment(int district, Customer customer, int amount) throws SQLException {
    int payerWarehouse = customer.warehouse();
    int payerDistrict = customer.district();
    String names = receive(district, amount);
    long payer = idOf(customer);
    charge(payerWarehouse, payerDistrict, payer, district, amount);
    terminal.updateOne(
        "INSERT INTO bench_history VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
        payerWarehouse,
        payerDistrict,
        payer,
        warehouse,
        district,
        System.currentTimeMillis(),
        amount,
        names);
  }

  /**
   * Adds a payment to the year-to-date totals of the client's warehouse and of the district.
   * Returns the warehouse name followed by the district name.
   */
  private String receive(int district, int amount) throws SQLException {
    terminal.updateOne(
        "UPDATE bench_warehouse SET w_ytd = w_ytd + ? WHERE w_id = ?", amount, warehouse);
    Row warehouseRow =
        terminal.queryOne(
            "SELECT w_name, w_street_1, w_street_2, w_city, w_state, w_zip FROM bench_warehouse"
                + " WHERE w_id = ?",
            warehouse);
    terminal.updateOne(
        "UPDATE bench_district SET d_ytd = d_ytd + ?" + DISTRICT_KEY, amount, warehouse, district);
    Row districtRow =
        terminal.queryOne(
            "SELECT d_name, d_street_1, d_street_2, d_city, d_state, d_zip FROM bench_district"
                + DISTRICT_KEY,
            warehouse,
            district);
    return warehouseRow.text(0) + "    " + districtRow.text(0);
  }

  /** Books a customer's payment, and notes it in {@code c_data} if the customer has bad credit. */
  private void charge(int payerWarehouse, int payerDistrict, long payer, int district, int amount)
      throws SQLException {
    terminal.updateOne(
        "UPDATE bench_customer SET c_balance = c_balance - ?, c_ytd_payment = c_ytd_payment + ?,"
            + " c_payment_cnt = c_payment_cnt + 1"
            + CUSTOMER_KEY,
        amount,
        amount,
        payerWarehouse,
        payerDistrict,
        payer);
    Object[] key = {payerWarehouse, payerDistrict, payer};
    Row customer =
        terminal.queryOne(
            "SELECT c_credit, c_first, c_middle, c_last, c_street_1, c_street_2, c_city, c_state,"
                + " c_zip, c_phone, c_since, c_credit_lim, c_discount, c_balance"
                + " FROM bench_customer"
                + CUSTOMER_KEY,
            key);
    if (customer.text(0).equals("BC")) {
      String old =
          terminal.queryOne("SELECT c_data FROM bench_customer" + CUSTOMER_KEY, key).text(0);
      String data =
          "%d %d %d %d %d %d %s"
              .formatted(payer, payerDistrict, payerWarehouse, district, warehouse, amount, old);
      terminal.updateOne(
          "UPDATE bench_customer SET c_data = ?" + CUSTOMER_KEY,
          data.substring(0, Math.min(data.length(), CUSTOMER_DATA_LENGTH_MAX)),
          payerWarehouse,
          payerDistrict,
          payer);
    }
  }

  /** Returns a customer's id. Of several namesakes, it is the middle one by first name. */
  private long idOf(Customer customer) throws SQLException {
    if (customer.lastName() == null) {
      return customer.id();
    }
    List<Row> namesakes =
        terminal.query(
            "SELECT c_id FROM bench_customer WHERE c_w_id = ? AND c_d_id = ? AND c_last = ?"
                + " ORDER BY c_first",
            customer.warehouse(),
            customer.district(),
            customer.lastName());
    return namesakes.get((namesakes.size() - 1) / 2).number(0);
  }

  @Override
  public void orderStatus(Customer asking) throws SQLException {
    int district = asking.district();
    Object[] customer = {warehouse, district, idOf(asking)};
    terminal.queryOne(
        "SELECT c_balance, c_first, c_middle, c_last FROM bench_customer" + CUSTOMER_KEY, customer);
    Row order =
        terminal.queryOne(
            "SELECT o_id, o_entry_d, o_carrier_id FROM bench_orders"
                + " WHERE o_w_id = ? AND o_d_id = ? AND o_c_id = ? ORDER BY o_id DESC LIMIT 1",
            customer);
    terminal.query(
        "SELECT ol_i_id, ol_supply_w_id, ol_quantity, ol_amount, ol_delivery_d"
            + " FROM bench_order_line"
            + LINES_OF_ORDER,
        warehouse,
        district,
        order.number(0));
  }

  @Override
  public void delivery(int carrier) throws SQLException {
    for (int district = 1; district <= TpccInput.DISTRICTS; district++) {
      deliverOldest(district, carrier);
    }
  }

  private void deliverOldest(int district, int carrier) throws SQLException {
    while (true) {
      List<Row> oldest =
          terminal.query(
              "SELECT no_o_id FROM bench_new_order WHERE no_w_id = ? AND no_d_id = ?"
                  + " ORDER BY no_o_id LIMIT 1",
              warehouse,
              district);
      if (oldest.isEmpty()) {
        return;
      }
      long order = oldest.get(0).number(0);
      int deleted =
          terminal.update(
              "DELETE FROM bench_new_order WHERE no_w_id = ? AND no_d_id = ? AND no_o_id = ?",
              warehouse,
              district,
              order);
      // At READ COMMITTED another delivery may have taken the order in the meantime.
      if (deleted == 1) {
        deliver(district, order, carrier);
        return;
      }
    }
  }

  private void deliver(int district, long order, int carrier) throws SQLException {
    Object[] key = {warehouse, district, order};
    Row customer = terminal.queryOne("SELECT o_c_id FROM bench_orders" + ORDER_KEY, key);
    terminal.updateOne(
        "UPDATE bench_orders SET o_carrier_id = ?" + ORDER_KEY,
        carrier,
        warehouse,
        district,
        order);
    terminal.update(
        "UPDATE bench_order_line SET ol_delivery_d = ?" + LINES_OF_ORDER,
        System.currentTimeMillis(),
        warehouse,
        district,
        order);
    Row total =
        terminal.queryOne("SELECT sum(ol_amount) FROM bench_order_line" + LINES_OF_ORDER, key);
    terminal.updateOne(
        "UPDATE bench_customer SET c_balance = c_balance + ?, c_delivery_cnt = c_delivery_cnt + 1"
            + CUSTOMER_KEY,
        total.number(0),
        warehouse,
        district,
        customer.number(0));
  }

  @Override
  public void stockLevel(int district, int threshold) throws SQLException {
    long nextOrder =
        terminal
            .queryOne("SELECT d_next_o_id FROM bench_district" + DISTRICT_KEY, warehouse, district)
            .number(0);
    terminal.queryOne(
        "SELECT count(DISTINCT s_i_id) FROM bench_order_line"
            + " JOIN bench_stock ON s_w_id = ol_w_id AND s_i_id = ol_i_id"
            + " WHERE ol_w_id = ? AND ol_d_id = ? AND ol_o_id >= ? AND ol_o_id < ?"
            + " AND s_quantity < ?",
        warehouse,
        district,
        nextOrder - 20,
        nextOrder,
        threshold);
  }
}
