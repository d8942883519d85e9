package dev.lockstep.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Full-text tables with external content, after their content table was rebuilt or dropped. */
final class RebuiltContentTest {
  @TempDir Path directory;
  private SqliteWriter writer;
  private StatementAnalyzer analyzer;

  @BeforeEach
  void open() throws Exception {
    Path file = directory.resolve("data.db");
    writer = SqliteWriter.open(file);
    for (String definition :
        List.of(
            "CREATE TABLE item(id INTEGER PRIMARY KEY, name TEXT)",
            "CREATE TABLE doc(id INTEGER PRIMARY KEY, body TEXT)",
            "CREATE VIRTUAL TABLE ft USING fts4(content='doc')",
            "CREATE VIEW texts AS SELECT id, name FROM item",
            "CREATE VIRTUAL TABLE of_view USING fts4(content='texts')",
            "CREATE TABLE gone(body TEXT)",
            "CREATE VIRTUAL TABLE lost USING fts4(content='gone')",
            "DROP TABLE gone",
            // Rebuild the table as migrations do. In the schema it now follows the table that needs
            // it.
            "CREATE TABLE doc2(id INTEGER PRIMARY KEY, body TEXT, more TEXT)",
            "DROP TABLE doc",
            "ALTER TABLE doc2 RENAME TO doc")) {
      writer.execute(definition);
    }
    analyzer = StatementAnalyzer.open(file);
  }

  @AfterEach
  void close() throws Exception {
    analyzer.close();
    writer.close();
  }

  private RequiredRights rights(String sql) throws Exception {
    return analyzer.required(analyzer.analyze(sql).statements().get(0));
  }

  @Test
  void rightsToOtherTablesAreKnown() throws Exception {
    assertThat(rights("SELECT id FROM item")).isEqualTo(RequiredRights.toUse("item", 1));
    assertThat(rights("SELECT * FROM ft")).isEqualTo(RequiredRights.toUse("ft", 1));
    assertThat(rights("SELECT * FROM of_view")).isEqualTo(RequiredRights.toUse("of_view", 1));
  }

  @Test
  void systemTablesAndTextsWithDefinitionsAreAnalysed() throws Exception {
    assertThat(analyzer.analyze("SELECT * FROM lockstep.nodes").statements().get(0).systemRead())
        .isNotNull();
    assertThat(
            analyzer
                .analyze(
                    "CREATE TABLE a(b); INSERT INTO a SELECT body FROM ft; INSERT INTO a SELECT"
                        + " name FROM of_view; DROP TABLE a; CREATE INDEX i ON item(name)")
                .statements())
        .hasSize(5);
  }
}
