package dev.lockstep.replica;

import static dev.lockstep.replica.Replicas.connect;
import static dev.lockstep.replica.Replicas.execute;
import static dev.lockstep.replica.Replicas.localRows;
import static dev.lockstep.replica.Replicas.url;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * One node for a test class, with a new feed {@code catalog} on product and price for each test.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ShopFixture {
  static final String NAMES = "SELECT name FROM product ORDER BY id";

  LocalCluster cluster;
  Path clusterDirectory;
  Path directory;
  String replicaUrl;

  /** A connection of this process without a replica. */
  Connection node;

  @BeforeAll
  void startNode(@TempDir Path data) throws Exception {
    clusterDirectory = data;
    cluster = LocalCluster.start(data, 1, config -> config.withStandardMode(isStandardMode()));
  }

  boolean isStandardMode() {
    return true;
  }

  @AfterAll
  void stopNode() {
    cluster.close();
  }

  String plainUrl() {
    return url(cluster);
  }

  @BeforeEach
  void createShop(@TempDir Path temporary) throws SQLException {
    directory = temporary.resolve("replica");
    replicaUrl = url(plainUrl(), directory);
    node = connect(plainUrl());
    execute(
        node,
        // An automatic ANALYZE would send reads to a node until the next confirmation.
        "ALTER DATABASE SET auto_analyze = off",
        "DROP FEED IF EXISTS catalog",
        "DROP TABLE IF EXISTS product",
        "DROP TABLE IF EXISTS price",
        "DROP TABLE IF EXISTS orders",
        "CREATE TABLE product (id INTEGER PRIMARY KEY, name TEXT)",
        "CREATE TABLE price (code TEXT PRIMARY KEY, cents INTEGER)",
        "CREATE TABLE orders (id INTEGER PRIMARY KEY, note TEXT)",
        "INSERT INTO product VALUES (1, 'tea'), (2, 'toast')",
        "INSERT INTO price VALUES ('wholesale', 100)",
        "INSERT INTO orders VALUES (1, 'confidential')",
        "CREATE FEED catalog ON product, price KEEP 1 HOUR");
  }

  @AfterEach
  void disconnect() throws SQLException {
    node.close();
  }

  /** Connects, and waits until the replica answers. */
  Connection readyReplica(String... overrides) throws SQLException {
    Connection connection = connect(replicaUrl, overrides);
    localRows(connection, "SELECT min(id) FROM product");
    return connection;
  }

  /** Adds products with the ids from 3 to {@code lastId}, and names of 500 characters. */
  void addProducts(int lastId) throws SQLException {
    execute(
        node,
        "WITH RECURSIVE n(i) AS (SELECT 3 UNION ALL SELECT i + 1 FROM n WHERE i < "
            + lastId
            + ") INSERT INTO product SELECT i, printf('%500d', i) FROM n");
  }
}
