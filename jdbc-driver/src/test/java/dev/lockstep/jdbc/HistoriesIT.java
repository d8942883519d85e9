package dev.lockstep.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.jdbc.fake.FakeCluster;
import dev.lockstep.jdbc.fake.Reaction;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.Frame;
import dev.lockstep.protocol.History;
import dev.lockstep.protocol.ServerMessage.Welcome;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** One URL leads to two clusters, each of one node. */
final class HistoriesIT {
  private static final String WRITE = "INSERT INTO t VALUES (1)";

  private final FakeCluster one = new FakeCluster(1);
  private final FakeCluster other = new FakeCluster(1);
  private final History old = History.founded(newId(), 1);
  private final History recovered = old.recovered(newId(), 2);
  private final String url =
      "jdbc:lockstep://127.0.0.1:%d,127.0.0.1:%d/shop"
          .formatted(one.node(0).port(), other.node(0).port());

  @AfterEach
  void stop() {
    one.close();
    other.close();
  }

  @Test
  void twoUnrelatedHistoriesAreRefusedUntilOneStops() throws Exception {
    History stranger = History.founded(newId(), 1);
    serve(one, old);
    serve(other, stranger);

    assertThatThrownBy(() -> write(url))
        .hasMessageContainingAll("two different databases", old.id(), stranger.id());

    other.close();
    write(url);
    assertThat(one.applied()).hasSize(1);
  }

  @Test
  void historyWithoutLeaderIsPassedOver() throws Exception {
    one.loseLeader();
    serve(one, old);
    serve(other, History.founded(newId(), 1));

    write(url);

    assertThat(other.applied()).hasSize(1);
  }

  @Test
  void replacementIsFollowedAndTheOldHistoryNeverUsedAgain() throws Exception {
    serve(one, old);
    serve(other, recovered);
    write(url);

    other.close();

    assertThatThrownBy(() -> write(url)).hasMessageContaining("has been replaced");
    assertThat(other.applied()).hasSize(1);
    assertThat(one.applied()).isEmpty();
  }

  @Test
  void pendingWriteIsNotResentAndOtherConnectionsEnd() throws Exception {
    serve(one, old);
    other.loseLeader();
    serve(other, History.founded(newId(), 1));
    try (Connection writing = DriverManager.getConnection(url);
        Connection idle = DriverManager.getConnection(url)) {
      write(writing);
      one.next(ClientMessage.Execute.class, Reaction.cut(() -> serve(one, recovered)));

      assertFails("08007", () -> write(writing));
      assertFails("57P01", () -> write(idle));
      assertThat(idle.isClosed()).isTrue();
      assertThat(one.applied()).hasSize(1);

      write(url);
      assertThat(one.applied()).hasSize(2);
    }
  }

  @Test
  void nodeThatRestartsWithoutDataIsUsedByNewConnectionsOnly() throws Exception {
    String clusterId = UUID.nameUUIDFromBytes(new byte[0]).toString();
    serve(one, History.of(clusterId).completed(newId(), 1));
    try (Connection earlier = DriverManager.getConnection(one.url(""))) {
      serve(one, History.of(clusterId).completed(newId(), 2));

      write(one.url(""));

      assertFails("57P01", () -> write(earlier));
      assertThat(one.applied()).hasSize(1);
    }
  }

  @Test
  void connectionIsClosedIfItsHistoryEndsDuringATransaction() throws Exception {
    serve(one, old);
    try (Connection writing = DriverManager.getConnection(one.url(""))) {
      writing.setAutoCommit(false);
      write(writing);
      one.next(ClientMessage.Execute.class, Reaction.cut(() -> serve(one, recovered)));

      assertFails("57P01", () -> write(writing));

      assertThat(writing.isClosed()).isTrue();
    }
  }

  private static void serve(FakeCluster cluster, History history) {
    String label = "test (" + history.clusterId() + ")";
    cluster.greetWith(
        0,
        new Welcome(
            Frame.VERSION,
            cluster.node(0).id(),
            label,
            "0",
            "3",
            1,
            1,
            cluster.topology(),
            "",
            false,
            history));
  }

  private static void write(String url) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url)) {
      write(connection);
    }
  }

  private static void write(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.executeUpdate(WRITE);
    }
  }

  private static void assertFails(String sqlState, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            SQLException.class,
            e -> assertThat(e.getSQLState()).as(e.getMessage()).isEqualTo(sqlState));
  }

  private static String newId() {
    return UUID.randomUUID().toString();
  }
}
