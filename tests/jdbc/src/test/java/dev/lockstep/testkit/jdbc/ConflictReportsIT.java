package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What a 40001 and {@code lockstep.statements} say about contention. */
@Tag("slow")
final class ConflictReportsIT {
  @RegisterExtension static final LockstepExtension NODE = LockstepExtension.oneNode();

  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private Connection transaction;
  private Connection other;

  @BeforeEach
  void connect() throws SQLException {
    transaction = DriverManager.getConnection(NODE.jdbcUrl() + "?isolation=serializable");
    other = DriverManager.getConnection(NODE.jdbcUrl() + "?isolation=serializable");
    run(other, "CREATE TABLE account (id INT PRIMARY KEY, balance INT)");
    run(other, "CREATE TABLE audit (id INT PRIMARY KEY)");
    run(other, "INSERT INTO account VALUES (4711, 100)");
    transaction.setAutoCommit(false);
  }

  @AfterEach
  void disconnect() throws SQLException {
    transaction.close();
    other.close();
  }

  @Test
  void leaderNamesTheEarlierQueryAndBothRemedies() throws SQLException {
    run(transaction, "SELECT balance FROM account WHERE id = 4711");
    run(other, "UPDATE account SET balance = 0");

    assertThat(conflictOf(() -> run(transaction, "INSERT INTO audit VALUES (1)")))
        .isEqualTo(
            """
            could not serialize access: what the transaction read has changed; run the \
            transaction again, lock the query's rows with FOR UPDATE, or connect with \
            isolation=readCommitted if they may change
              Statement: SELECT balance FROM account WHERE id = ?
              Table: account\
            """);
    awaitPositive("conflicts", "SELECT balance FROM account WHERE id = ?");
    assertThat(statistic("conflicts", "INSERT INTO audit VALUES (?)")).isZero();
  }

  @Test
  void readCommittedIsNoRemedyAfterAWrite() throws SQLException {
    run(transaction, "INSERT INTO audit VALUES (1)");
    run(transaction, "SELECT balance + 1 FROM account");
    run(other, "UPDATE account SET balance = 0");

    assertThat(conflictOf(transaction::commit))
        .contains("FOR UPDATE", "Statement: SELECT balance + ? FROM account", "Table: account")
        .doesNotContain("readCommitted");
  }

  /** With this many inserts, the leader leaves the conflict to certification. */
  @Test
  void certificationNamesTheWrite() throws SQLException {
    run(other, "CREATE TABLE member (id SERIAL PRIMARY KEY, code INT UNIQUE)");
    for (int code = 0; code < 200; code++) {
      run(transaction, "INSERT INTO member (code) VALUES (" + code + ") RETURNING id");
    }
    run(other, "INSERT INTO member VALUES (9000, 150)");

    assertThat(conflictOf(transaction::commit))
        .endsWith(
            """
            ; run the transaction again
              Statement: INSERT INTO member (code) VALUES (?) RETURNING id
              Table: member\
            """);
    awaitPositive("conflicts", "INSERT INTO member (code) VALUES (?) RETURNING id");
  }

  @Test
  void lockWaitsCountForTheStatementThatWaited() throws Exception {
    run(transaction, "SELECT id FROM account FOR UPDATE");
    try (Connection second =
        DriverManager.getConnection(NODE.jdbcUrl() + "?isolation=serializable")) {
      second.setAutoCommit(false);
      FutureTask<Void> waiting =
          new FutureTask<>(() -> {
            run(second, "SELECT balance FROM account FOR UPDATE");
            return null;
          });
      new Thread(waiting).start();
      await()
          .atMost(PATIENCE)
          .until(() -> number("SELECT count(waits_for) FROM lockstep.transactions") > 0);
      transaction.rollback();
      waiting.get();
    }

    awaitPositive("lock_waits", "SELECT balance FROM account FOR UPDATE");
    awaitPositive("lock_wait_millis", "SELECT balance FROM account FOR UPDATE");
    assertThat(statistic("lock_waits", "SELECT id FROM account FOR UPDATE")).isZero();
  }

  private static String conflictOf(ThrowingCallable call) {
    SQLException conflict = catchThrowableOfType(SQLException.class, call);
    assertThat(conflict.getSQLState()).isEqualTo("40001");
    return conflict.getMessage();
  }

  /** A request is counted after it is answered. */
  private void awaitPositive(String column, String text) {
    await().atMost(PATIENCE).until(() -> statistic(column, text) > 0);
  }

  private double statistic(String column, String text) throws SQLException {
    return number(
        "SELECT max(%s) FROM lockstep.statements WHERE text = '%s'".formatted(column, text));
  }

  private double number(String query) throws SQLException {
    try (Statement statement = other.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      assertThat(rows.next()).isTrue();
      return rows.getDouble(1);
    }
  }

  private static void run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
