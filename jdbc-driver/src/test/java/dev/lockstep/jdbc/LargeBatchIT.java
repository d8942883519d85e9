package dev.lockstep.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.lockstep.jdbc.fake.FakeCluster;
import dev.lockstep.jdbc.fake.Reaction;
import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.Topology;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Batches at and beyond the size of one request: a whole, or told truthfully. */
final class LargeBatchIT {
  private static final Reaction ENTRY_TOO_LARGE =
      (client, requestId, normal) ->
          new Failure(
              FailureKind.STATEMENT,
              "54000",
              Limits.ENTRY_TOO_LARGE,
              "the write is too large",
              0,
              0,
              Topology.UNKNOWN);

  private FakeCluster cluster;
  private Connection connection;

  @BeforeEach
  void connect() throws SQLException {
    cluster = new FakeCluster(1);
    connection = DriverManager.getConnection(cluster.url(""));
    execute("INSERT 0");
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
    cluster.close();
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private int requests() {
    return cluster.received(Execute.class).size();
  }

  /** Small statements, of which the last one fails. */
  private BatchUpdateException runWithBadEnd(int statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (int i = 1; i < statements; i++) {
        statement.addBatch("INSERT " + i);
      }
      statement.addBatch("BAD");
      return catchThrowableOfType(BatchUpdateException.class, statement::executeBatch);
    }
  }

  @Test
  void asManyStatementsAsAMessageTakesAreAWhole() throws SQLException {
    BatchUpdateException e = runWithBadEnd(Limits.STATEMENTS_MAX);
    assertThat(e.getMessage()).startsWith("the batch was rolled back");
    assertThat(e.getUpdateCounts()).isEmpty();
    assertThat(cluster.applied()).containsExactly("INSERT 0");
  }

  @Test
  void moreStatementsThanAMessageTakesAreAWholeIfTheirBytesFit() throws SQLException {
    BatchUpdateException e = runWithBadEnd(70_000);
    assertThat(e.getMessage()).startsWith("the batch was rolled back");
    assertThat(e.getUpdateCounts()).isEmpty();
    assertThat(cluster.applied()).containsExactly("INSERT 0");
    assertThat(connection.getAutoCommit()).isTrue();
    execute("INSERT 1");
    assertThat(cluster.applied()).containsExactly("INSERT 0", "INSERT 1");
  }

  @Test
  void whereNoTransactionTakesThemItIsToldWhichAreStored() throws SQLException {
    cluster.next(Execute.class, Reaction.fail(FailureKind.STATEMENT, "54000"));
    assertPartIsStored(runWithBadEnd(70_000));
    cluster.next(Execute.class, Reaction.fail(FailureKind.TRANSACTION_LOST, "25L01"));
    assertPartIsStored(runWithBadEnd(70_000));
    assertThat(cluster.applied()).hasSize(1 + 2 * 65_536);
  }

  @Test
  void conflictDoesNotBreakABatchIntoParts() throws SQLException {
    cluster.next(Execute.class, Reaction.fail(FailureKind.TRANSACTION_LOST, "40001"));

    BatchUpdateException e = runWithBadEnd(70_000);

    assertThat(e.getSQLState()).isNotEqualTo("40001");
    assertThat(cluster.applied()).containsExactly("INSERT 0");
  }

  @ParameterizedTest
  @CsvSource({"COMMIT, 2D000", "PRAGMA foreign_keys = OFF, 0AL01"})
  void controlIsRefusedEvenIfItIsAloneInItsRequest(String control, String sqlState)
      throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (int i = 1; i <= Limits.STATEMENTS_MAX; i++) {
        statement.addBatch("INSERT " + i);
      }
      statement.addBatch(control);

