package dev.lockstep.examples.outbox;

import dev.lockstep.jdbc.LiveQuery;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;

/** Follows the total of all shipments without polling, as a dashboard would. */
final class LiveTotal {
  private LiveTotal() {}

  /**
   * Follows a live query until there are at least {@code shipments} shipments. Returns a message
   * with their total amount and the number of updates received.
   */
  static String watch(String url, int shipments) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        LiveQuery total =
            LiveQuery.open(connection, "SELECT count(*), sum(amount) FROM shipment")) {
      int updates = 0;
      while (true) {
        ResultSet row = total.next(Duration.ofSeconds(30));
        if (row != null && row.next()) {
          updates++;
          if (row.getInt(1) >= shipments) {
            return row.getBigDecimal(2) + " after " + updates + " updates";
          }
        }
      }
    }
  }
}
