package dev.lockstep.replica;

import static dev.lockstep.replica.Replicas.connect;
import static dev.lockstep.replica.Replicas.execute;
import static dev.lockstep.replica.Replicas.localRows;
import static dev.lockstep.replica.Replicas.remoteRows;
import static dev.lockstep.replica.Replicas.rows;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.jdbc.spi.RemoteReason;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Queries and values that only a database of SQLite's kind accepts. */
final class SqliteKindIT extends ShopFixture {
  @Override
  boolean isStandardMode() {
    return false;
  }

  @Test
  void tableWithADeeplyNestedCheckIsCopied() throws SQLException {
    String check = "(".repeat(2_400) + "stock >= 0" + ")".repeat(2_400);
    execute(node, "ALTER TABLE product ADD stock INTEGER CHECK " + check);
    try (Connection replica = readyReplica()) {
      assertThat(localRows(replica, NAMES)).containsExactly("tea", "toast");
    }
  }

  @Test
  void nodeAnswersWhatCouldOverflowTheApplicationsStack() throws SQLException {
    try (Connection replica = readyReplica()) {
      for (String operation : List.of("*1", "||''", "<<0", " OR 1")) {
        String query = "SELECT id FROM product WHERE id = 1";
        for (int level = 0; level < 6; level++) {
          query = "SELECT id" + operation.repeat(400) + " AS id FROM (" + query + ")";
        }
        assertThat(remoteRows(replica, RemoteReason.UNSUPPORTED, query)).containsExactly("1");
      }
      String windowInList =
          "SELECT id FROM product WHERE id IN (VALUES (rank() OVER ())"
              + ", (-id)".repeat(300)
              + ")";
      assertThat(remoteRows(replica, RemoteReason.UNSUPPORTED, windowInList)).containsExactly("1");
      String mixedRows =
          "SELECT id FROM product WHERE id IN (VALUES (1), (0)" + ", (-id)".repeat(1_000) + ")";
      assertThat(remoteRows(replica, RemoteReason.UNSUPPORTED, mixedRows)).containsExactly("1");
      String longList = "SELECT id FROM product WHERE id IN (1" + ", 0".repeat(2_000) + ")";
      assertThat(localRows(replica, longList)).containsExactly("1");
      String deepest =
          "SELECT id FROM (".repeat(248) + "product" + ")".repeat(248) + " ORDER BY id LIMIT 1";
      assertThat(rows(replica, deepest)).containsExactly("1");
    }
  }

  @Test
  void omittedValueMakesOnlyItsTableRemote() throws SQLException {
    assertPriceBecomesRemote("UPDATE price SET cents = zeroblob(2000000)");
  }

  @Test
  void nullKeyMakesOnlyItsTableRemote() throws SQLException {
    assertPriceBecomesRemote(
        "INSERT INTO price VALUES (NULL, 1), (NULL, 22); DELETE FROM price WHERE cents = 1");
  }

  @Test
  void valueComputedFromTheClockMakesOnlyItsTableRemote() throws SQLException {

    execute(node, "DELETE FROM price", "ALTER TABLE price ADD day AS (date(code)) STORED");
    String days = "SELECT day FROM price";
    try (Connection replica = readyReplica()) {
      execute(replica, "INSERT INTO price VALUES ('no' || 'w', 1)");

      assertThat(localRows(replica, NAMES)).hasSize(2);
      assertThat(remoteRows(replica, RemoteReason.UNSUPPORTED, days)).isEqualTo(rows(node, days));
    }
    try (Connection restarted = readyReplica()) {
      assertThat(remoteRows(restarted, RemoteReason.UNSUPPORTED, days)).isEqualTo(rows(node, days));
    }
  }

  private void assertPriceBecomesRemote(String write) throws SQLException {
    String lengths = "SELECT length(cents) FROM price ORDER BY 1";
    try (Connection replica = readyReplica()) {
      execute(replica, write);

      assertThat(localRows(replica, NAMES)).hasSize(2);
      assertThat(remoteRows(replica, RemoteReason.UNSUPPORTED, lengths))
          .isEqualTo(rows(node, lengths));
    }
    try (Connection restarted = connect(replicaUrl)) {
      assertThat(localRows(restarted, lengths)).isEqualTo(rows(node, lengths));
    }
  }
}
