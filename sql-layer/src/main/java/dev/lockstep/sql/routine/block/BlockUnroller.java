package dev.lockstep.sql.routine.block;

import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.routine.block.BlockVariables.Slot;
import dev.lockstep.sql.routine.block.Script.Rows;
import dev.lockstep.sql.routine.block.Script.Value;
import dev.lockstep.sql.routine.procedure.Stepwise;
import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlError;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.routine.PlStatement;
import dev.lockstep.sql.syntax.routine.PlStatement.Branch;
import dev.lockstep.sql.syntax.routine.PlStatement.Target;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementSplitter;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Evaluates a DO block partially. Whatever follows from the schema is decided now: conditions and
 * loops over the catalog, the texts of EXECUTE, and errors such as a duplicate column. What remains
 * is a script of definitions, with programs between them for the statements that need the data.
 *
 * <p>The methods return the statement that ends the normal flow, such as EXIT, or else null.
 */
public final class BlockUnroller {
  private static final int STEPS_MAX = 10_000;

  private final Script script;
  private final BlockVariables variables = new BlockVariables();
  private final Evaluator evaluator;
  private final DeferredStatements deferred;

  /** The errors whose handlers are running, the innermost first. */
  private final Deque<StatementException> caught = new ArrayDeque<>();

  private int line;
  private int steps;

  private BlockUnroller(Routine block, Script script) {
    this.script = script;
    this.evaluator = new Evaluator(block, script, variables);
    this.deferred = new DeferredStatements(block, script, variables);
  }

  /** Whether a block has statements that no program can run. */
  public static boolean isNeededFor(Routine block) {
    return StatementParts.defines(block.body());
  }

  /** Whether a block has nothing but DDL and EXECUTE that a program could not run. */
  public static boolean canUnroll(Routine block, Namespace namespace) {
    return !dependsOnSteps(block, namespace)
        && block.body().flattened().stream()
            .filter(Stepwise::isNeededBy)
            .allMatch(each ->
                each instanceof PlStatement.Sql sql
                    && !sql.keyword().matches("OPEN|FETCH|MOVE|CLOSE|WITH|DO"));
  }

  /** Whether a block calls a routine that needs steps, or handles an error that rows cause. */
  private static boolean dependsOnSteps(Routine block, Namespace namespace) {
    return Stepwise.isCalledIn(block.source(), namespace)
        || block.body().flattened().stream()
            .filter(each -> each instanceof PlStatement.Block && StatementParts.defines(each))
            .flatMap(each -> ((PlStatement.Block) each).handlers().stream())
            .flatMap(handler -> handler.sqlStates().stream())
            .anyMatch(state -> state.matches("(22|23|P0)..."));
  }

  public static void unroll(Routine block, Script script) throws StatementException, SQLException {
    BlockUnroller unroller = new BlockUnroller(block, script);
    try {
      unroller.block(block.body());
      unroller.deferred.flush();
    } catch (StatementException e) {
      SqlError error = e.error();
      throw new StatementException(
          error.sqlState(),
          error.vendorCode(),
          error.message() + "\n  Where: DO block line " + unroller.line);
    }
  }

  private PlStatement all(List<PlStatement> statements) throws StatementException, SQLException {
    if (++steps > STEPS_MAX) {
      throw Refusal.of(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "a DO block with DDL may take at most " + STEPS_MAX + " branches and iterations");
    }
    for (PlStatement statement : statements) {
      line = statement.line();
      PlStatement jump = one(statement);
      if (jump != null) {
        return jump;
      }
    }
    return null;
  }

  private PlStatement one(PlStatement statement) throws StatementException, SQLException {
    if (statement instanceof PlStatement.Block block && !StatementParts.isSelfContained(block)) {
      return block(block);
    } else if (statement instanceof PlStatement.If choice) {
      return choose(choice.branches(), choice.otherwise());
    } else if (statement instanceof PlStatement.Case choice
        && !StatementParts.isSelfContained(choice)) {
      return one(StatementParts.asIf(choice));
    } else if (statement instanceof PlStatement.Loop loop) {
      return loop(loop);
    } else if (statement instanceof PlStatement.Exit exit) {
      return evaluator.holds(exit.condition()) ? exit : null;
    } else if (statement instanceof PlStatement.Return) {
      return statement;
    } else if (statement instanceof PlStatement.Reraise && !caught.isEmpty()) {
      throw caught.peek();
    } else if (statement instanceof PlStatement.Assign assign) {
      assign(assign);
    } else if (statement instanceof PlStatement.Perform perform) {
      query(perform, perform.query(), List.of(), false);
    } else if (statement instanceof PlStatement.Sql sql) {
      sql(sql);
    } else {
      deferred.add(statement);
    }
    return StatementParts.fails(statement) ? statement : null;
  }

  private PlStatement block(PlStatement.Block block) throws StatementException, SQLException {
    int outer = variables.count();
    try {
      for (PlStatement.Declaration declaration : block.declarations()) {
        declare(declaration);
      }
      PlStatement jump = block.handlers().isEmpty() ? all(block.body()) : attempt(block);
      return StatementParts.endsAt(jump, block) ? null : jump;
    } finally {
      variables.keep(outer);
    }
  }

  private void declare(PlStatement.Declaration declaration)
      throws StatementException, SQLException {
    line = declaration.line();
    if (!(declaration instanceof PlStatement.Variable variable)) {
      throw Refusal.unsupported("a DO block with DDL cannot declare an alias; use the variable");
    } else if (variable.initial() != null
        && variables.find(variable.name()) != null
        && StatementParts.namesIn(variable.initial()).contains(SqlNames.lower(variable.name()))) {
      throw Refusal.unsupported(variable.name() + " hides the variable of its value; rename it");
    } else {
      variables.declare(variable, script.catalog());
      if (variable.initial() != null) {
        Target target = new Target(List.of(variable.name()), null);
        assign(new PlStatement.Assign(line, target, variable.initial()));
      }
    }
  }

