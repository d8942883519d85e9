package dev.lockstep.tests.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.testkit.LocalCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two connectors deliver orders and their outbox while the worker and the leader are killed. The
 * worker's log is {@code target/worker.log}.
 */
@Tag("slow")
@Tag("release")
final class KafkaExactlyOnceIT {
  private static final Duration PATIENCE = Duration.ofMinutes(10);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String ORDERS = "shop.orders";
  private static final String EVENTS = "outbox.event.order";

  private final List<String> expectedOrders = new ArrayList<>();
  private final List<String> expectedEvents = new ArrayList<>();
  private final List<String> orders = new ArrayList<>();
  private final List<String> events = new ArrayList<>();
  private int lastId;

  @Test
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void everyChangeArrivesOnceAndInOrder(@TempDir Path directory) throws Exception {
    try (KafkaBroker broker = new KafkaBroker(directory);
        LocalCluster cluster = LocalCluster.start(directory.resolve("nodes"), 3);
        Connection connection = DriverManager.getConnection(url(cluster));
        Statement sql = connection.createStatement();
        ConnectWorker worker = new ConnectWorker(directory, broker);
        KafkaConsumer<String, String> consumer = broker.consumer(ORDERS, EVENTS)) {
      // A new query plan could abort a transaction that this test does not retry.
      sql.execute("ALTER DATABASE SET auto_analyze = off");
      createShop(sql);
      declareConnectors(worker, url(cluster));
      awaitDelivery(worker, consumer);

      placeOrders(sql, "price");
      String leader = cluster.awaitLeader(PATIENCE);
      cluster.kill(leader);
      placeOrders(sql, "price");
      cluster.start(leader);
      awaitDelivery(worker, consumer);

      placeOrders(sql, "price");
      worker.kill();
      placeOrders(sql, "price");
      sql.execute("ALTER TABLE outbox ALTER payload TYPE VARCHAR(100), ADD note VARCHAR(9)");
      sql.execute("ALTER TABLE orders RENAME COLUMN price TO total");
      placeOrders(sql, "total");
      awaitDelivery(worker, consumer);

      // Any duplicate of the last records would arrive before these.
      placeOrders(sql, "total");
      awaitDelivery(worker, consumer);
    }
  }

  private static String url(LocalCluster cluster) {
    return cluster.jdbcUrl() + "?connectTimeout=5m&loginTimeout=5m&failoverTimeout=5m";
  }

  private void createShop(Statement sql) throws SQLException {
    sql.execute("CREATE TABLE orders (id INTEGER PRIMARY KEY, price DECIMAL(10,2))");
    sql.execute(
        "CREATE TABLE outbox (id INTEGER PRIMARY KEY, aggregatetype TEXT, aggregateid TEXT, payload"
            + " TEXT)");
    sql.execute("INSERT INTO orders VALUES (0, 0.01)");
    sql.execute("INSERT INTO outbox VALUES (0, 'order', '0', 'copied')");
    sql.execute("CREATE FEED order_feed ON orders KEEP 1 DAY");
    sql.execute("CREATE FEED outbox_feed ON outbox KEEP 1 DAY");
    expectedOrders.add("{\"id\":0} r {\"id\":0,\"price\":0.01}");
    expectedEvents.add("\"0\" \"copied\"");
  }

  private static void declareConnectors(ConnectWorker worker, String url) {
    Map<String, String> common =
        Map.of(
            "connector.class",
            "dev.lockstep.kafka.LockstepSourceConnector",
            "database.url",
            url,
            "topic.prefix",
            "shop",
            "exactly.once.support",
            "required",
            "max.batch.size",
            "7");
    Map<String, String> plain = new HashMap<>(common);
    plain.put("feed", "order_feed");
    plain.put("transaction.boundary", "connector");
    worker.declare("orders", plain);
    Map<String, String> routed = new HashMap<>(common);
    routed.put("feed", "outbox_feed");
    routed.put("transforms", "outbox");
    routed.put("transforms.outbox.type", "io.debezium.transforms.outbox.EventRouter");
    worker.declare("outbox", routed);
  }

  private void placeOrders(Statement sql, String column) throws SQLException {
    for (int i = 0; i < 30; i++) {
      int id = ++lastId;
      sql.execute(
          """
          INSERT INTO orders VALUES (%1$s, 19.99);
          UPDATE orders SET id = -id WHERE id = %1$s;
          INSERT INTO outbox (id, aggregatetype, aggregateid, payload)
            VALUES (%1$s, 'order', '%1$s', 'placed');
          DELETE FROM outbox WHERE id = %1$s
          """
              .formatted(id));
      expectedOrders.addAll(
          """
          {"id":%1$s} c {"id":%1$s,"%2$s":19.99}
          {"id":%1$s} d null
          {"id":%1$s} tombstone
          {"id":-%1$s} c {"id":-%1$s,"%2$s":19.99}
          """
              .formatted(id, column)
              .lines()
              .toList());
      expectedEvents.add("\"" + id + "\" \"placed\"");
    }
  }

  private void awaitDelivery(ConnectWorker worker, KafkaConsumer<String, String> consumer) {
    await()
        .atMost(PATIENCE)
        .dontCatchUncaughtExceptions()
        .pollInSameThread()
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> {
          worker.supervise();
          for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofSeconds(1))) {
            receive(record);
          }
          return orders.size() >= expectedOrders.size() && events.size() >= expectedEvents.size();
        });
    assertThat(orders).isEqualTo(expectedOrders);
    assertThat(events).isEqualTo(expectedEvents);
  }

  private void receive(ConsumerRecord<String, String> record) throws IOException {
    if (record.topic().equals(EVENTS)) {
      events.add(record.key() + " " + record.value());
    } else if (record.value() == null) {
      orders.add(record.key() + " tombstone");
    } else {
      JsonNode envelope = JSON.readTree(record.value());
      orders.add(record.key() + " " + envelope.get("op").asText() + " " + envelope.get("after"));
    }
  }
}
