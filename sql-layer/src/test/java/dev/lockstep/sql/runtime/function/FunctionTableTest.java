package dev.lockstep.sql.runtime.function;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.DeterminismTables;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.connection.Connections;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The table of functions in {@code docs/internals/DETERMINISM.md} against what the bundled SQLite
 * has and what the code does. A new SQLite that has another function, or one less, fails here.
 */
final class FunctionTableTest {
  private static final String LIST =
      "SELECT DISTINCT name || ' ' || narg FROM pragma_function_list";

  /** The functions that sqlite-jdbc registers declare UTF-16; all others declare UTF-8. */
  private static final String REPLACED =
      "SELECT DISTINCT name || ' ' || narg FROM pragma_function_list WHERE enc <> 'utf8'";

  @TempDir Path directory;
  private SqliteWriter writer;
  private StatementAnalyzer analyzer;

  @BeforeEach
  void open() throws Exception {
    Path file = directory.resolve("data.db");
    writer = SqliteWriter.open(file);
    writer.offerSequences();
    writer.offerValueFunctions();
    writer.execute("CREATE TABLE t(x)");
    writer.execute("CREATE VIRTUAL TABLE f5 USING fts5(x)");
    writer.execute("CREATE VIRTUAL TABLE f4 USING fts4(x)");
    analyzer = StatementAnalyzer.open(file);
  }

  @AfterEach
  void close() throws Exception {
    analyzer.close();
    writer.close();
  }

  /** A function with one number of arguments. */
  private record Row(String name, int arguments, String verdict) {
    String key() {
      return name + " " + arguments;
    }

    /** Returns a call of the function, on a full-text table if the function requires one. */
    String call() {
      int count = Math.max(0, arguments);
      if (name.equals("optimize")) {
        return "optimize(f4) FROM f4";
      }
      if (name.equals("bm25")) {
        return "bm25(f5) FROM f5";
      }
      return name + "(" + String.join(", ", java.util.Collections.nCopies(count, "1")) + ")";
    }
  }

  private static List<Row> table() throws Exception {
    List<Row> rows = new ArrayList<>();
    for (DeterminismTables.Function function : DeterminismTables.functions("function")) {
      rows.add(new Row(function.name(), function.arguments(), function.cells().get(1)));
    }
    return rows;
  }

  private static Set<String> query(Connection connection, String sql) throws SQLException {
    Set<String> values = new TreeSet<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }

  @Test
  void hasAllFunctionsOfTheBundledSqliteAndNoOther() throws Exception {
    Set<String> written = new TreeSet<>();
    for (Row row : table()) {
      written.add(row.key());
    }
    try (Connection plain = Connections.memory()) {
      assertThat(written).isEqualTo(query(plain, LIST));
    }
  }

  @Test
  void replacedOnesAreRegisteredAndNoOthers() throws Exception {
    Set<String> expected = new TreeSet<>();
    for (Row row : table()) {
      RefusedFunction refused = refused(row);
      if (row.verdict.equals("replaced")
          || (refused != null && refused.scope() == RefusedFunction.Scope.UNSAFE)) {
        expected.add(row.key());
      }
    }
    for (DeterminismTables.Function own : DeterminismTables.functions("function of Lockstep")) {
      expected.add(own.key());
    }
    try (SqliteReader reader = SqliteReader.open(directory.resolve("data.db"))) {
      // Readers also have the families, which a writer lacks before their format.
      assertThat(query(reader.connection(), REPLACED))
          .filteredOn(key -> !FunctionFamilies.NAMES.contains(key.substring(0, key.indexOf(' '))))
          .hasSameElementsAs(expected);
    }

    // The writer keeps SQLite's own changes() and last_insert_rowid(), and replaces the functions
    // that differ between nodes by ones that fail.
    expected.removeAll(Set.of("changes 0", "last_insert_rowid 0"));
    for (Row row : table()) {
      RefusedFunction refused = refused(row);
      if (refused != null && refused.scope() == RefusedFunction.Scope.OF_THE_NODE) {
        expected.add(row.key());
      }
    }
    assertThat(query(writer.connection(), REPLACED)).isEqualTo(expected);
  }

