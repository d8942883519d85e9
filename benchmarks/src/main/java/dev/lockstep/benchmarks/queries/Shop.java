package dev.lockstep.benchmarks.queries;

import dev.lockstep.benchmarks.workload.BatchLoader;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Random;
import java.util.UUID;

/** The tables of a shop: five orders for each customer, and two lines for each order. */
final class Shop {
  private static final int ORDERS = 100_000;
  private static final int PRODUCTS = 2_000;
  private static final OffsetDateTime OPENING = OffsetDateTime.parse("2025-01-01T00:00:00Z");
  private static final Duration HISTORY = Duration.ofDays(700);

  private static final String DOCUMENT =
      """
      {"ref": "R%s", "channel": "c%s", "weight": %s, "ship": {"zip": "%s", "fast": true}}\
      """;

  private Shop() {}

  static void load(Connection connection, double scale) throws SQLException {
    Suite.execute(connection, Suite.resource("queries/shop.sql"));
    int orders = (int) (ORDERS * scale);
    int customers = orders / 5;
    Random random = new Random(1);
    addCustomers(new BatchLoader(connection, "customer"), customers);
    addOrders(new BatchLoader(connection, "orders"), orders, customers, random);
    addLines(new BatchLoader(connection, "line"), 2 * orders, random);
  }

  private static void addCustomers(BatchLoader table, int count) throws SQLException {
    for (int id = 1; id <= count; id++) {
      String tags = "{t" + id % 1_000 + ",all}";
      table.add(
          id, "User" + id + "@example.org", "Name " + id, "City " + id % 200, id % 10 > 0, tags);
    }
    table.flush();
  }

  private static void addOrders(BatchLoader table, int count, int customers, Random random)
      throws SQLException {
    for (int id = 1; id <= count; id++) {
      OffsetDateTime created = OPENING.plusSeconds(HISTORY.toSeconds() * id / count);
      table.add(
          id,
          new UUID(Long.reverse(id), id),
          1 + random.nextInt(customers),
          state(random),
          BigDecimal.valueOf(random.nextInt(90_000), 2),
          created,
          created.toLocalDate().plusDays(30),
          random.nextInt(3),
          DOCUMENT.formatted(id, id % 7, id % 90, id % 5_000));
    }
    table.flush();
  }

  private static String state(Random random) {
    return switch (random.nextInt(8)) {
      case 0 -> "new";
      case 1 -> "paid";
      default -> "sent";
    };
  }

  private static void addLines(BatchLoader table, int count, Random random) throws SQLException {
    for (int id = 1; id <= count; id++) {
      BigDecimal price = BigDecimal.valueOf(random.nextInt(9_000), 2);
      table.add(id, (id + 1) / 2, random.nextInt(PRODUCTS), 1 + random.nextInt(5), price);
    }
    table.flush();
  }
}
