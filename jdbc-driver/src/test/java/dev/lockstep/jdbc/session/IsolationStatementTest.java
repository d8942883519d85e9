package dev.lockstep.jdbc.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.Isolation;
import dev.lockstep.protocol.StatementCall;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class IsolationStatementTest {
  private static IsolationStatement parse(String sql) throws SQLException {
    return IsolationStatement.of(List.of(new StatementCall(sql)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          start transaction                                          | BEGIN           |
          BEGIN WORK ISOLATION LEVEL REPEATABLE READ, NOT DEFERRABLE | BEGIN           | SERIALIZABLE
          /* x */ SET TRANSACTION ISOLATION LEVEL READ UNCOMMITTED;  | SET_TRANSACTION | READ_COMMITTED
          SET TRANSACTION READ ONLY                                  | SET_TRANSACTION |
          BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY            | BEGIN           | SERIALIZABLE
          START TRANSACTION READ ONLY, ISOLATION LEVEL SERIALIZABLE  | BEGIN           | SERIALIZABLE
          SET transaction_isolation='SERIALIZABLE'                   | SET_TRANSACTION | SERIALIZABLE
          SET default_transaction_isolation TO DEFAULT               | SET_SESSION     |
          RESET default_transaction_isolation                        | SET_SESSION     |
          SHOW default_transaction_isolation                         | SHOW_SESSION    |
          SELECT current_setting('transaction_isolation')            | SHOW_TRANSACTION|
          """)
  void statementIsRecognized(String sql, IsolationStatement.Kind kind, Isolation level)
      throws SQLException {
    assertThat(parse(sql))
        .returns(kind, IsolationStatement::kind)
        .returns(level, IsolationStatement::level);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE ward SET transaction_isolation = 'serializable'",
        "INSERT INTO note VALUES ('; SET TRANSACTION ISOLATION LEVEL SERIALIZABLE')",
        "BEGIN; DELETE FROM isolation; COMMIT",
        "BEGIN IMMEDIATE"
      })
  void otherStatementIsLeftAlone(String sql) throws SQLException {
    assertThat(parse(sql)).isNull();
  }

  @Test
  void fixedLevelIsShownButNotSet() {
    assertThat(IsolationStatement.ofShow(List.of(new StatementCall("show transaction_isolation;"))))
        .returns(IsolationStatement.Kind.SHOW_TRANSACTION, IsolationStatement::kind);
    assertThat(List.of("", "SHOW search_path", "BEGIN", "SET transaction_isolation TO DEFAULT"))
        .allMatch(sql -> IsolationStatement.ofShow(List.of(new StatementCall(sql))) == null);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT 1; SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL SERIALIZABLE",
        "SET transaction_isolation = 'snapshot'",
        "BEGIN ISOLATION LEVEL SERIALIZABLE; DELETE FROM note; COMMIT",
        "DO $$ BEGIN SET TRANSACTION ISOLATION LEVEL SERIALIZABLE; END $$"
      })
  void settingThatWouldHaveNoEffectIsRefused(String sql) {
    assertThatThrownBy(() -> parse(sql)).hasFieldOrPropertyWithValue("SQLState", "0AL01");
  }
}
