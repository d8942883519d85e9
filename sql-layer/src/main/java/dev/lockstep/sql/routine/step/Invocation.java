package dev.lockstep.sql.routine.step;

import dev.lockstep.sql.routine.procedure.Field;
import dev.lockstep.sql.routine.procedure.Signature;
import dev.lockstep.sql.routine.procedure.Stepwise;
import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.routine.PlStatement;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

/** One call of a routine: its parameters, its result, and its statements without others inside. */
final class Invocation {
  /** A result becomes part of the caller's statement, which can be no longer than this. */
  private static final int RESULT_CHARACTERS_MAX = 1 << 20;

  final Evaluator evaluator;
  final Assignments assignments;
  final Variable.Scalar found = new Variable.Scalar("found", Value.of(false));

  /** The errors whose handlers are running, the innermost first. */
  final Deque<StatementException> caught = new ArrayDeque<>();

  int line;

  private final Routine routine;
  private final Signature signature;
  private final List<Variable.Scalar> outputs = new ArrayList<>();
  private final List<List<Value>> rows = new ArrayList<>();
  private long rowCount;
  private long resultCharacters;

  private Invocation(Session session, Routine routine, Signature signature) {
    this.routine = routine;
    this.signature = signature;
    this.evaluator = new Evaluator(session, routine);
    this.assignments = new Assignments(evaluator);
  }

  /** Returns the routine's rows. The type {@code void} counts as an empty text. */
  static Table run(Session session, Routine routine, Signature signature, List<Value> inputs)
      throws StatementException {
    Invocation call = new Invocation(session, routine, signature);
    try {
      return session.inside(routine, () -> call.run(inputs));
    } catch (StatementException e) {
      session.errors.leave(e, routine, call.line);
      throw e;
    }
  }

  private Table run(List<Value> inputs) throws StatementException {
    Scope scope = parameters(inputs);
    boolean isSkipped =
        routine.isStrict() && inputs.stream().anyMatch(each -> each.stored() == null);
    if (isSkipped) {
      outputs.clear();
    } else if (routine.language() == Routine.Language.SQL) {
      sqlBody(scope);
    } else {
      scope.declare("found", found);
      new ControlFlow(this).block(routine.body(), scope);
      line = 0;
      if (!routine.returnsSet() && rows.isEmpty()) {
        returnOutputs();
      }
    }
    if (signature.results().isEmpty() && routine.kind() == Routine.Kind.FUNCTION) {
      Field nothing = new Field(QualifiedName.localPart(routine.name()), VariableType.TEXT);
      boolean isNull = isSkipped || routine.language() == Routine.Language.SQL;
      return new Table(List.of(nothing), List.of(List.of(Value.of(isNull ? null : ""))));
    }
    Table result = new Table(signature.results(), rows);
    return routine.returnsSet() || signature.results().isEmpty()
        ? result
        : new Table(result.columns(), List.of(result.firstOrNulls()));
  }

  private Scope parameters(List<Value> inputs) {
    Scope scope = new Scope(null, QualifiedName.localPart(routine.name()));
    Iterator<Value> values = inputs.iterator();
    int position = 0;
    boolean isSql = routine.language() == Routine.Language.SQL;
    for (Routine.Parameter parameter : isSql ? routine.inputs() : routine.parameters()) {
      Value value =
          parameter.isInput()
              ? values.next()
              : new Value(signature.results().get(outputs.size()).type(), null);
      Variable.Scalar variable = scope.declare("$" + ++position, value);
      if (parameter.name() != null) {
        scope.declare(parameter.name(), variable);
      }
      if (parameter.isOutput()) {
        outputs.add(variable);
      }
    }
    return scope;
  }

  /** Runs a body in the language SQL, whose last statement gives the result. */
  private void sqlBody(Scope scope) throws StatementException {
    Table last = Table.EMPTY;
    for (PlStatement statement : routine.body().body()) {
      line = statement.line();
      last = evaluator.statement(((PlStatement.Sql) statement).sql(), scope);
    }
    if (!signature.results().isEmpty()) {
      emit(
          routine.returnsSet()
              ? last
              : new Table(last.columns(), last.rows().stream().limit(1).toList()));
    }
  }

  private void returnOutputs() throws StatementException {
    if (!outputs.isEmpty()) {
      addRow(outputs.stream().map(output -> output.value).toList());
    } else if (!signature.results().isEmpty()) {
      throw Refusal.of(
          SqlState.NO_RETURN_STATEMENT, "control reached end of function without RETURN");
    }
  }

  /** Adds the value of a RETURN or RETURN NEXT to the result. */
  void emit(String value, Scope scope) throws StatementException {
    if (signature.returnsRow()) {
      Table row = evaluator.row(value, scope);
      emit(row.columns().isEmpty() ? new Table(signature.results(), List.of()) : row);
    } else {
      addRow(List.of(evaluator.value(value, signature.results().get(0).type(), scope)));
    }
  }

