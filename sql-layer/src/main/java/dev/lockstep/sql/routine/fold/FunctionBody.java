package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.routine.fold.Environment.Row;
import dev.lockstep.sql.routine.fold.Environment.Slot;
import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.routine.PlStatement;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.RoutineType;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Turns one call of a function into an expression, or into a query for FROM. */
final class FunctionBody extends BodyEvaluator {

  private final List<String> arguments = new ArrayList<>();

  /** The columns of the result. */
  private final Map<String, Slot> outputs = new LinkedHashMap<>();

  /** For a set, the queries of its parts. */
  private final List<String> parts = new ArrayList<>();

  private final boolean avoidsSubqueries;
  private boolean returnsRow;

  /**
   * Binds the parameters.
   *
   * @param values the SQL of all arguments
   * @param label names the column of a scalar result
   */
  FunctionBody(CallStack stack, List<String> values, String label)
      throws StatementException, SQLException {
    super(stack, new Bindings(stack.routines().size()));
    avoidsSubqueries = stack.avoidsSubqueries();
    int position = 0;
    for (Routine.Parameter parameter : routine.parameters()) {
      if (!(variables.instantiate(parameter.type(), catalog) instanceof Slot declared)) {
        throw unfoldable("has a whole row as a parameter");
      }
      Slot slot = new Slot(declared.type.withoutModifiers());
      if (parameter.isInput()) {
        slot.value = bindings.input(slot.type.assigned(values.get(arguments.size())));
        arguments.add(slot.value);
      }
      if (parameter.isInput() || !isSql()) {
        variables.declare("$" + ++position, slot);
        variables.declare(Objects.requireNonNullElse(parameter.name(), "$" + position), slot);
      }
      if (parameter.isOutput()) {
        outputs.put(
            Objects.requireNonNullElse(parameter.name(), "column" + (outputs.size() + 1)), slot);
      }
    }
    returnsRow = outputs.size() > 1;
    if (outputs.isEmpty()) {
      declareResult(label);
    }
  }

  private void declareResult(String label) throws StatementException, SQLException {
    Object result =
        isVoid() ? new Slot(VariableType.TEXT) : variables.instantiate(routine.returns(), catalog);
    if (result instanceof Slot slot) {
      outputs.put(label, new Slot(slot.type.withoutModifiers()));
    } else if (result instanceof Row row && row.hasFixedShape()) {
      outputs.putAll(row.fields());
      returnsRow = true;
    } else {
      throw unfoldable("returns RECORD");
    }
  }

  void evaluate() throws StatementException, SQLException {
    if (routine.isStrict() && !arguments.isEmpty()) {
      path.branch(String.join(" IS NOT NULL AND ", arguments) + " IS NOT NULL");
      outputs.values().stream()
          .filter(slot -> arguments.contains(slot.value))
          .forEach(slot -> slot.value = path.compute(slot.value));
    }
    if (isVoid() && !isSql()) {
      assignAll(outputs.values(), List.of("''"));
    }
    run();
    if (!isSql() && !isVoid() && !routine.returnsSet() && routine.outputs().isEmpty()) {
      path.fail("2F005", "control reached end of function without RETURN" + place());
    }
  }

  /** Leaves the body out, so that only the arguments and the result's types remain. */
  void skip() {
    arguments.forEach(bindings::force);
    for (Slot output : outputs.values()) {
      // A body can give a NUMERIC the fixed scale that some of its uses need.
      if (output.type.column().narrowed().equals(ColumnType.NUMERIC)) {
        output.value = "CAST(0 AS NUMERIC(9,2))";
      }
    }
  }

  /**
   * Returns the call as an expression.
   *
   * @param row a column of the row for which the function is called, or null if none is known
   * @param usesOtherRows whether an argument has an aggregate or a window function
   */
  String asValue(String row, boolean usesOtherRows) throws StatementException {
    if (routine.returnsSet() || returnsRow) {
      throw Refusal.unsupported("function " + routine.name() + " returns rows; call it in FROM");
    }
    String result = outputs.values().iterator().next().value;
    bindings.replace(bindings.row(), Objects.requireNonNullElse(row, "NULL"));
    LetExpression let =
        new LetExpression(
            bindings,
            List.of(Fragment.after(forced(result), result)),
            usesOtherRows || avoidsSubqueries);
    if (usesOtherRows && let.shares()) {
      throw Refusal.unsupported(
          "function %s cannot take an aggregate or window function; compute it in a subquery"
              .formatted(routine.name()));
    } else if (row == null && let.needsRow()) {
      throw Refusal.unsupported(
          "the volatile function %s cannot be called for these rows; begin FROM with a table"
              .formatted(routine.name()));
    }
    return "(" + let.value() + ")";
  }

