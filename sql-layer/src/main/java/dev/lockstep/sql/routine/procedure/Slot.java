package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.value.ColumnType;
import java.util.List;
import java.util.Set;

/** A register whose values have one type: a scalar variable, a field, or a temporary. */
record Slot(int register, VariableType type, Set<Rule> rules) {

  enum Rule {
    CONSTANT,
    NOT_NULL,
    /** It holds an error's message, whose wording may differ between nodes. */
    WORDING
  }

  /** Returns the SQL that reads the register. Parameter n stands for register n - 1. */
  String sql() {
    // The plus keeps the binder from leaving a conversion to whoever binds the value.
    return type.typed((type.name() == null ? "+?" : "?") + (register + 1));
  }

  /** Whether every value of a type can be stored here without a conversion or a check. */
  boolean accepts(VariableType source) {
    return !rules.contains(Rule.NOT_NULL) && fits(source, type);
  }

  static boolean fits(VariableType source, VariableType target) {
    ColumnType from = source.column();
    ColumnType to = target.column();
    if (target.domain() != null) {
      return false;
    } else if (target.name() == null || from.equals(to)) {
      return true;
    }
    return from.kind() == to.kind()
        && (to.kind() == ColumnType.Kind.INTEGER
            ? from.size() <= to.size()
            : from.variant() == to.variant() && source.withoutModifiers().column().equals(to));
  }

  static List<Integer> registers(List<Slot> slots) {
    return slots.stream().map(Slot::register).toList();
  }
}
