package dev.lockstep.server.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.analysis.StatementAnalyzer;
import dev.lockstep.sql.rows.KeyRange;
import dev.lockstep.sql.rows.StatementRanges;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DeadlockForecastTest {
  private static StatementRanges account;
  private static StatementRanges branch;

  private final DeadlockForecast forecast = new DeadlockForecast();

  @BeforeAll
  static void analyzeQueries(@TempDir Path directory) throws SQLException {
    Path file = directory.resolve("bank.db");
    try (SqliteWriter writer = SqliteWriter.open(file)) {
      writer.execute("CREATE TABLE account (id INTEGER PRIMARY KEY, balance)");
      writer.execute("CREATE TABLE branch (id INTEGER PRIMARY KEY, balance)");
      try (StatementAnalyzer analyzer = StatementAnalyzer.open(file)) {
        account = analyzer.ranges("SELECT balance FROM account WHERE id = ?");
        branch = analyzer.ranges("SELECT balance FROM branch WHERE id = ?");
      }
    }
  }

  private static KeyRange row(StatementRanges query, long id) {
    return query.reads(List.<Object[]>of(new Object[] {id})).get(0);
  }

  /** Runs transfers that cycle through the given number of disjoint pairs of accounts. */
  private void transfer(int times, int accountPairs) {
    for (int i = 0; i < times; i++) {
      long from = 2L * (i % accountPairs);
      forecast.learn(new Object(), List.of(row(account, from), row(account, from + 1)));
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "32, 2", "64, 5", "128, 17"})
  void limitRisesAsTransactionsShareFewerRows(int accountPairs, int limit) {
    transfer(500, accountPairs);

    assertThat(forecast.limit()).isEqualTo(limit);
  }

  @Test
  void rowsAreForgottenAfter128Transactions() {
    transfer(200, 1);
    transfer(500, 129);

    assertThat(forecast.limit()).isEqualTo(DeadlockForecast.NO_LIMIT);
  }

  @Test
  void oneRowOfEachTableSetsNoLimitEvenIfChangedTwice() {
    for (int i = 0; i < 10; i++) {
      forecast.learn(new Object(), List.of(row(account, 1), row(branch, 2), row(account, 1)));
    }

    assertThat(forecast.limit()).isEqualTo(DeadlockForecast.NO_LIMIT);
  }
}
