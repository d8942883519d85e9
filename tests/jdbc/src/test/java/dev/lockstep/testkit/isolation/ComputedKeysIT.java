package dev.lockstep.testkit.isolation;

import static dev.lockstep.testkit.isolation.Sql.outcome;
import static dev.lockstep.testkit.isolation.Sql.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** At READ COMMITTED, a write waits for a new key of a partial index or an index on expressions. */
@Tag("slow")
final class ComputedKeysIT {
  private static final String WAITS = "55P03";

  @TempDir static Path data;
  private static LocalCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster = LocalCluster.start(data, 1);
    try (Connection auto = connect(true)) {
      run(
          auto,
          """
          CREATE TABLE person (id SERIAL PRIMARY KEY, mail TEXT, seat INT, active BOOLEAN);
          CREATE UNIQUE INDEX ON person (lower(mail));
          CREATE UNIQUE INDEX ON person (coalesce(seat, -id) DESC, active) WHERE active;
          INSERT INTO person (seat, active) VALUES (7, false)
          """);
    }
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static Connection connect(boolean autoCommit) throws SQLException {
    Connection connection = DriverManager.getConnection(cluster.jdbcUrl() + Sql.OPTIONS);
    connection.setAutoCommit(autoCommit);
    return connection;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          INSERT INTO person (mail) VALUES ('ANN')                         | true
          INSERT INTO person (mail) VALUES ('ann') ON CONFLICT DO NOTHING  | true
          UPDATE person SET mail = 'aNN' WHERE id = 1                      | true
          INSERT INTO person (seat, active) VALUES (7, true)               | true
          UPDATE person SET active = true WHERE id = 1                     | true
          INSERT INTO person (mail) VALUES ('Bob')                         | false
          INSERT INTO person (seat, active) VALUES (7, false)              | false
          INSERT INTO person (seat, active) VALUES (8, true)               | false
          """)
  void onlyAWriteOfTheSameKeyWaits(String write, boolean waits) throws SQLException {
    for (boolean autoCommit : new boolean[] {false, true}) {
      try (Connection holder = connect(false);
          Connection other = connect(autoCommit)) {
        run(holder, "INSERT INTO person (mail, seat, active) VALUES ('Ann', 7, true)");
        // Outlasts the range locks of an idle transaction, which are revoked.
        run(other, "SET lock_timeout = '" + (waits ? "1500ms" : "1min") + "'");

        String result = outcome(other, write);

        assertThat(result.equals(WAITS))
            .as("%s, autocommit %s", result, autoCommit)
            .isEqualTo(waits);
        holder.rollback();
      }
    }
    try (Connection auto = connect(true)) {
      run(auto, "DELETE FROM person WHERE id > 1");
    }
  }
}
