package dev.lockstep.examples.outbox;

import dev.lockstep.jdbc.Change;
import dev.lockstep.jdbc.ChangeFeed;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;

/**
 * Creates a shipment for each message in the outbox. The shipments and the feed's position are
 * committed together, so the consumer can stop at any moment and continue without a duplicate. Only
 * one consumer may run at a time, because each would handle every message.
 */
final class Shipping {
  private Shipping() {}

  /**
   * Reads the outbox's change feed from where the last run stopped, until at least {@code messages}
   * messages have been handled. Returns the number handled.
   */
  static int ship(String url, int messages) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        ChangeFeed feed = ChangeFeed.open(connection, "outbox_feed", storedPosition(connection))) {
      int handled = 0;
      while (handled < messages) {
        List<Change> inserts =
            feed.poll(Duration.ofSeconds(30)).stream()
                .filter(change -> change.operation() == Change.Operation.INSERT && !change.copied())
                .toList();
        Transactions.run(connection, () -> store(connection, inserts, feed.position()));
        handled += inserts.size();
      }
      return handled;
    }
  }

  private static void store(Connection connection, List<Change> messages, long position)
      throws SQLException {
    for (Change message : messages) {
      Transactions.update(
          connection,
          "INSERT INTO shipment (order_id, amount) VALUES (?, ?)",
          message.newRow().get("order_id", Long.class),
          message.newRow().get("amount", BigDecimal.class));
    }
    Transactions.update(connection, "UPDATE shipping_progress SET feed_position = ?", position);
  }

  private static long storedPosition(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT feed_position FROM shipping_progress")) {
      row.next();
      return row.getLong(1);
    }
  }
}