  /** Returns the call as a query in parentheses. */
  String asQuery() throws StatementException {
    if (parts.isEmpty()) {
      parts.add("SELECT " + list(currentRow()) + (routine.returnsSet() ? " LIMIT 0" : ""));
    }
    String rows =
        parts.stream()
            .map(part -> "SELECT * FROM (" + part + ") AS lockstep_part")
            .collect(Collectors.joining(" UNION ALL "));
    List<String> forced = forced(rows);
    if (!forced.isEmpty()) {
      // A part without rows, which raises the errors even if the other parts are empty.
      rows =
          "SELECT %s WHERE %s UNION ALL %s"
              .formatted(
                  outputs.keySet().stream()
                      .map(name -> "NULL AS " + SqlNames.quoted(name))
                      .collect(Collectors.joining(", ")),
                  Fragment.after(forced, "FALSE"),
                  rows);
    }
    // The fence keeps the caller's conditions away from rows that the function does not return.
    boolean isFenced = routine.isSecurityDefiner() || !forced.isEmpty();
    String query = "(" + rows + (isFenced ? LetExpression.FENCE : "") + ")";
    LetExpression let = new LetExpression(bindings, List.of(query), true);
    if (let.shares()) {
      throw Refusal.unsupported(
          ("function %s in FROM can have no volatile variable or argument, and columns in its"
                  + " arguments need an alias that its body does not use")
              .formatted(routine.name()));
    }
    return let.value();
  }

  /** Returns what must be evaluated besides a result. A parameter must stay in the statement. */
  private List<String> forced(String result) {
    List<String> forced = new ArrayList<>(bindings.forcedBesides(List.of(result)));
    List<String> needed = bindings.neededBy(List.of(Fragment.after(forced, result)));
    forced.addAll(
        0,
        arguments.stream()
            .filter(name -> !needed.contains(name) || Fragment.of(bindings.sql(name)).hasEffect())
            .toList());
    return forced;
  }

  @Override
  void returns(String value) throws StatementException, SQLException {
    if (value == null) {
      return;
    }
    Iterator<String> values = rowOf(value).iterator();
    for (Slot slot : outputs.values()) {
      slot.value = bindings.define(path.guarded(slot.type.assigned(values.next()), slot.value));
    }
  }

  @Override
  boolean addsRows(PlStatement statement) throws StatementException, SQLException {
    if (statement instanceof PlStatement.ReturnNext next) {
      addPart("SELECT " + list(next.value() == null ? currentRow() : rowOf(next.value())));
    } else if (statement instanceof PlStatement.ReturnQuery rows) {
      addRows(query(rows.query()));
    } else if (isSql() && statement instanceof PlStatement.Sql sql) {
      BodyQuery query = query(sql.sql());
      if (routine.body().body().size() > 1) {
        throw unfoldable("has several SQL statements");
      } else if (isVoid()) {
        perform(query);
      } else if (routine.returnsSet()) {
        addRows(query);
      } else if (returnsRow && Fragment.of(query.sql()).isVolatile()) {
        throw unfoldable("takes more than one value from a query with a volatile function");
      } else {
        assignAll(outputs.values(), checked(query.firstRow()));
      }
    } else {
      return false;
    }
    return true;
  }

  private void addRows(BodyQuery query) throws StatementException, SQLException {
    addPart(query.select(list(checked(query.columns()))));
    setFound(query.exists());
  }

  private void addPart(String select) {
    parts.add(select + " WHERE " + path.condition());
  }

  private List<String> currentRow() {
    return valuesOf(new Row(outputs, true));
  }

  private List<String> rowOf(String value) throws StatementException, SQLException {
    if (!returnsRow) {
      return List.of(expression(value));
    } else if (SqlNames.same("NULL", value)) {
      return Collections.nCopies(outputs.size(), "NULL");
    }
    Row row = rowNamed(value);
    if (row == null) {
      throw unfoldable("returns a row that is not a variable");
    }
    return checked(valuesOf(row));
  }

  private List<String> checked(List<String> values) throws StatementException {
    if (values.size() != outputs.size()) {
      throw Refusal.of(
          SqlState.DATATYPE_MISMATCH,
          "the result has %s columns instead of %s".formatted(values.size(), outputs.size()));
    }
    return values;
  }

  /** Returns a select list that gives values the types and labels of the result. */
  private String list(List<String> values) {
    Iterator<String> value = values.iterator();
    StringJoiner list = new StringJoiner(", ");
    outputs.forEach((name, slot) ->
        list.add(slot.type.assigned(value.next()) + " AS " + SqlNames.quoted(name)));
    return list.toString();
  }

  private boolean isSql() {
    return routine.language() == Routine.Language.SQL;
  }

  private boolean isVoid() {
    return routine.returns().kind() == RoutineType.Kind.VOID;
  }
}