  @Test
  void verdictsAreWhatTheAnalysisSays() throws Exception {
    TreeMap<String, Integer> counts = new TreeMap<>();
    for (Row row : table()) {
      counts.merge(row.verdict, 1, Integer::sum);
      switch (row.verdict) {
        case "refused" -> {
          assertThat(isRefused("SELECT " + row.call())).as(row.key()).isTrue();
          assertThat(isRefused("INSERT INTO t SELECT " + row.call())).as(row.key()).isTrue();
        }
        case "refused in writes" -> {
          assertThat(isRefused("SELECT " + row.call())).as(row.key()).isFalse();
          assertThat(isRefused("INSERT INTO t SELECT " + row.call())).as(row.key()).isTrue();
        }
        case "replaced", "deterministic" -> {
          assertThat(refused(row)).as(row.key()).isNull();
          assertThat(isRefused("SELECT " + row.call())).as(row.key()).isFalse();
          assertThat(isRefused("INSERT INTO t SELECT " + row.call())).as(row.key()).isFalse();
        }
        default -> throw new AssertionError(row.toString());
      }
    }
    System.out.println("functions of SQLite: " + counts);
  }

  @Test
  void unsafeOnesFailWhereTheAnalysisDoesNotSeeThem() throws Exception {
    writer.execute("INSERT INTO t VALUES (4294967296)");
    for (RefusedFunction function : RefusedFunction.values()) {
      boolean unsafe = function.scope() == RefusedFunction.Scope.UNSAFE;
      if (unsafe || function.scope() == RefusedFunction.Scope.OF_THE_NODE) {
        String arguments = function.argumentCounts().get(0) == 1 ? "x" : "'abc', x";
        String check = " CHECK (" + function.sqlName() + "(" + arguments + ") > 0)";
        String table = "CREATE TABLE checked_" + function.sqlName() + "(x" + check + ")";
        writer.execute(table);
        String insert = "INSERT INTO checked_" + function.sqlName() + " VALUES (4294967296)";
        assertThat(failure(() -> writer.execute(insert)))
            .as(function.sqlName())
            .endsWith("(" + function.message() + ")");
        assertThat(failure(() -> writer.execute("ALTER TABLE t ADD COLUMN y" + check)))
            .as(function.sqlName())
            .startsWith("[SQLITE_ERROR]");
      }
    }
  }

  @Test
  void whatTellsOfTheNodeIsReadButNotWritten() throws Exception {
    writer.execute("CREATE VIEW v AS SELECT page_count FROM pragma_page_count");
    writer.execute("CREATE TABLE log(x)");
    writer.execute(
        "CREATE TRIGGER tr AFTER DELETE ON t BEGIN"
            + " INSERT INTO log SELECT rowid FROM f5 WHERE f5 MATCH 'a' ORDER BY rank; END");
    for (String query :
        List.of(
            "SELECT rootpage FROM sqlite_schema",
            "SELECT * FROM sqlite_master",
            "SELECT page_count FROM v",
            "SELECT pageno FROM dbstat",
            "SELECT (SELECT max(rootpage) FROM sqlite_schema WHERE name = x) FROM t",
            "SELECT sqlite_compileoption_get(1)")) {
      assertThat(analyzer.analyze(query).statements().get(0).ofTheNode()).as(query).isTrue();
      assertThat(isRefused("CREATE TABLE n AS " + query)).as(query).isTrue();
    }
    for (String query :
        List.of(
            "SELECT name, sql FROM sqlite_schema",
            "SELECT name FROM pragma_table_info('t')",
            "SELECT value FROM json_each('[1]')",
            "SELECT x FROM f5 WHERE f5 MATCH 'a'")) {
      assertThat(analyzer.analyze(query).statements().get(0).ofTheNode()).as(query).isFalse();
      assertThat(isRefused("CREATE TABLE n AS " + query)).as(query).isFalse();
    }
    assertThat(isRefused("INSERT INTO t SELECT rootpage FROM sqlite_schema")).isTrue();
    assertThat(isRefused("UPDATE t SET x = (SELECT max(page_count) FROM v)")).isTrue();
    assertThat(isRefused("INSERT INTO t SELECT rank FROM f5 WHERE f5 MATCH 'a'")).isTrue();
    assertThat(isRefused("DELETE FROM t")).isTrue();
    assertThat(analyzer.analyze("EXPLAIN SELECT 1").statements().get(0).ofTheNode()).isTrue();
    assertThat(analyzer.analyze("PRAGMA page_count").statements().get(0).ofTheNode()).isTrue();
    assertThat(analyzer.analyze("PRAGMA table_info(t)").statements().get(0).ofTheNode()).isFalse();
  }

