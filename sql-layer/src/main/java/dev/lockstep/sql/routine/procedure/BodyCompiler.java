package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.pipeline.statement.RoutineRights;
import dev.lockstep.sql.routine.procedure.Assembler.Label;
import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.syntax.routine.PlStatement;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.QualifiedName;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;

/** Compiles a routine's parameters, blocks and branches, and hands on its other statements. */
final class BodyCompiler {

  private final Unit unit;
  private final Assembler code;
  private final Routine routine;
  private final Assignments assignments;
  private final Results results;
  private final Errors errors;
  private final Loops loops;

  private BodyCompiler(Unit unit, Routine routine, Signature signature, List<Slot> outputs) {
    this.unit = unit;
    this.code = unit.code;
    this.routine = routine;
    Status status = new Status(unit, routine);
    this.assignments = new Assignments(unit, routine, status);
    this.results = new Results(unit, routine, signature, outputs, assignments);
    this.errors = new Errors(unit, status);
    this.loops = new Loops(unit, this, assignments);
  }

  /** Compiles a routine, whose inputs take the unit's next registers. */
  static void compile(Routine routine, Unit unit, Scope outer)
      throws StatementException, SQLException {
    Signature signature = Signature.of(routine, unit.catalog);
    boolean isSql = routine.language() == Routine.Language.SQL;
    Scope scope = new Scope(outer, QualifiedName.localPart(routine.name()));
    List<Slot> inputs = signature.inputs().stream().map(unit.code::slot).toList();
    Deque<Slot> unnamed = new ArrayDeque<>(inputs);
    List<Slot> outputs = new ArrayList<>();
    int position = 0;
    for (Routine.Parameter parameter : isSql ? routine.inputs() : routine.parameters()) {
      Slot slot =
          parameter.isInput()
              ? unnamed.remove()
              : unit.code.slot(signature.results().get(outputs.size()).type());
      position++;
      scope.declare("$" + position, slot);
      if (parameter.name() != null) {
        scope.declare(parameter.name(), slot);
      }
      if (parameter.isOutput()) {
        outputs.add(slot);
      }
    }
    Label end = new Label();
    if (routine.isStrict() && !inputs.isEmpty()) {
      unit.code.jumpIf(unit.anyIsNull(inputs), end);
    }
    if (routine.isSecurityDefiner() && !unit.program.isCheck) {
      String id = new RoutineRights(unit.catalog.namespace().schema()).idOf(routine);
      unit.code.add(line -> new Op.ActAsOwner(line, id));
    }
    BodyCompiler body = new BodyCompiler(unit, routine, signature, outputs);
    if (isSql) {
      body.sqlBody(scope);
    } else {
      body.proceduralBody(scope);
    }
    unit.code.place(end);
  }

  private void sqlBody(Scope scope) throws StatementException, SQLException {
    Deque<PlStatement> rest = new ArrayDeque<>(routine.body().body());
    while (!rest.isEmpty()) {
      PlStatement.Sql statement = (PlStatement.Sql) rest.remove();
      code.line = statement.line();
      if (leavesToSteps(statement)) {
        return;
      }
      code.attempt(() -> results.sql(statement, rest.isEmpty(), scope));
    }
  }

  private void proceduralBody(Scope scope) throws StatementException, SQLException {
    scope.declare("found", assignments.status().found);
    statements(List.of(routine.body()), scope);
    code.place(scope.exit);
    code.line = 0;
    results.leave(null, scope);
  }

  void statements(List<PlStatement> statements, Scope scope)
      throws StatementException, SQLException {
    for (PlStatement statement : statements) {
      code.line = statement.line();
      if (!leavesToSteps(statement)) {
        code.attempt(() -> statement(statement, scope));
      } else if (!unit.program.isCheck || !code.isOnlyFallback) {
        return;
      }
    }
  }

  /**
   * Writes an error that no handler catches for a statement that needs steps. What follows it is
   * never reached, and may need its effect.
   */
  private boolean leavesToSteps(PlStatement statement) {
    if (routine.isTriggerFunction() || !Stepwise.isNeededBy(statement)) {
      return false;
    }
    code.raise(Refusal.UNSUPPORTED, Stepwise.OUT_OF_PLACE);
    unit.program.needsSteps = true;
    code.isOnlyFallback = true;
    return true;
  }

