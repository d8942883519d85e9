package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.facts.bytecode.StatementCost;
import dev.lockstep.sql.pipeline.statement.Actor;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.ProgramFacts;
import dev.lockstep.sql.pipeline.statement.StatementBuilder;
import dev.lockstep.sql.resolve.NameResolution;
import dev.lockstep.sql.routine.trigger.Firings;
import dev.lockstep.sql.routine.variable.RoutineCall;
import dev.lockstep.sql.routine.variable.TriggerConstants;
import dev.lockstep.sql.routine.variable.VariableResolver;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.Routine.VariableConflict;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.StatementShape;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One routine of a program while it is being compiled. It turns SQL into instructions. SQL is
 * <em>resolved</em> once each variable has become its {@link Slot#sql}.
 */
final class Unit {

  /** A statement that has taken the pipeline, with the register for each of its parameters. */
  record Translated(AnalyzedStatement statement, List<Integer> arguments) {}

  final ProgramCompiler program;
  final Catalog catalog;
  final Assembler code = new Assembler();
  final Values values = new Values(this);
  final Calls calls = new Calls(this);
  final BoundValues bound;

  /** Who needs the rights for the statements that are being compiled. */
  Actor actor;

  /** Gives the names in the routine's body their meaning. */
  final Namespace namespace;

  /** Null unless the routine is the function of a trigger. */
  TriggerUnit trigger;

  private final VariableConflict conflict;

  /** Whether the unit has the client's statement, whose names are stored names already. */
  private final boolean isOfClient;

  /** Begins the unit for the client's statement. */
  Unit(ProgramCompiler program, int boundValues) {
    this(program, null, program.catalog.namespace(), Actor.CALLER, boundValues);
  }

  Unit(ProgramCompiler program, Routine routine, Namespace namespace, Actor actor) {
    this(program, routine, namespace, actor, 0);
  }

  private Unit(
      ProgramCompiler program, Routine routine, Namespace namespace, Actor actor, int boundValues) {
    this.namespace = namespace;
    this.isOfClient = routine == null;
    this.program = program;
    this.catalog = program.catalog;
    this.conflict = isOfClient ? VariableConflict.USE_COLUMN : routine.variableConflict();
    this.actor = actor;
    this.bound = new BoundValues(boundValues);
    for (int i = 0; i < boundValues; i++) {
      code.register();
    }
  }

  String resolveStatement(String written, Scope scope) throws StatementException, SQLException {
    String sql = trigger == null ? written : trigger.transitions().inStatement(written);
    String named = isOfClient ? sql : NameResolution.ofBody(sql, namespace);
    return VariableResolver.inStatement(prepared(named, scope), catalog, scope, conflict);
  }

  String resolve(String written, Scope scope) throws StatementException, SQLException {
    String expression = trigger == null ? written : trigger.transitions().inExpression(written);
    return resolveStored(
        isOfClient ? expression : NameResolution.ofExpression(expression, namespace), scope);
  }

  /** Like {@link #resolve}, for an expression that has stored names. */
  String resolveStored(String expression, Scope scope) throws StatementException, SQLException {
    return VariableResolver.inExpression(prepared(expression, scope), catalog, scope, conflict);
  }

  private String prepared(String written, Scope scope) throws StatementException {
    String sql = isOfClient ? written : TriggerDepth.resolve(written, scope, this);
    return RoutineCall.withPositionalArguments(
        TriggerConstants.withArgumentsFromOne(sql), catalog.routines());
  }

  /** Translates resolved SQL, without writing an instruction. */
  Translated translate(String sql) throws StatementException, SQLException {
    Words words = new Words(sql, ClientTokens.of(sql));
    Map<Integer, Integer> numbers = new LinkedHashMap<>();
    String numbered =
        words.replaceEach(i -> {
          if (!words.is(i, SqlToken.Type.VARIABLE) || !words.unquoted(i).matches("\\?\\d{1,9}")) {
            return null;
          }
          int register = Integer.parseInt(words.unquoted(i).substring(1)) - 1;
          numbers.putIfAbsent(register, numbers.size() + 1);
          return "?" + numbers.get(register);
        });
    AnalyzedStatement statement = program.translator.translate(numbered);
    if (statement.parameterCount() > numbers.size()) {
      throw Refusal.of(SqlState.UNDEFINED_PARAMETER, "a routine cannot have bind parameters");
    }
    return new Translated(
        statement, List.copyOf(numbers.keySet()).subList(0, statement.parameterCount()));
  }

  void run(Translated translated, Op.Expect expect, List<Integer> into, int count)
      throws StatementException, SQLException {
    Op.Sql sql = admit(translated);
    code.add(line -> new Op.Run(line, sql, expect, into, count));
  }

  /** Reads all rows of a statement, and returns the register of their cursor. */
  int open(Translated translated) throws StatementException, SQLException {
    Op.Sql sql = admit(translated);
    int cursor = code.register();
    code.add(line -> new Op.Open(line, sql, cursor, Op.NONE));
    return cursor;
  }

  /** Runs the statement whose result is the client's. */
  void answer(Translated translated) throws StatementException, SQLException {
    Op.Sql sql = admit(translated);
    code.add(line -> new Op.Answer(line, sql));
  }

  /** Makes a statement part of the program, and writes its probes. */
  private Op.Sql admit(Translated translated) throws StatementException, SQLException {
    AnalyzedStatement statement = translated.statement();
    List<Integer> arguments = translated.arguments();
    bound.adopt(statement.mode(), arguments);
    List<String> probes = program.translator.probes(statement);
    AnalyzedStatement part = ProgramFacts.marked(statement);
    program.addPart(new ProgramFacts.Part(part, actor, probes != null));
    if (probes != null) {
      code.postpone(() -> charge(probes, arguments));
    }
    boolean changes = StatementShape.of(statement.sql()).kind() == StatementKind.DML;
    return new Op.Sql(
        changes ? Op.Effect.CHANGE : Op.Effect.QUERY,
        part.sql(),
        arguments,
        program.reactions(new Firings(catalog, program.translator).of(statement), this));
  }

  private void charge(List<String> probes, List<Integer> arguments) {
    if (program.needsProbes()) {
      for (String probe : probes) {
        code.add(line -> new Op.Charge(line, new Op.Sql(Op.Effect.QUERY, probe, arguments)));
      }
    }
  }

  /** Runs a query in SQLite's dialect that reads only registers, such as a loop's increment. */
  void compute(String sql, List<Integer> arguments, List<Integer> into) {
    AnalyzedStatement statement =
        new StatementBuilder(sql, StatementKind.QUERY)
            .parameterCount(arguments.size())
            .cost(StatementCost.NONE)
            .build();
    program.addPart(new ProgramFacts.Part(statement, Actor.SYSTEM, true));
    Op.Sql query = new Op.Sql(Op.Effect.QUERY, sql, arguments);
    code.add(line -> new Op.Run(line, query, Op.Expect.FIRST, into, Op.NONE));
  }

  /** Returns a register that tells whether any of the slots is NULL. */
  int anyIsNull(List<Slot> slots) {
    int result = code.register();
    compute(
        "SELECT " + String.join(" OR ", Collections.nCopies(slots.size(), "? IS NULL")),
        Slot.registers(slots),
        List.of(result));
    return result;
  }

  void requireNotNull(Slot slot, String what) {
    code.raiseIf(
        anyIsNull(List.of(slot)), SqlState.NULL_VALUE_NOT_ALLOWED.code(), what + " cannot be null");
  }
}
