package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.routine.variable.ConstantConditions;
import dev.lockstep.sql.runtime.compute.RaisedError;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;

/**
 * Replaces control flow with conditions (if-conversion). Each statement's effect is guarded by the
 * condition under which it is reached, so no value of a branch that is not taken is computed.
 */
final class ControlPath {

  static final String ALWAYS = "TRUE";
  static final String NEVER = "FALSE";

  private final Bindings bindings;

  /** When the current statement is reached: a constant, or the name of a binding. */
  private String condition = ALWAYS;

  ControlPath(Bindings bindings) {
    this.bindings = bindings;
  }

  String condition() {
    return condition;
  }

  boolean isReachable() {
    return !condition.equals(NEVER);
  }

  /** Ends the path, as RETURN does. */
  void end() {
    condition = NEVER;
  }

  /** Continues wherever one of these conditions holds. */
  void resume(List<String> conditions) {
    List<String> open = conditions.stream().filter(each -> !each.equals(NEVER)).toList();
    condition = open.isEmpty() ? NEVER : open.get(0);
    if (open.size() > 1) {
      condition = bindings.define(String.join(" OR ", open));
    }
  }

  /** Continues where a test is true, and returns the condition of the other branch. */
  String branch(String test) throws StatementException {
    String before = condition;
    Boolean known =
        ConstantConditions.valueOf(new SqlParser(test, Dialect.EXTENDED).parseExpression());
    if (known != null) {
      condition = known ? before : NEVER;
      return known ? NEVER : before;
    }
    condition = bindings.define(guarded("CASE WHEN " + test + " THEN TRUE ELSE FALSE END", NEVER));
    if (Fragment.of(test).hasEffect()) {
      bindings.force(condition);
    }
    return bindings.define((before.equals(ALWAYS) ? "" : before + " AND ") + "NOT " + condition);
  }

  /** Returns an expression with one value on this path, and another one elsewhere. */
  String guarded(String value, String elsewhere) {
    return condition.equals(ALWAYS)
        ? value
        : "CASE WHEN %s THEN %s ELSE %s END".formatted(condition, value, elsewhere);
  }

  /** Returns the name of a value that is computed on this path only. */
  String compute(String sql) {
    String name = bindings.define(guarded(sql, "NULL"));
    if (Fragment.of(sql).hasEffect()) {
      bindings.force(name);
    }
    return name;
  }

  void assign(Environment.Slot slot, String sql) throws StatementException {
    if (!sql.equals(slot.value)) {
      slot.value = bindings.define(guarded(slot.type.assigned(sql), slot.value));
      Fragment value = Fragment.of(sql);
      if (value.hasEffect() || !value.hasQuery()) {
        bindings.force(slot.value);
      }
    }
    if (slot.isNotNull) {
      failIf(
          slot.value + " IS NULL",
          "22004",
          "null value cannot be assigned to a variable declared NOT NULL");
    }
  }

  /** Ends the path with an error, whose SQLSTATE and message are expressions. */
  void raise(String state, String message) {
    compute(RaisedError.call(state, message));
    end();
  }

  void fail(String state, String message) {
    if (isReachable()) {
      raise(Words.string(state), Words.string(message));
    }
  }

  void failIf(String test, String state, String message) throws StatementException {
    String otherwise = branch(test);
    fail(state, message);
    condition = otherwise;
  }
}
