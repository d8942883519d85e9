package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.routine.procedure.Assembler.Label;
import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.syntax.routine.PlStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;

/** Compiles loops. */
record Loops(Unit unit, BodyCompiler body, Assignments statements) {

  void compile(PlStatement.Loop loop, Scope outer) throws StatementException, SQLException {
    Scope scope = new Scope(outer, loop.label());
    if (loop instanceof PlStatement.While plain) {
      unit.program.mayNeverEnd = true;
      scope.repeat = unit.code.here();
      if (plain.condition() != null) {
        unit.values.jumpUnless(unit.resolve(plain.condition(), scope), scope.exit);
      }
      repeat(loop, scope, Op.NONE);
      unit.code.place(scope.exit);
      return;
    }
    int hasRun = unit.code.constant(0L);
    scope.hasRun = hasRun;
    if (loop instanceof PlStatement.ForRange range) {
      overRange(range, scope);
      repeat(loop, scope, statements.status().isUsed() ? hasRun : Op.NONE);
    } else if (loop instanceof PlStatement.ForEach each) {
      overArray(each, scope);
      repeat(loop, scope, statements.status().isUsed() ? hasRun : Op.NONE);
    } else {
      overQuery((PlStatement.ForQuery) loop, scope);
    }
    unit.code.place(scope.exit);
    statements.status().setFound(hasRun);
  }

  private void repeat(PlStatement.Loop loop, Scope scope, int hasRun)
      throws StatementException, SQLException {
    if (hasRun != Op.NONE) {
      unit.code.load(1L, hasRun);
    }
    body.statements(loop.body(), scope);
    unit.code.line = loop.line();
    unit.code.jump(scope.repeat);
  }

  private void overRange(PlStatement.ForRange range, Scope scope)
      throws StatementException, SQLException {
    int counter = bound(range.from(), scope);
    int last = bound(range.to(), scope);
    int step = bound(Objects.requireNonNullElse(range.step(), "1"), scope);
    int holds = unit.code.register();
    if (range.step() != null) {
      unit.compute("SELECT ? <= 0", List.of(step), List.of(holds));
      unit.code.raiseIf(
          holds,
          SqlState.INVALID_PARAMETER_VALUE.code(),
          "BY value of FOR loop must be greater than zero");
    }
    Slot variable = unit.code.slot(VariableType.INTEGER);
    scope.declare(range.variable(), variable);
    scope.repeat = unit.code.here();
    unit.compute(
        range.isReverse() ? "SELECT ?1, ?1 >= ?2, ?1 - ?3" : "SELECT ?1, ?1 <= ?2, ?1 + ?3",
        List.of(counter, last, step),
        List.of(variable.register(), holds, counter));
    unit.code.jumpUnless(holds, scope.exit);
  }

  private int bound(String expression, Scope scope) throws StatementException, SQLException {
    Slot value = unit.values.copyOf(unit.resolve(expression, scope), VariableType.INTEGER);
    if (!expression.matches("-?\\d++")) {
      unit.requireNotNull(value, "a bound or step of FOR");
    }
    return value.register();
  }

  private void overArray(PlStatement.ForEach each, Scope scope)
      throws StatementException, SQLException {
    Slot array = unit.values.evaluate(unit.resolve(each.array(), scope));
    unit.requireNotNull(array, "the array of FOREACH");
    if (!(array.type().column().custom() instanceof ArrayType)) {
      throw Refusal.of(SqlState.DATATYPE_MISMATCH, "FOREACH needs an array");
    }
    Rows rows = Rows.of("SELECT e FROM unnest(" + array.sql() + ") AS a (e)", unit, false);
    Destination element = Destination.of(List.of(each.target()), rows.columns(), unit, scope);
    scope.repeat = rows.loop(element.received(), scope.exit);
    element.complete(scope);
  }

  private void overQuery(PlStatement.ForQuery loop, Scope scope)
      throws StatementException, SQLException {
    Rows rows =
        loop.execute() == null
            ? statements.rows(loop.query(), scope, false)
            : unit.trigger.rowsOf(loop, scope, statements);
    if (rows == null) {
      return;
    }
    Destination row = Destination.of(loop.targets(), rows.columns(), unit, scope);
    Label start = new Label();
    Label end = new Label();
    scope.repeat = rows.loop(row.received(), end);
    unit.code.load(1L, scope.hasRun);
    unit.code.place(start);
    row.complete(scope);
    unit.code.jumpUnless(scope.hasRun, scope.exit);
    repeat(loop, scope, Op.NONE);
    // A query without rows assigns NULL to the targets.
    unit.code.place(end);
    unit.code.jumpIf(scope.hasRun, scope.exit);
    row.received().forEach(slot -> unit.code.load(null, slot.register()));
    unit.code.jump(start);
  }

  /** Compiles EXIT or CONTINUE. */
  void leave(PlStatement.Exit exit, Scope scope) throws StatementException, SQLException {
    Scope target = scope.enclosing(exit.label());
    Label stay = new Label();
    if (exit.condition() != null) {
      unit.values.jumpUnless(unit.resolve(exit.condition(), scope), stay);
    }
    for (int i = target.openTries; i < scope.openTries; i++) {
      unit.code.add(Op.EndTry::new);
    }
    if (scope.hasRun != target.hasRun) {
      // A FOR loop sets FOUND also when it is left for an outer label.
      statements.status().setFound(scope.hasRun);
    }
    unit.code.jump(exit.isContinue() ? target.repeat : target.exit);
    unit.code.place(stay);
  }
}
