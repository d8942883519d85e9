package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.routine.Conditions;
import dev.lockstep.sql.syntax.routine.PlStatement;
import dev.lockstep.sql.syntax.routine.PlStatement.Level;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compiles RAISE, ASSERT and GET DIAGNOSTICS. */
record Errors(Unit unit, Status status) {

  /** The registers in which a handler finds its error. */
  record Caught(int error, Slot state, Slot message) {}

  private static final String MESSAGE_TEXT = "MESSAGE_TEXT";

  static StatementException storedWording(String name) {
    return Refusal.unsupported(
        "an error's message (%s) can only be joined into the text of a RAISE, because its wording may differ between nodes; use SQLSTATE"
            .formatted(name));
  }

  /** Whether GET STACKED DIAGNOSTICS stores a message in a variable of this name. */
  static boolean receivesWording(String variable, Routine routine) {
    PlStatement.Diagnostic item =
        new PlStatement.Diagnostic(new PlStatement.Target(List.of(variable), null), MESSAGE_TEXT);
    return routine.body().flattened().stream()
        .anyMatch(
            each -> each instanceof PlStatement.GetDiagnostics get && get.items().contains(item));
  }

  void raise(PlStatement.Raise raise, Scope scope) throws StatementException, SQLException {
    int formatted = raise.format() == null ? Op.NONE : formatted(raise, scope);
    Map<String, Integer> options = new HashMap<>();
    for (Map.Entry<String, String> option : raise.options().entrySet()) {
      options.put(option.getKey(), option(option.getKey(), option.getValue(), scope));
    }
    int state = state(raise, options.get("ERRCODE"));
    int message = raise.format() == null ? defaultMessage(raise, options) : formatted;
    int detail = options.getOrDefault("DETAIL", Op.NONE);
    int hint = options.getOrDefault("HINT", Op.NONE);
    if (raise.level() != Level.DEBUG && raise.level() != Level.LOG) {
      boolean isNotice = raise.level() != Level.EXCEPTION;
      unit.code.add(line -> new Op.Raise(line, isNotice, state, message, detail, hint));
    }
  }

  private int state(PlStatement.Raise raise, Integer option) throws StatementException {
    if (option != null) {
      Words code = Words.of(raise.options().get("ERRCODE"));
      String named =
          code.size() == 1 && code.is(0, SqlToken.Type.STRING)
              ? Conditions.sqlState(code.unquoted(0))
              : null;
      return named == null ? option : unit.code.constant(named);
    } else if (raise.sqlState() != null) {
      return unit.code.constant(raise.sqlState());
    }
    return raise.level() == Level.WARNING ? unit.code.constant("01000") : Op.NONE;
  }

  private int defaultMessage(PlStatement.Raise raise, Map<String, Integer> options) {
    Integer given = options.getOrDefault("MESSAGE", options.get("ERRCODE"));
    return given != null
        ? given
        : unit.code.constant(Objects.requireNonNullElse(raise.condition(), "P0001"));
  }

  private int option(String name, String value, Scope scope)
      throws StatementException, SQLException {
    String sql = name.equals("ERRCODE") ? unit.resolve(value, scope) : shown(value, scope);
    Slot text = unit.values.evaluate(sql, VariableType.TEXT);
    if (Values.parse(sql).form() != Form.STRING) {
      unit.requireNotNull(text, "the option " + name + " of RAISE");
    }
    return text.register();
  }

  private int formatted(PlStatement.Raise raise, Scope scope)
      throws StatementException, SQLException {
    String format = raise.format();
    StringJoiner sql = new StringJoiner(" || ");
    StringBuilder literal = new StringBuilder();
    Deque<String> arguments = new ArrayDeque<>(raise.arguments());
    for (int i = 0; i < format.length(); i += format.startsWith("%%", i) ? 2 : 1) {
      if (format.charAt(i) != '%' || format.startsWith("%%", i)) {
        literal.append(format.charAt(i));
      } else {
        sql.add(Words.string(literal.toString()));
        sql.add("coalesce(" + shown(arguments.remove(), scope) + ", '<NULL>')");
        literal.setLength(0);
      }
    }
    sql.add(Words.string(literal.toString()));
    return unit.values.evaluate(sql.toString(), VariableType.TEXT).register();
  }

