package dev.lockstep.benchmarks.workload;

import static dev.lockstep.benchmarks.workload.RandomValues.between;
import static dev.lockstep.benchmarks.workload.RandomValues.digits;
import static dev.lockstep.benchmarks.workload.RandomValues.letters;
import static dev.lockstep.benchmarks.workload.RandomValues.percent;
import static dev.lockstep.benchmarks.workload.TpccInput.DISTRICTS;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Fills the tables of TPC-C (clause 4.3.3.1 of the specification), the same on every run. */
final class TpccLoader {
  private static final int FIRST_PAYMENT_CENTS = 1_000;
  private static final int CREDIT_LIMIT_CENTS = 5_000_000;
  private static final long LOAD_TIME_MILLIS = 1_700_000_000_000L;

  private final Connection connection;
  private final Scale scale;
  private final SplittableRandom random = new SplittableRandom(1);
  private final Map<String, BatchLoader> tables = new LinkedHashMap<>();

  TpccLoader(Connection connection, Scale scale) {
    this.connection = connection;
    this.scale = scale;
  }

  void load() throws SQLException {
    for (int item = 1; item <= scale.items(); item++) {
      int price = between(random, 100, 10_000);
      add("item", item, between(random, 1, 10_000), letters(random, 14, 24), price, itemData());
    }
    for (int warehouse = 1; warehouse <= scale.warehouses(); warehouse++) {
      addWarehouse(warehouse);
    }
    for (BatchLoader table : tables.values()) {
      table.flush();
    }
  }

  private void addWarehouse(int warehouse) throws SQLException {
    long paid = (long) scale.customers() * FIRST_PAYMENT_CENTS;
    add("warehouse", warehouse, letters(random, 6, 10), address(), tax(), DISTRICTS * paid);
    for (int item = 1; item <= scale.items(); item++) {
      Object[] infos = IntStream.range(0, DISTRICTS).mapToObj(i -> districtInfo()).toArray();
      add("stock", warehouse, item, between(random, 10, 100), 0, 0, 0, itemData(), infos);
    }
    for (int district = 1; district <= DISTRICTS; district++) {
      Object[] key = {warehouse, district};
      add("district", key, letters(random, 6, 10), address(), tax(), paid, scale.customers() + 1);
      List<Integer> customers = new ArrayList<>();
      for (int customer = 1; customer <= scale.customers(); customer++) {
        addCustomer(key, customer);
        customers.add(customer);
      }
      Collections.shuffle(customers, new Random(random.nextLong()));
      for (int order = 1; order <= customers.size(); order++) {
        addOrder(warehouse, district, order, customers.get(order - 1));
      }
    }
  }

  private void addCustomer(Object[] district, int customer) throws SQLException {
    String lastName = new TpccInput(scale, random).lastNameOf(customer);
    Object[] name = {letters(random, 8, 16), "OE", lastName};
    Object[] contact = {digits(random, 16), LOAD_TIME_MILLIS};
    Object[] credit = {
      percent(random, 10) ? "BC" : "GC", CREDIT_LIMIT_CENTS, between(random, 0, 5_000)
    };
    Object[] account = {-FIRST_PAYMENT_CENTS, FIRST_PAYMENT_CENTS, 1, 0, letters(random, 300, 500)};
    add("customer", district, customer, name, address(), contact, credit, account);
    String note = letters(random, 12, 24);
    add("history", district, customer, district, LOAD_TIME_MILLIS, FIRST_PAYMENT_CENTS, note);
  }

  /** Adds an order and its lines. The first 70 % of a district's orders are marked as delivered. */
  private void addOrder(int warehouse, int district, int order, int customer) throws SQLException {
    boolean delivered = order <= scale.customers() * 7 / 10;
    Object[] key = {warehouse, district, order};
    int lines = between(random, 5, 15);
    Integer carrier = delivered ? between(random, 1, 10) : null;
    Long deliveryTime = delivered ? LOAD_TIME_MILLIS : null;
    add("orders", key, customer, LOAD_TIME_MILLIS, carrier, lines, 1);
    for (int line = 1; line <= lines; line++) {
      int item = between(random, 1, scale.items());
      int amount = delivered ? 0 : between(random, 1, 999_999);
      add("order_line", key, line, item, warehouse, deliveryTime, 5, amount, districtInfo());
    }
    if (!delivered) {
      add("new_order", key);
    }
  }

  private Object[] address() {
    return new Object[] {
      letters(random, 10, 20),
      letters(random, 10, 20),
      letters(random, 10, 20),
      letters(random, 2, 2),
      digits(random, 4) + "11111"
    };
  }

  private int tax() {
    return between(random, 0, 2_000);
  }

  private String districtInfo() {
    return letters(random, 24, 24);
  }

  private String itemData() {
    String data = letters(random, 26, 50);
    if (!percent(random, 10)) {
      return data;
    }
    String mark = "ORIGINAL";
    int at = between(random, 0, data.length() - mark.length());
    return data.substring(0, at) + mark + data.substring(at + mark.length());
  }

  /** Adds a row to a table. Any array in {@code values} is flattened into consecutive columns. */
  private void add(String table, Object... values) throws SQLException {
    List<Object> row = new ArrayList<>();
    for (Object value : values) {
      if (value instanceof Object[] columns) {
        row.addAll(Arrays.asList(columns));
      } else {
        row.add(value);
      }
    }
    tables
        .computeIfAbsent(table, name -> new BatchLoader(connection, "bench_" + name))
        .add(row.toArray());
  }
}
