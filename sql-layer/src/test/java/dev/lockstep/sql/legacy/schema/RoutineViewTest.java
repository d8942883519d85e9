package dev.lockstep.sql.legacy.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.FormatGate;
import dev.lockstep.sql.syntax.routine.RoutineParser;
import java.util.List;
import org.junit.jupiter.api.Test;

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
}
