package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A result's values match its column names, even while a rebuild reorders the table's columns. */
@Tag("slow")
final class RebuiltTableIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String READ = "SELECT * FROM product";
  private static final String EXPECTED = "price 100, cost 60";

  @TempDir static Path directory;
  private static LocalCluster cluster;
  private static String leader;

  @BeforeAll
  static void start() throws Exception {
    cluster = LocalCluster.startInSqliteMode(directory, 3);
    leader = cluster.awaitLeader(PATIENCE);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @BeforeEach
  void createTable() throws SQLException {
    write("DROP TABLE IF EXISTS product");
    write("CREATE TABLE product (id INTEGER PRIMARY KEY, price INTEGER, cost INTEGER)");
    write("INSERT INTO product VALUES (1, 100, 60)");
  }

  private static void write(String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(cluster.jdbcUrl());
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** Reorders the table's columns by the procedure in SQLite's manual. */
  private static void rebuild() throws SQLException {
    write(
        "CREATE TABLE product2 (id INTEGER PRIMARY KEY, cost INTEGER, price INTEGER);"
            + " INSERT INTO product2 SELECT id, cost, price FROM product; DROP TABLE product;"
            + " ALTER TABLE product2 RENAME TO product");
  }

  private static String read(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(READ)) {
      assertThat(row.next()).isTrue();
      return "price " + row.getInt("price") + ", cost " + row.getInt("cost");
    }
  }

  private static String second(Connection connection) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(READ + " WHERE id = ?")) {
      return statement.getMetaData().getColumnLabel(2);
    }
  }

  @Test
  void aReadOnlyTransactionKeepsItsColumns() throws Exception {
    try (Connection reader = DriverManager.getConnection(cluster.jdbcUrl())) {
      reader.setReadOnly(true);
      reader.setAutoCommit(false);
      assertThat(read(reader)).isEqualTo(EXPECTED);
      rebuild();

      assertThat(read(reader)).isEqualTo(EXPECTED);
      assertThat(second(reader)).isEqualTo("price");
      write("DROP TABLE product");
      assertThat(read(reader)).isEqualTo(EXPECTED);
      reader.rollback();
    }
  }

  @Test
  void aFollowerShowsTheColumnsOfWhatItHasWaitedFor() throws Exception {
    String behind =
        cluster.running().stream().filter(id -> !id.equals(leader)).findFirst().orElseThrow();
    CountDownLatch applyAgain = new CountDownLatch(1);
    ExecutorService thread = Executors.newSingleThreadExecutor();
    try (Connection reader =
        DriverManager.getConnection(
            cluster.jdbcUrl(behind) + "?targetServerType=any&readOnly=true")) {
      assertThat(read(reader)).isEqualTo(EXPECTED);
      cluster.tamper(
          behind,
          command -> {
            try {
              applyAgain.await();
            } catch (InterruptedException e) {
              Thread.currentThread().interrupt();
            }
            return command;
          });
      rebuild();
      int open = openRequests(behind);
      Future<String> late = thread.submit(() -> read(reader));
      await().atMost(PATIENCE).until(() -> openRequests(behind) > open || late.isDone());
      applyAgain.countDown();

      assertThat(late.get(5, TimeUnit.MINUTES)).isEqualTo(EXPECTED);
      assertThat(second(reader)).isEqualTo("cost");
    } finally {
      applyAgain.countDown();
      thread.shutdownNow();
    }
  }

  private static int openRequests(String node) {
    return Integer.parseInt(cluster.status(node).values().get("requests.open"));
  }
}
