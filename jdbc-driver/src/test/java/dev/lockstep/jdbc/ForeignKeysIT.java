package dev.lockstep.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.jdbc.fake.FakeCluster;
import dev.lockstep.jdbc.fake.Reaction;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ClientMessage.Configure;
import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.TransactionRequest.Commit;
import dev.lockstep.protocol.TransactionRequest.Resume;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import javax.sql.PooledConnection;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code PRAGMA foreign_keys}, which belongs to the connection wherever it goes on. */
final class ForeignKeysIT {
  private static final String OFF = "PRAGMA foreign_keys = OFF";
  private static final String ON = "PRAGMA foreign_keys = ON";

  private FakeCluster cluster;

  @BeforeEach
  void start() {
    cluster = new FakeCluster(3);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private Connection connect() throws SQLException {
    return DriverManager.getConnection(cluster.url(""));
  }

  private static void run(Connection connection, String... texts) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String text : texts) {
        statement.execute(text);
      }
    }
  }

  private static void assertState(ThrowingCallable call, String sqlState) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).as("%s", e).isEqualTo(sqlState));
  }

  /** Settings and what was run with them, in their order. */
  private List<String> story() {
    return cluster.received(ClientMessage.class).stream()
        .map(message ->
            message instanceof Configure configure
                ? configure.foreignKeys() ? "on" : "off"
                : message instanceof Execute execute && !execute.session().isNone()
                    ? execute.calls().get(0).sql()
                    : message instanceof Resume
                        ? "resume"
                        : message instanceof Commit ? "commit" : "")
        .filter(part -> !part.isEmpty())
        .toList();
  }

  @Test
  void theNodeIsToldBeforeTheNextWrite() throws SQLException {
    try (Connection connection = connect()) {
      run(connection, "INSERT 0", OFF, "INSERT 1", ON, "INSERT 2");
    }
    assertThat(story()).containsExactly("INSERT 0", "off", "INSERT 1", "on", "INSERT 2");
  }

  @Test
  void theNextLeaderIsToldBeforeAnythingIsRepeated() throws SQLException {
    try (Connection connection = connect()) {
      run(connection, "INSERT 0", OFF);
      cluster.next(Execute.class, Reaction.doAndCut(() -> cluster.elect(1)));
      run(connection, "INSERT 1");
      connection.setAutoCommit(false);
      run(connection, "INSERT 2");
      cluster.elect(2);
      connection.commit();
    }
    assertThat(story())
        .containsExactly(
            "INSERT 0",
            "off",
            "INSERT 1",
            "off",
            "INSERT 1",
            "INSERT 2",
            "commit",
            "off",
            "resume",
            "commit");
  }

  @Test
  void aTransactionGoesOnAsItHasBegun() throws SQLException {
    try (Connection connection = connect()) {
      run(connection, "INSERT 0");
      connection.setAutoCommit(false);
      run(connection, OFF, "INSERT 1", ON, "INSERT 2");
      assertThat(read(connection)).as("as it is for this transaction").isZero();
      connection.commit();
      run(connection, "INSERT 3");

      connection.commit();
    }
    assertThat(story())
        .containsExactly(
            "INSERT 0",
            "off",
            "INSERT 1",
            "INSERT 2",
            "SELECT 0 AS foreign_keys",
            "commit",
            "on",
            "INSERT 3",
            "commit");
  }

  private int read(Connection connection) throws SQLException {
    cluster.lay("SELECT 0 AS foreign_keys", List.<Object[]>of(new Object[] {0L, ""}));
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("PRAGMA foreign_keys")) {
      assertThat(rows.next()).isTrue();
      return rows.getInt(1);
    }
  }

  @Test
  void aScriptSwitchesThemOffAndOnAroundItsStatements() throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      run(connection, "INSERT 0");
      assertThat(statement.execute(OFF + "; INSERT 1; INSERT 2; " + ON + ";")).isFalse();
      int results = 1;
      while (statement.getMoreResults() || statement.getUpdateCount() >= 0) {
        results++;
      }
      assertThat(results).isEqualTo(4);
      run(connection, "INSERT 3");
    }
    assertThat(story()).containsExactly("INSERT 0", "off", "INSERT 1; INSERT 2", "on", "INSERT 3");
  }

  @Test
  void aPoolsNextUserHasForeignKeys() throws SQLException {
    PooledConnection pooled = new LockstepDataSource(cluster.url("")).getPooledConnection();
    try {
      try (Connection connection = pooled.getConnection()) {
        run(connection, "INSERT 0", OFF, "INSERT 1");
      }
      try (Connection connection = pooled.getConnection()) {
        run(connection, "INSERT 2");
      }
    } finally {
      pooled.close();
    }
    assertThat(story()).containsExactly("INSERT 0", "off", "INSERT 1", "on", "INSERT 2");
  }

  @Test
  void nodesThatCannotDoItSaySoAtOnce() throws SQLException {
    try (Connection connection = connect()) {
      run(connection, "INSERT 0");
      cluster.next(Configure.class, Reaction.fail(FailureKind.STATEMENT, "0AL01"));
      assertState(() -> run(connection, OFF), "0AL01");
      run(connection, "INSERT 1");
    }
    assertThat(cluster.applied()).containsExactly("INSERT 0", "INSERT 1");
  }

  @Test
  void aTransactionGoesOnAsItIsWhereTheNodesRefuse() throws SQLException {

    cluster.lay("SELECT 1", List.<Object[]>of(new Object[] {1L, ""}));
    try (Connection connection = connect()) {
      run(connection, "INSERT 0");
      connection.setAutoCommit(false);
      run(connection, "SELECT 1");
      cluster.next(Configure.class, Reaction.fail(FailureKind.STATEMENT, "0AL01"));
      assertState(() -> run(connection, OFF), "0AL01");
      run(connection, "INSERT 1");
      connection.commit();
    }
    assertThat(story()).containsExactly("INSERT 0", "SELECT 1", "off", "INSERT 1", "commit");
  }
}
