package dev.lockstep.testkit.jdbc;

import static dev.lockstep.testkit.jdbc.Clients.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.jdbc.RawConnection;
import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Losing its node changes no value that a transaction stores or shows. */
final class ValuesAfterFailoverIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static LocalCluster cluster;
  private final Clients clients = new Clients(cluster);

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = LocalCluster.start(directory, 1);
    cluster.awaitLeader(TIMEOUT);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @AfterEach
  void disconnect() throws SQLException {
    clients.close();
  }

  @Test
  void parameterIsConvertedForTheUncommittedTable() throws Exception {
    String digits = "12345678901234567890123";
    clients.autocommit("CREATE TABLE code (v REAL)");
    Connection connection = clients.begin();
    run(connection, "DROP TABLE code; CREATE TABLE code (v TEXT)");
    restartNode();

    try (PreparedStatement insert = connection.prepareStatement("INSERT INTO code VALUES (?)")) {
      insert.setString(1, digits);
      insert.execute();
    }
    connection.commit();

    assertThat(clients.autocommit("SELECT v FROM code")).containsExactly(digits);
  }

  @Test
  void reusedBufferDoesNotChangeEarlierStatements() throws Exception {
    clients.autocommit("CREATE TABLE chunk (v BLOB)");
    Connection connection = clients.begin();
    byte[] buffer = {1};
    connection
        .unwrap(RawConnection.class)
        .execute("INSERT INTO chunk VALUES (?)", new Object[] {buffer}, false, 0)
        .close();
    buffer[0] = 2;
    restartNode();

    connection.commit();

    assertThat(clients.autocommit("SELECT hex(v) FROM chunk")).containsExactly("01");
  }

  @Test
  void resultDoesNotContinueOnAnotherStateThanItsTransactionHasShown() throws Exception {
    clients.autocommit("CREATE TABLE part (v); INSERT INTO part VALUES (1), (1), (1), (1)");
    Connection connection = clients.begin("readOnly=true");
    assertThat(run(connection, "SELECT sum(v) FROM part")).containsExactly("4");
    try (Statement statement = connection.createStatement()) {
      statement.setFetchSize(1);
      ResultSet rows = statement.executeQuery("SELECT v FROM part");
      connection.commit();
      clients.autocommit("UPDATE part SET v = 1000 WHERE rowid = 4");
      restartNode();

      assertThatThrownBy(() -> Clients.firstColumn(rows))
          .hasFieldOrPropertyWithValue("SQLState", "24000");
    }
  }

  private static void restartNode() throws Exception {
    cluster.stop("n1");
    cluster.start("n1");
    cluster.awaitLeader(TIMEOUT);
  }
}
