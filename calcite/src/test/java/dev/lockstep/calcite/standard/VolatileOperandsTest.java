package dev.lockstep.calcite.standard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.SqlMode;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A translation evaluates an operand such as {@code nextval('s')} once per row, or is refused. */
final class VolatileOperandsTest {
  /** Expressions in which # stands for the numbers 1 to 9. */
  private static final List<String> EXPRESSIONS =
      List.of(
          "lpad(CAST(# AS text), 6, '0')",
          "lpad(CAST(nullif(#, 2) * 30 AS text), 2)",
          "lpad(CAST(# AS text), id - 3, 'ü')",
          "rpad(# * 30, id - 2, 'xy')",
          "rpad(CAST(nullif(#, 2) AS text), 3)",
          "left(# || 'üb', id - 5)",
          "left('aüc', nullif(#, 2) - 5)",
          "left(# || 'ab', 2147483647)",
          "right(# || 'üb', id - 5)",
          "right('aüc', nullif(#, 2) - 5)",
          "repeat('a b', nullif(#, 5) - 2)",
          "ascii(substr('aüc', nullif(#, 5), 1)) || 'x'",
          "trunc(nullif(#, 2) * 19.99, 2)",
          "round(truncate(# * -17.77, -1), 2)",
          "width_bucket(#, 3, 7, 2)",
          "width_bucket(nullif(#, 1), 7, 3, 2)",
          "# BETWEEN SYMMETRIC 6 AND 3",
          "# NOT BETWEEN SYMMETRIC 3 AND nullif(6, id)",
          "round(cbrt(abs(#) * 8), 2)",
          "round(#::numeric / 2, 2)",
          "('[' || # || ']')::json",
          "DATE '2024-01-31' + INTERVAL (nullif(#, 2)) MONTH",
          "TIMESTAMP '2024-01-31 10:00:00' - INTERVAL ((# - 2.5)) HOUR",
          "TIMESTAMPADD(SECOND, #, TIMESTAMP '2024-01-31 10:00:00')",
          "lpad(CASE # % 3 WHEN 0 THEN 'a' WHEN 1 THEN 'b' WHEN 2 THEN 'c' END, 2)",
          "CASE left(# || 'x', 1) WHEN '2' THEN 'a' WHEN '3' THEN 'b' ELSE 'c' END",
          "CASE WHEN # > 4 THEN DATE '2024-01-01' ELSE TIMESTAMP '2024-05-05 10:00:00' END +"
              + " INTERVAL '1' DAY + INTERVAL '1' MONTH",
          "date_trunc('hour', iif(# > 4, DATE '2024-01-01', TIMESTAMP '2024-05-05 10:30:00'))",
          "CAST(CASE # WHEN 1 THEN '2024-01-01' WHEN 2 THEN '2024-05-05 10:00:00.5' END AS"
              + " TIMESTAMP) - INTERVAL '1' DAY",
          "iif(random() IS NULL, DATE '2024-01-01', DATE '2024-02-02') + INTERVAL (#) DAY",
          "lpad(left(# || 'ab', -1), 4, '0')");

  @TempDir Path directory;
  private SqliteWriter writer;
  private StatementAnalyzer analyzer;

  private void open(boolean standard) throws Exception {
    Path file = directory.resolve("data.db");
    writer = SqliteWriter.open(file);
    writer.offerSequences();
    writer.offerAllFunctions();
    writer.beginStatement(0, 7, 0);
    if (standard) {
      SqlMode.markStandard(writer.connection());
    }
    analyzer = StatementAnalyzer.open(file);
    run("CREATE SEQUENCE s");
    run("CREATE TABLE t (id INTEGER PRIMARY KEY, v TEXT)");
    run("INSERT INTO t (id) VALUES (1), (2), (3), (4), (5), (6), (7), (8), (9)");
  }

