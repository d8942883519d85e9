package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;

/** Compiles {@code pg_trigger_depth()}, which counts the open calls of triggers' units. */
final class TriggerDepth {
  private static final String FUNCTION = "pg_trigger_depth";

  private TriggerDepth() {}

  /** Computes the depth if a text asks for it, and returns the text with a variable for that. */
  static String resolve(String sql, Scope scope, Unit unit) {
    String resolved = replace(sql, "lockstep_depth");
    if (!resolved.equals(sql)) {
      Slot depth = unit.code.slot(VariableType.INTEGER);
      unit.code.add(line ->
          new Op.CountCalls(line, List.copyOf(unit.program.triggerLevels), depth.register()));
      scope.declare("lockstep_depth", depth);
    }
    return resolved;
  }

  /** Corrects a trigger's WHEN, which PostgreSQL tests before it enters the trigger. */
  static String inCondition(String when) {
    return replace(when, "(" + FUNCTION + "() - 1)");
  }

  private static String replace(String sql, String value) {
    if (!SqlNames.lower(sql).contains(FUNCTION)) {
      return sql;
    }
    Words words = new Words(sql, ClientTokens.of(sql));
    EditedText text = new EditedText(sql);
    for (int i = 0; i < words.size(); i++) {
      if (words.are(i, "PG_TRIGGER_DEPTH")
          && words.isSymbol(i + 1, '(')
          && words.isSymbol(i + 2, ')')) {
        text.replace(
            new Span(words.tokens().get(i).start(), words.tokens().get(i + 2).end()), value);
      }
    }
    return text.current();
  }
}
