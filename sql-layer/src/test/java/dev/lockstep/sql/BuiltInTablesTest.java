package dev.lockstep.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.StatementException;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** SQLite's built-in tables are recognised in the compiled program, and not by their names. */
final class BuiltInTablesTest {
  @TempDir Path directory;
  private SqliteWriter writer;
  private StatementAnalyzer analyzer;

  @BeforeEach
  void open() throws Exception {
    Path file = directory.resolve("data.db");
    writer = SqliteWriter.open(file);
    writer.execute("CREATE TABLE t(id INTEGER PRIMARY KEY, x TEXT)");
    writer.execute("CREATE TABLE Ärzte(name)");
    analyzer = StatementAnalyzer.open(file);
  }

  @AfterEach
  void close() throws Exception {
    analyzer.close();
    writer.close();
  }

  private String refusal(String sql) {
    StatementException refused =
        catchThrowableOfType(StatementException.class, () -> analyzer.analyze(sql));
    assertThat(refused).as(sql).isNotNull();
    return refused.error().sqlState();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT * FROM 'pragma_optimize'(65538)",
        "SELECT * FROM \"pragma_optimize\"(65538)",
        "SELECT * FROM [PRAGMA_Optimize] WHERE arg = 65538",
        "SELECT * FROM temp.'pragma_optimize'",
        "WITH a AS (SELECT * FROM main.'pragma_optimize') SELECT * FROM a",
        "INSERT INTO t(x) SELECT * FROM 'pragma_optimize'(-1)",
        "CREATE TABLE n AS SELECT * FROM 'pragma_optimize'",
        "CREATE VIEW n AS SELECT * FROM 'pragma_optimize'",
        "SELECT * FROM lockstep.nodes, 'pragma_optimize'(65538)"
      })
  void theTableThatWritesIsRefusedHoweverItsNameIsWritten(String sql) {
    assertThat(refusal(sql)).isEqualTo("0AL01");
  }

  @Test
  void noOtherTableOfSqliteTakesAnArgumentWithWhichItCouldWrite() throws Exception {
    Set<String> found = new TreeSet<>();
    try (Statement statement = writer.connection().createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT p.name FROM pragma_pragma_list AS p,"
                    + " pragma_table_xinfo('pragma_' || p.name) AS c WHERE c.name = 'arg'")) {
      while (rows.next()) {
        found.add(rows.getString(1));
      }
    }
    assertThat(found)
        .containsExactly(
            "foreign_key_check",
            "foreign_key_list",
            "index_info",
            "index_list",
            "index_xinfo",
            "integrity_check",
            "optimize",
            "quick_check",
            "table_info",
            "table_list",
            "table_xinfo");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE TABLE pragma_table_info(a)",
        "CREATE TABLE IF NOT EXISTS main.'Pragma_page_count'(a)",
        "CREATE VIRTUAL TABLE pragma_table_list USING fts5(a)",
        "CREATE VIEW pragma_table_list AS SELECT 1",
        "ALTER TABLE t RENAME TO pragma_table_list"
      })
  void nothingIsNamedLikeThem(String sql) {
    assertThat(refusal(sql)).isEqualTo("42501");
  }

  @Test
  void whatTellsOfTheNodeIsNotStoredWhereAnotherTableHasItsName() throws Exception {
    writer.execute("CREATE TABLE pragma_pragma_list(name)");
    writer.execute("CREATE TABLE pragma_page_count(page_count)");
    writer.execute("CREATE VIRTUAL TABLE pages USING dbstat");

    assertThat(refusal("INSERT INTO t(x) SELECT page_count FROM temp.pragma_page_count"))
        .isEqualTo("0AL01");
    assertThat(refusal("INSERT INTO t(x) SELECT pageno FROM pages")).isEqualTo("0AL01");
    assertThat(analyzer.analyze("INSERT INTO t(x) SELECT page_count FROM pragma_page_count"))
        .matches(Analysis::writes);
    assertThat(analyzer.analyze("SELECT pageno FROM pages").statements().get(0).ofTheNode())
        .isTrue();
  }

  @Test
  void namesAreAlikeInLettersFromAToZOnly() throws Exception {
    AnalyzedStatement grant =
        analyzer.analyze("GRANT SELECT ON Ärzte TO public").statements().get(0);

    assertThat(grant.sql()).contains("Ärzte");
    assertThat(refusal("GRANT SELECT ON ärzte TO public")).isEqualTo("42P01");
    assertThat(analyzer.required(analyzer.analyze("SELECT * FROM \"ÄRZTE\"").statements().get(0)))
        .isEqualTo(RequiredRights.toUse("Ärzte", Privilege.SELECT.bit()));
  }

  @Test
  void columnCountsDifferBetweenNodesOnlyBesideABrokenView() throws Exception {
    String store = "INSERT INTO t(x) SELECT ncol FROM pragma_table_list";
    writer.execute("CREATE VIEW whole AS SELECT * FROM t");
    assertThat(analyzer.analyze(store)).matches(Analysis::writes);

    writer.execute("CREATE VIEW broken AS SELECT * FROM gone");
    writer.execute("CREATE VIEW counts AS SELECT ncol FROM pragma_table_list");
    writer.execute("CREATE VIRTUAL TABLE f USING fts5(ncol, content=counts)");
    analyzer.schemaChanged(writer.schemaVersion());

    assertThat(refusal(store)).isEqualTo("0AL01");
    assertThat(refusal("INSERT INTO t(x) SELECT ncol FROM f")).isEqualTo("0AL01");
    assertThat(analyzer.analyze("PRAGMA table_list").statements().get(0).ofTheNode()).isTrue();
    assertThat(analyzer.analyze(store.replace("ncol", "name"))).matches(Analysis::writes);
  }
}