  /** Evaluates a part of a message, and returns the SQL for its text. */
  private String shown(String expression, Scope outer) throws StatementException, SQLException {
    Words words = Words.of(expression);
    if (words.size() == 1 && expression.startsWith("'")) {
      return expression;
    }
    RecordVariable record = words.size() == 1 ? outer.record(List.of(words.unquoted(0))) : null;
    if (record != null) {
      return record.read(outer).slots().stream()
          .map(field -> "coalesce(" + text(field.sql()) + ", '')")
          .collect(Collectors.joining(" || ',' || ", "'(' || ", " || ')'"));
    }
    Scope scope = outer.nested();
    // Joining texts cannot fail, so the outcome does not depend on a message's wording.
    scope.isMessage =
        Stream.of(
                words
                    .replaceEach(i -> words.is(i, SqlToken.Type.STRING) ? "s" : null)
                    .split("\\|\\|", -1))
            .allMatch(operand -> operand.strip().matches("[\\w.$\"]++"));
    String sql = unit.resolve(expression, scope);
    Slot variable = unit.code.slotReadBy(sql);
    return variable == null
        ? unit.values.evaluate(text(sql), VariableType.TEXT).sql()
        : text(variable.sql());
  }

  private static String text(String value) {
    return "lockstep_in_message(" + value + ")";
  }

  void check(PlStatement.Assert assertion, Scope scope) throws StatementException, SQLException {
    Assembler.Label holds = new Assembler.Label();
    String condition = unit.resolve(assertion.condition(), scope);
    unit.code.jumpIf(unit.values.evaluate(condition, VariableType.BOOLEAN).register(), holds);
    unit.code.attempt(() -> {
      String text = "'assertion failed'";
      if (assertion.message() != null) {
        text = "coalesce(" + shown(assertion.message(), scope.nested()) + ", " + text + ")";
      }
      int message = unit.values.evaluate(text, VariableType.TEXT).register();
      int state = unit.code.constant("P0004");
      unit.code.add(line -> new Op.Raise(line, false, state, message, Op.NONE, Op.NONE));
    });
    unit.code.place(holds);
  }

  void reraise(Scope scope) throws StatementException {
    int error = caught(scope, "RAISE without parameters").error();
    unit.code.add(line -> new Op.Reraise(line, error));
  }

  void diagnostics(PlStatement.GetDiagnostics get, Scope scope)
      throws StatementException, SQLException {
    for (PlStatement.Diagnostic item : get.items()) {
      Slot source =
          switch (item.item()) {
            case "ROW_COUNT" -> status.rowCount;
            case "RETURNED_SQLSTATE" -> caught(scope, item.item()).state();
            case MESSAGE_TEXT -> caught(scope, item.item()).message();
            default ->
                throw Refusal.unsupported(
                    item.item() + " is not supported; use RETURNED_SQLSTATE or MESSAGE_TEXT");
          };
      Slot target = scope.target(item.target());
      if (item.item().equals(MESSAGE_TEXT)
          && !(target.rules().contains(Slot.Rule.WORDING) && target.accepts(VariableType.TEXT))) {
        throw storedWording(MESSAGE_TEXT);
      }
      unit.values.assign(source.sql(), target);
    }
  }

  private static Caught caught(Scope scope, String use) throws StatementException {
    if (scope.caught == null) {
      throw Refusal.of(SqlState.NO_ACTIVE_HANDLER, use + " cannot be used outside a handler");
    }
    return scope.caught;
  }
}
