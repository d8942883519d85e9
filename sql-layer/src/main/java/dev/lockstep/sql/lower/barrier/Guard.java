package dev.lockstep.sql.lower.barrier;

import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;

/** A test that must pass before a condition is evaluated. */
record Guard(String test) {
  String around(String condition) {
    return "CASE WHEN " + test + " THEN " + condition + " END";
  }

  boolean guards(Expression condition, Edits edits) {
    return condition.form() == Form.SEARCHED_CASE
        && condition.operands().size() == 2
        && edits.original().of(condition.operand(0).span()).equals(test);
  }
}
