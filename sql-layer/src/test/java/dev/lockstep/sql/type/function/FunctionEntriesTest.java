package dev.lockstep.sql.type.function;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.function.SqlFunction.Kind;
import dev.lockstep.sql.type.function.SqlFunction.Portability;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the table says about each function is true. */
final class FunctionEntriesTest {
  private static final String COLUMNS = FunctionTable.EXAMPLE_COLUMNS;

  /** The examples of these sections need a session or a full-text table. */
  private static final Set<String> NOT_RUN = Set.of("Sessions and triggers", "Full-text search");

  private record Example(SqlFunction function, String sql) {
    String in(String script) {
      return script.replace("@", sql);
    }
  }

  /** The examples that convert by the session's zone, and so suit no index. */
  private static final Set<String> IN_SESSION_ZONE =
      Set.of(
          "to_timestamp(qty) < seen",
          "to_timestamp('2021 13', 'YYYY HH24') < seen",
          "date_trunc('day', seen, 'Europe/Berlin')");

  @TempDir static Path directory;
  private static ExampleDatabase database;
  private final SoftAssertions softly = new SoftAssertions();

  @BeforeAll
  static void open() throws Exception {
    database = new ExampleDatabase(directory);
  }

  @AfterAll
  static void close() throws SQLException {
    database.close();
  }

  @AfterEach
  void assertAll() {
    softly.assertAll();
  }

