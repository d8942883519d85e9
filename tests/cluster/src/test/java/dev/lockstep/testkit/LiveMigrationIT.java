package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.jdbc.Change;
import dev.lockstep.jdbc.ChangeFeed;
import dev.lockstep.replica.ReplicaStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.callback.BaseCallback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Flyway migrates three nodes beside a writer, a reader, an outbox consumer and a replica. The
 * leader is killed in the middle of one migration.
 */
@Tag("slow")
final class LiveMigrationIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final int OLD_ORDERS = 2_000;
  private static final String INTERRUPTED_VERSION = "9";
  private static final String BALANCE =
      "SELECT (SELECT count(*) FROM orders) - (SELECT count(*) FROM outbox)";

  private static final String SCHEMA =
      """
      CREATE TYPE state AS ENUM ('new', 'paid');
      CREATE TABLE orders (id INT PRIMARY KEY, note VARCHAR(20), total NUMERIC(8,2) DEFAULT 1.25,
        state state NOT NULL DEFAULT 'new', legacy TEXT);
      CREATE TABLE outbox (id INT PRIMARY KEY, topic VARCHAR(10) DEFAULT 'order',
        payload TEXT DEFAULT '{"a":1}');
      INSERT INTO orders (id, note) SELECT -n, 'old' FROM generate_series(1, %d) n;
      CREATE FEED shop ON orders, outbox KEEP 1 DAY;
      """
          .formatted(OLD_ORDERS);

  private static final List<String> MIGRATIONS =
      List.of(
          "ALTER TABLE orders ADD COLUMN coupon VARCHAR(20)",
          "ALTER TABLE orders ADD COLUMN gift BOOLEAN NOT NULL DEFAULT FALSE",
          "ALTER TABLE outbox ALTER COLUMN topic TYPE VARCHAR(200)",
          "ALTER TABLE outbox ALTER COLUMN id TYPE BIGINT",
          "CREATE INDEX CONCURRENTLY by_note ON orders (note)",
          "ALTER TABLE orders ALTER COLUMN gift SET DEFAULT TRUE",
          "ALTER TYPE state ADD VALUE 'held' BEFORE 'paid'",
          "COMMENT ON COLUMN orders.note IS 'as the customer wrote it'",
          "ALTER TABLE outbox ADD COLUMN ref UUID DEFAULT gen_random_uuid()",
          "ALTER TABLE orders RENAME COLUMN note TO remark",
          "UPDATE orders SET coupon = 'none' WHERE id < 0",
          "ALTER TABLE orders ALTER COLUMN total TYPE NUMERIC(12,1)",
          "ALTER TABLE outbox ALTER COLUMN payload TYPE JSONB USING payload::jsonb",
          "CREATE TABLE customer (id SERIAL PRIMARY KEY); ALTER TABLE orders ADD COLUMN customer"
              + " INT REFERENCES customer",
          "ALTER TABLE orders ADD CONSTRAINT positive CHECK (total > 0) NOT VALID; ALTER TABLE"
              + " orders VALIDATE CONSTRAINT positive",
          "ALTER TABLE outbox ADD COLUMN made TIMESTAMPTZ NOT NULL DEFAULT now()",
          "ALTER TABLE outbox ADD CONSTRAINT one_ref UNIQUE (ref)",
          "ALTER TABLE orders DROP COLUMN legacy, ALTER COLUMN total SET NOT NULL",
          "CREATE TEMP TABLE due ON COMMIT DROP AS SELECT id FROM orders WHERE id < -9; UPDATE"
              + " orders SET state = 'held' WHERE id IN (SELECT id FROM due)",
          "CREATE TABLE lean (id BIGINT PRIMARY KEY); INSERT INTO lean SELECT id FROM outbox; DROP"
              + " TABLE outbox; ALTER TABLE lean RENAME TO outbox");

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Future<?>> clients = new ArrayList<>();
  private final AtomicLong placed = new AtomicLong();
  private final AtomicBoolean killed = new AtomicBoolean();
  private final List<Long> messages = new ArrayList<>();
  private volatile boolean done;

  private interface Work {
    void run() throws SQLException;
  }

  @AfterEach
  void stopClients() {
    threads.shutdownNow();
  }

  @Test
  void noMessageIsMissedOrRepeated(@TempDir Path directory) throws Exception {
    Path scripts = Files.createDirectory(directory.resolve("scripts"));
    Files.writeString(scripts.resolve("V0_1__schema.sql"), SCHEMA);
    try (LocalCluster cluster = LocalCluster.start(directory.resolve("nodes"), 3)) {
      String url = cluster.jdbcUrl() + "?connectTimeout=5m&loginTimeout=5m&failoverTimeout=5m";
      FluentConfiguration flyway =
          Flyway.configure().dataSource(url, null, null).locations("filesystem:" + scripts);
      flyway.load().migrate();
      for (int i = 0; i < MIGRATIONS.size(); i++) {
        Files.writeString(scripts.resolve("V" + (i + 1) + "__change.sql"), MIGRATIONS.get(i));
      }

      try (Connection writer = DriverManager.getConnection(url);
          Connection reader = DriverManager.getConnection(url);
          Connection consumer = DriverManager.getConnection(url);
          Connection replica =
              DriverManager.getConnection(
                  url
                      + "&replicaFeed=shop&replicaIdleTimeout=0&replica="
                      + directory.resolve("replica"));
          ChangeFeed feed =
              ChangeFeed.open(consumer, "shop", ChangeFeed.endPosition(consumer, "shop"))) {
        repeat(() -> placeOrder(writer));
        repeat(() -> read(reader));
        repeat(() -> read(replica));
        repeat(() -> consume(feed));

        assertThat(flyway.callbacks(new Disturbance(cluster)).load().migrate().migrationsExecuted)
            .isEqualTo(20);

        awaitOrders();
        done = true;
        for (Future<?> client : clients) {
          client.get();
        }
        do {
          consume(feed);
        } while (feed.hasMore());
        assertThat(killed).isTrue();
        assertThat(messages).isEqualTo(LongStream.rangeClosed(1, placed.get()).boxed().toList());
        assertLocalRowsEqual(replica, reader, "SELECT * FROM orders ORDER BY id");
        assertLocalRowsEqual(replica, reader, "SELECT * FROM outbox ORDER BY id");
      }
    }
  }

  /**
   * Lets the writer work before each migration, and kills the leader before one of them commits.
   */
  private final class Disturbance extends BaseCallback {
    private final LocalCluster cluster;

    Disturbance(LocalCluster cluster) {
      this.cluster = cluster;
    }

    @Override
    public void handle(Event event, Context context) {
      if (event == Event.BEFORE_EACH_MIGRATE) {
        awaitOrders();
      } else if (event == Event.AFTER_EACH_MIGRATE
          && context.getMigrationInfo().getVersion().toString().equals(INTERRUPTED_VERSION)
          && !killed.getAndSet(true)) {
        cluster.kill(cluster.awaitLeader(PATIENCE));
      }
    }
  }

  private void awaitOrders() {
    long enough = placed.get() + 3;
    await()
        .atMost(PATIENCE)
        .until(() -> placed.get() >= enough || clients.stream().anyMatch(Future::isDone));
  }

  private void repeat(Work work) {
    clients.add(
        threads.submit(() -> {
          while (!done) {
            work.run();
            Thread.sleep(10);
          }
          return null;
        }));
  }

  private void placeOrder(Connection writer) throws SQLException {
    writer.setAutoCommit(false);
    try (Statement sql = writer.createStatement()) {
      sql.execute("INSERT INTO orders (id) VALUES (" + (placed.get() + 1) + ")");
      sql.execute("INSERT INTO outbox (id) VALUES (" + (placed.get() + 1) + ")");
      writer.commit();
      placed.incrementAndGet();
    } catch (SQLTransactionRollbackException schemaChanged) {
      writer.rollback();
    }
  }

  private void read(Connection connection) throws SQLException {
    long acknowledged = placed.get();
    assertThat(rows(connection, "SELECT id FROM orders WHERE id = " + acknowledged))
        .hasSize(acknowledged == 0 ? 0 : 1);
    assertThat(rows(connection, BALANCE)).containsExactly(List.of("" + OLD_ORDERS));
  }

  private void consume(ChangeFeed feed) throws SQLException {
    for (Change change : feed.poll(Duration.ofMillis(200))) {
      if (change.table().equals("outbox")
          && change.operation() == Change.Operation.INSERT
          && !change.copied()) {
        messages.add(change.newRow().get("id", Long.class));
      }
    }
  }

  private static void assertLocalRowsEqual(Connection replica, Connection node, String sql) {
    await()
        .atMost(PATIENCE)
        .until(() -> {
          long before = ReplicaStatus.of(replica).orElseThrow().localReads();
          assertThat(rows(replica, sql)).isEqualTo(rows(node, sql));
          return ReplicaStatus.of(replica).orElseThrow().localReads() > before;
        });
  }

  private static List<List<String>> rows(Connection connection, String sql) throws SQLException {
    List<List<String>> rows = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(sql)) {
      while (result.next()) {
        List<String> row = new ArrayList<>();
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
          row.add(result.getString(i));
        }
        rows.add(row);
      }
    }
    return rows;
  }
}
