package dev.lockstep.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import dev.lockstep.jdbc.fake.FakeCluster;
import dev.lockstep.jdbc.fake.Reaction;
import dev.lockstep.protocol.ClientMessage.Cancel;
import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.ClientMessage.Fetch;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.SessionRequest.Outcome;
import dev.lockstep.protocol.TransactionRequest.Commit;
import dev.lockstep.protocol.TransactionRequest.Rollback;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Writes whose answer was lost, and that are refused, cancelled or timed out after that. What the
 * application is told must be what became of the write.
 */
final class WriteOutcomeIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  /** A query to the driver, and a write to the nodes. */
  private static final String PAYMENT = "WITH a AS (SELECT 5 AS n) SELECT pay(n) FROM a";

  private FakeCluster cluster;
  private Connection connection;

  @BeforeEach
  void connect() throws SQLException {
    cluster = new FakeCluster(3);
    connection = DriverManager.getConnection(cluster.url(""));
    // With it comes the session.
    write("INSERT 0");
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
    cluster.close();
  }

  private int write(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return statement.executeUpdate(sql);
    }
  }

  private static void assertState(ThrowingCallable call, String sqlState) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).as("%s", e).isEqualTo(sqlState));
  }

  private static SQLException failureOf(ThrowingCallable call) {
    return catchThrowableOfType(SQLException.class, call);
  }

  @ParameterizedTest
  @CsvSource({
    "STATEMENT, 42P07",
    "STATEMENT, 42501",
    "STATEMENT, 57014",
    "STATEMENT, 54000",
    "BUSY,      53100",
    "PROTOCOL,  08P01",
  })
  void aRefusalOfARepetitionIsNotTheOutcome(FailureKind kind, String state) throws SQLException {
    cluster.next(Execute.class, Reaction.doAndCut(() -> {}));
    cluster.next(Execute.class, Reaction.fail(kind, state));
    assertThat(write("CREATE 1")).as("applied").isEqualTo(1);

    cluster.next(Execute.class, cluster.proposeWriteAndCut());
    cluster.next(Execute.class, Reaction.fail(kind, state));
    assertThat(write("CREATE 2")).as("in the log, and applied later").isEqualTo(1);

    cluster.next(Execute.class, Reaction.cut());
    cluster.next(Execute.class, Reaction.fail(kind, state));
    assertState(() -> write("CREATE 3"), state);

    assertThat(write("INSERT 4")).isEqualTo(1);
    assertThat(cluster.applied()).containsExactly("INSERT 0", "CREATE 1", "CREATE 2", "INSERT 4");
    assertThat(cluster.received(Outcome.class)).hasSize(3).allMatch(Outcome::decide);
  }

  @Test
  void theOriginalErrorIsReportedAndNotTheRefusalOfTheRepetition() {
    cluster.next(Execute.class, Reaction.doAndCut(() -> {}));
    cluster.next(Execute.class, Reaction.fail(FailureKind.STATEMENT, "42P01"));
    assertState(() -> write("BAD"), "23505");
  }

  @Test
  void generatedKeysComeWithTheOutcome() throws SQLException {
    cluster.next(Execute.class, Reaction.doAndCut(() -> {}));
    cluster.next(Execute.class, Reaction.fail(FailureKind.STATEMENT, "42P01"));
    try (Statement statement = connection.createStatement()) {
      assertThat(statement.executeUpdate("INSERT 1", Statement.RETURN_GENERATED_KEYS)).isEqualTo(1);
      try (ResultSet keys = statement.getGeneratedKeys()) {
        assertThat(keys.next()).isTrue();
        assertThat(keys.getLong(1)).isEqualTo(1);
      }
    }
  }

  @Test
  void aBatchIsAskedForAsAWhole() throws SQLException {
    cluster.next(Execute.class, Reaction.doAndCut(() -> {}));
    cluster.next(Execute.class, Reaction.fail(FailureKind.STATEMENT, "57014"));
    try (Statement statement = connection.createStatement()) {
      statement.addBatch("INSERT 1");
      statement.addBatch("INSERT 2");
      assertThat(statement.executeBatch()).containsExactly(1, 1);
    }
  }

  @Test
  void theStatementsTimeLimitDoesNotShortenTheQuestion() throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.setQueryTimeout(1);
      cluster.next(Execute.class, carryOutAndSayNothing());
      assertThat(statement.executeUpdate("INSERT 1")).isEqualTo(1);

      cluster.next(Execute.class, (client, requestId, normal) -> null);
      assertThatThrownBy(() -> statement.executeUpdate("INSERT 2"))
          .isInstanceOf(SQLTimeoutException.class);
    }
    // Nothing was sent again that the application does not wait for any more.
    assertThat(cluster.received(Execute.class)).hasSize(4);
    assertThat(cluster.applied()).containsExactly("INSERT 0", "INSERT 1");
  }

  private static Reaction carryOutAndSayNothing() {
    return (client, requestId, normal) -> {
      normal.carryOut();
      return null;
    };
  }

  @Test
  void aWriteThatIsCancelledWhileItsLeaderIsLostIsAskedFor() throws Exception {
    for (boolean applied : new boolean[] {true, false}) {
      cluster.elect(0);
      cluster.next(
          Execute.class,
          applied ? Reaction.doAndCut(cluster::loseLeader) : Reaction.cut(cluster::loseLeader));
      try (Statement statement = connection.createStatement()) {
        int sent = cluster.received(Execute.class).size();
        CompletableFuture<SQLException> failure =
            CompletableFuture.supplyAsync(
                () -> failureOf(() -> statement.executeUpdate("INSERT " + applied)));
        await().atMost(PATIENCE).until(() -> cluster.received(Execute.class).size() > sent);
        statement.cancel();
        cluster.elect(1);
        SQLException told = failure.get();
        if (applied) {
          assertThat((Throwable) told).isNull();
        } else {
          assertThat(told.getSQLState()).isEqualTo("57014");
        }
      }
    }
    assertThat(cluster.applied()).containsExactly("INSERT 0", "INSERT true");
  }

  @Test
  void noNodeIsBelievedThatAWriteWasCancelled() throws SQLException {
    cluster.next(Execute.class, Reaction.doAndFail(FailureKind.STATEMENT, "57014"));
    assertThat(write("INSERT 1")).isEqualTo(1);
    cluster.next(Execute.class, Reaction.fail(FailureKind.STATEMENT, "57014"));
    assertState(() -> write("INSERT 2"), "57014");
    connection.setAutoCommit(false);
    write("INSERT 3");
    cluster.next(Commit.class, Reaction.doAndFail(FailureKind.STATEMENT, "57014"));
    connection.commit();
    assertThat(cluster.applied()).containsExactly("INSERT 0", "INSERT 1", "INSERT 3");
  }

  @Test
  void aReadThatIsCancelledIsNotAskedFor() {
    for (String sql : List.of("SELECT 1", "WITH a AS (SELECT 1) SELECT * FROM a;")) {
      cluster.next(Execute.class, Reaction.fail(FailureKind.STATEMENT, "57014"));
      assertState(() -> write(sql), "57014");
    }
    assertThat(cluster.received(Outcome.class)).isEmpty();
  }

  /**
   * Makes {@link #PAYMENT} a write, whose attempts without the read-only flag get this reaction.
   */
  private void paymentsGet(Reaction reaction) {
    cluster.intercept(message -> {
      if (!(message instanceof Execute execute)) {
        return null;
      }
      return execute.readOnly() ? Reaction.fail(FailureKind.STATEMENT, "25006") : reaction;
    });
  }

  @Test
  void aQueryThatWritesIsAskedForAfterItsTimeout() throws SQLException {
    paymentsGet(Reaction.doAndFail(FailureKind.STATEMENT, "57014"));
    assertThat(write(PAYMENT)).isEqualTo(1);
    paymentsGet(Reaction.fail(FailureKind.STATEMENT, "57014"));
    assertState(() -> write(PAYMENT), "57014");

    assertThat(cluster.applied()).containsExactly("INSERT 0", PAYMENT);
    assertThat(cluster.received(Outcome.class)).hasSize(2);
    assertThat(cluster.received(Execute.class)).filteredOn(Execute::readOnly).hasSize(1);
  }

  @Test
  void aQueryThatWritesIsNotRepeatedInANewSession() {
    cluster.next(Execute.class, Reaction.fail(FailureKind.STATEMENT, "25006"));
    cluster.next(Execute.class, Reaction.doAndCut(cluster::forgetSessions));
    assertState(() -> write(PAYMENT), "08007");
    assertThat(cluster.applied()).containsExactly("INSERT 0", PAYMENT);
  }

  @Test
  void aQueryThatWritesIsInDoubtAfterTheNetworkTimeout() throws SQLException {
    cluster.next(Execute.class, Reaction.fail(FailureKind.STATEMENT, "25006"));
    cluster.next(Execute.class, Reaction.fail(FailureKind.STATEMENT, "23505"));
    assertState(() -> write(PAYMENT), "23505");
    connection.setNetworkTimeout(Runnable::run, 100);
    cluster.next(Execute.class, Reaction.hang());
    assertState(() -> write(PAYMENT), "08007");
  }

  @Test
  void aQueryCannotHaveWrittenAfterTheNetworkTimeout() throws SQLException {
    connection.setNetworkTimeout(Runnable::run, 100);
    cluster.next(Execute.class, Reaction.hang());
    assertState(() -> write("SELECT 1"), "08006");
    await().until(() -> cluster.received(Execute.class).stream().anyMatch(Execute::readOnly));
  }

  @Test
  void toCancelTheQuestionDoesNotAnswerIt() throws SQLException {
    cluster.next(Execute.class, Reaction.doAndCut(() -> {}));
    cluster.next(Execute.class, Reaction.fail(FailureKind.STATEMENT, "57014"));
    cluster.next(Outcome.class, Reaction.fail(FailureKind.STATEMENT, "57014"));
    cluster.next(Outcome.class, Reaction.fail(FailureKind.BUSY, "53000"));
    assertThat(write("INSERT 1")).isEqualTo(1);
  }

  @Test
  void aWriteWhoseQuestionIsRefusedIsInDoubt() throws SQLException {
    cluster.next(Execute.class, Reaction.doAndCut(() -> {}));
    cluster.next(Execute.class, Reaction.fail(FailureKind.STATEMENT, "57P01"));
    cluster.next(Outcome.class, Reaction.fail(FailureKind.STATEMENT, "57P01"));
    assertState(() -> write("INSERT 1"), "08007");
    assertThat(connection.isClosed()).isTrue();
  }

  @Test
  void aWriteOfAUserWhoIsNotLetInAnyMoreIsInDoubt() {
    cluster.next(
        Execute.class,
        Reaction.doAndCut(() -> {
          for (int i = 0; i < 3; i++) {
            cluster.greetWith(i, new Failure(FailureKind.STATEMENT, "28P01", "no such user"));
          }
        }));
    assertState(() -> write("INSERT 1"), "08007");
  }

  @Test
  void cancellingAFinishedStatementLeavesTheCommitAlone() throws SQLException {
    connection.setAutoCommit(false);
    try (Statement finished = connection.createStatement()) {
      finished.executeUpdate("INSERT 1");
      cluster.next(
          Commit.class,
          (client, requestId, normal) -> {
            assertThatCode(finished::cancel).doesNotThrowAnyException();
            return normal.carryOut();
          });
      connection.commit();
    }
    assertThat(cluster.received(Cancel.class)).isEmpty();
    assertThat(cluster.applied()).containsExactly("INSERT 0", "INSERT 1");
  }

  @Test
  void onlyItsOwnStatementCancelsAFetch() throws Exception {
    cluster.lay("SELECT 1", List.of(new Object[] {1L, ""}, new Object[] {2L, ""}));
    try (Statement idle = connection.createStatement();
        Statement reading = connection.createStatement()) {
      reading.setFetchSize(1);
      ResultSet rows = reading.executeQuery("SELECT 1");
      assertThat(rows.next()).isTrue();
      cluster.next(Fetch.class, Reaction.hang());
      CompletableFuture<SQLException> failure =
          CompletableFuture.supplyAsync(() -> failureOf(rows::next));
      await().atMost(PATIENCE).until(() -> !cluster.received(Fetch.class).isEmpty());
      idle.cancel();
      assertThat(cluster.received(Cancel.class)).isEmpty();
      reading.cancel();
      assertThat(failure.get().getSQLState()).isEqualTo("57014");
    }
  }

  @Test
  void aCancelledCommitIsRolledBackAtItsNode() throws Exception {
    connection.setAutoCommit(false);
    try (Statement statement = connection.createStatement()) {
      statement.executeUpdate("INSERT 1");
      cluster.next(Commit.class, Reaction.hang());
      CompletableFuture<SQLException> failure =
          CompletableFuture.supplyAsync(() -> failureOf(() -> statement.execute("COMMIT")));
      await().atMost(PATIENCE).until(() -> !cluster.received(Commit.class).isEmpty());
      statement.cancel();
      assertThat(failure.get().getSQLState()).isEqualTo("57014");
    }
    assertThat(cluster.received(Rollback.class)).hasSize(1);
    assertThat(cluster.applied()).containsExactly("INSERT 0");
  }

  @Test
  void aCommitThatIsCancelledAfterItsAnswerWasLostIsAskedFor() throws SQLException {
    connection.setAutoCommit(false);
    write("INSERT 1");
    cluster.next(Commit.class, cluster.proposeAndCut(() -> {}));
    cluster.next(Outcome.class, Reaction.fail(FailureKind.STATEMENT, "57014"));
    connection.commit();
    assertThat(cluster.applied()).containsExactly("INSERT 0", "INSERT 1");
  }

  @Test
  void theErrorOfACommitWhoseAnswerWasLostIsReported() throws SQLException {
    connection.setAutoCommit(false);
    write("INSERT 1");
    cluster.next(Commit.class, Reaction.cut());
    // A deferred constraint, for one.
    cluster.next(Outcome.class, Reaction.fail(FailureKind.STATEMENT, "23503"));
    assertState(connection::commit, "23503");
    assertThat(connection.isClosed()).isFalse();
  }

  @Test
  void aBatchInDoubtSaysNothingOfItsEntries() throws SQLException {
    cluster.next(Execute.class, Reaction.doAndCut(cluster::forgetSessions));
    try (Statement statement = connection.createStatement()) {
      statement.addBatch("INSERT 1");
      BatchUpdateException e =
          catchThrowableOfType(BatchUpdateException.class, statement::executeBatch);
      assertThat(e.getSQLState()).isEqualTo("08007");
      assertThat(e.getMessage()).startsWith("it is not known whether the batch is stored");
      assertThat(e.getUpdateCounts()).isEmpty();
    }
  }

  @Test
  void aBatchWhoseResultIsLostIsSaidToBeStored() throws SQLException {
    cluster.next(Execute.class, Reaction.doAndFail(FailureKind.STATEMENT, "54L01"));
    try (Statement statement = connection.createStatement()) {
      statement.addBatch("INSERT 1");
      BatchUpdateException e =
          catchThrowableOfType(BatchUpdateException.class, statement::executeBatch);
      assertThat(e.getMessage()).startsWith("the batch is stored");
      assertThat(e.getUpdateCounts()).containsExactly(Statement.SUCCESS_NO_INFO);
    }
    assertThat(cluster.applied()).isEqualTo(List.of("INSERT 0", "INSERT 1"));
  }
}
