package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.RaisedStates;
import dev.lockstep.sql.syntax.routine.Conditions;
import dev.lockstep.sql.syntax.routine.PlStatement;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Executes RAISE and ASSERT for a {@link BodyEvaluator}. */
record Raising(BodyEvaluator body) {

  void raise(PlStatement.Raise raise) throws StatementException, SQLException {
    if (raise.level() == PlStatement.Level.DEBUG || raise.level() == PlStatement.Level.LOG) {
      return;
    } else if (raise.level() != PlStatement.Level.EXCEPTION) {
      if (body.routine.isTriggerFunction()) {
        // CREATE TRIGGER has warned that notices are left out.
        return;
      }
      throw body.unfoldable("has RAISE " + raise.level());
    }
    StringJoiner message = new StringJoiner(" || ").add(message(raise));
    for (String option : List.of("Detail", "Hint")) {
      String value = raise.options().get(SqlNames.upper(option));
      if (value != null) {
        message.add(Words.string("\n  " + option + ": ")).add(shown(value));
      }
    }
    body.path.raise(state(raise), message.add(Words.string(body.place())).toString());
  }

  void check(PlStatement.Assert assertion) throws StatementException, SQLException {
    String holds =
        body.path.branch("NOT coalesce(" + body.expression(assertion.condition()) + ", FALSE)");
    String message =
        assertion.message() == null ? "'assertion failed'" : shown(assertion.message());
    body.path.raise("'P0004'", message + " || " + Words.string(body.place()));
    body.path.resume(List.of(holds));
  }

  private String state(PlStatement.Raise raise) throws StatementException, SQLException {
    String option = raise.options().get("ERRCODE");
    if (option == null) {
      return Words.string(Objects.requireNonNullElse(raise.sqlState(), RaisedStates.DEFAULT));
    }
    String named = option.matches("'\\w+'") ? Conditions.sqlState(option.replace("'", "")) : null;
    return named == null ? body.expression(option) : Words.string(named);
  }

  private String message(PlStatement.Raise raise) throws StatementException, SQLException {
    String format = raise.format();
    if (format == null) {
      String given = raise.options().getOrDefault("MESSAGE", raise.options().get("ERRCODE"));
      return given == null
          ? Words.string(Objects.requireNonNullElse(raise.condition(), RaisedStates.DEFAULT))
          : shown(given);
    }
    StringJoiner parts = new StringJoiner(" || ");
    StringBuilder literal = new StringBuilder();
    Iterator<String> arguments = raise.arguments().iterator();
    for (int i = 0; i < format.length(); i += format.startsWith("%%", i) ? 2 : 1) {
      if (format.charAt(i) != '%' || format.startsWith("%%", i)) {
        literal.append(format.charAt(i));
      } else {
        parts.add(Words.string(literal.toString())).add(shown(arguments.next()));
        literal.setLength(0);
      }
    }
    return parts.add(Words.string(literal.toString())).toString();
  }

  private String shown(String expression) throws StatementException, SQLException {
    Environment.Row row = body.rowNamed(expression);
    return row == null
        ? text(body.expression(expression), "<NULL>")
        : BodyEvaluator.valuesOf(row).stream()
            .map(field -> text(field, ""))
            .collect(Collectors.joining(" || ',' || ", "'(' || ", " || ')'"));
  }

  private static String text(String value, String forNull) {
    return "coalesce(lockstep_in_message(%s), '%s')".formatted(value, forNull);
  }
}
