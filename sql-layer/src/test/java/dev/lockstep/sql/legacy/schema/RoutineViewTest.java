package dev.lockstep.sql.legacy.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.FormatGate;
import dev.lockstep.sql.syntax.routine.RoutineParser;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RoutineViewTest {
  /** Databases hold this text, and replicas and the console read it, so it must not change. */
  private static final String STORED =
      "CREATE VIEW \"lockstep_trigger_4_item_t\" AS SELECT /*format 4: a stored routine*/ 'CREATE"
          + " TRIGGER t AFTER INSERT ON item FOR EACH ROW EXECUTE FUNCTION f(''1'')' AS definition,"
          + " 'NULL' AS comment, 1 AS enabled, '[INSERT]' AS after_events, 'item' AS after_table";

  @Test
  void storedFormIsFixedAndNeedsTheNewFormat() throws StatementException {
    RoutineView view =
        RoutineView.of(
            RoutineParser.trigger(
                "create trigger T after insert on Item for row execute procedure f(1)"),
            "NULL");

    assertThat(view.sql()).isEqualTo(STORED);
    assertThat(RoutineView.parse(STORED)).isEqualTo(view);
    assertThat(FormatGate.newFeatureIn(STORED, 3)).isEqualTo("a stored routine");
  }

  @Test
  void usersViewWithSuchANameIsNoRoutine() {
    assertThat(RoutineView.parse("CREATE VIEW \"lockstep_routine_f\" AS SELECT 1")).isNull();
  }

  @Test
  void onlyAFurtherRoutineOfANameNeedsFormatFive() {
    String definition = "CREATE FUNCTION f(a text) RETURNS int RETURN 1";
    RoutineView first = new RoutineView(RoutineView.nameOf("f"), definition, null, true);
    RoutineView further =
        new RoutineView(RoutineView.nameOfOverload("f", List.of("text")), definition, null, true);

    assertThat(FormatGate.newFeatureIn(first.sql(), 4)).isNull();
    assertThat(FormatGate.newFeatureIn(further.sql(), 4)).isEqualTo("an overloaded routine");
    assertThat(FormatGate.newFeatureIn(further.sql(), 5)).isNull();
    assertThat(RoutineView.parse(further.sql())).isEqualTo(further);
  }

  @Test
  void furtherKindsOfTriggersNeedFormat6() {
    String row = "CREATE TRIGGER x AFTER INSERT ON t FOR EACH ROW EXECUTE FUNCTION f()";
    String function =
        "CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN EXECUTE q; RETURN NEW;"
            + " END'";

    assertThat(newFeatureOf("lockstep_trigger_1_t_x", row)).isNull();
    for (String further :
        List.of(
            row.replace("ROW", "STATEMENT"),
            row.replace("AFTER", "INSTEAD OF"),
            row.replace("CREATE", "CREATE CONSTRAINT"))) {
      assertThat(newFeatureOf("lockstep_trigger_1_t_x", further)).isEqualTo("this kind of trigger");
    }
    assertThat(newFeatureOf("lockstep_routine_f", function)).startsWith("EXECUTE");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DECLARE c CURSOR FOR SELECT 1; BEGIN NULL; END",
        "BEGIN DECLARE c refcursor; BEGIN NULL; END; END",
        "BEGIN IF true THEN TRUNCATE t; END IF; END",
        "BEGIN NULL; EXCEPTION WHEN others THEN CREATE TABLE t (n int); END",
        "BEGIN LOCK t; END",
        "BEGIN SET LOCAL app.tenant = 1; END",
        "BEGIN REFRESH MATERIALIZED VIEW m; END",
        "DECLARE r record; BEGIN FOR r IN EXECUTE q LOOP NULL; END LOOP; END",
        "BEGIN RETURN QUERY EXECUTE q; END"
      })
  void routineThatFormat5CannotParseNeedsFormat6(String body) {
    assertThat(newFeatureOfBody(body)).startsWith("a routine with DDL");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "BEGIN EXECUTE q; END",
        "BEGIN RETURN QUERY (SELECT 1); return query select 2; END",
        "DECLARE r record; BEGIN FOR r IN SELECT 1 LOOP delete from t; CALL p(); END LOOP; END"
      })
  void routineThatFormat5CanParseNeedsNoNewerFormat(String body) {
    assertThat(newFeatureOfBody(body)).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"$caller", "$table"})
  void pathThatFormat6WouldMisreadNeedsFormat7(String name) {
    String definition = "CREATE PROCEDURE p() LANGUAGE sql SET search_path TO '%s' AS 'SELECT 1'";
    RoutineView view =
        new RoutineView("lockstep_routine_p", definition.formatted(name), null, true);

    assertThat(FormatGate.newFeatureIn(view.sql(), 6)).contains(name);
    assertThat(FormatGate.newFeatureIn(view.withPath(List.of("public")).sql(), 6)).isNull();
  }

  private static String newFeatureOfBody(String body) {
    return newFeatureOf(
        "lockstep_routine_f",
        "CREATE FUNCTION f(q text) RETURNS SETOF int LANGUAGE plpgsql AS $$ " + body + " $$");
  }

  private static String newFeatureOf(String view, String definition) {
    return FormatGate.newFeatureIn(new RoutineView(view, definition, null, true).sql(), 5);
  }
}
