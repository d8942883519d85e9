package dev.lockstep.sql.translate.expand;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.error.StatementException;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class StandardSyntaxTest {
  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '~',
      textBlock =
          """
          1 + t.a::numeric(4, 2)::text     => 1 + CAST(CAST(t.a AS numeric(4, 2)) AS text)
          WHERE (:a)::int                  => WHERE CAST((:a) AS int)
          sum(a) OVER (w)::int             => CAST(sum(a) OVER (w) AS int)
          CASE WHEN a THEN b END::date     => CAST(CASE WHEN a THEN b END AS date)
          ?::timestamp(3) with time zone   => CAST(? AS TIMESTAMPTZ(3))
          CAST(a AS time(3) without time zone) => CAST(a AS TIME(3))
          DEFAULT now()::date              => DEFAULT (CAST(CURRENT_TIMESTAMP AS date))
          EXTRACT(DAY FROM a)::int         => CAST(lockstep_extract('DAY', a) AS int)
          INTERVAL '1-2' YEAR TO MONTH     => lockstep_interval('1 YEAR 2 MONTH')
          """)
  void constructBecomesACastOrCall(String sql, String expected) throws StatementException {
    assertThat(StandardSyntax.desugar(sql)).isEqualTo(expected);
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
    assertThat(StandardSyntax.desugar(sql)).isEqualTo(sql);
  }

  @Test
  void malformedTextIsLeftToSqlite() {
    String[] words =
        ":: :: ( ) . - a 1 'x' INTERVAL DAY TO DATE EXTRACT FROM CASE END OVER ILIKE now TIME ZONE"
            .split(" ", -1);
    Random random = new Random(1);
    for (int i = 0; i < 20_000; i++) {
      String sql =
          random.ints(8, 0, words.length).mapToObj(n -> words[n]).collect(Collectors.joining(" "));
      assertThatCode(() -> StandardSyntax.desugar(sql)).as(sql).doesNotThrowAnyException();
    }
  }

  @Test
  void nestingIsLimitedButLengthIsNot() throws StatementException {
    assertThat(StandardSyntax.desugar("SELECT 1" + ", a::int".repeat(3_000))).doesNotContain("::");
    assertThatThrownBy(() -> StandardSyntax.desugar("SELECT a" + "::int".repeat(3_000)))
        .isInstanceOfSatisfying(
            StatementException.class, e -> assertThat(e.error().sqlState()).isEqualTo("54001"));
  }
}
