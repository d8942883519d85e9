package dev.lockstep.sql.routine.step;

import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.routine.PlStatement;
import dev.lockstep.sql.syntax.text.Words;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.PrimitiveIterator;
import java.util.stream.LongStream;

/**
 * Runs blocks, branches and loops. The methods return the statement that ends the normal flow, such
 * as EXIT, or else null.
 */
record ControlFlow(Invocation call) {

  /** Assigns a loop's variables for the next round, or returns false at the end. */
  private interface Iteration {
    boolean next() throws StatementException;
  }

  private PlStatement all(List<PlStatement> statements, Scope scope) throws StatementException {
    for (PlStatement statement : statements) {
      call.line = statement.line();
      PlStatement jump = one(statement, scope);
      if (jump != null) {
        return jump;
      }
    }
    return null;
  }

  private PlStatement one(PlStatement statement, Scope scope) throws StatementException {
    if (statement instanceof PlStatement.Block block) {
      return block(block, scope);
    } else if (statement instanceof PlStatement.If choice) {
      return choose(null, choice.branches(), choice.otherwise(), scope);
    } else if (statement instanceof PlStatement.Case choice) {
      return choose(choice.subject(), choice.branches(), choice.otherwise(), scope);
    } else if (statement instanceof PlStatement.Loop loop) {
      return loop(loop, new Scope(scope, loop.label()));
    } else if (statement instanceof PlStatement.Exit exit) {
      return call.evaluator.holds(exit.condition(), scope) ? exit : null;
    } else if (statement instanceof PlStatement.Return leave) {
      if (leave.value() != null) {
        call.emit(leave.value(), scope);
      }
      return leave;
    }
    call.execute(statement, scope);
    return null;
  }

  PlStatement block(PlStatement.Block block, Scope outer) throws StatementException {
    Scope scope = new Scope(outer, block.label());
    for (PlStatement.Declaration declaration : block.declarations()) {
      call.line = declaration.line();
      call.assignments.declare(declaration, scope);
    }
    PlStatement jump =
        block.handlers().isEmpty() ? all(block.body(), scope) : attempt(block, scope);
    return jump instanceof PlStatement.Exit exit
            && exit.label() != null
            && exit.label().equals(block.label())
        ? null
        : jump;
  }

  /** Runs a block's body, or undoes it and runs a handler. */
  private PlStatement attempt(PlStatement.Block block, Scope scope) throws StatementException {
    Session session = call.evaluator.session();
    int before = session.errors.othersHandlers;
    StatementException error;
    try {
      if (block.handlers().stream()
          .anyMatch(handler -> handler.sqlStates().contains(PlStatement.Handler.OTHERS))) {
        session.errors.othersHandlers++;
      }
      return session.atomically(() -> all(block.body(), scope));
    } catch (StatementException e) {
      error = e;
    } finally {
      session.errors.othersHandlers = before;
    }
    PlStatement.Handler handler = session.errors.handlerOf(error, block).orElseThrow(() -> error);
    Scope inner = new Scope(scope, null);
    inner.declare("sqlstate", Value.of(Errors.stateOf(error)));
    inner.declare("sqlerrm", Value.of(Errors.messageOf(error)));
    call.caught.push(error);
    try {
      return all(handler.body(), inner);
    } finally {
      call.caught.pop();
    }
  }

  private PlStatement choose(
      String subject, List<PlStatement.Branch> branches, List<PlStatement> otherwise, Scope scope)
      throws StatementException {
    Evaluator evaluator = call.evaluator;
    String value =
        subject == null ? null : evaluator.value(evaluator.resolve(subject, scope)).sql();
    for (PlStatement.Branch branch : branches) {
      String condition = branch.condition();
      if (evaluator.holds(value == null ? condition : value + " IN (" + condition + ")", scope)) {
        return all(branch.body(), scope);
      }
    }
    if (otherwise == null) {
      throw Refusal.of(SqlState.CASE_NOT_FOUND, "case not found; the CASE has no ELSE");
    }
    return all(otherwise, scope);
  }

