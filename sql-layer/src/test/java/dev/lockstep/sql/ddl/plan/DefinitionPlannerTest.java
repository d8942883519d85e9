package dev.lockstep.sql.ddl.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.stored.SqlMode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the standard mode, each clause of a definition is implemented or refused by name. */
final class DefinitionPlannerTest {
  private static SqliteWriter writer;
  private static StatementAnalyzer analyzer;

  @BeforeAll
  static void open(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("data.db");
    writer = SqliteWriter.open(file);
    SqlMode.markStandard(writer.connection());
    writer.execute("CREATE TABLE p (a INTEGER PRIMARY KEY, b, UNIQUE (a, b))");
    writer.execute("CREATE TABLE t (a, b)");
    writer.execute("CREATE VIEW v AS SELECT a AS t FROM p");
    writer.execute("CREATE TRIGGER no_insert AFTER UPDATE ON t BEGIN SELECT 1; END");
    writer.execute("CREATE TRIGGER added AFTER INSERT ON p BEGIN SELECT 1; END");
    analyzer = StatementAnalyzer.open(file);
  }

  @AfterAll
  static void close() throws Exception {
    analyzer.close();
    writer.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          CREATE TABLE n (a DEFAULT upper('x') NOT NULL)              | ('x')) NOT NULL
          CREATE TABLE n (a INT(11)NOT NULL AUTO_INCREMENT PRIMARY KEY) | PRIMARY KEY AUTOINCREMENT
          CREATE TABLE n (a INT IDENTITY(5, 1) PRIMARY KEY)           | SELECT 'n', 4
          CREATE TABLE n (a SERIAL PRIMARY KEY ON CONFLICT IGNORE)    | IGNORE AUTOINCREMENT
          ALTER TABLE ONLY t ADD c TIMESTAMP(3) WITH TIME ZONE        | c TIMESTAMPTZ(3)
          ALTER TABLE t ADD FOREIGN KEY (a) REFERENCES p MATCH FULL   | p MATCH full)
          ALTER TABLE IF EXISTS missing ADD a INT                     | DROP INDEX IF EXISTS
          DROP TABLE t CASCADE                                        | DROP TABLE t
          """)
  void clauseIsImplemented(String sql, String emitted) throws Exception {
    assertThat(analyzer.analyze(sql).statements())
        .extracting(AnalyzedStatement::sql)
        .anyMatch(each -> each.contains(emitted));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          CREATE TABLE n (a INT) INHERITS (t)                                 | INHERITS
          CREATE TABLE n (a INT) PARTITION BY RANGE (a)                       | PARTITION BY
          CREATE TABLE n (a INT GENERATED ALWAYS AS IDENTITY (RESTART 2))     | RESTART
          CREATE TABLE n (a INT, NOT NULL a)                                  | NOT NULL
          CREATE TABLE n (a INT REFERENCES p ON DELETE SET NULL (a))          | after SET NULL
          CREATE TEMP SEQUENCE s                                              | temporary
          CREATE OR REPLACE VIEW IF NOT EXISTS v AS SELECT 1                  | OR REPLACE
          CREATE TRIGGER r AFTER DELETE ON p BEGIN TRUNCATE t; END            | TRUNCATE
          ALTER TABLE t ADD UNIQUE (a) ON CONFLICT IGNORE                     | ON CONFLICT
          ALTER TABLE t ADD FOREIGN KEY (a, b) REFERENCES p (a, b) MATCH FULL | MATCH full
          ALTER TABLE t ALTER a TYPE TEXT COLLATE NOCASE                      | COLLATE
          ALTER TABLE t ALTER a TYPE INT USING (SELECT 1)                     | subquery
          """)
  void clauseIsRefusedByName(String sql, String name) {
    assertThatThrownBy(() -> analyzer.analyze(sql))
        .hasMessageContainingAll(name, "[" + Refusal.UNSUPPORTED + "]");
  }

  @Test
  void catalogIsNotMisledByNames() throws Exception {
    Catalog catalog = SchemaReader.catalogOf(writer.connection());
    assertThat(catalog.dependent("t")).isNull();
    assertThat(catalog.dependent("P")).isEqualTo("v");
    assertThat(catalog.hasInsertTrigger("t")).isFalse();
    assertThat(catalog.hasInsertTrigger("p")).isTrue();
  }

  @Test
  void clausesWithoutEffectGetAWarning() throws Exception {
    assertThat(warnings("CREATE TABLE n (a, b, FOREIGN KEY (a, b) REFERENCES p MATCH FULL)"))
        .singleElement()
        .asString()
        .startsWith("MATCH FULL is ignored");
    assertThat(warnings("CREATE TABLE n (a UNIQUE DEFERRABLE)"))
        .singleElement()
        .asString()
        .contains("checked at once");
    assertThat(warnings("ALTER TABLE t ALTER a TYPE TIMESTAMP(3) WITH TIME ZONE"))
        .singleElement()
        .asString()
        .endsWith("write TIMESTAMPTZ(3)");
    assertThat(warnings("ALTER TABLE t ALTER a TYPE TIMESTAMP(6) WITH TIME ZONE")).isEmpty();
    assertThat(warnings("CREATE TABLE n (a REFERENCES p MATCH FULL DEFERRABLE)")).isEmpty();
  }

  @Test
  void conditionsDoNotHideAnUnknownSchema() {
    assertThatThrownBy(() -> analyzer.analyze("ALTER TABLE archive.t ADD IF NOT EXISTS a INT"))
        .hasMessageContaining("there is no schema archive");
  }

  private static List<String> warnings(String sql) throws Exception {
    return analyzer.analyze(sql).statements().stream()
        .flatMap(each -> each.mode().warnings().stream())
        .toList();
  }
}