  private void emit(Table result) throws StatementException {
    List<Field> declared = signature.results();
    if (result.columns().size() != declared.size()) {
      throw Refusal.of(
          SqlState.DATATYPE_MISMATCH,
          "the result has %s columns, but the routine declares %s"
              .formatted(result.columns().size(), declared.size()));
    }
    for (List<Value> row : result.rows()) {
      List<Value> converted = new ArrayList<>();
      for (Value value : row) {
        converted.add(evaluator.converted(value, declared.get(converted.size()).type()));
      }
      addRow(converted);
    }
  }

  private void addRow(List<Value> row) throws StatementException {
    resultCharacters += row.stream().mapToLong(value -> value.sql().length()).sum();
    if (resultCharacters > RESULT_CHARACTERS_MAX) {
      throw Refusal.of(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "the result of a routine with DDL, EXECUTE or a cursor may have 1 MiB; return fewer"
              + " rows");
    }
    rows.add(row);
  }

  void execute(PlStatement any, Scope scope) throws StatementException {
    if (any instanceof PlStatement.Assign assign) {
      assignments.assign(assign, scope);
    } else if (any instanceof PlStatement.Sql sql) {
      sql(sql, scope);
    } else if (any instanceof PlStatement.Perform perform) {
      noteRows(evaluator.rows(perform.query(), scope));
    } else if (any instanceof PlStatement.ReturnNext next && next.value() == null) {
      returnOutputs();
    } else if (any instanceof PlStatement.ReturnNext next) {
      emit(next.value(), scope);
    } else if (any instanceof PlStatement.ReturnQuery query) {
      emit(noteRows(evaluator.rows(query.query(), scope)));
    } else if (any instanceof PlStatement.Raise raise) {
      new Raising(evaluator).raise(raise, scope);
    } else if (any instanceof PlStatement.Assert assertion) {
      new Raising(evaluator).check(assertion, scope);
    } else if (any instanceof PlStatement.GetDiagnostics diagnostics) {
      for (PlStatement.Diagnostic item : diagnostics.items()) {
        assignments.assign(
            List.of(item.target()), List.of(), List.of(diagnostic(item.item())), scope);
      }
    } else {
      throw error("RAISE without parameters");
    }
  }

  private Table noteRows(Table result) {
    rowCount = result.count();
    found.value = Value.of(rowCount > 0);
    return result;
  }

  private void sql(PlStatement.Sql statement, Scope scope) throws StatementException {
    Words words = Words.of(statement.sql());
    switch (statement.keyword()) {
      case "OPEN" -> Cursor.at(words, 1, scope).open(words, 2, evaluator, scope);
      case "CLOSE" -> Cursor.at(words, 1, scope).close();
      case "FETCH", "MOVE" -> {
        Cursor cursor = Cursor.at(words, words.size() - 1, scope);
        into(statement, noteRows(cursor.move(words, evaluator, scope)), scope);
      }
      case "EXECUTE" -> {
        Table result = evaluator.rows(statement.sql(), scope);
        rowCount = result.count();
        into(statement, result, scope);
      }
      default -> {
        Table result = evaluator.statement(statement.sql(), scope);
        if (statement.into().isEmpty() && !result.columns().isEmpty()) {
          throw Refusal.of(
              Refusal.SYNTAX, "query has no destination for result data; add INTO, or use PERFORM");
        } else if (Stepwise.isQueryOrChange(statement.keyword())) {
          noteRows(result);
        }
        into(statement, result, scope);
      }
    }
  }

  private void into(PlStatement.Sql statement, Table result, Scope scope)
      throws StatementException {
    if (statement.into().isEmpty()) {
      return;
    } else if (result.columns().isEmpty()) {
      throw Refusal.of(Refusal.SYNTAX, "INTO is used with a statement that returns no data");
    } else if (statement.isStrict() && result.rows().isEmpty()) {
      throw Refusal.of(SqlState.NO_DATA_FOUND, "query returned no rows");
    } else if (result.rows().size() > 1
        && (statement.isStrict() || statement.keyword().matches("INSERT|UPDATE|DELETE"))) {
      throw Refusal.of(SqlState.TOO_MANY_ROWS, "query returned more than one row");
    }
    assignments.assign(statement.into(), result.columns(), result.firstOrNulls(), scope);
  }

  private Value diagnostic(String item) throws StatementException {
    return switch (item) {
      case "ROW_COUNT" -> new Value(VariableType.BIGINT, rowCount);
      case "RETURNED_SQLSTATE" -> Value.of(Errors.stateOf(error(item)));
      case "MESSAGE_TEXT" -> Value.of(Errors.messageOf(error(item)));
      default ->
          throw Refusal.unsupported(
              item + " is not supported; use RETURNED_SQLSTATE or MESSAGE_TEXT");
    };
  }

  /** Returns the error that the innermost handler has caught. */
  private StatementException error(String use) throws StatementException {
    if (caught.isEmpty()) {
      throw Refusal.of(SqlState.NO_ACTIVE_HANDLER, use + " cannot be used outside a handler");
    }
    return caught.peek();
  }
}