  @Test
  void everyFunctionOfANodeHasAnEntryThatTakesItsArguments() throws SQLException {
    try (Statement statement = database.writer.connection().createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT name, narg, type <> 's' FROM pragma_function_list WHERE name NOT GLOB"
                    + " 'sqlite_lockstep_*'")) {
      while (row.next()) {
        SqlFunction entry = FunctionTable.find(row.getString(1));
        int count = row.getInt(2);
        softly
            .assertThat(
                entry != null
                    && (count < 0 || entry.takes(count))
                    && (entry.name().matches("min|max")
                        || row.getBoolean(3) == (entry.kind() != Kind.SCALAR)))
            .as(row.getString(1) + "/" + count)
            .isTrue();
      }
    }
  }

  @Test
  void theTreeKnowsTheSameAggregates() throws Exception {
    for (String name : names(database.writer.connection(), "true")) {
      Expression call = parse(SqlNames.quoted(name) + "(1)");
      softly
          .assertThat(call.isAggregateCall())
          .as(name)
          .isEqualTo(FunctionTable.isAggregateCall(call));
    }
  }

  @Test
  void everyTemplateIsOneOperand() throws StatementException {
    for (Example example : examples(function -> true)) {
      for (int count = 0; count <= 4; count++) {
        for (boolean isVolatile : List.of(false, true)) {
          if (example.function().hasTemplate(count)) {
            String template =
                example
                    .function()
                    .templateFor(Collections.nCopies(count, new Argument(isVolatile, "0", true)));
            softly
                .assertThat(parse(template).form())
                .as(template)
                .isIn(
                    Form.CALL,
                    Form.CAST,
                    Form.GROUP,
                    Form.NOW,
                    Form.SEARCHED_CASE,
                    Form.SIMPLE_CASE);
          }
        }
      }
    }
  }

  @Test
  void replicasKnowEveryExampleAsPlain() throws Exception {
    for (Example example : examples(function -> true)) {
      String write = example.in("INSERT INTO result SELECT @ FROM item");
      softly
          .assertThat(database.analyzer.analyze(write).statements().get(0).plain())
          .as(write)
          .isTrue();
    }
  }

  @Test
  void everyExampleWorksInViewsAndTriggers() throws SQLException {
    for (Example example : examples(function -> true)) {
      assertSameAsQuery(example, "CREATE VIEW v AS SELECT @ AS c FROM item; SELECT c FROM v");
      assertSameAsQuery(
          example,
          "CREATE TRIGGER t AFTER UPDATE ON item BEGIN INSERT INTO result SELECT @ FROM item; END;"
              + " UPDATE item SET id = id; SELECT * FROM result");
    }
  }

  @Test
  void everyScalarWorksInChangesAndDefaults() throws SQLException {
    for (Example example : examples(function -> function.kind() == Kind.SCALAR)) {
      assertSameAsQuery(
          example, "UPDATE item SET paid = paid AND (@) NOTNULL WHERE (@) NOTNULL RETURNING @");
      assertSameAsQuery(
          example,
          "CREATE TABLE u (c BLOB DEFAULT ("
              + withValues(example.sql())
              + ")); INSERT INTO u DEFAULT VALUES RETURNING c");
    }
  }

  @Test
  void everyIndexableFunctionWorksInGeneratedColumns() throws SQLException {
    for (Example example : indexableExamples()) {
      assertSameAsQuery(
          example,
          "CREATE TABLE u ("
              + COLUMNS
              + ", c BLOB GENERATED ALWAYS AS (@) STORED); INSERT INTO u SELECT * FROM item"
              + " RETURNING c");
    }
  }

  @Test
  void anIndexServesTheQueryWithItsExpression() throws SQLException {
    for (Example example : indexableExamples()) {
      if (!withValues(example.sql()).equals(example.sql())) {
        // An index holds the length of an interval, which only comparisons use.
        String test = example.sql().startsWith("age(") ? "= INTERVAL '1 day'" : "IS NULL";
        softly
            .assertThat(
                database.answer(
                    example.in(
                        "CREATE INDEX i ON item ((@)); EXPLAIN QUERY PLAN SELECT id FROM item WHERE"
                            + " (@) "
                            + test)))
            .as(example.sql())
            .startsWith("SEARCH");
      }
    }
  }

  @Test
  void noIndexDependsOnTheZoneOfTheSession() throws SQLException {
    for (String example : IN_SESSION_ZONE) {
      softly
          .assertThat(database.answer("CREATE INDEX i ON item ((" + example + "))"))
          .startsWith("42P17");
    }
  }

  @Test
  void portableFunctionsNeedOnlySqliteAndAllWorkInChecks() throws Exception {
    Set<String> builtIn;
    try (Connection plain = DriverManager.getConnection("jdbc:sqlite::memory:")) {
      builtIn = names(plain, "builtin");
    }
    for (Example example :
        examples(function -> function.portability() != Portability.FOR_SOME_ARGUMENTS)) {
      String view =
          database
              .analyzer
              .analyze(example.in("CREATE VIEW v AS SELECT @ AS c FROM item"))
              .statements()
              .get(0)
              .sql();
      Expression stored =
          parse(
              view.substring(
                  view.indexOf("SELECT") + "SELECT".length(), view.lastIndexOf(" AS c")));
      boolean isPortable =
          !stored.contains(part -> part.form() == Form.CALL && !builtIn.contains(part.name()));
      softly
          .assertThat(isPortable)
          .as(view)
          .isEqualTo(example.function().portability() == Portability.PORTABLE);
      if (example.function().isIndexable()) {
        assertSameAsQuery(
            example,
            "CREATE TABLE u ("
                + COLUMNS
                + ", CHECK ((@) NOTNULL)); INSERT INTO u SELECT * FROM item RETURNING @");
      }
    }
  }

  private void assertSameAsQuery(Example example, String script) throws SQLException {
    softly
        .assertThat(database.answer(example.in(script)))
        .as(example.in(script))
        .isEqualTo(database.answer(example.in("SELECT @ FROM item")))
        .doesNotMatch("\\d\\w{4} .*");
  }

  private static List<Example> indexableExamples() {
    return examples(SqlFunction::isIndexable).stream()
        .filter(example -> !IN_SESSION_ZONE.contains(example.sql()))
        .toList();
  }

  private static List<Example> examples(Predicate<SqlFunction> test) {
    return FunctionTable.SECTIONS.stream()
        .filter(section -> !NOT_RUN.contains(section.title()))
        .flatMap(section -> section.functions().stream())
        .filter(test)
        .flatMap(function -> function.examples().stream().map(sql -> new Example(function, sql)))
        .toList();
  }

  /** Replaces the columns of an example by their values. */
  private static String withValues(String example) {
    String sql = example;
    String[] columns = COLUMNS.split(", ", -1);
    for (int i = 0; i < columns.length; i++) {
      String name = columns[i].substring(0, columns[i].indexOf(' '));
      sql = sql.replaceAll("(?<!')\\b" + name + "\\b", ExampleDatabase.ROW.get(i));
    }
    return sql;
  }

  private static Expression parse(String sql) throws StatementException {
    return new SqlParser(sql, Dialect.SQLITE).parseExpression();
  }

  private static Set<String> names(Connection connection, String condition) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT group_concat(DISTINCT name) FROM pragma_function_list WHERE "
                    + condition)) {
      return Set.of(row.getString(1).split(",", -1));
    }
  }
}
