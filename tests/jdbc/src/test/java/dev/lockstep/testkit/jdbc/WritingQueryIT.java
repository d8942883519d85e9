package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A query that calls a function that writes is a write, whatever its first word is. */
@Tag("slow")
final class WritingQueryIT {
  @RegisterExtension static final LockstepExtension LOCKSTEP = LockstepExtension.oneNode();

  private static final String SCHEMA =
      """
      CREATE TABLE owner (id int PRIMARY KEY);
      CREATE TABLE pet (owner int REFERENCES owner ON DELETE CASCADE);
      INSERT INTO owner VALUES (1);
      CREATE FUNCTION adopt(n int) RETURNS int LANGUAGE plpgsql
        AS $$ BEGIN INSERT INTO pet VALUES (n); RETURN n; END $$;
      CREATE FUNCTION leave(n int) RETURNS void LANGUAGE sql AS 'DELETE FROM owner WHERE id = n'
      """;

  private Connection connection;
  private Statement statement;

  @BeforeEach
  void createSchema() throws SQLException {
    connection =
        DriverManager.getConnection(LOCKSTEP.jdbcUrl() + "?isolation=serializable&autosave=always");
    statement = connection.createStatement();
    statement.execute(SCHEMA);
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
  }

  private long number(String query) throws SQLException {
    try (ResultSet row = statement.executeQuery(query)) {
      assertThat(row.next()).isTrue();
      return row.getLong(1);
    }
  }

  private static void assertState(ThrowingCallable call, String sqlState) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).as("%s", e).isEqualTo(sqlState));
  }

  @ParameterizedTest
  @ValueSource(strings = {"SELECT adopt(7)", "SELECT * FROM adopt(7)", "{? = call adopt(7)}"})
  void foreignKeysAreEnforcedAsSoonAsTheyAreOnAgain(String sql) throws SQLException {
    statement.execute("PRAGMA foreign_keys = OFF");
    statement.execute("INSERT INTO owner VALUES (2)");
    statement.execute("PRAGMA foreign_keys = ON");
    try (CallableStatement call = connection.prepareCall(sql)) {
      if (sql.contains("?")) {
        call.registerOutParameter(1, Types.INTEGER);
      }
      assertState(call::execute, "23503");
    }
    assertThat(number("SELECT count(*) FROM pet")).isZero();
  }

  @Test
  void foreignKeysCannotBeSwitchedOffAfterAFunctionHasCascaded() throws SQLException {
    statement.execute("SELECT adopt(1)");
    connection.setAutoCommit(false);
    statement.execute("SELECT leave(1)");
    assertState(() -> statement.execute("PRAGMA foreign_keys = OFF"), "25001");
    connection.commit();
    assertThat(number("SELECT count(*) FROM pet")).isZero();
  }

  @Test
  void aTransactionGoesOnToReadALargeResult() throws SQLException {
    connection.setAutoCommit(false);
    statement.execute("SELECT adopt(1)");
    int count = 0;
    try (ResultSet rows =
        statement.executeQuery("SELECT repeat('x', 100000) FROM generate_series(1, 200)")) {
      while (rows.next()) {
        count++;
      }
    }
    connection.commit();
    assertThat(count).isEqualTo(200);
    assertThat(number("SELECT count(*) FROM pet")).isEqualTo(1);
  }

  @Test
  void aReadOnlyConnectionRefusesTheWrite() throws SQLException {
    connection.setReadOnly(true);
    assertState(() -> statement.execute("SELECT adopt(1)"), "25006");
    assertThat(number("SELECT count(*) FROM pet")).isZero();
  }

  @Test
  void theAttemptAsAQueryIsNotCounted() throws SQLException {
    statement.execute("SELECT adopt(1) AS counted");
    String counts = " FROM lockstep.statements WHERE text LIKE 'SELECT adopt%counted'";
    assertThat(number("SELECT sum(errors)" + counts)).isZero();
    await().until(() -> number("SELECT sum(calls)" + counts) == 1);
  }
}
