package dev.lockstep.testkit.rewrite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.lower.rewrite.Rewrites;
import dev.lockstep.testkit.rewrite.Database.Outcome;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts SQLite's steps on tables of two sizes, with and without each rule. */
final class RewriteStepsTest {
  private static final int SMALL = 150;
  private static final int FACTOR = 4;

  private static Database small;
  private static Database large;

  @BeforeAll
  static void fill(@TempDir Path directory) throws Exception {
    small = filled(directory.resolve("small.db"), SMALL);
    large = filled(directory.resolve("large.db"), SMALL * FACTOR);
  }

  private static Database filled(Path file, int rows) throws Exception {
    Database database = new Database(file);
    database.run(
        """
        CREATE TABLE job (id BIGINT PRIMARY KEY, owner INT, state VARCHAR(9), priority INT,
          created INT, name VARCHAR(40), price NUMERIC(8,2), due DATE, other INT NOT NULL,
          seen TIMESTAMPTZ,
          mail TEXT GENERATED ALWAYS AS (name) STORED);
        CREATE INDEX ON job (lower(mail));
        CREATE INDEX ON job (owner, created);
        CREATE INDEX ON job (state, priority, created);
        CREATE INDEX ON job (name);
        CREATE INDEX ON job (seen);
        CREATE INDEX ON job (lower((name)::text));
        CREATE INDEX ON job ((price * priority));
        CREATE INDEX ON job ((due + 7));
        CREATE INDEX ON job (price) WHERE (state)::text = 'new'::text\
        """);
    database.run(
        """
        INSERT INTO job SELECT i, i / 2, CASE i % 2 WHEN 0 THEN 'new' ELSE 'done' END, 1 + i % 3, i,
          'Job ' || i || '.', i, DATE '2026-01-01' + i, 2 * i, DATE '2026-01-01' + i
        FROM generate_series(1, CAST(? AS INT)) AS s (i)\
        """,
        (long) rows);
    return database;
  }