      assertThat(catchThrowableOfType(SQLException.class, statement::executeBatch).getSQLState())
          .isEqualTo(sqlState);
    }
    assertThat(cluster.applied()).containsExactly("INSERT 0");
  }

  private static void assertPartIsStored(BatchUpdateException e) {
    assertThat(e.getMessage())
        .startsWith("the first 65536 of 70000 entries are stored, the others are not");
    assertThat(e.getUpdateCounts()).hasSize(65_536).containsOnly(1);
  }

  @Test
  void inATransactionABatchOfSeveralRequestsIsAWhole() throws SQLException {
    connection.setAutoCommit(false);
    execute("INSERT 0");
    BatchUpdateException e = runWithBadEnd(70_000);
    assertThat(e.getMessage()).startsWith("the batch was rolled back");
    assertThat(e.getUpdateCounts()).isEmpty();
    connection.commit();
    List<String> applied = cluster.applied();
    assertThat(applied.subList(1, 3)).containsExactly("INSERT 0", "SAVEPOINT \"lockstep batch\"");
    assertThat(applied.subList(applied.size() - 2, applied.size()))
        .containsExactly("ROLLBACK TO \"lockstep batch\"", "RELEASE \"lockstep batch\"");
  }

  @Test
  void aTransactionWhoseHalfBatchCannotBeUndoneIsEnded() throws SQLException {
    connection.setAutoCommit(false);
    execute("INSERT 0");
    cluster.intercept(message ->
        message instanceof Execute execute && execute.calls().get(0).sql().startsWith("ROLLBACK TO")
            ? Reaction.fail(FailureKind.STATEMENT, "57014")
            : null);
    runWithBadEnd(70_000);
    SQLException refusal = catchThrowableOfType(SQLException.class, connection::commit);
    assertThat(refusal.getSQLState()).isEqualTo("25P02");
    assertThat(cluster.applied()).containsExactly("INSERT 0");
  }

  @Test
  void manyRowsOfOneStatementAreOneRequest() throws SQLException {
    int before = requests();
    try (PreparedStatement insert = connection.prepareStatement("INSERT ?")) {
      for (int i = 0; i < 200_000; i++) {
        insert.setInt(1, i);
        insert.addBatch();
      }
      assertThat(insert.executeBatch()).hasSize(200_000);
    }
    assertThat(requests() - before).isEqualTo(1);
  }

  @Test
  void nothingIsSentOfABatchWithAnEntryThatIsLargerThanAMessage() throws SQLException {
    int before = requests();
    try (PreparedStatement insert = connection.prepareStatement("INSERT ?")) {
      for (int megabytes : new int[] {10, 10, 35}) {
        insert.setBytes(1, new byte[megabytes << 20]);
        insert.addBatch();
      }
      BatchUpdateException e =
          catchThrowableOfType(BatchUpdateException.class, insert::executeBatch);
      assertThat(e.getSQLState()).isEqualTo("54000");
      assertThat(e.getMessage()).contains("entry 3 is larger than a message");
    }
    assertThat(requests()).isEqualTo(before);
  }

  @Test
  void aBatchIsHalvedWhenItIsTooLargeForTheLogAndForNoOtherReason() throws SQLException {
    try (Statement statement = connection.createStatement()) {
      cluster.next(Execute.class, ENTRY_TOO_LARGE);
      for (int i = 1; i <= 4; i++) {
        statement.addBatch("INSERT " + i);
      }
      int before = requests();
      assertThat(statement.executeBatch()).containsExactly(1, 1, 1, 1);
      assertThat(requests() - before).isEqualTo(3);

      cluster.next(Execute.class, Reaction.fail(FailureKind.STATEMENT, "54000"));
      statement.addBatch("INSERT 5");
      statement.addBatch("INSERT 6");
      BatchUpdateException e =
          catchThrowableOfType(BatchUpdateException.class, statement::executeBatch);
      assertThat(e.getSQLState()).isEqualTo("54000");
      assertThat(requests() - before).isEqualTo(4);
    }
    assertThat(cluster.applied()).hasSize(5);
  }

  @Test
  void aBatchInATransactionIsNeverHalvedForANodesAnswer() throws SQLException {
    connection.setAutoCommit(false);
    execute("INSERT 1");
    cluster.next(Execute.class, ENTRY_TOO_LARGE);
    BatchUpdateException e = runWithBadEnd(3);
    assertThat(e.getSQLState()).isEqualTo("54000");
    connection.commit();
    assertThat(cluster.applied()).containsExactly("INSERT 0", "INSERT 1");
  }
}
