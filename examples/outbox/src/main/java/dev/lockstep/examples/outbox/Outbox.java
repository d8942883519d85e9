package dev.lockstep.examples.outbox;

import dev.lockstep.jdbc.ChangeFeed;
import dev.lockstep.testkit.ProcessCluster;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * An example of the transactional outbox pattern. It inserts orders and repeatedly kills the
 * cluster's leader, while {@link Shipping} ships the orders and {@link LiveTotal} follows the total
 * of the shipments.
 */
public final class Outbox {
  private static final int KILLS = 2;
  private static final int ORDERS_PER_KILL = 30;
  private static final int ORDERS = KILLS * ORDERS_PER_KILL;
  private static final BigDecimal PRICE = new BigDecimal("19.99");
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  /** The table of shipments has no unique key, so that a duplicate would be visible. */
  private static final List<String> SCHEMA =
      List.of(
          "CREATE TABLE orders (id BIGINT PRIMARY KEY, amount DECIMAL(10, 2) NOT NULL)",
          "CREATE TABLE outbox (order_id BIGINT PRIMARY KEY, amount DECIMAL(10, 2) NOT NULL)",
          "CREATE TABLE shipment (order_id BIGINT NOT NULL, amount DECIMAL(10, 2) NOT NULL)",
          "CREATE TABLE shipping_progress (feed_position BIGINT NOT NULL)",
          "CREATE FEED outbox_feed ON outbox KEEP 3 DAYS");

  private Outbox() {}

  /** Runs the example, storing the nodes' data in the directory {@code args[0]}. */
  public static void main(String[] args) throws Exception {
    run(Path.of(args[0]), System.out);
  }

  static void run(Path directory, PrintStream out) throws Exception {
    ExecutorService threads = Executors.newCachedThreadPool();
    try (ProcessCluster cluster = ProcessCluster.start(directory, 3)) {
      out.println("Started three nodes; " + cluster.awaitLeader(PATIENCE) + " leads");
      String url =
          cluster.jdbcUrl()
              + "?isolation=serializable&connectTimeout=5m&loginTimeout=5m&failoverTimeout=5m";
      try (Connection shop = DriverManager.getConnection(url)) {
        createSchema(shop);
        Future<String> total = threads.submit(() -> LiveTotal.watch(url, ORDERS));
        for (int first = 0; first < ORDERS; first += ORDERS_PER_KILL) {
          Future<Integer> shipped = threads.submit(() -> Shipping.ship(url, ORDERS_PER_KILL));
          order(shop, first, ORDERS_PER_KILL / 2);
          String leader = cluster.awaitLeader(PATIENCE);
          cluster.kill(leader);
          out.println("Killed the leader " + leader + " with SIGKILL");
          order(shop, first + ORDERS_PER_KILL / 2, ORDERS_PER_KILL / 2);
          out.println("A consumer shipped " + shipped.get() + " orders and stopped");
          if (first + ORDERS_PER_KILL < ORDERS) {
            cluster.start(leader);
          }
        }
        out.println("Live total: " + total.get());
        checkShipments(shop);
        out.println("Each of the " + ORDERS + " orders was shipped exactly once");
      }
    } finally {
      threads.shutdownNow();
    }
  }

  private static void createSchema(Connection shop) throws SQLException {
    for (String definition : SCHEMA) {
      Transactions.update(shop, definition);
    }
    long position = ChangeFeed.endPosition(shop, "outbox_feed");
    Transactions.update(shop, "INSERT INTO shipping_progress VALUES (?)", position);
  }

  private static void order(Connection shop, int firstId, int count) throws SQLException {
    for (int i = 0; i < count; i++) {
      int id = firstId + i;
      Transactions.run(
          shop,
          () -> {
            Transactions.update(shop, "INSERT INTO orders VALUES (?, ?)", id, PRICE);
            Transactions.update(shop, "INSERT INTO outbox VALUES (?, ?)", id, PRICE);
            // Delete the row at once. The change feed has recorded the insert, so the message is
            // not lost and the table never grows.
            Transactions.update(shop, "DELETE FROM outbox WHERE order_id = ?", id);
          });
    }
  }

  private static void checkShipments(Connection shop) throws SQLException {
    String sql =
        """
        SELECT id FROM orders
        WHERE (SELECT count(*) FROM shipment WHERE order_id = id AND amount = orders.amount) <> 1
        """;
    try (Statement statement = shop.createStatement();
        ResultSet wrong = statement.executeQuery(sql)) {
      if (wrong.next()) {
        throw new IllegalStateException("order " + wrong.getLong(1) + " was not shipped once");
      }
    }
  }
}
