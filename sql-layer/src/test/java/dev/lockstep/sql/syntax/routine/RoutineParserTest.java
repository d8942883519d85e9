package dev.lockstep.sql.syntax.routine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.StatementSplitter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RoutineParserTest {
  private static final String DEFINITION =
      """
      CREATE FUNCTION "F"(int, "in" text DEFAULT 'a,b') RETURNS TABLE (n numeric(5, 2)) AS $f$
      #variable_conflict use_column
      <<top>> DECLARE a ALIAS FOR $1; Total CONSTANT int[] NOT NULL := ARRAY[1, 2];
      BEGIN /* a /* nested; */ comment */
        FOR i IN REVERSE 9..a BY 2 LOOP EXIT top WHEN i>1; END LOOP;
        IF CASE WHEN a > 1 THEN r.end END THEN n:=$$it's;$$; END IF;
        INSERT INTO t VALUES (1) RETURNING id INTO STRICT top.n;
        SELECT INTO n max(id) -- the last
        FROM t;
        RAISE NOTICE E'%%\\'%', f(1, 2) USING hint = 'h';
      EXCEPTION WHEN unique_violation OR SQLSTATE '22000' THEN RAISE;
      END top $f$ LANGUAGE plpgsql STRICT
      """;

  @Test
  void statementsKeepTheirLinesAndSql() throws StatementException {
    PlStatement.Block block = RoutineParser.routine(DEFINITION).body();
    PlStatement.Target n = new PlStatement.Target(List.of("n"), null);

    assertThat(block.declarations())
        .extracting(PlStatement.Declaration::name)
        .containsExactly("a", "total");
    assertThat(block.body())
        .containsExactly(
            new PlStatement.ForRange(
                5,
                null,
                "i",
                true,
                "9",
                "a",
                "2",
                List.of(new PlStatement.Exit(5, false, "top", "i>1"))),
            new PlStatement.If(
                6,
                List.of(
                    new PlStatement.Branch(
                        6,
                        "CASE WHEN a > 1 THEN r.end END",
                        List.of(new PlStatement.Assign(6, n, "'it''s;'")))),
                List.of()),
            new PlStatement.Sql(
                7,
                "INSERT",
                "INSERT INTO t VALUES (1) RETURNING id",
                List.of(new PlStatement.Target(List.of("top", "n"), null)),
                true),
            new PlStatement.Sql(8, "SELECT", "SELECT max(id)\nFROM t", List.of(n), false),
            new PlStatement.Raise(
                10,
                PlStatement.Level.NOTICE,
                null,
                null,
                "%%'%",
                List.of("f(1, 2)"),
                Map.of("HINT", "'h'")));
    assertThat(block.handlers().get(0).sqlStates()).containsExactly("23505", "22000");
  }

  @Test
  void printedDefinitionMeansTheSame() throws StatementException {
    Routine routine = RoutineParser.routine(DEFINITION);

    assertThat(RoutineParser.routine(new RoutineText(routine).definition("F")))
        .usingRecursiveComparison()
        .ignoringFields("sql")
        .isEqualTo(routine);
  }

  @ParameterizedTest
  @CsvSource({"COMMIT, COMMIT", "NOTIFY a, CREATE FEED", "a[1][2] := 1, nested"})
  void refusalNamesFeatureRoutineAndLine(String statement, String feature) {
    assertThatThrownBy(() ->
            RoutineParser.routine(
                "CREATE PROCEDURE p() LANGUAGE plpgsql AS 'BEGIN\n" + statement + ";\nEND'"))
        .hasMessageContainingAll(feature, "(in p, line 2)", "0AL01");
  }

  @Test
  void damagedDefinitionsFailOnlyWithSqlErrors() {
    for (int start = 0; start < DEFINITION.length(); start++) {
      for (int length : List.of(1, 7, DEFINITION.length())) {
        try {
          RoutineCommandParser.parse(
              new StringBuilder(DEFINITION).delete(start, start + length).toString());
        } catch (StatementException e) {
          assertThat(e.error().sqlState()).matches("(42|0A|22|3F).*");
        }
      }
    }
    assertThatThrownBy(() -> RoutineParser.routine("DO '" + "BEGIN ".repeat(10_000) + "'"))
        .hasMessageContaining("54001");
  }

  @Test
  void atomicBodyIsOneStatement() {
    assertThat(
            StatementSplitter.split(
                "CREATE OR REPLACE PROCEDURE p() BEGIN ATOMIC SELECT CASE 1 WHEN 1 THEN 2 END; END;"
                    + " CREATE PROCEDURE q() BEGIN ATOMIC END; CREATE VIEW v AS SELECT function,"
                    + " begin atomic FROM t; SELECT 1"))
        .hasSize(4);
  }
}
