package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.facts.bytecode.StatementCost;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.ProgramFacts;
import dev.lockstep.sql.pipeline.statement.StatementBuilder;
import dev.lockstep.sql.routine.trigger.Firing;
import dev.lockstep.sql.routine.variable.RoutineCall;
import dev.lockstep.sql.routine.variable.VariableResolver;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.Op;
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

  /** Whether the caller needs the rights for this routine's statements. */
  final boolean asCaller;

  private final VariableConflict conflict;

  Unit(ProgramCompiler program, VariableConflict conflict, boolean asCaller, int boundValues) {
    this.program = program;
    this.catalog = program.catalog;
    this.conflict = conflict;
    this.asCaller = asCaller;
    this.bound = new BoundValues(boundValues);
    for (int i = 0; i < boundValues; i++) {
      code.register();
    }
  }

  String resolveStatement(String sql, Scope scope) throws StatementException, SQLException {
    return VariableResolver.inStatement(prepared(sql), catalog, scope, conflict);
  }

  String resolve(String expression, Scope scope) throws StatementException, SQLException {
    return VariableResolver.inExpression(prepared(expression), catalog, scope, conflict);
  }

  private String prepared(String sql) throws StatementException {
    Words words = new Words(sql, ClientTokens.of(sql));
    // TG_ARGV is the only array that begins at 0.
    return RoutineCall.withPositionalArguments(
        words.replaceEach(
            i -> i > 0 && words.isSymbol(i, '[') && words.are(i - 1, "TG_ARGV") ? "[1 + " : null),
        catalog.routines());
  }

  /** Translates resolved SQL, without writing an instruction. */
  Translated translate(String sql) throws StatementException, SQLException {
    Words words = new Words(sql, ClientTokens.of(sql));
    Map<Integer, Integer> numbers = new LinkedHashMap<>();
    String numbered =
        words.replaceEach(
            i -> {
              if (!words.is(i, SqlToken.Type.VARIABLE)
                  || !words.unquoted(i).matches("\\?\\d{1,9}")) {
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
    program.addPart(new ProgramFacts.Part(part, asCaller, probes != null));
    if (probes != null) {
      code.postpone(() -> charge(probes, arguments));
    }
    boolean changes = StatementShape.of(statement.sql()).kind() == StatementKind.DML;
    return new Op.Sql(
        changes ? Op.Effect.CHANGE : Op.Effect.QUERY,
        part.sql(),
        arguments,
        program.reactions(Firing.of(statement, catalog)));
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
    program.addPart(new ProgramFacts.Part(statement, false, true));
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
