package dev.lockstep.sql.translate.expand;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.rules.TextRules;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.text.StatementShape;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ExpanderTest {
  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '`',
      textBlock =
          """
          1 + t.a::numeric(4, 2)::text         => 1 + CAST(CAST(t.a AS numeric(4, 2)) AS text)
          (:a)::int                            => CAST((:a) AS int)
          sum(a) OVER (w)::int                 => CAST(sum(a) OVER (w) AS int)
          CASE WHEN a THEN b END::date         => CAST(CASE WHEN a THEN b END AS date)
          ?::timestamp(3) with time zone       => CAST(? AS TIMESTAMPTZ(3))
          CAST(a AS time(3) without time zone) => CAST(a AS TIME(3))
          EXTRACT(DAY FROM a)::int             => CAST(lockstep_extract('DAY', a) AS int)
          INTERVAL '1-2' YEAR TO MONTH         => lockstep_interval('1 YEAR 2 MONTH')
          INTERVAL '1:30' DAY TO MINUTE        => lockstep_interval('1 HOUR 30 MINUTE')
          INTERVAL '5' DAY TO HOUR             => lockstep_interval('5 HOUR')
          N'it''s'                             => 'it''s'
          """)
  void constructBecomesACastOrCall(String sql, String expected) throws StatementException {
    assertThat(expand("SELECT " + sql)).isEqualTo("SELECT " + expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '`',
      textBlock =
          """
          a * 2 || b + 1           => (a * 2) || (b + 1)
          a & b || c               => (a & b) || c
          ~a + 1                   => ~(a + 1)
          a = b IN (c, d = e)      => a = (b IN (c, d = e))
          a LIKE b < c             => (a LIKE b) < c
          a IS DISTINCT FROM b = c => a IS DISTINCT FROM (b = c)
          a IS NULL < b            => (a IS NULL) < b
          a ->> 'b' + 1            => a ->> 'b' + 1
          a ->> 0 * 2              => a ->> 0 * 2
          a GLOB b < c             => a GLOB b < c
          a IS b LIKE c            => a IS b LIKE c
          a || b ->> 'c'           => a || b ->> 'c'
          NOT a = -b AND c OR d    => NOT a = -b AND c OR d
          """)
  void operatorsAreGroupedAsInPostgres(String sql, String expected) throws StatementException {
    assertThat(expand("SELECT 1 WHERE " + sql)).isEqualTo("SELECT 1 WHERE " + expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '`',
      textBlock =
          """
          1 FETCH FIRST ROW ONLY                 => 1 LIMIT 1
          1 OFFSET 2 ROWS                        => 1 LIMIT -1 OFFSET 2
          1 LIMIT ALL                            => 1 LIMIT -1
          1 LIMIT 1 OFFSET 2 ROWS                => 1 LIMIT 1 OFFSET 2
          1 OFFSET ? ROWS FETCH NEXT ? ROWS ONLY => 1 LIMIT ?2 OFFSET ?1
          ?, position(? IN :b) p                 => ?1 AS "?", instr(?3, ?2) p
          char_length(a)                         => length(a) AS "char_length(a)"
          """)
  void parametersKeepTheirNumbersAndColumnsTheirLabels(String sql, String expected)
      throws StatementException {
    assertThat(expand("SELECT " + sql)).isEqualTo("SELECT " + expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"now(?)", "current_timestamp(?)", "localtimestamp(?)"})
  void precisionOfAClockStaysOneParameter(String call) throws StatementException {
    assertThat(expand("SELECT " + call + ", ? b"))
        .contains("?1 > 0", "+ ?1")
        .endsWith(" AS \"" + call + "\", ?2 b");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "t pivot LEFT JOIN u",
        "t pivot FOR UPDATE",
        "t wait INNER JOIN u",
        "t offset LEFT OUTER JOIN u",
        "t WHERE interval LIKE day"
      })
  void unreservedKeywordCanBeAName(String rest) throws StatementException {
    assertThat(expand("SELECT a::text FROM " + rest))
        .isEqualTo("SELECT CAST(a AS text) FROM " + rest);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE TABLE t (born INT, age INT AS (year('now') - born))",
        "CREATE TABLE t (a DATE CHECK (a < timestampadd(DAY, 1, 'now')))",
        "CREATE INDEX i ON t (timestampdiff(DAY, a, 'now'))"
      })
  void expansionDoesNotHideTheClockInADefinition(String sql) {
    assertThatThrownBy(() -> TextRules.check(StatementShape.of(expand(sql))))
        .hasMessageContaining("non-deterministic use of");
  }

  @Test
  void computedDefaultGetsParentheses() throws StatementException {
    assertThat(expand("CREATE TABLE t (a DEFAULT now()::date)"))
        .isEqualTo("CREATE TABLE t (a DEFAULT (CAST(CURRENT_TIMESTAMP AS date)))");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT 'a::b', \"now()\" -- x::int",
        "CREATE TABLE least (date DATE DEFAULT '2026-01-01', interval INT, ilike TEXT)",
        "CREATE INDEX i ON least (date)",
        "SELECT interval AS day, interval + day, a ilike FROM t",
        "SELECT interval FROM days"
      })
  void textsAndNamesStay(String sql) throws StatementException {
    assertThat(expand(sql)).isEqualTo(sql);
  }

  @Test
  void heightAndGrowthAreLimitedButLengthIsNot() throws StatementException {
    assertThat(expand("SELECT 1" + ", a::int".repeat(3_000))).doesNotContain("::");
    for (String value :
        List.of(
            "a" + "::int".repeat(3_000),
            "a" + " + a".repeat(100_000),
            "lpad(".repeat(40) + "a" + ", b)".repeat(40))) {
      assertThatThrownBy(() -> expand("SELECT " + value)).hasMessageContaining("[54001]");
    }
  }

  private static String expand(String sql) throws StatementException {
    return Expander.expand(ParsedStatement.of(sql, Dialect.EXTENDED));
  }
}