  @AfterEach
  void close() throws Exception {
    analyzer.close();
    writer.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSequenceGivesTheSameResultsAsAColumn(boolean standard) throws Exception {
    open(standard);
    for (String expression : EXPRESSIONS) {
      String update = "UPDATE t SET v = CAST(" + expression + " AS text) RETURNING v";
      run("ALTER SEQUENCE s RESTART WITH 1");
      List<String> expected = run(update.replace("#", "id"));
      assertThat(run(update.replace("#", "nextval('s')"))).as(expression).isEqualTo(expected);
      assertThat(run("SELECT nextval('s')")).as(expression).containsExactly("10");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void everyInsertedRowTakesOneNumber(boolean standard) throws Exception {
    open(standard);
    assertThat(
            run(
                "INSERT INTO t SELECT id + 10, lpad(CAST(nextval('s') AS text), 3, '0') FROM t"
                    + " WHERE id < 4 RETURNING v"))
        .containsExactly("001", "002", "003");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void randomOperandsGiveWellFormedResults(boolean standard) throws Exception {
    open(standard);
    String number = standard ? "CAST(floor(random() * 20) AS INTEGER)" : "(abs(random()) % 20)";
    for (String tenCharacters :
        List.of(
            "lpad(CAST(# AS text), 10, '0')",
            "lpad(CAST(round(#::numeric, 2) AS text), 10)",
            "left(gen_random_uuid(), 10)",
            "lpad(CAST(trunc(random(), 2) AS text), 10)",
            "left(gen_random_uuid(), -26)",
            "lpad(lower(hex(randomblob(2))), 10, 'xy')",
            "overlay(hex(randomblob(5)) PLACING '4' FROM 3)",
            "lpad(CAST(row_number() OVER (ORDER BY random()) AS text), 10, 'xy')",
            "lpad(CAST(sum(#) AS text), 10, 'xy')",
            "date(date_trunc('month', DATE '2024-01-31' + INTERVAL (#) DAY))",
            "date(DATE '2024-01-31' + INTERVAL (#) DAY + INTERVAL '1' MONTH)")) {
      assertThat(run("SELECT DISTINCT length(" + tenCharacters.replace("#", number) + ") FROM t"))
          .as(tenCharacters)
          .containsExactly("10");
    }
  }

  @Test
  void standardModeHoldsAnOperandThatItRepeats() throws Exception {
    open(true);
    String insert = "INSERT INTO t (v) VALUES (%s) RETURNING v";
    assertThat(run(insert.formatted("lpad('a', nextval('s'))"))).containsExactly("a");
    assertThat(run(insert.formatted("lpad(CAST(nextval('s') AS text), 6, 'xy')")))
        .containsExactly("xyxyx2");
    assertThat(run(insert.formatted("CAST(round(cbrt(nextval('s') + 24)) AS INT)")))
        .containsExactly("3");
    assertThat(run(insert.formatted("nextval('s')"))).containsExactly("4");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void otherRepetitionsAreRefused(boolean standard) throws Exception {
    open(standard);
    List<String> refused =
        new ArrayList<>(
            List.of("id BETWEEN SYMMETRIC random() AND 3", "random() > ALL (SELECT id FROM t)"));
    if (!standard) {
      refused.add("lpad('a', nextval('s'))");
      refused.add("lpad(CAST(nextval('s') AS text), 6, 'xy')");
      refused.add("overlay((SELECT v FROM t ORDER BY random() LIMIT 1) PLACING 'x' FROM 2)");
      refused.add("cbrt(likely(random()) - 1)");
    }
    for (String expression : refused) {
      assertThatThrownBy(() -> run("UPDATE t SET v = CAST(" + expression + " AS text)"), expression)
          .isInstanceOfSatisfying(
              StatementException.class, e -> assertThat(e.error().sqlState()).isEqualTo("0AL01"))
          .hasMessageContaining("store the operand in a column first");
    }
  }

  @Test
  void castsOfRandomValuesKeepTheirDigitsAndBlanks() throws Exception {
    open(false);
    assertThat(run("SELECT (9007199254740993 + random() % 1)::numeric"))
        .containsExactly("9007199254740993");
    assertThat(run("SELECT ('[ ' || (random() % 1) || ']')::json")).containsExactly("[ 0]");
  }

  @Test
  void truncatedRandomIntegersKeepTheirDigits() throws Exception {
    open(false);
    assertThat(run("SELECT trunc(random() % 1 - 900719925474099377, id - 2) FROM t WHERE id < 4"))
        .containsExactly("-900719925474099370", "-900719925474099377", "-900719925474099377");
    assertThat(run("SELECT trunc(random() % 1 + 5, 2) / 2")).containsExactly("2.5");
    assertThat(run("SELECT trunc(random() % 1 + 19.999, 2)")).containsExactly("19.99");
  }

  @Test
  void conditionsThatAreWrittenTwiceAreEvaluatedTwice() throws Exception {
    open(false);
    assertThat(
            run(
                "INSERT INTO t (v) VALUES (CASE WHEN nextval('s') = 0 THEN 'a' WHEN nextval('s') ="
                    + " 2 THEN chr(98) END) RETURNING v"))
        .containsExactly("b");
  }

  @Test
  void caseWithAListOfValuesRefusesAVolatileOperand() throws Exception {
    open(false);
    String query = "SELECT CASE # WHEN 1, 2 THEN 'a' WHEN 3 THEN 'b' END FROM t WHERE id < 4";
    assertThat(run(query.replace("#", "id"))).containsExactly("a", "a", "b");
    assertThatThrownBy(() -> run(query.replace("#", "random() % 4")))
        .isInstanceOf(StatementException.class)
        .hasMessageContaining("volatile operand");
  }

  /** Executes SQL and returns the first column of its result. */
  private List<String> run(String sql) throws Exception {
    List<String> values = new ArrayList<>();
    for (AnalyzedStatement analyzed : analyzer.analyze(sql).statements()) {
      try (Statement statement = writer.connection().createStatement()) {
        if (statement.execute(analyzed.sql())) {
          ResultSet rows = statement.getResultSet();
          while (rows.next()) {
            values.add(rows.getString(1));
          }
        }
      }
    }
    analyzer.schemaChanged(writer.schemaVersion());
    return values;
  }
}
