package dev.lockstep.sql.runtime.routine;

import dev.lockstep.sql.runtime.routine.RoutineProgram.Routine;
import java.util.List;

/** Names programs in messages, where their text would say little and show their constants. */
public final class ProgramSummary {

  private ProgramSummary() {}

  /** Returns a program's own write or first routine, and any other statement as it is. */
  public static String of(String sql) {
    if (!RoutineProgram.isProgram(sql)) {
      return sql;
    }
    List<Routine> routines = RoutineProgram.parse(sql).routines();
    for (Op op : routines.get(0).code()) {
      if (op instanceof Op.Answer answer) {
        return answer.sql().text();
      }
    }
    return routines.stream()
        .map(Routine::name)
        .filter(name -> !name.isEmpty())
        .findFirst()
        .orElse("CALL");
  }
}
