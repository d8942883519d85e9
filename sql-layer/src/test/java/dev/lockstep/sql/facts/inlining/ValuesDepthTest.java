package dev.lockstep.sql.facts.inlining;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.StatementException;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In these statements, # stands for many repetitions of the given rows. */
final class ValuesDepthTest {
  private static final long NODE_STACK_BYTES = 16 << 20;

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          INSERT INTO t VALUES (1), (2) #;                                (CURRENT_TIMESTAMP)
          INSERT INTO t VALUES (abs(1)), (? COLLATE NOCASE) #;            (random())
          INSERT INTO t VALUES (1) #, (1), (2);                           ((SELECT 1))
          INSERT INTO t VALUES (CAST(1 AS INT)) #, (NULL), (NULL);        ((CAST(1 AS INT)))
          INSERT INTO t VALUES (CAST(1 AS INT) + 1), (CAST(1 AS INT)) #;  (random())
          WITH v AS (VALUES (1) # UNION ALL VALUES (2)) SELECT * FROM v;  (1)
          SELECT b FROM t WHERE b IN (VALUES (b) # UNION ALL VALUES (1)); (b)
          INSERT INTO t VALUES (N'a'), (N'b') #;                          (CURRENT_DATE)
          INSERT INTO t VALUES (1), (2), ((WITH c AS (SELECT 1) SELECT 1)) #; (1)
          SELECT CAST(1 AS TIME WITH TIME ZONE) FROM (VALUES (1), (2) #); (random())
          VALUES (1), (2) #;                                              (max(1))
          VALUES (1), (2) #;                                              (1 REGEXP 1)
          VALUES (1), ((1, 2) = (1, 2) IN (1)) #;                         (random())
          VALUES (1), (2) #;                                              (1 IN 't')
          VALUES (1), (2) #;                                              ((1, 2) IN ((1, 2)))
          VALUES (1), (2) #;                                              (((1, 2)) NOT IN ((1, 2)))
          SELECT view FROM (SELECT 1 AS view FROM (VALUES (1), (2) #));   (random())
          CREATE VIEW v AS VALUES (1) # UNION ALL VALUES (2);             (1)
          """)
  @Tag("slow")
  void rowsThatSqliteCompilesRecursivelyAreLimited(String sql, String rows) throws Exception {
    assertThat(analyze(sql, rows, ValuesDepth.TERMS_MAX - 2)).isOne();
    assertThatThrownBy(() -> analyze(sql, rows, 2 * ValuesDepth.TERMS_MAX))
        .cause()
        .isInstanceOfSatisfying(
            StatementException.class,
            refusal -> assertThat(refusal.error().sqlState()).isEqualTo("54001"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          INSERT INTO t VALUES (random()) #;                    (x'00'), (replace('a', 'b', char(10)))
          INSERT INTO t VALUES (1) #;                           (CURRENT_TIMESTAMP)
          INSERT INTO t VALUES (NULL), (NULL) #;                (N'a'), (max(1, 2))
          INSERT INTO t VALUES (1), (2) #;                      (1 LIKE 1 OR 1 GLOB 1 OR 1 IN (1, 2))
          INSERT INTO t VALUES (1), (2) #;                      (max(1, 2) IN (1) OR (1, 2) IN ())
          INSERT INTO t VALUES (NULL) #;                        (CAST(1 AS DOUBLE PRECISION))
          INSERT INTO t VALUES (CAST(1 AS INT)) #;              (CAST(1 AS INT))
          WITH v AS (VALUES (1), (2) #) SELECT * FROM v;        (random())
          INSERT INTO t VALUES (1) # UNION ALL VALUES (2);      (1)
          """)
  @Tag("slow")
  void otherRowsAreNot(String sql, String rows) throws Exception {
    assertThat(analyze(sql, rows, 2 * ValuesDepth.TERMS_MAX)).isOne();
  }

  @ParameterizedTest
  @ValueSource(strings = {"(DEFAULT)", "(DATE '2020-01-01')", "(CURRENT_TIMESTAMP(3))"})
  void aListThatIsTooLongToTranslateSaysSo(String row) {
    assertThatThrownBy(() -> analyze("INSERT INTO t VALUES (1) #", row, 9_000))
        .cause()
        .hasMessageContaining("translated only in statements of up to 32768 tokens");
  }

  private int analyze(String sql, String rows, int count) throws Exception {
    String text = sql.replace("#", (", " + rows).repeat(count));
    Path file = directory.resolve("db" + count);
    try (SqliteWriter writer = SqliteWriter.open(file)) {
      writer.execute("CREATE TABLE t (b)");
      try (StatementAnalyzer analyzer = StatementAnalyzer.open(file)) {
        var analysis = new FutureTask<>(() -> analyzer.analyze(text).statements().size());
        new Thread(null, analysis, "analysis", NODE_STACK_BYTES).start();
        return analysis.get();
      }
    }
  }
}
