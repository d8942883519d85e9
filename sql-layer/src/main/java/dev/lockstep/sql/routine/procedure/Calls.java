package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.ddl.plan.SequenceCalls;
import dev.lockstep.sql.routine.variable.RoutineCall;
import dev.lockstep.sql.routine.variable.VariableResolver;
import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.function.StoredCall;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Writes the calls that a routine makes. Arguments are resolved, and their own calls hoisted. */
final class Calls {

  private final Unit unit;

  Calls(Unit unit) {
    this.unit = unit;
  }

  boolean isCall(Expression node) {
    return FunctionSource.isCall(node, unit.catalog.routines());
  }

  /** Returns the routine of a name that takes some hoisted arguments. */
  StoredCall choose(String name, List<String> arguments) throws StatementException, SQLException {
    List<Routine> named = unit.catalog.routines().named(name);
    return named.size() == 1
        ? StoredCall.inOrder(named.get(0), arguments.size())
        : unit.program.translator.chooseOverload(
            SqlNames.quoted(name) + "(" + String.join(", ", arguments) + ")");
  }

  /** Calls a function whose result is one value. */
  Slot scalar(Routine function, List<String> arguments) throws StatementException, SQLException {
    RoutineCall.requireKind(function, Routine.Kind.FUNCTION);
    if (function.returnsSet() || Signature.of(function, unit.catalog).returnsRow()) {
      throw onlyInFrom(function);
    }
    return function(function, arguments, Op.NONE).get(0);
  }

  static StatementException onlyInFrom(Routine function) {
    return Refusal.unsupported(
        "%1$s() returns rows or several columns; write SELECT * FROM %1$s(…)"
            .formatted(function.name()));
  }

  /** Calls a function. Returns its results, unless it sends a set to the cursor. */
  List<Slot> function(Routine function, List<String> arguments, int cursor)
      throws StatementException, SQLException {
    RoutineCall.requireKind(function, Routine.Kind.FUNCTION);
    if (function.isTriggerFunction()) {
      throw Refusal.unsupported("trigger functions can only be called as triggers");
    }
    return call(function, arguments, resultsOf(function), cursor);
  }

  /** Returns a function's columns. The type {@code void} counts as an empty text. */
  List<Field> resultsOf(Routine function) throws StatementException, SQLException {
    List<Field> results = Signature.of(function, unit.catalog).results();
    return results.isEmpty()
        ? List.of(new Field(QualifiedName.localPart(function.name()), VariableType.TEXT))
        : results;
  }

  /**
   * What a CALL statement has left behind.
   *
   * @param outputArguments the resolved argument of each output
   */
  record Outcome(List<Field> columns, List<Slot> outputs, List<String> outputArguments) {}

  /** Calls a procedure, given the resolved text after CALL. */
  Outcome procedure(String sql) throws StatementException, SQLException {
    Expression node = Values.parse(sql);

    if (node.form() != Form.CALL) {
      throw Refusal.of(Refusal.SYNTAX, "syntax error: CALL needs a procedure and its arguments");
    } else if (!isCall(node)) {
      throw Refusal.of(SqlState.UNDEFINED_FUNCTION, "procedure " + node.name() + " does not exist");
    }
    List<String> arguments = CallHoisting.inArguments(sql, node.operands(), unit);
    StoredCall choice = choose(node.name(), arguments);
    Routine procedure = choice.routine();
    RoutineCall.requireKind(procedure, Routine.Kind.PROCEDURE);
    List<String> written =
        RoutineCall.withDefaults(
            procedure,
            RoutineCall.arranged(
                choice, node.operands().stream().map(each -> each.span().in(sql)).toList()));
    List<Field> columns = Signature.of(procedure, unit.catalog).results();
    return new Outcome(
        columns,
        call(procedure, RoutineCall.arranged(choice, arguments), columns, Op.NONE),
        IntStream.range(0, written.size())
            .filter(i -> procedure.parameters().get(i).isOutput())
            .mapToObj(written::get)
            .toList());
  }

