package dev.lockstep.testkit.soak;

import dev.lockstep.jdbc.Change;
import dev.lockstep.jdbc.ChangeFeed;
import dev.lockstep.testkit.history.Clients;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;

/** Follows the bank's feed through the driver, from the position that its checker has reached. */
final class FeedClient implements Clients.Client {
  private final Connection connection;
  private final FeedChecker checker;
  private ChangeFeed feed;

  FeedClient(String url, FeedChecker checker) throws SQLException {
    this.checker = checker;
    connection = DriverManager.getConnection(url + "&targetServerType=any");
  }

  @Override
  public void act() throws SQLException {
    if (feed == null) {
      feed = ChangeFeed.open(connection, "bank_feed", checker.position());
      // An odd size lets pages end inside transfers, which have two changes.
      feed.setPageSize(25);
    }
    for (Change change : feed.poll(Duration.ofSeconds(2))) {
      checker.update(
          change.position(),
          ((Number) change.newRow().get("id")).longValue(),
          ((Number) change.oldRow().get("balance")).longValue(),
          ((Number) change.newRow().get("balance")).longValue(),
          change.endsTransaction());
    }
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
