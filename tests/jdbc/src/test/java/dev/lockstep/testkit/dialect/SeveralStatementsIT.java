package dev.lockstep.testkit.dialect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A prepared text may have several statements, each with parameters of its own. */
final class SeveralStatementsIT {
  private static final String SAVE =
      "UPDATE stock SET qty = ? WHERE part = ?; -- or else;\n"
          + "INSERT INTO stock SELECT ?, ? WHERE NOT EXISTS (SELECT 1 FROM stock WHERE part = ?);";
  private static final String STOCK = "SELECT part * 100 + qty FROM stock ORDER BY part";

  @RegisterExtension static final LockstepExtension LOCKSTEP = LockstepExtension.oneNode();

  private Connection connection;

  @BeforeEach
  void createTable() throws SQLException {
    connection = DriverManager.getConnection(LOCKSTEP.jdbcUrl());
    results("CREATE TABLE stock (part INT PRIMARY KEY, qty INT CHECK (qty >= 0))");
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void eachStatementHasItsResult(boolean autoCommit) throws SQLException {
    connection.setAutoCommit(autoCommit);
    assertThat(results("SELECT ? + 1; SELECT ';'; SELECT ? * 2", 1, 1.5))
        .containsExactly("[2]", "[;]", "[3]");
    assertThat(results(SAVE, 5, 1, 1, 5, 1)).containsExactly("0", "1");
    assertThat(results(SAVE + STOCK, 8, 1, 1, 8, 1)).containsExactly("1", "0", "[108]");
    connection.setAutoCommit(true);

    assertThat(results(STOCK)).containsExactly("[108]");
  }

  @Test
  void aLaterFailureUndoesTheEarlierStatements() throws SQLException {
    assertFails("23514", "INSERT INTO stock VALUES (?, 1); UPDATE stock SET qty = ?", 1, -1);

    assertThat(results(STOCK)).containsExactly("[]");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void largeResultsOfAReadOnlyConnectionAreComplete(boolean autoCommit) throws SQLException {
    connection.setReadOnly(true);
    connection.setAutoCommit(autoCommit);
    String numbers = "SELECT n FROM generate_series(1, ?) AS n;";
    try (PreparedStatement statement = prepared(numbers + numbers, 300, 500)) {
      statement.setFetchSize(7);
      assertThat(statement.execute()).isTrue();
      assertThat(column(statement.getResultSet())).hasSize(300);
      assertThat(statement.getMoreResults()).isTrue();
      assertThat(column(statement.getResultSet())).hasSize(500);
    }
  }

  @Test
  void aBatchRunsTheStatementsEntryByEntry() throws SQLException {
    try (PreparedStatement save = connection.prepareStatement(SAVE)) {
      for (Object[] values : new Object[][] {{5, 1, 1, 5, 1}, {8, 1, 1, 8, 1}, {3, 2, 2, 3, 2}}) {
        bind(save, values);
        save.addBatch();
      }
      assertThat(save.executeBatch()).hasSize(3).containsOnly(Statement.SUCCESS_NO_INFO);
    }
    assertThat(results(STOCK)).containsExactly("[108, 203]");
  }

  @Test
  void theTextMayHaveDefinitionsSettingsAndItsOwnTransaction() throws SQLException {
    String sell = "INSERT INTO sale VALUES (?, ?)";
    LocalDate day = LocalDate.of(2026, 3, 1);
    results("CREATE TABLE sale (day DATE, price NUMERIC(6,2));" + sell, day, new BigDecimal("1.5"));
    results("BEGIN; DELETE FROM stock WHERE part = ?;" + sell + "; COMMIT", 1, day, 2);
    results("SET LOCAL app.user = 'ada';" + sell + ";" + sell, day, 3, day.plusDays(1), 4);

    assertThat(results("SELECT sum(price) FROM sale GROUP BY day ORDER BY day"))
        .containsExactly("[6.50, 4.00]");
  }

  @Test
  void oneStatementBetweenBeginAndCommitHasOneResult() throws SQLException {

    assertThat(results("BEGIN; INSERT INTO stock VALUES (?, 1); COMMIT", 1)).containsExactly("1");
    assertThat(results("BEGIN; SELECT qty + ? FROM stock; END;", 1)).containsExactly("[2]");
  }

  @Test
  void theParametersOfAllStatementsAreDescribed() throws SQLException {
    String text = "DELETE FROM stock WHERE part = ?; SELECT 1; SELECT CAST(? AS DATE)";
    try (PreparedStatement statement = connection.prepareStatement(text)) {
      ParameterMetaData parameters = statement.getParameterMetaData();

      assertThat(parameters.getParameterType(1)).isEqualTo(Types.INTEGER);
      assertThat(parameters.getParameterType(2)).isEqualTo(Types.DATE);
    }
  }

  @Test
  void statementsCannotShareAParameter() {
    assertFails("42601", "SELECT ?1; SELECT ?1", 1);
    assertFails("42601", "SELECT :a; SELECT :a", 1);
    assertFails("42601", "SELECT ?; SELECT ?, ?1", 1, 2);
  }

  private void assertFails(String sqlState, String sql, Object... values) {
    assertThatExceptionOfType(SQLException.class)
        .isThrownBy(() -> results(sql, values))
        .extracting(SQLException::getSQLState)
        .isEqualTo(sqlState);
  }

  /** Returns each count as a number, and each result set as a list in brackets. */
  private List<String> results(String sql, Object... values) throws SQLException {
    List<String> results = new ArrayList<>();
    try (PreparedStatement statement = prepared(sql, values)) {
      boolean hasRows = statement.execute();
      while (hasRows || statement.getUpdateCount() >= 0) {
        results.add("" + (hasRows ? column(statement.getResultSet()) : statement.getUpdateCount()));
        hasRows = statement.getMoreResults();
      }
    }
    return results;
  }

  private PreparedStatement prepared(String sql, Object... values) throws SQLException {
    PreparedStatement statement = connection.prepareStatement(sql);
    bind(statement, values);
    return statement;
  }

  private static void bind(PreparedStatement statement, Object... values) throws SQLException {
    for (int i = 0; i < values.length; i++) {
      statement.setObject(i + 1, values[i]);
    }
  }

  private static List<String> column(ResultSet rows) throws SQLException {
    List<String> values = new ArrayList<>();
    while (rows.next()) {
      values.add(rows.getString(1));
    }
    return values;
  }
}
