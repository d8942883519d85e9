package dev.lockstep.benchmarks.workload;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.SplittableRandom;

/** An order of five lines: as a transaction of 18 calls, or as one call of a procedure. */
final class PurchaseOperation implements TimedOperation {
  private static final int LINES = 5;
  private static final int SHOPS = 40;
  private static final int ARTICLES = 50_000;

  private final Terminal terminal;
  private final boolean oneCall;

  PurchaseOperation(Connection connection, boolean oneCall) throws SQLException {
    this.terminal = new Terminal(connection, oneCall);
    this.oneCall = oneCall;
  }

  @Override
  public void run(SplittableRandom random) throws SQLException {
    terminal.run(random, this::purchase);
  }

  private boolean purchase(SplittableRandom random) throws SQLException {
    int shop = random.nextInt(SHOPS);
    // Articles are changed in key order, to avoid deadlocks in databases with row locks.
    int[] items = random.ints(0, ARTICLES).distinct().limit(LINES).sorted().toArray();
    if (oneCall) {
      terminal.queryOne("CALL bench_purchase(?, ?, NULL)", shop, items);
      return true;
    }
    terminal.updateOne("UPDATE bench_shop SET orders = orders + 1 WHERE id = ?", shop);
    long number = terminal.queryOne("SELECT orders FROM bench_shop WHERE id = ?", shop).number(0);
    for (int item : items) {
      long price =
          terminal.queryOne("SELECT price FROM bench_article WHERE id = ?", item).number(0);
      terminal.updateOne("UPDATE bench_article SET sold = sold + 1 WHERE id = ?", item);
      terminal.updateOne("INSERT INTO bench_sale VALUES (?, ?, ?, ?)", shop, number, item, price);
    }
    return true;
  }

  @Override
  public void close() throws SQLException {
    terminal.close();
  }

  static void createTables(Connection connection) throws SQLException {
    dropTables(connection);
    String numbers =
        " WITH RECURSIVE n(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i + 1 < ";
    try (Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE bench_shop (id INTEGER PRIMARY KEY, orders INTEGER)");
      statement.execute(
          "CREATE TABLE bench_article (id INTEGER PRIMARY KEY, price INTEGER, sold INTEGER)");
      statement.execute(
          "CREATE TABLE bench_sale (shop INTEGER, purchase INTEGER, article INTEGER, price INTEGER,"
              + " PRIMARY KEY (shop, purchase, article))");
      statement.execute("INSERT INTO bench_shop" + numbers + SHOPS + ") SELECT i, 0 FROM n");
      statement.execute(
          "INSERT INTO bench_article" + numbers + ARTICLES + ") SELECT i, 100, 0 FROM n");
      statement.execute("ANALYZE bench_article");
    }
  }

  static void checkAndDropTables(Connection connection) throws SQLException {
    long ordered = LINES * BenchmarkTables.count(connection, "SELECT sum(orders) FROM bench_shop");
    long sold = BenchmarkTables.count(connection, "SELECT sum(sold) FROM bench_article");
    long sales = BenchmarkTables.count(connection, "SELECT count(*) FROM bench_sale");
    if (sold != ordered || sales != ordered) {
      throw new IllegalStateException(
          ordered + " ordered, " + sold + " sold, " + sales + " recorded");
    }
    dropTables(connection);
  }

  private static void dropTables(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String table : List.of("shop", "article", "sale")) {
        statement.execute("DROP TABLE IF EXISTS bench_" + table);
      }
    }
  }
}
