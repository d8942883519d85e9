package dev.lockstep.testkit.dialect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.sql.Types;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a failed statement does to its transaction, for each value of {@code autosave}. */
final class FailedStatementIT {
  private static final String CREDIT = "UPDATE wallet SET coins = coins + 5 WHERE id = 1";
  private static final String DEBIT = "UPDATE wallet SET coins = coins - 5 WHERE id = 2";
  private static final String NUMBERS =
      "WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 2000000000) ";
  private static final String ABORTED = "25P02";

  @RegisterExtension static final LockstepExtension LOCKSTEP = LockstepExtension.oneNode();

  private Connection other;
  private Connection user;

  @BeforeEach
  void begin() throws SQLException {
    other = open("");
    run(other, "CREATE TABLE wallet (id INT PRIMARY KEY, coins INT CHECK (coins >= 0))");
    run(other, "INSERT INTO wallet VALUES (1, 0), (2, 0)");
    user = open("");
    user.setAutoCommit(false);
  }

  @AfterEach
  void close() throws SQLException {
    user.close();
    other.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"SELECT 1", "SAVEPOINT a"})
  void everythingIsRefusedAndTheCommitRollsBack(String first) throws SQLException {
    run(user, first);
    run(user, CREDIT);
    fails("23514", user, DEBIT);

    for (String sql :
        "SELECT 1,SET a.b = 1,SHOW transaction_isolation,BEGIN,RELEASE a".split(",", -1)) {
      fails(ABORTED, user, sql);
    }
    fails(ABORTED, user::setSavepoint);
    assertThat(user.isValid(0)).isTrue();
    assertThatExceptionOfType(SQLException.class)
        .isThrownBy(user::commit)
        .withMessageContaining("violates check constraint")
        .matches(e -> e.getSQLState().equals(ABORTED));

    assertThat(coins(user)).isZero();
    run(user, CREDIT);
    user.commit();
    assertThat(coins(other)).isEqualTo(5);
  }

  @Test
  void commitReportsNoErrorIfItsRollbackLosesNothing() throws SQLException {
    run(user, "SELECT * FROM wallet");
    run(user, "SAVEPOINT a");
    run(user, "UPDATE wallet SET coins = 1 WHERE id = 3");
    fails("23505", user, "INSERT INTO wallet VALUES (3, 1), (1, 0)");
    fails(ABORTED, user, CREDIT);

    user.commit();

    assertThat(coins(user)).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE TABLE more (id INT)",
        "SELECT credit()",
        CREDIT + " RETURNING id",
        "DELETE FROM wallet WHERE id = 3; " + CREDIT,
        "WITH changed AS (" + CREDIT + " RETURNING id) DELETE FROM log WHERE false"
      })
  void commitReportsEveryKindOfLostChange(String change) throws SQLException {
    run(other, "CREATE TABLE log (id INT)");
    run(
        other,
        "CREATE FUNCTION credit() RETURNS INT LANGUAGE plpgsql AS 'BEGIN "
            + CREDIT
            + "; RETURN 1; END'");
    run(user, change);
    fails("23514", user, DEBIT);

    fails(ABORTED, user::commit);
  }

  @Test
  void locksAreReleasedAtOnce() throws SQLException {
    run(user, CREDIT);
    run(user, "SELECT pg_advisory_xact_lock(1)");
    fails("23514", user, DEBIT);

    run(other, "SET lock_timeout = '20s'");
    run(other, CREDIT);
    run(other, "SELECT pg_advisory_xact_lock(1)");
    assertThat(coins(other)).isEqualTo(5);
  }

  @Test
  void rollbackToASavepointLetsTheTransactionGoOn() throws SQLException {
    run(user, CREDIT);
    Savepoint outer = user.setSavepoint("same");
    run(user, CREDIT);
    user.setSavepoint("same");
    fails("23514", user, DEBIT);
    user.rollback(outer);

    run(user, CREDIT);
    run(user, "SAVEPOINT inside");
    fails("42601", user, "SELEKT");
    fails("3B001", user, "ROLLBACK TO missing");
    fails(ABORTED, user, CREDIT);
    run(user, "ROLLBACK TO SAVEPOINT inside");
    user.commit();

    assertThat(coins(other)).isEqualTo(10);
  }

  @Test
  void transactionsOfSqlAbortToo() throws SQLException {
    user.setAutoCommit(true);
    fails("23514", user, DEBIT);
    run(user, "BEGIN");
    run(user, CREDIT);
    fails("23514", user, DEBIT);
    fails(ABORTED, user, "COMMIT");

    fails("23514", user, "BEGIN; " + DEBIT);
    fails(ABORTED, user, CREDIT);
    run(user, "ROLLBACK; " + CREDIT);

    assertThat(coins(other)).isEqualTo(5);
  }

  @Test
  void failedCommitDoesNotAbortTheNextTransaction() throws SQLException {
    run(user, CREDIT);
    fails("23514", user, DEBIT);
    fails(ABORTED, user, "COMMIT");

    assertThat(coins(user)).isZero();
  }

  @Test
  void switchToAutocommitReportsTheRollback() throws SQLException {
    run(user, CREDIT);
    fails("23514", user, DEBIT);

    fails(ABORTED, () -> user.setAutoCommit(true));
    run(user, CREDIT);

    assertThat(coins(other)).isEqualTo(5);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 70_000})
  void failedBatchAborts(int entries) throws SQLException {
    run(user, CREDIT);
    try (Statement batch = user.createStatement()) {
      batch.addBatch(DEBIT);
      for (int i = 1; i < entries; i++) {
        batch.addBatch(i % 2 == 0 ? DEBIT : CREDIT);
      }
      fails("23514", batch::executeBatch);
    }

    fails(ABORTED, user::commit);
    assertThat(coins(other)).isZero();
  }

  @Test
  void timeoutAborts() throws SQLException {
    run(user, "SET statement_timeout = 50");
    fails("57014", user, NUMBERS + "SELECT count(*) FROM n");

    fails(ABORTED, user, CREDIT);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void failedFetchAbortsOnlyTheTransactionOfItsQuery(boolean isOwn) throws SQLException {
    user.setAutoCommit(!isOwn);
    try (Statement statement = user.createStatement()) {
      statement.setFetchSize(10);
      ResultSet rows = statement.executeQuery(NUMBERS + "SELECT 1 / (i - 1000) FROM n");
      user.setAutoCommit(false);
      fails(
          "22012",
          () -> {
            while (rows.next()) {
              assertThat(rows.getInt(1)).isNotPositive();
            }
          });
    }

    if (isOwn) {
      fails(ABORTED, user, CREDIT);
    } else {
      assertThat(coins(user)).isZero();
    }
  }

  @Test
  void errorsOfTheDriverAloneAndItsOwnAttemptsDoNotAbort() throws SQLException {
    run(other, "CREATE FUNCTION f(a INT) RETURNS INT LANGUAGE sql AS 'SELECT 1'");
    run(other, "CREATE FUNCTION f(a BOOLEAN) RETURNS INT LANGUAGE sql AS 'SELECT 2'");
    run(other, "CREATE FUNCTION g(OUT a INT) LANGUAGE sql AS 'SELECT 3'");
    run(user, CREDIT);
    try (PreparedStatement overloaded = user.prepareStatement("SELECT f(?)");
        CallableStatement function = user.prepareCall("{call g(?)}")) {
      fails("07001", overloaded::executeQuery);
      overloaded.setBoolean(1, true);
      ResultSet row = overloaded.executeQuery();
      row.next();
      fails("07009", () -> row.getInt(2));
      function.registerOutParameter(1, Types.INTEGER);
      function.execute();
    }
    user.commit();

    assertThat(coins(other)).isEqualTo(5);
  }

  @Test
  void withAutosaveTheRestCommits() throws SQLException {
    try (Connection lenient = open("autosave=always")) {
      lenient.setAutoCommit(false);
      Savepoint savepoint = lenient.setSavepoint();
      fails("23514", lenient, DEBIT);
      lenient.rollback(savepoint);
      lenient.commit();
      assertThat((Throwable) lenient.getWarnings()).isNull();

      for (int i = 0; i < 2; i++) {
        run(lenient, CREDIT);
        fails("23514", lenient, DEBIT);
        lenient.commit();
      }

      assertThat(coins(other)).isEqualTo(10);
      assertThat((Throwable) lenient.getWarnings()).isNull();
    }
  }

  private static Connection open(String properties) throws SQLException {
    return DriverManager.getConnection(LOCKSTEP.jdbcUrl() + "?" + properties);
  }

  private static void run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static int coins(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT sum(coins) FROM wallet")) {
      row.next();
      return row.getInt(1);
    }
  }

  private static void fails(String state, Connection connection, String sql) {
    fails(state, () -> run(connection, sql));
  }

  private static void fails(String state, ThrowingCallable call) {
    assertThatExceptionOfType(SQLException.class)
        .isThrownBy(call)
        .satisfies(e -> assertThat(e.getSQLState()).as(e.getMessage()).isEqualTo(state));
  }
}