  private PlStatement loop(PlStatement.Loop loop, Scope scope) throws StatementException {
    Iteration iteration = iterationOf(loop, scope);
    boolean hasRun = false;
    PlStatement jump = null;
    while (jump == null && iteration.next()) {
      hasRun = true;
      jump = all(loop.body(), scope);
      call.line = loop.line();
      if (isFor(loop, jump) && ((PlStatement.Exit) jump).isContinue()) {
        jump = null;
      }
    }
    if (!(loop instanceof PlStatement.While)) {
      call.found.value = Value.of(hasRun);
    }
    return isFor(loop, jump) ? null : jump;
  }

  private static boolean isFor(PlStatement.Loop loop, PlStatement jump) {
    return jump instanceof PlStatement.Exit exit
        && (exit.label() == null || exit.label().equals(loop.label()));
  }

  private Iteration iterationOf(PlStatement.Loop loop, Scope scope) throws StatementException {
    Evaluator evaluator = call.evaluator;
    if (loop instanceof PlStatement.While plain) {
      // Even an empty endless loop takes steps, so that a cancel or their limit ends it.
      return () -> evaluator.holds(Objects.toString(plain.condition(), "TRUE"), scope);
    } else if (loop instanceof PlStatement.ForRange range) {
      return overRange(range, scope);
    } else if (loop instanceof PlStatement.ForEach each) {
      Value array = evaluator.value(evaluator.resolve(each.array(), scope));
      if (array.stored() == null) {
        throw Refusal.of(SqlState.NULL_VALUE_NOT_ALLOWED, "the array of FOREACH cannot be null");
      }
      Table elements = evaluator.run("SELECT e FROM unnest(" + array.sql() + ") AS a (e)");
      return overRows(elements, List.of(each.target()), scope);
    }
    PlStatement.ForQuery query = (PlStatement.ForQuery) loop;
    Words words = Words.of(query.query());
    Table rows;
    if (scope.namedBy(words.text(0, 1)) instanceof Cursor cursor) {
      cursor.open(words, 1, evaluator, scope);
      rows = cursor.close();
      scope.declare(query.targets().get(0).path().get(0), new Variable.Row(List.of()));
    } else {
      rows = evaluator.rows(query.query(), scope);
    }
    if (rows.rows().isEmpty()) {
      call.assignments.assign(query.targets(), rows.columns(), rows.nulls(), scope);
    }
    return overRows(rows, query.targets(), scope);
  }

  private Iteration overRows(Table rows, List<PlStatement.Target> targets, Scope scope) {
    Iterator<List<Value>> rest = rows.rows().iterator();
    return () -> {
      boolean hasRow = rest.hasNext();
      if (hasRow) {
        call.assignments.assign(targets, rows.columns(), rest.next(), scope);
      }
      return hasRow;
    };
  }

  private Iteration overRange(PlStatement.ForRange range, Scope scope) throws StatementException {
    long first = bound(range.from(), scope);
    long last = bound(range.to(), scope);
    long step = range.step() == null ? 1 : bound(range.step(), scope);
    if (step <= 0) {
      throw Refusal.of(
          SqlState.INVALID_PARAMETER_VALUE, "BY value of FOR loop must be greater than zero");
    }
    Variable.Scalar variable =
        scope.declare(range.variable(), new Value(VariableType.INTEGER, null));
    PrimitiveIterator.OfLong numbers =
        range.isReverse()
            ? LongStream.iterate(first, n -> n >= last, n -> n - step).iterator()
            : LongStream.iterate(first, n -> n <= last, n -> n + step).iterator();
    return () -> {
      call.evaluator.session().client.checkCancelled();
      boolean hasNumber = numbers.hasNext();
      if (hasNumber) {
        variable.value = new Value(VariableType.INTEGER, numbers.nextLong());
      }
      return hasNumber;
    };
  }

  private long bound(String expression, Scope scope) throws StatementException {
    return (Long)
        call.evaluator.required("a bound or step of FOR", expression, VariableType.INTEGER, scope);
  }
}
