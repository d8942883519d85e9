package dev.lockstep.sql.routine.step;

import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.RaisedStates;
import dev.lockstep.sql.syntax.routine.Conditions;
import dev.lockstep.sql.syntax.routine.PlStatement;
import dev.lockstep.sql.syntax.routine.PlStatement.Level;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** Runs RAISE and ASSERT. */
record Raising(Evaluator evaluator) {

  void raise(PlStatement.Raise raise, Scope scope) throws StatementException {
    String formatted = raise.format() == null ? null : formatted(raise, scope);
    Map<String, String> options = new HashMap<>();
    for (Map.Entry<String, String> option : raise.options().entrySet()) {
      String text = shown(option.getValue(), scope);
      if (text == null) {
        throw Refusal.of(
            SqlState.NULL_VALUE_NOT_ALLOWED,
            "the option " + option.getKey() + " of RAISE cannot be null");
      }
      options.put(option.getKey(), text);
    }
    String state = stateOf(raise, options.get("ERRCODE"));
    String message =
        Stream.of(
                formatted, options.get("MESSAGE"), options.get("ERRCODE"), raise.condition(), state)
            .filter(Objects::nonNull)
            .findFirst()
            .orElseThrow();
    if (raise.level() == Level.EXCEPTION) {
      String details = line("Detail", options.get("DETAIL")) + line("Hint", options.get("HINT"));
      throw evaluator.session().errors.raise(state, message + details);
    } else if (raise.level() != Level.DEBUG && raise.level() != Level.LOG) {
      evaluator.session().client.notice(state, message);
    }
  }

  private static String line(String label, String text) {
    return text == null ? "" : "\n  " + label + ": " + text;
  }

  private static String stateOf(PlStatement.Raise raise, String option) throws StatementException {
    if (option != null) {
      String state = Objects.requireNonNullElse(Conditions.sqlState(option), option);
      if (!RaisedStates.isValid(state)) {
        throw Refusal.of(
            SqlState.UNDEFINED_OBJECT, "unrecognized exception condition \"" + option + "\"");
      }
      return state;
    } else if (raise.sqlState() != null) {
      return raise.sqlState();
    }
    return switch (raise.level()) {
      case EXCEPTION -> RaisedStates.DEFAULT;
      case WARNING -> "01000";
      case DEBUG, LOG, INFO, NOTICE -> "00000";
    };
  }

  private String formatted(PlStatement.Raise raise, Scope scope) throws StatementException {
    String format = raise.format();
    StringBuilder text = new StringBuilder();
    Iterator<String> arguments = raise.arguments().iterator();
    for (int i = 0; i < format.length(); i += format.startsWith("%%", i) ? 2 : 1) {
      if (format.charAt(i) != '%' || format.startsWith("%%", i)) {
        text.append(format.charAt(i));
      } else {
        text.append(Objects.toString(shown(arguments.next(), scope), "<NULL>"));
      }
    }
    return text.toString();
  }

  /** Returns the text of a part of a message, or null. */
  private String shown(String expression, Scope scope) throws StatementException {
    if (!(scope.namedBy(expression) instanceof Variable.Row)) {
      return text(evaluator.resolve(expression, scope));
    }
    StringJoiner fields = new StringJoiner(",", "(", ")");
    for (Value field : evaluator.row(expression, scope).firstOrNulls()) {
      fields.add(Objects.toString(text(field.sql()), ""));
    }
    return fields.toString();
  }

  private String text(String resolved) throws StatementException {
    return (String)
        evaluator.value("lockstep_in_message(" + resolved + ")", VariableType.TEXT).stored();
  }

  void check(PlStatement.Assert assertion, Scope scope) throws StatementException {
    if (!evaluator.holds(assertion.condition(), scope)) {
      String message = assertion.message() == null ? null : shown(assertion.message(), scope);
      throw evaluator
          .session()
          .errors
          .raise("P0004", Objects.toString(message, "assertion failed"));
    }
  }
}
