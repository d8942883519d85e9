package dev.lockstep.sql.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class OpenParametersTest {
  /** In these texts, {@code #} stands for an open parameter. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT * FROM t WHERE t.a = ? AND b<>? AND lower(c) >= ? OR ? < d LIMIT ? OFFSET ?",
        "SELECT * FROM t WHERE a IN (?, ?) AND b NOT BETWEEN ? AND ? AND c = ANY (?)",
        "SELECT * FROM t WHERE (a, b) > (?, ?) AND (a, b) IN ((?, ?), (?, ?))",
        "SELECT * FROM t WHERE (? IS NULL OR a IS NOT DISTINCT FROM ?) AND ? BETWEEN a AND b",
        "SELECT * FROM t WHERE doc ->> 'id' = ? AND doc ?? 'a' FETCH FIRST ? ROWS ONLY",
        "SELECT CAST(? AS date), ?::int, '?' FROM t WHERE a = ? WAIT ? SECONDS",
        "INSERT INTO t (a, b) VALUES (?, ?), (?, ?) ON CONFLICT (a) DO UPDATE SET b = ?",
        "UPDATE t SET a = ?, b = b + ?, c = t.c - ?, d = coalesce(?, d) WHERE id = ?",
        "UPDATE t SET a = (t.a + ?), b = (b + #) / 2, c = coalesce(#, c) / 2 WHERE ? = -1 OR d = ?",
        "CALL pay(?, amount => ?)",
        "SELECT pay(?, ?)",
        "SELECT # <= #, # + 1, -#, abs(#), ARRAY[#, #], # IN (#, #), '1' = #",
        "SELECT * FROM t WHERE a = # + 1 AND b = (#) * 2 AND c > # AT TIME ZONE 'UTC'",
        "SELECT * FROM (VALUES (#, #), (#, #)) v, unnest(#) WHERE a BETWEEN ? AND # - 1 AND #",
        "INSERT INTO t VALUES (?, coalesce(#, 0), # * 2)",
        "UPDATE t SET a = a * #, b = b || # WHERE c = c + #",
        "CALL pay(# + 1)"
      })
  void onlyOpenParametersAreCast(String marked) {
    String sql = marked.replace('#', '?');
    int count = sql.replace("??", "").replace("'?'", "").replaceAll("[^?]", "").length();

    String typed =
        OpenParameters.of(sql).typed(sql, Collections.nCopies(count, "BIGINT"), List.of());

    assertThat(typed).isEqualTo(marked.replace("#", " CAST(? AS BIGINT)"));
  }

  @Test
  void aResultKeepsItsLabel() {
    assertThat(
            typed("SELECT ?1, (?1), ?1 a, abs(?1) FROM t", "DATE")
                .replace(" CAST(?1 AS DATE)", "#"))
        .isEqualTo("SELECT # AS \"?column?\", (#) AS \"?column?\", # a, abs(#) FROM t");
    assertThat(typed("SELECT ALL ?", "DATE")).endsWith("AS \"?column?\"");
    assertThat(typed("SELECT DISTINCT ON (a) ? FROM t", "DATE")).contains("AS \"?column?\"");
  }

  @Test
  void aColumnsNewValueIsCastOnlyIfItsConversionWouldNotBeExact() {
    assertThat(typed("UPDATE t SET a = a + ?", "NUMERIC")).doesNotContain("CAST");
    assertThat(typed("UPDATE t SET a = a + ?", "DOUBLE PRECISION")).contains("CAST");
  }

  @Test
  void aTextStaysIfNoOpenParameterHasATypeOrTheNumberOfValuesIsWrong() {
    String sql = "SELECT ? + 1 FROM t WHERE a = ?";

    assertThat(typed(sql, null, "DATE")).isSameAs(sql);
    assertThat(typed(sql, "DATE")).isSameAs(sql);
  }

  @Test
  void aDecimalGetsTheScaleOnWhichItsValuesAgree() {
    String sql = "SELECT ? || ?";
    List<Object[]> rows =
        List.of(
            new Object[] {new BigDecimal("1.50"), new BigDecimal("1.5")},
            new Object[] {null, new BigDecimal("2")});

    assertThat(OpenParameters.of(sql).typedWithScales(sql, List.of("NUMERIC", "NUMERIC"), rows))
        .isEqualTo("SELECT  CAST(? AS DECIMAL(15,2)) ||  CAST(? AS NUMERIC)");
  }

  @Test
  void someTypesAreCastOnlyWhereTheirValuesBecomeJson() {
    assertThat(typed("SELECT to_jsonb(?1), to_jsonb(moods || ?1), moods || ?1", "ANYARRAY"))
        .isEqualTo("SELECT to_jsonb( CAST(?1 AS TEXT[])), to_jsonb(moods || ?1), moods || ?1");
    assertThat(typed("SELECT to_jsonb(?), ? || 'a'", "UNKNOWN", "UNKNOWN")).doesNotContain("CAST");
  }

  private static String typed(String sql, String... types) {
    return OpenParameters.of(sql).typed(sql, Arrays.asList(types), List.of());
  }
}
