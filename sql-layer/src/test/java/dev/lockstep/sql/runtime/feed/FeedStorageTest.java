package dev.lockstep.sql.runtime.feed;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FeedStorageTest {
  private static final long NOW = Instant.parse("2026-06-01T12:00:00Z").toEpochMilli();
  private static final String EXPIRED = "2026-06-01 10:00:00.000";
  private static final String RECENT = "2026-06-01 11:30:00.000";
  private static final String FUTURE = "2027-06-01 12:00:00.000";

  @Test
  void changesDatedInTheFutureExpireWithTheNextCorrectOne() throws SQLException {
    assertThat(trimmed(EXPIRED, FUTURE, FUTURE, EXPIRED, RECENT)).isEqualTo(4);
    assertThat(trimmed(FUTURE, EXPIRED, FUTURE)).isEqualTo(2);
    assertThat(trimmed(FUTURE, FUTURE, RECENT)).isZero();
    assertThat(trimmed(FUTURE, FUTURE)).isZero();
    assertThat(trimmed(RECENT, EXPIRED)).isZero();
    assertThat(trimmed()).isZero();
  }

  /** Returns how many changes with these times are trimmed from a feed that keeps one hour. */
  private static long trimmed(String... times) throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite::memory:")) {
      Feed feed = new Feed("f", List.of(), List.of(), Duration.ofHours(1));
      FeedStorage storage = new FeedStorage(connection, feed);
      storage.create();
      storage.restart(NOW);
      for (String time : times) {
        Feeds.execute(
            connection, "INSERT INTO " + feed.storage() + "(time) VALUES ('" + time + "')");
      }
      while (storage.expiredPosition(NOW) > 0) {
        storage.trim(storage.expiredPosition(NOW));
      }
      return times.length - storage.extent().changes();
    }
  }
}