  private void statement(PlStatement any, Scope scope) throws StatementException, SQLException {
    if (any instanceof PlStatement.Block block) {
      block(block, new Scope(scope, block.label()));
    } else if (any instanceof PlStatement.Assign assign) {
      assignments.assign(assign, scope);
    } else if (any instanceof PlStatement.Sql sql) {
      assignments.execute(sql, scope);
    } else if (any instanceof PlStatement.Perform perform) {
      assignments.perform(perform.query(), scope);
    } else if (any instanceof PlStatement.If choice) {
      branches(null, choice.branches(), choice.otherwise(), scope.nested());
    } else if (any instanceof PlStatement.Case choice) {
      branches(choice.subject(), choice.branches(), choice.otherwise(), scope.nested());
    } else if (any instanceof PlStatement.Loop loop) {
      loops.compile(loop, scope);
    } else if (any instanceof PlStatement.Exit exit) {
      loops.leave(exit, scope);
    } else if (any instanceof PlStatement.Return leave) {
      results.leave(leave.value(), scope);
    } else if (any instanceof PlStatement.ReturnNext next) {
      results.next(next.value(), scope);
    } else if (any instanceof PlStatement.ReturnQuery query) {
      results.query(query.query(), scope);
    } else if (any instanceof PlStatement.Raise raise) {
      errors.raise(raise, scope);
    } else if (any instanceof PlStatement.Reraise) {
      errors.reraise(scope);
    } else if (any instanceof PlStatement.Assert assertion) {
      errors.check(assertion, scope);
    } else if (any instanceof PlStatement.GetDiagnostics get) {
      errors.diagnostics(get, scope);
    } else {
      throw Refusal.unsupported("EXECUTE is not supported here; write the statement out");
    }
  }

  private void block(PlStatement.Block block, Scope scope) throws StatementException, SQLException {
    for (PlStatement.Declaration declaration : block.declarations()) {
      code.line = declaration.line();
      if (declaration instanceof PlStatement.Alias alias) {
        scope.declareAlias(alias.name(), alias.target());
      } else {
        assignments.declare((PlStatement.Variable) declaration, scope);
      }
    }
    if (block.handlers().isEmpty()) {
      statements(block.body(), scope);
    } else {
      withHandlers(block, scope);
    }
    code.place(scope.exit);
  }

  private void withHandlers(PlStatement.Block block, Scope scope)
      throws StatementException, SQLException {
    Slot state = code.slot(VariableType.TEXT, Set.of(Slot.Rule.CONSTANT));
    Slot message = code.slot(VariableType.TEXT, Set.of(Slot.Rule.CONSTANT, Slot.Rule.WORDING));
    int error = code.register();
    List<Label> starts = block.handlers().stream().map(handler -> new Label()).toList();
    code.add(line ->
        new Op.Try(line, handlers(block, starts), error, state.register(), message.register()));
    Scope guarded = scope.nested();
    guarded.openTries++;
    statements(block.body(), guarded);
    code.add(Op.EndTry::new);
    for (int i = 0; i < starts.size(); i++) {
      code.jump(scope.exit);
      code.place(starts.get(i));
      unit.program.catchesOthers |=
          block.handlers().get(i).sqlStates().contains(PlStatement.Handler.OTHERS);
      Scope handler = scope.nested();
      handler.caught = new Errors.Caught(error, state, message);
      handler.declare("sqlstate", state);
      handler.declare("sqlerrm", message);
      statements(block.handlers().get(i).body(), handler);
    }
  }

  private static List<Op.Handler> handlers(PlStatement.Block block, List<Label> starts) {
    List<Op.Handler> handlers = new ArrayList<>();
    for (int i = 0; i < starts.size(); i++) {
      for (String state : block.handlers().get(i).sqlStates()) {
        String prefix =
            state.equals(PlStatement.Handler.OTHERS) ? "" : state.replaceFirst("000$", "");
        handlers.add(new Op.Handler(prefix, starts.get(i).address()));
      }
    }
    return handlers;
  }

  private void branches(
      String subject, List<PlStatement.Branch> branches, List<PlStatement> otherwise, Scope scope)
      throws StatementException, SQLException {
    int line = code.line;
    if (subject != null) {
      scope.declare("lockstep_subject", unit.values.evaluate(unit.resolve(subject, scope)));
    }
    for (PlStatement.Branch branch : branches) {
      String condition =
          subject == null ? branch.condition() : "lockstep_subject IN (" + branch.condition() + ")";
      Label next = new Label();
      code.line = line;
      code.attempt(() -> unit.values.jumpUnless(unit.resolve(condition, scope), next));
      statements(branch.body(), scope.nested());
      code.jump(scope.exit);
      code.place(next);
    }
    if (otherwise == null) {
      code.line = line;
      code.raise(SqlState.CASE_NOT_FOUND.code(), "case not found; the CASE has no ELSE");
    } else {
      statements(otherwise, scope);
    }
    code.place(scope.exit);
  }
}
