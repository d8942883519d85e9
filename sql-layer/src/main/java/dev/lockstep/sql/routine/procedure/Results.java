package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.routine.procedure.Assembler.Label;
import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.syntax.routine.PlStatement;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.RoutineType;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.List;

/**
 * Compiles the ways in which a routine returns values.
 *
 * @param outputs the slots of the output parameters
 */
record Results(
    Unit unit, Routine routine, Signature signature, List<Slot> outputs, Assignments statements) {

  /** Compiles RETURN. Without a value, this is also the end of the body. */
  void leave(String value, Scope scope) throws StatementException, SQLException {
    if (unit.trigger != null && value != null) {
      unit.trigger.leave(value, scope, statements);
    } else if (routine.returnsSet() || (routine.isTriggerFunction() && value != null)) {
      unit.code.leave(List.of());
    } else if (value != null) {
      unit.code.leave(converted(value, scope, scope.openTries));
    } else if (routine.kind() != Routine.Kind.FUNCTION || !outputs.isEmpty()) {
      unit.code.leave(outputs);
    } else if (routine.returns().kind() == RoutineType.Kind.VOID) {
      unit.code.leave(List.of(unit.values.copyOf("''", VariableType.TEXT)));
    } else {
      unit.code.raise(
          SqlState.NO_RETURN_STATEMENT.code(), "control reached end of function without RETURN");
    }
  }

  void next(String value, Scope scope) throws StatementException, SQLException {
    unit.code.emit(value == null ? outputs : converted(value, scope, 0));
  }

  /** Evaluates a result. PostgreSQL converts that of RETURN after it has left all handlers. */
  private List<Slot> converted(String value, Scope scope, int triesToEnd)
      throws StatementException, SQLException {
    if (signature.results().isEmpty()) {
      throw Refusal.of(SqlState.DATATYPE_MISMATCH, "RETURN cannot have a value in this routine");
    } else if (signature.returnsRow()) {
      return SqlNames.same("NULL", value)
          ? unit.code.slots(signature.results())
          : firstOf(statements.row(value, scope), scope);
    }
    String sql = unit.resolve(value, scope);
    if (triesToEnd > 0) {
      sql = unit.values.evaluate(sql).sql();
      for (int i = 0; i < triesToEnd; i++) {
        unit.code.add(Op.EndTry::new);
      }
    }
    return List.of(unit.values.evaluate(sql, signature.results().get(0).type()));
  }

  void query(String query, Scope scope) throws StatementException, SQLException {
    Status status = statements.status();
    Rows rows = statements.rows(query, scope, routine.language() == Routine.Language.SQL);
    Destination destination = destinationOf(rows);
    Label end = new Label();
    status.resetCount();
    Label next = rows.loop(destination.received(), end);
    destination.complete(scope);
    unit.code.emit(destination.targets());
    status.countRow();
    unit.code.jump(next);
    unit.code.place(end);
    status.setFound(status.count());
  }

  /** Compiles a statement of a body in the language SQL, whose last one gives the result. */
  void sql(PlStatement.Sql statement, boolean isLast, Scope scope)
      throws StatementException, SQLException {
    if (statement.keyword().equals("CALL")) {
      statements.execute(statement, scope);
    } else if (!isLast || signature.results().isEmpty()) {
      statements.perform(statement.sql(), scope);
    } else if (routine.returnsSet()) {
      query(statement.sql(), scope);
    } else {
      unit.code.leave(firstOf(statements.rows(statement.sql(), scope, true), scope));
    }
  }

  private List<Slot> firstOf(Rows rows, Scope scope) throws StatementException, SQLException {
    Destination destination = destinationOf(rows);
    rows.first(Op.Expect.FIRST, destination.received(), Op.NONE);
    destination.complete(scope);
    return destination.targets();
  }

  private Destination destinationOf(Rows rows) throws StatementException {
    if (rows.columns().size() != signature.results().size()) {
      throw Refusal.of(
          SqlState.DATATYPE_MISMATCH,
          "the result has %s columns, but the routine declares %s"
              .formatted(rows.columns().size(), signature.results().size()));
    }
    return Destination.of(unit.code.slots(signature.results()), null, rows.columns(), unit);
  }
}
