package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Many single inserts that return their keys, as a mapper sends them. */
@Tag("slow")
@Tag("release")
final class LargeTransactionIT {
  @RegisterExtension static final LockstepExtension CLUSTER = LockstepExtension.threeNodes();

  private static final int ROWS = 11_000;

  /** So long that the rows fit into an entry and a message only if they share this text. */
  private static final String INSERT =
      "INSERT INTO item (note) VALUES (coalesce(?, '" + "x".repeat(3_150) + "'))";

  @Test
  void commitsAtTheNextLeaderBesideAWriterOfTheSameTable() throws SQLException {
    String url = CLUSTER.jdbcUrl() + (CLUSTER.jdbcUrl().contains("?") ? "&" : "?");
    try (Connection job = DriverManager.getConnection(url + "failoverTimeout=5m");
        Connection web = DriverManager.getConnection(url + "failoverTimeout=5m");
        Statement small = web.createStatement()) {
      small.execute("CREATE TABLE item (id BIGSERIAL PRIMARY KEY, note TEXT)");
      job.setAutoCommit(false);
      long sumOfKeys = 0;
      try (PreparedStatement insert = job.prepareStatement(INSERT, new String[] {"id"})) {
        for (int i = 0; i < ROWS; i++) {
          insert.setString(1, "job");
          insert.executeUpdate();
          sumOfKeys += number(insert.getGeneratedKeys());
          if (i % 500 == 0) {
            small.execute("INSERT INTO item (note) VALUES ('web')");
          }
        }
      }
      CLUSTER.killLeader();
      job.commit();

      assertThat(number(small.executeQuery("SELECT count(*) FROM item")))
          .isEqualTo(ROWS + ROWS / 500);
      assertThat(number(small.executeQuery("SELECT sum(id) FROM item WHERE note = 'job'")))
          .isEqualTo(sumOfKeys);
    }
  }

  private static long number(ResultSet rows) throws SQLException {
    try (rows) {
      assertThat(rows.next()).isTrue();
      return rows.getLong(1);
    }
  }
}
