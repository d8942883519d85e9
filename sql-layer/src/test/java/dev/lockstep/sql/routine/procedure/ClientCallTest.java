package dev.lockstep.sql.routine.procedure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.facts.bytecode.StatementCost;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.Actor;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.ColumnInfo;
import dev.lockstep.sql.pipeline.statement.Explanation;
import dev.lockstep.sql.pipeline.statement.Need;
import dev.lockstep.sql.runtime.access.Securable;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.stored.SqlMode;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the analysis of a call says. The scripts {@code routine-*.sql} compare what it computes. */
final class ClientCallTest {
  private static final String SCHEMA =
      """
      CREATE TABLE account (id INT PRIMARY KEY, balance NUMERIC(10,2));
      CREATE TABLE audit (day DATE);
      CREATE TABLE label (id INT PRIMARY KEY, body VARCHAR(100));
      CREATE TABLE page (id INT PRIMARY KEY, body TEXT);
      CREATE VIRTUAL TABLE document USING fts5(body);
      CREATE PROCEDURE note(d date) SECURITY DEFINER LANGUAGE sql AS 'INSERT INTO audit VALUES (d)';
      CREATE PROCEDURE pay(who int, due date, OUT rest numeric) LANGUAGE plpgsql AS $$ BEGIN
        UPDATE account SET balance = balance - 1 WHERE id = who RETURNING balance INTO rest;
        IF rest < 0 THEN CALL note(due); END IF;
      END $$;
      CREATE FUNCTION trusted_funds(top int) RETURNS numeric SECURITY DEFINER
        RETURN (SELECT sum(balance) FROM account WHERE id < top);
      CREATE FUNCTION funds(top int) RETURNS numeric
        RETURN (SELECT sum(balance) FROM account WHERE id < top)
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

  private static AnalyzedStatement analyze(String sql) throws Exception {
    return analyzer.analyze(sql).statements().get(0);
  }

  @Test
  void parametersKeepTheirNumbersAndGetTheirDeclaredTypes() throws Exception {
    String sql = "CALL pay(due => ?, rest => NULL, who => funds(?)::int)";

    assertThat(analyzer.describe(sql, 0).types().parameters())
        .extracting(parameter -> parameter.type().declaration())
        .containsExactly("DATE", "INTEGER");
    assertThat(analyze(sql).columns()).containsExactly(new ColumnInfo("rest", "", "NUMERIC"));
  }

  @ParameterizedTest
  @CsvSource({
    "SELECT funds(?), funds",
    "SELECT funds(:top) AS n, n",
    "SELECT * FROM funds($1) result, result"
  })
  void loneFunctionIsAProgramThatOnlyReads(String sql, String label) throws Exception {
    AnalyzedStatement call = analyze(sql);

    assertThat(call.program()).isNotNull();
    assertThat(call.writes()).isFalse();
    assertThat(call.parameterCount()).isEqualTo(1);
    assertThat(call.columns()).extracting(ColumnInfo::label).containsExactly(label);
  }

  private List<String> objectsOfCaller(AnalyzedStatement statement) throws Exception {
    return analyzer.required(statement).demands().stream()
        .filter(demand -> demand.actor().equals(Actor.CALLER))
        .map(demand -> ((Need.OnObject) demand.need()).id())
        .filter(id -> !id.equals(Securable.PUBLIC_SCHEMA))
        .toList();
  }

  @Test
  void callerNeedsNoRightsInsideSecurityDefiner() throws Exception {
    assertThat(objectsOfCaller(analyze("CALL pay(?, ?, ?)")))
        .containsOnly("account", "lockstep_routine_note");
  }

  @Test
  void statementsWithTheSameTranslationKeepTheirOwnRights() throws Exception {
    AnalyzedStatement invoker = analyze("SELECT funds(1) AS n FROM label");
    AnalyzedStatement definer = analyze("SELECT trusted_funds(1) AS n FROM label");

    assertThat(definer.sql()).isEqualTo(invoker.sql());
    assertThat(objectsOfCaller(invoker)).containsOnly("label", "account");
    assertThat(objectsOfCaller(definer)).containsOnly("label", "lockstep_routine_trusted_funds");
    assertThat(analyzer.requiredIfKnown(definer)).isEqualTo(analyzer.required(definer));
  }

  @ParameterizedTest
  @CsvSource({
    "LOOP UPDATE page SET body = body || 'a' WHERE id = 1, OVER_ROWS",
    "WHILE true LOOP UPDATE page SET body = body || 'a' WHERE id = 1, OVER_ROWS",
    "LOOP UPDATE account SET balance = NULL WHERE id = 1, NONE",
    "FOR i IN 1..3 LOOP UPDATE page SET body = body || 'a' WHERE id = i, NONE"
  })
  void loopThatMayCopyLargeValuesForEverNeedsDryRun(String loop, StatementCost.Loops expected)
      throws Exception {
    assertThat(analyze("DO $$ BEGIN " + loop + "; END LOOP; END $$").cost().loops())
        .isEqualTo(expected);
  }

  @Test
  void rowsOfBoundedColumnsAreNoLargeValues() throws Exception {
    String block = "DO $$ BEGIN PERFORM body FROM %s WHERE id = 1; END $$";

    assertThat(analyze(block.formatted("label")).cost().largeValues()).isZero();
    assertThat(analyze(block.formatted("page")).cost().largeValues()).isPositive();
  }

  @Test
  void explanationCoversAllBranches() throws Exception {
    Explanation explanation = analyze("EXPLAIN LOCKSTEP CALL pay(?, ?, NULL)").explanation();

    assertThat(explanation.writes()).containsExactly("account", "audit");
    assertThat(explanation.cost()).startsWith("bounded by fuel");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CALL pay(?1, ?1, NULL)          | 0AL01
          CALL pay(?0, NULL, NULL)        | 42601
          CALL pay(?99999999999, ?, NULL) | 42601
          CALL pay(?40000, ?, NULL)       | 42601
          CALL pay(who => 1, NULL, NULL)  | 42601
          CALL pay(1, NULL, who => 1)     | 42883
          CALL pay(1, NULL, NULL) + 1     | 42601
          CALL pay(1, due => ,            | 42601
          CALL pay(nobody, NULL, NULL)    | 42703
          SELECT other FROM funds(1)      | 42703
          """)
  void wrongCallIsRefused(String sql, String state) {
    assertThatThrownBy(() -> analyze(sql)).hasMessageEndingWith("[" + state + "]");
  }

  @Test
  void refusalAtCreationNamesRoutineAndLine() {
    assertThatThrownBy(() ->
            analyze("CREATE PROCEDURE p() LANGUAGE plpgsql AS 'BEGIN\nDELETE FROM document; END'"))
        .hasMessageContainingAll("virtual tables", "procedure p", "line 2", "0AL01");
  }
}
