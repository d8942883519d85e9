package dev.lockstep.sql.facts.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import dev.lockstep.sql.runtime.routine.RoutineProgram.Routine;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A program whose one bound value is 7, and whose first routine calls the second. */
final class ProgramArgumentsTest {
  private static final Op WRITE =
      new Op.Run(
          0,
          new Op.Sql(Op.Effect.CHANGE, "DELETE FROM t WHERE a = ?1 AND b = ?2", List.of(0, 1)),
          Op.Expect.ANY,
          List.of(),
          Op.NONE);
  private static final Op CALL = new Op.Call(0, 1, List.of(0, 1), List.of(), Op.NONE);

  private static List<ProgramArguments.Execution> executionsWith(Op... callee) {
    Routine first = new Routine("", 2, List.of(new Op.Load(0, "x", 1), CALL));
    Routine second = new Routine("", 2, List.of(callee));
    return ProgramArguments.of(
        new RoutineProgram(1, List.of(), List.of(first, second)), new Object[] {7L});
  }

  @Test
  void boundValuesAndConstantsReachTheCalleesStatement() {
    assertThat(executionsWith(WRITE).getFirst().parameterRows().getFirst())
        .containsExactly(7L, "x");
  }

  @Test
  void registerThatIsWrittenAnywhereIsUnknown() {
    Object[] values =
        executionsWith(WRITE, new Op.Copy(0, 1, 0), new Op.Jump(0, 0))
            .getFirst()
            .parameterRows()
            .getFirst();

    assertThat(values).containsExactly(SqliteValues.UNKNOWN, "x");
  }

  @Test
  void recursionHasNoResult() {
    assertThat(executionsWith(WRITE, CALL)).isNull();
  }
}
