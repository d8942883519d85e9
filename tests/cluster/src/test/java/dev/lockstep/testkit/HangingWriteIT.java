package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Writes in which SQLite computes for long without looking whether they are to end. Here it is for
 * some half a minute, so that it ends with the test; it could be for days.
 */
@Tag("slow")
final class HangingWriteIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void costsItsLeaderTheOfficeAndNobodyElseAnything(boolean autocommit) throws Exception {
    try (LocalCluster cluster = LocalCluster.startInSqliteMode(directory, 3);
        SteadyWriters writers = SteadyWriters.start(cluster.jdbcUrl(), 2);
        Connection connection =
            DriverManager.getConnection(cluster.jdbcUrl() + SteadyWriters.PATIENT);
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE pair(a BLOB, b BLOB, place INTEGER)");
      statement.execute(
          "INSERT INTO pair VALUES (zeroblob(1500000), CAST(zeroblob(750000) || 'x' AS BLOB), -1)");
      String leader = cluster.awaitLeader(PATIENCE);
      connection.setAutoCommit(autocommit);
      statement.setQueryTimeout(1);

      // On a busy machine the second can be over before the write has begun, which costs nothing.
      await()
          .atMost(PATIENCE)
          .until(() -> {
            timeOutWhileOthersGoOn(statement, writers);
            return !cluster.awaitLeader(PATIENCE).equals(leader);
          });

      try (Connection other = DriverManager.getConnection(cluster.jdbcUrl());
          Statement reads = other.createStatement();
          ResultSet rows = reads.executeQuery("SELECT place FROM pair")) {
        assertThat(rows.next()).isTrue();
        assertThat(rows.getInt(1)).isEqualTo(-1);
      }
      writers.endAndCheck();
    }
  }

  private static void timeOutWhileOthersGoOn(Statement statement, SteadyWriters writers) {
    assertThatThrownBy(() -> statement.execute("UPDATE pair SET place = instr(a, b)"))
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("57014"));
    long before = writers.written();
    await().atMost(PATIENCE).until(() -> writers.written() > before + 100);
  }
}
