package dev.lockstep.sql.bind.describe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.inference.Nullability;
import dev.lockstep.sql.pipeline.inference.StatementTypes;
import dev.lockstep.sql.pipeline.inference.StatementTypes.ResultColumn;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.stored.SqlMode;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What clients learn about a statement of the standard mode. This module has no Calcite. */
final class DescriptionsTest {
  private static final String SCHEMA =
      """
      CREATE TABLE t (id INTEGER PRIMARY KEY, n INTEGER NOT NULL, s VARCHAR(9), b BLOB, doc JSONB);
      CREATE VIEW v AS SELECT id, count(*) AS total, max(s) AS s FROM t GROUP BY id
      """;

  private static SqliteWriter writer;
  private static StatementAnalyzer analyzer;

  @BeforeAll
  static void open(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("data.db");
    writer = SqliteWriter.open(file);
    writer.offerAllFunctions();
    SqlMode.markStandard(writer.connection());
    analyzer = StatementAnalyzer.open(file);
    try (Statement statement = writer.connection().createStatement()) {
      for (AnalyzedStatement definition : analyzer.analyze(SCHEMA).statements()) {
        statement.execute(definition.sql());
      }
    }
    analyzer.schemaChanged(writer.schemaVersion());
  }

  @AfterAll
  static void close() throws SQLException {
    analyzer.close();
    writer.close();
  }

  private static StatementTypes describe(String sql) throws Exception {
    return analyzer.describe(sql, 0).types();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          SELECT n FROM t                                   ; INTEGER    ; NEVER
          SELECT n / 2 FROM t                               ; INTEGER    ; POSSIBLE
          SELECT x FROM (SELECT n % 2 AS x FROM t) q        ; INTEGER    ; POSSIBLE
          SELECT length(s) FROM t                           ; INTEGER    ; POSSIBLE
          SELECT coalesce(s, '') FROM t                     ; VARCHAR    ; NEVER
          SELECT CASE WHEN n > 0 THEN 1 END FROM t          ; INTEGER    ; POSSIBLE
          SELECT CASE n WHEN 0 THEN 1 END FROM t            ; INTEGER    ; POSSIBLE
          SELECT CASE n WHEN 0 THEN 1 ELSE n END FROM t     ; INTEGER    ; NEVER
          SELECT max(b) FROM t                              ; BLOB       ; POSSIBLE
          SELECT json_object('a', n) FROM t                 ; TEXT       ; POSSIBLE
          SELECT total FROM v                               ; BIGINT     ; NEVER
          SELECT s FROM v                                   ; TEXT       ; POSSIBLE
          SELECT total FROM t LEFT JOIN v ON false          ; BIGINT     ; POSSIBLE
          SELECT (SELECT n FROM t)                          ; INTEGER    ; POSSIBLE
          SELECT n FROM t UNION SELECT NULL                 ; INTEGER    ; POSSIBLE
          WITH c (x) AS (SELECT n FROM t) SELECT x FROM c   ; INTEGER    ; NEVER
          UPDATE t SET n = 1 RETURNING n                    ; INTEGER    ; NEVER
          """)
  void columnHasItsTypeAndNullability(String sql, String type, Nullability nullability)
      throws Exception {
    ResultColumn column = describe(sql).columns().get(0);

    assertThat(column.type().declaration()).isEqualTo(type);
    assertThat(column.nullability()).isEqualTo(nullability);
  }

  @Test
  void onlyTheKeyOfATableIsARowid() throws Exception {
    assertThat(describe("SELECT t.id, n, t.id + 0, v.id FROM t, v").columns())
        .extracting(ResultColumn::rowid)
        .containsExactly(true, false, false, false);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          INSERT INTO t (n) VALUES (?)                      ; INTEGER     ; NEVER
          UPDATE t SET s = ?                                ; VARCHAR(9)  ; POSSIBLE
          SELECT 1 FROM t WHERE (n, s) = (1, ?)             ; VARCHAR(9)  ; UNKNOWN
          SELECT 1 FROM t WHERE n IN (SELECT 1 LIMIT ?)     ; BIGINT      ; UNKNOWN
          SELECT coalesce(b, ?) FROM t                      ; BLOB        ; UNKNOWN
          SELECT doc ->> ? FROM t                           ; TEXT        ; UNKNOWN
          SELECT ? < now()                                  ; TIMESTAMPTZ ; UNKNOWN
          SELECT ? / 2.5                                    ; NUMERIC     ; UNKNOWN
          SELECT ?                                          ; ANY         ; UNKNOWN
          """)
  void parameterHasTheTypeOfItsContext(String sql, String type, Nullability nullability)
      throws Exception {
    StatementTypes.Parameter parameter = describe(sql).parameters().get(0);

    assertThat(parameter.type().declaration()).isEqualTo(type);
    assertThat(parameter.nullability()).isEqualTo(nullability);
  }
}