  @Test
  void hasAllModules() throws Exception {
    try (Connection plain = Connections.memory();
        Statement statement = plain.createStatement()) {
      // SQLite lists some modules only after their first use.
      for (String table : List.of("json_each", "json_tree", "jsonb_each", "jsonb_tree")) {
        statement.execute("SELECT 1 FROM " + table + "('[]')");
      }
      Set<String> modules = query(plain, "SELECT name FROM pragma_module_list");
      modules.removeIf(name -> name.startsWith("pragma_"));
      Set<String> written = new TreeSet<>();
      for (List<String> cells : DeterminismTables.rows("module")) {
        written.add(cells.get(0));
      }
      assertThat(written).isEqualTo(modules);
    }
  }

  private static RefusedFunction refused(Row row) {
    for (RefusedFunction function : RefusedFunction.values()) {
      if (function.sqlName().equals(row.name)
          && function.argumentCounts().contains(row.arguments)) {
        return function;
      }
    }
    return null;
  }

  private boolean isRefused(String sql) throws SQLException {
    try {
      analyzer.analyze(sql);
      return false;
    } catch (StatementException e) {
      String state = e.error().sqlState();
      return state.equals(Refusal.UNSUPPORTED) || state.equals(Refusal.NOT_ALLOWED);
    }
  }

  private interface Action {
    void run() throws SQLException;
  }

  private static String failure(Action action) {
    try {
      action.run();
      return "no failure";
    } catch (SQLException e) {
      return e.getMessage();
    }
  }

  @Test
  void onlyListedThingsArePlain() throws Exception {
    writer.execute("CREATE VIEW v AS SELECT cid, name FROM pragma_table_info('t')");
    writer.execute("CREATE VIRTUAL TABLE outside USING fts5(name, content=v, content_rowid=cid)");
    analyzer.close();
    analyzer = StatementAnalyzer.open(directory.resolve("data.db"));
    for (String sql :
        List.of(
            "INSERT INTO t VALUES (random() || upper(date('now')) || ('{}' ->> 'a'))",
            "INSERT INTO f5 SELECT value FROM json_each('[1]')",
            "SELECT snippet(f4) FROM f4 WHERE x MATCH 'a'",
            "ALTER TABLE t RENAME TO u",
            "CREATE TABLE u (x UNIQUE)",
            "TRUNCATE TABLE t")) {
      assertThat(analyzer.analyze(sql).statements()).as(sql).allMatch(AnalyzedStatement::plain);
    }
    for (String sql :
        List.of(
            "INSERT INTO f5 VALUES (fts5_locale('en', 'a'))",
            "INSERT INTO t SELECT root FROM f4_segdir",
            "INSERT INTO t SELECT name FROM outside",
            "CREATE TABLE u AS SELECT name FROM pragma_table_info('t')",
            "PRAGMA table_info(t)")) {
      assertThat(analyzer.analyze(sql).statements()).as(sql).noneMatch(AnalyzedStatement::plain);
    }
  }
}
