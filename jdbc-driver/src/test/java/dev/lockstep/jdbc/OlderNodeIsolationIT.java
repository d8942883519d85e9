package dev.lockstep.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.jdbc.fake.FakeCluster;
import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.Fingerprint;
import dev.lockstep.protocol.Isolation;
import dev.lockstep.protocol.Receipt;
import dev.lockstep.protocol.ServerMessage.Stepped;
import dev.lockstep.protocol.TransactionRequest.Resume;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;

/** READ COMMITTED against nodes that run everything serializably. */
final class OlderNodeIsolationIT {
  private static final String PROPERTY = "?isolation=readCommitted";

  @Test
  void driverReportsTheLevelThatTheNodeGives() throws SQLException {
    try (FakeCluster cluster = new FakeCluster(1)) {
      cluster.speak(Isolation.VERSION - 1);
      try (Connection connection = DriverManager.getConnection(cluster.url(PROPERTY));
          Statement statement = connection.createStatement()) {
        statement.executeUpdate("INSERT 1");
        connection.setAutoCommit(false);
        statement.executeUpdate("INSERT 2");

        assertThat(connection.getTransactionIsolation())
            .isEqualTo(Connection.TRANSACTION_SERIALIZABLE);
        assertThat(connection.getMetaData().getDefaultTransactionIsolation())
            .isEqualTo(Connection.TRANSACTION_SERIALIZABLE);
        ResultSet shown = statement.executeQuery("SHOW transaction_isolation");
        assertThat(shown.next()).isTrue();
        assertThat(shown.getString("transaction_isolation")).isEqualTo("serializable");
      }
      assertThat(cluster.received(Execute.class))
          .noneMatch(Execute::waitsForRows)
          .filteredOn(execute -> execute.begin() != null)
          .extracting(execute -> execute.begin().isolation())
          .containsExactly(Isolation.SERIALIZABLE);
    }
  }

  @Test
  void olderLeaderGetsTheClockOfEarlyReads() throws SQLException {
    try (FakeCluster cluster = new FakeCluster(3);
        Connection connection = DriverManager.getConnection(cluster.url(PROPERTY));
        Statement statement = connection.createStatement()) {
      Receipt receipt = new Receipt(1_234, ~1_234, new Fingerprint(0, 0));
      cluster.lay("SELECT 1", List.of());
      cluster.next(
          Execute.class,
          (client, id, normal) ->
              new Stepped(receipt, ((Stepped) normal.carryOut()).executed(), null, false, true));
      connection.setAutoCommit(false);
      statement.executeQuery("SELECT 1").close();

      cluster.speak(Isolation.VERSION - 1);
      cluster.node(0).close();
      cluster.elect(1);
      statement.executeUpdate("INSERT 1");
      connection.commit();

      assertThat(cluster.applied()).containsExactly("INSERT 1");
      assertThat(cluster.received(Resume.class).get(0))
          .returns(1_234L, Resume::clock)
          .returns(List.of(), Resume::steps);
    }
  }
}
