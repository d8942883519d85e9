package dev.lockstep.examples.replica;

import dev.lockstep.replica.ReplicaStatus;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.Properties;

/**
 * An example that runs the same JDBC query against the cluster and against a local replica. Only
 * two connection properties differ.
 */
public final class LocalCatalog {
  private static final int READS = 2_000;

  private LocalCatalog() {}

  /** Takes the JDBC URL of an empty database, and a directory for the replica. */
  public static void main(String[] args) throws SQLException, InterruptedException {
    run(args[0], args[1], System.out);
  }

  static void run(String url, String directory, PrintStream out)
      throws SQLException, InterruptedException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE product (id INTEGER PRIMARY KEY, price DECIMAL(10, 2))");
      statement.execute("INSERT INTO product VALUES (1, 9.99)");
      statement.execute("CREATE FEED catalog ON product KEEP 1 HOUR");
      out.println("Microseconds for a read from a node: " + medianMicros(connection));
    }

    Properties replica = new Properties();
    replica.setProperty("replica", directory);
    replica.setProperty("replicaFeed", "catalog");
    try (Connection connection = DriverManager.getConnection(url, replica);
        Statement statement = connection.createStatement()) {
      // Wait for the local replica, so that the timing below measures local reads. Applications
      // need not wait, because reads go to the cluster until the replica is ready.
      while (!ReplicaStatus.of(connection).orElseThrow().ready()) {
        Thread.sleep(10);
      }
      out.println("Microseconds for a read from the replica: " + medianMicros(connection));

      statement.execute("UPDATE product SET price = 12.49 WHERE id = 1");
      out.println("Right after the update, the price is " + price(connection, 1));

      ReplicaStatus status = ReplicaStatus.of(connection).orElseThrow();
      out.println("Local reads of " + status.tables() + ": " + status.localReads());
      out.println("Reads that went to a node: " + status.remoteReads());
    }
  }

  private static BigDecimal price(Connection connection, int product) throws SQLException {
    try (PreparedStatement query =
        connection.prepareStatement("SELECT price FROM product WHERE id = ?")) {
      query.setInt(1, product);
      try (ResultSet row = query.executeQuery()) {
        return row.next() ? row.getBigDecimal(1) : null;
      }
    }
  }

  private static long medianMicros(Connection connection) throws SQLException {
    long[] nanos = new long[READS];
    for (int i = 0; i < READS; i++) {
      long start = System.nanoTime();
      price(connection, 1);
      nanos[i] = System.nanoTime() - start;
    }
    Arrays.sort(nanos);
    return nanos[READS / 2] / 1_000;
  }
}