  @AfterAll
  static void close() throws SQLException {
    small.close();
    large.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      quoteCharacter = '"',
      textBlock =
          """
          OPTIONAL_FILTER # WHERE (? IS NULL OR owner = ?) # 7,7
          OPTIONAL_FILTER # WHERE owner = ?1 OR ?1 IS NULL # 7
          OPTIONAL_FILTER # WHERE (?::int IS NULL OR owner = ?) AND (?::text IS NULL OR name = ?) # null,null,Job 7.,Job 7.
          OPTIONAL_FILTER # WHERE (? = 0 OR id = ?) # 7,7
          OPTIONAL_FILTER # WHERE CASE WHEN ? IS NULL THEN true ELSE owner = ? END # 7,7
          OPTIONAL_FILTER # WHERE owner = coalesce(CAST(? AS int), owner) # 7
          PREFIX_RANGE # WHERE name LIKE ? ESCAPE '' # Job 7.%
          PREFIX_RANGE # WHERE name LIKE replace(?, '%', '!%') || '%' ESCAPE '!' # Job 7.
          PREFIX_RANGE # WHERE lower(name) LIKE lower(concat(?, '%')) # JOB 7.
          PREFIX_RANGE # WHERE mail ILIKE ? # JOB 7.%
          KEYSET_BOUND # WHERE owner < ? OR (owner = ? AND created < ?) ORDER BY owner DESC, created DESC LIMIT 5 # 7,7,14
          DATE_RANGE # WHERE (seen AT TIME ZONE 'Asia/Tokyo')::date = ? # 2026-01-20
          DATE_RANGE # WHERE date_trunc('month', seen) = ? # 2026-02-01
          DATE_RANGE # WHERE extract(year FROM seen) < ? # 2025
          DATE_RANGE # WHERE seen + interval '1 month 2 days' < ? # 2026-02-20
          EXISTS_FIRST # WHERE EXISTS (SELECT 1 FROM job WHERE id = j.owner AND lower(mail) = ?) # job 7.
          EXISTS_FIRST # WHERE EXISTS (SELECT 1 FROM job WHERE other = j.owner AND id = ?) AND priority > 0 # 7
          INDEXED_EXPRESSION # WHERE lower(name) = ? # job 7.
          INDEXED_EXPRESSION # WHERE name::text = ? # Job 7.
          INDEXED_EXPRESSION # WHERE id::bigint = ? # 7
          INDEXED_EXPRESSION # WHERE price * priority = ? # 14
          INDEXED_EXPRESSION # WHERE j.due + 7 = ? # 2026-01-20
          INDEXED_EXPRESSION # WHERE state = 'new' AND price = ? # 8
          INDEXED_EXPRESSION # ORDER BY lower(name) LIMIT ? # 5
          SORTED_PREFIX # WHERE state = 'done' ORDER BY priority, created LIMIT ? # 5
          SORTED_PREFIX # WHERE state = ? ORDER BY priority DESC, created DESC LIMIT 5 OFFSET 5 # done
          SORTED_PREFIX # WHERE state = ? ORDER BY priority DESC, created, id LIMIT 5 # done
          """)
  void searchDoesNotGrowWithTheTable(RewriteRule rule, String clauses, String values)
      throws Exception {
    String sql = "SELECT id FROM job j " + clauses;
    Object[] row = Arrays.stream(values.split(",")).map(RewriteStepsTest::valueOf).toArray();

    assertThat(growth(Set.of(), sql, row)).isLessThan(1.3);
    assertThat(growth(Set.of(rule), sql, row)).isGreaterThan(FACTOR / 2.0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      quoteCharacter = '"',
      textBlock =
          """
          BOTH_ENDS # SELECT max(id) - min(id) FROM job
          BOTH_ENDS # SELECT min(seen), max(name) FROM job
          BOTH_ENDS # SELECT min(priority), max(priority) FROM job WHERE state = 'done'
          FIRST_GROUPS # SELECT DISTINCT ON (owner) * FROM job ORDER BY owner, price DESC LIMIT 5
          FIRST_GROUPS # SELECT DISTINCT ON (owner) id FROM job WHERE other > 4 ORDER BY owner DESC, created DESC LIMIT 5 OFFSET 5
          """)
  void queryDoesNotGrowWithTheTable(RewriteRule rule, String sql) throws Exception {
    assertThat(growth(Set.of(), sql)).isLessThan(1.3);
    assertThat(growth(Set.of(rule), sql)).isGreaterThan(FACTOR / 2.0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      quoteCharacter = '"',
      textBlock =
          """
          TEMPORARY_INDEX # SELECT id FROM job o WHERE NOT EXISTS (SELECT * FROM job WHERE other = o.id)
          TEMPORARY_INDEX # SELECT id FROM job o WHERE NOT EXISTS (SELECT 1 FROM job WHERE state = 'new' AND other = o.id AND 9 / id < 9)
          TEMPORARY_INDEX # SELECT owner, (SELECT count(*) FROM job WHERE other = o.owner) FROM job o GROUP BY owner
          TEMPORARY_INDEX # SELECT x.id FROM job o, LATERAL (SELECT id FROM job WHERE other = o.id ORDER BY due LIMIT 2) x
          TEMPORARY_INDEX # UPDATE job o SET created = (SELECT count(*) FROM job WHERE other = o.id)
          TEMPORARY_INDEX # DELETE FROM job o WHERE EXISTS (SELECT 1 FROM job WHERE other = o.id)
          IMPLIED_FILTER # SELECT a.id FROM job a CROSS JOIN job b WHERE (a.other = 2 AND b.other = 4) OR (a.other = 4 AND b.other = 2)
          ROW_NOT_IN # SELECT id FROM job WHERE (id, other) NOT IN (SELECT other, id FROM job)
          """)
  void statementIsNotQuadratic(RewriteRule rule, String sql) throws Exception {
    assertThat(growth(Set.of(), sql)).isLessThan(FACTOR * 1.2);
    assertThat(growth(Set.of(rule), sql)).isGreaterThan(FACTOR * 2.5);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT id FROM job o WHERE NOT EXISTS (SELECT 1 FROM job WHERE owner = o.id)",
        "SELECT id FROM job o WHERE EXISTS (SELECT 1 FROM job WHERE other = o.id AND 9 / id < 9)",
        "SELECT id FROM job o WHERE EXISTS (SELECT 1 FROM job WHERE owner = o.id AND name = 'a')",
        "SELECT id FROM job o WHERE owner = 3 AND EXISTS"
            + " (SELECT 1 FROM job WHERE id = o.owner AND state = 'done')",
        "SELECT min(id), max(other) FROM job",
        "SELECT min(id), max(id), count(*) FROM job",
        "SELECT min(id), max(id) FROM job WHERE other = 4",
        "SELECT DISTINCT ON (other) id FROM job ORDER BY other, id LIMIT 5",
        "SELECT DISTINCT ON (owner) id FROM job WHERE name = 'a' ORDER BY owner, id LIMIT 5",
        "SELECT DISTINCT ON (owner) random() FROM job ORDER BY owner, id LIMIT 5",
        "SELECT (SELECT count(*) FROM job WHERE other = o.id) FROM job o WHERE id = 8",
        "SELECT id FROM job o WHERE NOT EXISTS (SELECT 1 FROM job WHERE other = o.id AND rowid >"
            + " o.id)",
        "SELECT id FROM job WHERE name LIKE '%' || 'ob' || '%'",
        "SELECT id FROM job WHERE owner = 3 ORDER BY created, id LIMIT 5",
        "SELECT id FROM job WHERE state = 'done' AND owner = 3 ORDER BY priority, created LIMIT 5",
        "SELECT id FROM job ORDER BY owner, created NULLS FIRST LIMIT 5",
        "CREATE VIEW v AS SELECT id FROM job WHERE lower(name) = 'a' ORDER BY owner, created LIMIT"
            + " 5"
      })
  void ruleStaysAwayWhereItGainsNothing(String sql) throws Exception {
    assertThat(small.attempt(Set.of(), sql).chosen().mode().rules()).isEmpty();
  }

  @Test
  void temporaryIndexTestsNoRowThatTheSubqueryWouldPassOver() throws Exception {
    String sql =
        "SELECT count(*) FROM job o WHERE NOT EXISTS"
            + " (SELECT 1 FROM job WHERE other = o.id AND 1 / (id - %s) < 9)".formatted(SMALL);

    Outcome outcome = small.attempt(Set.of(), sql);

    assertThat(outcome.chosen().mode().rules()).containsExactly(RewriteRule.TEMPORARY_INDEX);
    assertThat(outcome.rows()).containsExactly(Integer.toString(SMALL / 2));
  }

  @Test
  void temporaryIndexKeepsTheGuardOfAnOr() throws Exception {
    String sql =
        "SELECT count(*) FROM job o WHERE NOT EXISTS"
            + " (SELECT 1 FROM job WHERE other = o.id AND (id = 1 OR 1 / (id - 1) < 9))";

    assertThat(small.attempt(Set.of(), sql).rows()).containsExactly(Integer.toString(SMALL / 2));
  }

  @ParameterizedTest
  @ValueSource(strings = {"lower(name) AS name", "round(price / 1.19, 2) AS price"})
  void chainOfSubqueriesDoesNotGrowExponentially(String step) throws Exception {
    String sql = ("SELECT " + step + " FROM (").repeat(8) + "SELECT * FROM job" + ") t".repeat(8);

    assertThat(small.attempt(Set.of(), sql).rows()).hasSize(SMALL);
  }

  @Test
  void variantsAreBounded() throws Exception {
    String sql = "SELECT id FROM job WHERE true" + " AND (? IS NULL OR owner = ?)".repeat(12);

    assertThat(small.attempt(Set.of(), sql, new Object[24]).chosen().variants())
        .hasSize(Rewrites.VARIANTS_MAX);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT * FROM job WHERE state = ?1 ORDER BY priority, created LIMIT 5",
        "SELECT * FROM job WHERE ?1 IS NULL OR state = 'done'"
      })
  void transactionReadsOnlyTheSearchedRange(String sql) throws Exception {
    Outcome outcome = small.attempt(Set.of(), sql, "done");

    assertThat(outcome.chosen().mode().rules()).isNotEmpty();
    assertThat(small.reads(outcome.chosen().sql(), "done"))
        .isNotEmpty()
        .allSatisfy(range -> assertThat(range.toString()).contains("state=done"));
  }

  private static double growth(Set<RewriteRule> disabled, String sql, Object... row)
      throws Exception {
    // The constant keeps the counter's granularity from mattering.
    return (large.attempt(disabled, sql, row).steps() + 50.0)
        / (small.attempt(disabled, sql, row).steps() + 50.0);
  }

  private static Object valueOf(String text) {
    if (text.matches("\\d+")) {
      return Long.valueOf(text);
    }
    return text.equals("null") ? null : text;
  }
}