  /** Runs a block's body, or undoes it and runs a handler. */
  private PlStatement attempt(PlStatement.Block block) throws StatementException, SQLException {
    deferred.flush();
    Script.Savepoint start = script.savepoint();
    try {
      return all(block.body());
    } catch (StatementException e) {
      PlStatement.Handler handler = Handlers.find(block, e.error()).orElseThrow(() -> e);
      deferred.discard();
      start.rollBack();
      variables.declare("sqlstate", VariableType.TEXT, Words.string(Handlers.stateOf(e.error())));
      variables.declare("sqlerrm", VariableType.TEXT, Words.string(e.error().message()));
      caught.push(e);
      try {
        return all(handler.body());
      } finally {
        caught.pop();
      }
    }
  }

  private PlStatement choose(List<Branch> branches, List<PlStatement> otherwise)
      throws StatementException, SQLException {
    for (int i = 0; i < branches.size(); i++) {
      Branch branch = branches.get(i);
      line = branch.line();
      Value condition = evaluator.value(branch.condition(), VariableType.BOOLEAN);
      if (condition == null) {
        PlStatement rest =
            new PlStatement.If(line, branches.subList(i, branches.size()), otherwise);
        if (StatementParts.isSelfContained(rest)) {
          deferred.add(rest);
          return null;
        } else if (StatementParts.alwaysFail(branch.body())) {
          deferred.add(new PlStatement.If(line, List.of(branch), List.of()));
        } else if (i == branches.size() - 1 && StatementParts.alwaysFail(otherwise)) {
          Branch passes = new Branch(line, branch.condition(), List.of());
          deferred.add(new PlStatement.If(line, List.of(passes), otherwise));
          return all(branch.body());
        } else {
          throw Evaluator.dependsOnRows();
        }
      } else if (Evaluator.isTrue(condition.stored())) {
        return all(branch.body());
      }
    }
    return all(otherwise);
  }

  private PlStatement loop(PlStatement.Loop loop) throws StatementException, SQLException {
    int outer = variables.count();
    try {
      Iteration iteration = Iteration.of(loop, evaluator);
      if (iteration == null) {
        deferred.add(loop);
        return null;
      }
      boolean hasRun = false;
      PlStatement jump = null;
      while (jump == null && iteration.next()) {
        hasRun = true;
        jump = all(loop.body());
        if (StatementParts.endsAt(jump, loop) && ((PlStatement.Exit) jump).isContinue()) {
          jump = null;
        }
      }
      if (!(loop instanceof PlStatement.While)) {
        evaluator.setFound(hasRun);
      }
      return StatementParts.endsAt(jump, loop) ? null : jump;
    } finally {
      variables.keep(outer);
    }
  }

  private void assign(PlStatement.Assign assign) throws StatementException, SQLException {
    Slot slot = variables.find(assign.target().path().get(0));
    Value value =
        evaluator.canAssign(List.of(assign.target())) && slot.type != null
            ? evaluator.value(assign.value(), slot.type)
            : null;
    if (value == null) {
      deferred.add(assign);
    } else {
      evaluator.assign(slot, value);
    }
  }

  private void sql(PlStatement.Sql statement) throws StatementException, SQLException {
    if (statement.keyword().equals("EXECUTE")) {
      execute(statement);
    } else if (!StatementParts.isOfPrograms(statement.keyword())) {
      deferred.flush();
      script.define(statement.sql());
    } else if (statement.keyword().equals("CALL")) {
      deferred.add(statement);
    } else {
      query(statement, statement.sql(), statement.into(), statement.isStrict());
    }
  }

  private void execute(PlStatement.Sql execute) throws StatementException, SQLException {
    String expression = execute.sql().substring("EXECUTE".length());
    Words words = Words.of(expression);
    for (int i = 0;
        i < words.size();
        i = (words.isSymbol(i, '(') ? Math.max(i, words.close(i)) : i) + 1) {
      if (words.are(i, "USING")) {
        throw Refusal.unsupported("EXECUTE … USING is not supported; use format() with %L");
      }
    }
    if (!(evaluator.required(expression, VariableType.TEXT) instanceof String text)) {
      throw Refusal.of("22004", "query string argument of EXECUTE is null");
    }
    for (String piece : StatementSplitter.split(text)) {
      String sql = ClientTokens.withStandardQuotes(piece);
      String keyword = SqlNames.upper(Words.of(sql).text(0, 1));
      if (keyword.equals("EXECUTE")) {
        throw Refusal.unsupported("there are no prepared statements to EXECUTE; write their SQL");
      }
      one(
          keyword.equals("SELECT") && execute.into().isEmpty()
              ? new PlStatement.Perform(line, sql)
              : new PlStatement.Sql(line, keyword, sql, execute.into(), execute.isStrict()));
    }
  }

  private void query(PlStatement statement, String sql, List<Target> into, boolean isStrict)
      throws StatementException, SQLException {
    Rows rows = evaluator.rows(sql);
    if (rows == null || !evaluator.canAssign(into)) {
      deferred.add(statement);
      return;
    }
    boolean found = !rows.values().isEmpty();
    if (isStrict && rows.values().size() != 1) {
      throw found
          ? Refusal.of("P0003", "query returned more than one row")
          : Refusal.of("P0002", "query returned no rows");
    }
    evaluator.assign(into, rows.labels(), found ? rows.values().get(0) : List.of());
    evaluator.setFound(found);
  }
}
