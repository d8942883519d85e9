package dev.lockstep.testkit.rewrite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.testkit.rewrite.Database.Outcome;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A join starts with the table that its filters make small. */
final class SampledFiltersTest {
  private static final String JOIN =
      "SELECT count(*), sum(l.qty) FROM part p, line l WHERE l.part_id = p.id AND ";

  private static Database database;

  @BeforeAll
  static void fill(@TempDir Path directory) throws Exception {
    database = new Database(directory.resolve("data.db"));
    database.run(
        """
        CREATE TABLE part (id BIGINT PRIMARY KEY, kind TEXT, size INT);
        CREATE TABLE line (id BIGINT PRIMARY KEY, part_id BIGINT, qty INT, shipped DATE, batch INT);
        CREATE INDEX ON line (part_id);
        INSERT INTO part SELECT i, 'kind ' || i % 100, i FROM generate_series(1, 1000) AS s (i);
        INSERT INTO line SELECT i, 1 + i * 7 % 1000, i % 5, DATE '2020-01-01' + i % 2000, i % 499
          FROM generate_series(1, 30000) AS s (i);
        CREATE TABLE code (id INT PRIMARY KEY, name TEXT);
        INSERT INTO code SELECT i, 'code ' || i FROM generate_series(0, 24) AS s (i);
        ANALYZE\
        """);
  }

  @AfterAll
  static void close() throws SQLException {
    database.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      quoteCharacter = '"',
      textBlock =
          """
          l # shipped >= DATE '2021-01-01' AND shipped < DATE '2021-01-01' + INTERVAL '1 month'
          l # l.shipped BETWEEN '2021-01-01' AND '2021-01-31' AND p.size > 0
          l # l.batch IN (?1, ?1 + 1) AND p.kind LIKE 'kind%'
          p # p.kind LIKE '% 17' AND l.qty = 1 AND l.batch >= 0
          """)
  void joinStartsWithTheFilteredTable(String first, String filter) throws Exception {
    Object[] values = filter.contains("?") ? new Object[] {7L} : new Object[0];

    Outcome with = database.attempt(Set.of(), JOIN + filter, values);
    Outcome without = database.attempt(Set.of(RewriteRule.SAMPLED_FILTER), JOIN + filter, values);

    assertThat(with.rows()).isEqualTo(without.rows());
    assertThat(with.chosen().mode().rules()).contains(RewriteRule.SAMPLED_FILTER);
    assertThat(database.plan(with.chosen().sql()).get(0)).isEqualTo("SCAN " + first);
  }

  @ParameterizedTest
  @CsvSource({
    "l.qty = 1, 0.250000",
    "l.batch < 30, 0.062500",
    "l.qty = 1 AND l.batch < 30, 0.015625",
    "abs(l.batch) < 30, 0.062500",
    "l.batch < 0, 0.000977"
  })
  void constantsAreTestedOnTheSample(String filter, String share) throws Exception {
    assertThat(database.attempt(Set.of(), JOIN + filter).chosen().sql()).endsWith(share + ")");
  }

  @ParameterizedTest
  @CsvSource({"l.batch = ?1, 0.001, 0.004", "l.qty = ?1, 0.25, 0.25", "l.qty < ?1, 0.25, 0.25"})
  void parameterIsEstimatedForAnyValue(String filter, double least, double most) throws Exception {
    String sql = database.attempt(Set.of(), JOIN + filter, 1L).chosen().sql();

    assertThat(Double.valueOf(sql.replaceAll(".*, ([\\d.]+)\\)$", "$1")))
        .isBetween(least * 0.9, most);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        JOIN + "l.qty >= 0",
        JOIN + "p.id = 7 AND l.batch = 3",
        JOIN + "l.batch < random() - 2",
        "SELECT count(*) FROM line WHERE batch = 3",
        "SELECT count(*) FROM part a, part b WHERE a.id = b.size AND b.kind = 'kind 3'",
        "INSERT INTO part SELECT -l.id FROM part p, line l WHERE l.part_id = p.id AND batch = 3"
      })
  void ruleStaysAwayWhereItGainsNothing(String sql) throws Exception {
    assertThat(database.attempt(Set.of(), sql).chosen().sql()).doesNotContain("likelihood");
  }

  @Test
  void reportOnManyTablesGetsItsWholeOrder() throws Exception {
    String sql =
        """
        SELECT a.name, count(*), sum(d.id) FROM code a JOIN line l ON a.id = l.qty
        JOIN code b ON b.id = l.qty, code c, code d JOIN part p ON d.id <= p.size
        WHERE l.part_id = p.id AND c.id = b.id AND d.id = c.id AND p.kind = 'kind 17'
        GROUP BY a.name ORDER BY a.name\
        """;

    Outcome with = database.attempt(Set.of(), sql);
    Outcome without = database.attempt(Set.of(RewriteRule.SAMPLED_FILTER), sql);

    assertThat(with.rows()).isEqualTo(without.rows()).isNotEmpty();
    assertThat(with.chosen().sql()).contains("FROM part AS `p` CROSS JOIN line AS `l` CROSS JOIN");
  }

  @Test
  void filterThatFailsInTheSampleFailsNoQuery() throws Exception {
    String sql = JOIN + "p.size < 0 AND CASE WHEN l.qty < 9 THEN 1 / (l.qty - l.qty) END = 1";

    assertThat(database.attempt(Set.of(), sql).rows()).containsExactly("0 | null");
  }

  @ParameterizedTest
  @ValueSource(strings = {"md5(repeat(p.kind, 9)) = 'x'", "p.kind ~ '(k+)+x'"})
  void filterThatMayBeSlowIsNotSampled(String filter) throws Exception {
    assertThat(database.attempt(Set.of(), JOIN + filter).chosen().sql())
        .doesNotContain("likelihood");
  }

  @Test
  void clockIsNotReadWhileSampling() throws Exception {
    String sql = JOIN + "l.shipped < current_date AND l.shipped < now()";

    assertThat(database.attempt(Set.of(), sql).chosen().sql()).endsWith(", 0.062500)");
  }

  /** Another leader would draw another sample, and might return the rows in another order. */
  @Test
  void stepOfATransactionDependsOnNoSample() throws Exception {
    assertThat(database.asStep(JOIN + "l.batch = 3")).doesNotContain("likelihood");
  }
}
