package dev.lockstep.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.jdbc.fake.FakeCluster;
import dev.lockstep.jdbc.fake.Reaction;
import dev.lockstep.protocol.ClientMessage.Describe;
import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.FailureKind;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Transactions that a node has ended for a limit. Nothing may take their place before the
 * application has noticed: it would commit a part, and believe that it was the whole.
 */
final class EndedTransactionIT {
  private FakeCluster cluster;
  private Connection connection;

  @BeforeEach
  void begin() throws SQLException {
    cluster = new FakeCluster(1);
    connection = DriverManager.getConnection(cluster.url(""));
    connection.setAutoCommit(false);
    write("INSERT 1");
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
    cluster.close();
  }

  private void write(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.executeUpdate(sql);
    }
  }

  private void batch() throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (int i = 0; i < 8; i++) {
        statement.addBatch("INSERT batch");
      }
      statement.executeBatch();
    }
  }

  private static void assertState(ThrowingCallable call, String sqlState) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).as("%s", e).isEqualTo(sqlState));
  }

  @ParameterizedTest
  @ValueSource(strings = {"25P03", "25P04", "25L01", "55P03", "54000", "53200"})
  void nothingTakesThePlaceOfATransactionThatALimitHasEnded(String state) throws SQLException {
    cluster.next(Execute.class, Reaction.fail(FailureKind.TRANSACTION_LOST, state));
    assertState(this::batch, state);
    assertState(() -> write("INSERT 2"), "25P02");
    assertState(this::batch, "25P02");
    assertState(connection::setSavepoint, "25P02");
    assertState(() -> connection.setReadOnly(true), "25001");
    assertState(connection::commit, "25P02");
    assertThat(cluster.applied()).isEmpty();

    write("INSERT 3");
    connection.commit();
    assertThat(cluster.applied()).containsExactly("INSERT 3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"25P03", "40001"})
  void endThatAMetadataCallReportsIsRemembered(String state) throws SQLException {
    cluster.next(Describe.class, Reaction.fail(FailureKind.TRANSACTION_LOST, state));
    assertState(() -> connection.prepareStatement("INSERT INTO t", new int[] {1}).close(), state);
    assertState(() -> write("INSERT 2"), "25P02");
    assertState(connection::commit, "25P02");
    assertThat(cluster.applied()).isEmpty();
  }

  @Test
  void afterRollbackTheConnectionIsUsable() throws SQLException {
    cluster.next(Execute.class, Reaction.fail(FailureKind.TRANSACTION_LOST, "25P03"));
    assertState(() -> write("INSERT 2"), "25P03");
    connection.rollback();
    write("INSERT 3");
    connection.commit();
    assertThat(cluster.applied()).containsExactly("INSERT 3");
  }

  @Test
  void toSwitchAutocommitOnIsACommitAndFailsOnce() throws SQLException {
    cluster.next(Execute.class, Reaction.fail(FailureKind.TRANSACTION_LOST, "25P04"));
    assertState(() -> write("INSERT 2"), "25P04");
    assertState(() -> connection.setAutoCommit(true), "25P02");
    connection.setAutoCommit(true);
    write("INSERT 3");
    assertThat(cluster.applied()).containsExactly("INSERT 3");
  }

  @Test
  void afterAConflictTheNextStatementBeginsAnewAsDocumented() throws SQLException {
    cluster.next(Execute.class, Reaction.fail(FailureKind.TRANSACTION_LOST, "40001"));
    assertState(() -> write("INSERT 2"), "40001");
    write("INSERT 3");
    connection.commit();
    assertThat(cluster.applied()).containsExactly("INSERT 3");
  }

  @Test
  void aTransactionThatHasDoneNothingMayBeginAgain() throws SQLException {
    connection.commit();
    cluster.next(Execute.class, Reaction.fail(FailureKind.TRANSACTION_LOST, "55P03"));
    assertState(() -> write("INSERT 2"), "55P03");
    write("INSERT 2");
    connection.commit();
    assertThat(cluster.applied()).containsExactly("INSERT 1", "INSERT 2");
  }

  @Test
  void aTypedTransactionIsEndedByTheStatementThatEndsIt() throws SQLException {
    connection.rollback();
    connection.setAutoCommit(true);
    write("BEGIN");
    write("INSERT 1");
    cluster.next(Execute.class, Reaction.fail(FailureKind.TRANSACTION_LOST, "25P03"));
    assertState(() -> write("INSERT 2"), "25P03");
    assertState(() -> write("INSERT 2"), "25P02");
    assertState(() -> write("COMMIT"), "40001");
    write("INSERT 3");
    assertThat(cluster.applied()).containsExactly("INSERT 3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"25L01", "40001"})
  void aTypedTransactionStaysLostIfItsFirstStatementLosesIt(String state) throws SQLException {
    connection.rollback();
    connection.setAutoCommit(true);
    write("BEGIN");
    cluster.next(Execute.class, Reaction.fail(FailureKind.TRANSACTION_LOST, state));
    assertState(() -> write("INSERT 1"), state);

    assertState(() -> write("INSERT 2"), "25P02");
    assertState(() -> write("COMMIT"), "40001");
    assertThat(cluster.applied()).isEmpty();
  }
}