  private List<Slot> call(Routine routine, List<String> given, List<Field> columns, int cursor)
      throws StatementException, SQLException {
    List<VariableType> types = Signature.of(routine, unit.catalog).inputs();
    List<String> arguments = RoutineCall.withDefaults(routine, given);
    List<Integer> inputs = new ArrayList<>();
    for (int i = 0; i < arguments.size(); i++) {
      Routine.Parameter parameter = routine.arguments().get(i);
      String argument = arguments.get(i);
      if (parameter.isInput()) {
        VariableType type = types.get(inputs.size());
        if (!argument.equals(parameter.defaultValue()) && !converts(argument, type)) {
          throw RoutineCall.mismatch(routine);
        }
        inputs.add(unit.values.evaluate(argument, type).register());
      }
    }
    int index = unit.program.add(routine, unit);
    unit.code.isOnlyFallback |=
        !unit.equals(unit.program.main) && Stepwise.isNeededBy(routine, unit.namespace);
    List<Slot> results = routine.returnsSet() ? List.of() : unit.code.slots(columns);
    unit.code.add(line -> new Op.Call(line, index, inputs, Slot.registers(results), cursor));
    return results;
  }

  /**
   * Whether PostgreSQL would convert an argument implicitly. Integers of all sizes match, because
   * keys and sums are often wider here than there.
   */
  private boolean converts(String argument, VariableType target)
      throws StatementException, SQLException {
    Expression node = Values.parse(argument).ungrouped();
    if (node.form() == Form.STRING
        || node.form() == Form.NULL
        || (unit.bound.count > 0 && node.contains(part -> part.form() == Form.PARAMETER))) {
      return true;
    }
    ColumnType.Kind from = unit.values.typeOf(argument).column().kind();
    ColumnType.Kind to = target.column().kind();
    return from == to
        || to == ColumnType.Kind.ANY
        || switch (from) {
          case ANY, CUSTOM -> true;
          case INTEGER, DECIMAL -> to == ColumnType.Kind.DECIMAL || to == ColumnType.Kind.REAL;
          case DATE -> to == ColumnType.Kind.TIMESTAMP;
          case TEXT -> to == ColumnType.Kind.CUSTOM;
          case BOOLEAN, REAL, TIME, TIMESTAMP, UUID -> false;
        };
  }

  /** Runs a call of {@code nextval} or {@code setval} as a statement of its own. */
  Slot sequence(String sql) throws StatementException, SQLException {
    Unit.Translated update = unit.translate("SELECT " + sql + " AS v");
    List<String> names =
        SequenceCalls.usedBy(VariableResolver.parse("SELECT " + sql), unit.catalog);
    String name = names.isEmpty() ? null : names.get(0);
    if (name != null && update.statement().sql().equals(SequenceUpdate.ofQuery(name, "v"))) {
      // Unlike the UPDATE, the function takes the numbers that a transaction has reserved.
      String query = "SELECT nextval(" + Words.string(SqlNames.quoted(name)) + ")";
      update = new Unit.Translated(update.statement().withSql(query), List.of());
    }
    Slot value = unit.code.slot(VariableType.BIGINT);
    unit.run(update, Op.Expect.ANY, List.of(value.register()), Op.NONE);
    return value;
  }

  /** Whether a routine, or one that it names, has a verb that changes rows. */
  boolean mayWrite(Routine routine, Set<String> visited) {
    return mayWrite(routine, unit.namespace, visited);
  }

  private static boolean mayWrite(Routine routine, Namespace caller, Set<String> visited) {
    Namespace inside = caller.inside(routine);
    Words words = Words.of(visited.add(routine.sql() + inside.path()) ? routine.source() : "");
    for (int i = 0; i < words.size(); i++) {
      List<Routine> callees = inside.routinesAt(words, i);
      if (words.isOneOf(i, "INSERT", "UPDATE", "DELETE", "MERGE", "TRUNCATE", "REFRESH")
          || words.are(i, "REPLACE", "INTO")
          || callees.stream().anyMatch(callee -> mayWrite(callee, inside, visited))) {
        return true;
      }
    }
    return false;
  }
}
