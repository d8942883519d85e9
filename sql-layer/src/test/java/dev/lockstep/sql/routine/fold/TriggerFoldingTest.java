package dev.lockstep.sql.routine.fold;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.facts.bytecode.StatementCost;
import dev.lockstep.sql.facts.rows.RowAccesses;
import dev.lockstep.sql.facts.rows.Schema;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.runtime.stored.SqlMode;
import java.nio.file.Path;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Common triggers must not make writes dearer. Their values are tested in {@code tests/jdbc}. */
final class TriggerFoldingTest {
  private static final String SCHEMA =
      """
      CREATE TABLE rate (id int PRIMARY KEY, factor int);
      CREATE TABLE item (id serial PRIMARY KEY, rate int, n int, updated_at timestamptz,
        parent int REFERENCES item ON DELETE SET NULL ON UPDATE CASCADE);
      CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
      CREATE TRIGGER t BEFORE INSERT OR UPDATE ON item FOR EACH ROW EXECUTE FUNCTION f()
      """;

  private SqliteWriter writer;
  private StatementAnalyzer analyzer;

  @BeforeEach
  void open(@TempDir Path directory) throws Exception {
    writer = SqliteWriter.open(directory.resolve("data.db"));
    writer.offerAllFunctions();
    SqlMode.markStandard(writer.connection());
    analyzer = StatementAnalyzer.open(directory.resolve("data.db"));
    define(SCHEMA);
  }

  @AfterEach
  void close() throws Exception {
    analyzer.close();
    writer.close();
  }

  @Test
  void writesOfOneRowNeedNoDryRunAndKeepTheirDrawnKeys() throws Exception {
    for (String body :
        List.of(
            "NEW.updated_at = now(); RETURN NEW",
            "IF NEW IS DISTINCT FROM OLD THEN NEW.updated_at = now(); END IF; RETURN NEW",
            "r := NEW; r.updated_at = now(); RETURN r",
            "ASSERT NEW.n > 0; RETURN NEW",
            "SELECT factor INTO NEW.n FROM rate WHERE id = NEW.rate; RETURN NEW")) {
      define(
          "CREATE OR REPLACE FUNCTION f() RETURNS trigger LANGUAGE plpgsql"
              + " AS 'DECLARE r record; BEGIN %s; END'".formatted(body));
      AnalyzedStatement update =
          analyze("UPDATE item SET rate = ?, updated_at = ?, parent = ? WHERE id = ?");
      assertThat(update.cost().loops()).as(update.sql()).isEqualTo(StatementCost.Loops.NONE);
      assertThat(analyze("DELETE FROM item WHERE id = ?").plain()).isTrue();

      // The comparison of whole rows reads the key, which an INSERT has yet to generate.
      if (!body.contains("DISTINCT")) {
        AnalyzedStatement insert = analyze("INSERT INTO item (rate, n) VALUES (?, ?)");
        assertThat(insert.cost().loops()).as(insert.sql()).isEqualTo(StatementCost.Loops.NONE);
        assertThat(RowAccesses.of(insert.sql(), new Schema(writer.connection())).keyedInsert())
            .isNotNull();
      }
    }
  }

  @Test
  void unrelatedDefinitionLeavesTheDerivedTriggersAlone() throws Exception {
    assertThat(analyzer.analyze("ALTER TABLE rate ADD label text").statements())
        .noneMatch(statement -> statement.sql().contains(InternalTables.DERIVED_PREFIX));
  }

  private AnalyzedStatement analyze(String sql) throws Exception {
    return analyzer.analyze(sql).statements().get(0);
  }

  private void define(String script) throws Exception {
    for (AnalyzedStatement each : analyzer.analyze(script).statements()) {
      try (Statement statement = writer.connection().createStatement()) {
        statement.execute(each.sql());
      }
    }
    analyzer.schemaChanged(writer.schemaVersion());
  }
}
