package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.MaterializedView;
import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.ddl.hint.MissingFeatures;
import dev.lockstep.sql.facts.bytecode.Program;
import dev.lockstep.sql.facts.bytecode.TableNames;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.RowLock;
import dev.lockstep.sql.routine.procedure.ClientCall;
import dev.lockstep.sql.routine.procedure.DeferredFiring;
import dev.lockstep.sql.routine.procedure.NarrowRows;
import dev.lockstep.sql.routine.procedure.Probes;
import dev.lockstep.sql.routine.procedure.ProgramCompiler;
import dev.lockstep.sql.routine.procedure.StatementTranslator;
import dev.lockstep.sql.routine.procedure.Stepwise;
import dev.lockstep.sql.routine.procedure.TableAccess;
import dev.lockstep.sql.routine.procedure.TriggeredWrite;
import dev.lockstep.sql.routine.procedure.ViewWrite;
import dev.lockstep.sql.routine.procedure.WritingCommonTables;
import dev.lockstep.sql.routine.variable.RoutineCall;
import dev.lockstep.sql.runtime.connection.Cancellation;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.WritingWith;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.RoutineParser;
import dev.lockstep.sql.syntax.routine.SetConstraints;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.StatementShape;
import dev.lockstep.sql.type.function.StoredCall;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Recognises the statements that become programs, and lends the pipeline to their compiler. */
record CallCompiler(StatementCompiler compiler) implements StatementTranslator {

  /** Analyses a client's statement of the standard mode. */
  List<AnalyzedStatement> analyze(StatementShape shape) throws StatementException, SQLException {
    try {
      return analyzeWhole(shape);
    } catch (StatementException e) {
      if (!e.error().sqlState().equals(Refusal.UNSUPPORTED)
          || WritingWith.isMeantBy(shape)
          || !WritingCommonTables.locksIn(shape)) {
        throw e;
      }
      // In a program, a common table with FOR UPDATE is a query of its own.
      return List.of(WritingCommonTables.translate(shape.sql(), compiler.mode().catalog(), this));
    }
  }

  private List<AnalyzedStatement> analyzeWhole(StatementShape shape)
      throws StatementException, SQLException {
    Routines routines = compiler.mode().catalog().routines();
    if (shape.word(0).equals("DO")) {
      return List.of(block(RoutineParser.routine(shape.sql())));
    } else if (shape.word(0).equals("CALL")
        && shape.isSymbol(2, '(')
        && !shape.word(1).equals("NEXTVAL")) {
      return List.of(calls().call(shape.sql()));
    } else if (WritingWith.isMeantBy(shape)) {
      return List.of(WritingCommonTables.translate(shape.sql(), compiler.mode().catalog(), this));
    } else if (shape.kind() == StatementKind.DML
        && routines.triggers().stream().anyMatch(FunctionTrigger::isInsteadOf)
        && ViewWrite.isMeantBy(tryParse(shape.sql()), routines)) {
      return List.of(ViewWrite.ofClient(shape.sql(), compiler.mode().catalog(), this));
    } else if (routines.isEmpty() || !namesRoutine(shape, routines)) {
      return withoutRoutines(shape);
    }
    String sql = RoutineCall.withPositionalArguments(shape.sql(), routines);
    ParsedStatement query = shape.kind() == StatementKind.QUERY ? tryParse(sql) : null;
    if (query != null && calls().isLoneCall(query)) {
      return List.of(calls().call(shape.sql()));
    }
    try {
      return compiler.analyzeSql(StatementShape.of(sql));
    } catch (StatementException notFoldable) {
      if (query == null || !calls().hasOnlyValues(query)) {
        if (query != null
            && Stepwise.isCalledIn(sql, compiler.mode().catalog().namespace().ofStoredNames())) {
          throw Stepwise.needed();
        }
        throw notFoldable.tracedBack(sql, shape.sql());
      }
      return List.of(calls().call(shape.sql()));
    }
  }

  private List<AnalyzedStatement> withoutRoutines(StatementShape shape)
      throws StatementException, SQLException {
    try {
      return compiler.analyzeSql(shape);
    } catch (StatementException e) {
      boolean mayBeProgram =
          shape.kind() == StatementKind.QUERY && e.error().sqlState().equals(Refusal.UNSUPPORTED);
      ParsedStatement query = mayBeProgram ? tryParse(shape.sql()) : null;
      if (query == null || !calls().computesWithNextValue(query)) {
        throw e;
      }
      return List.of(calls().call(shape.sql()));
    }
  }

  /** Translates a DO block without definitions. */
  AnalyzedStatement block(Routine block) throws StatementException, SQLException {
    return calls().block(block);
  }

  /**
   * Refuses a CREATE FUNCTION or PROCEDURE that no call could run, or returns its warnings. The
   * schema has its effect.
   */
  List<String> check(Routine routine) throws StatementException, SQLException {
    Catalog catalog = compiler.mode().catalog();
    List<String> warnings = new ArrayList<>();
    for (Routine stored : catalog.routines().named(routine.name())) {
      if (stored.source().equals(routine.source())) {
        warnings.addAll(ProgramCompiler.check(stored, catalog, this));
      }
    }
    return warnings;
  }

  /** Makes programs of those translations of a client's statement that reach a trigger. */
  List<AnalyzedStatement> withTriggers(String sql, List<AnalyzedStatement> translations)
      throws StatementException, SQLException {
    if (TextAnalysis.isDefinition(sql)) {
      return triggers().ofDefinition(sql, translations);
    }
    List<AnalyzedStatement> all = new ArrayList<>();
    for (AnalyzedStatement each : translations) {
      all.add(triggers().of(each));
    }
    return all;
  }

  TriggeredWrite triggers() {
    return new TriggeredWrite(compiler.mode().catalog(), this);
  }

  private ClientCall calls() {
    return new ClientCall(compiler.mode().catalog(), this);
  }

  private static boolean namesRoutine(StatementShape shape, Routines routines) {
    return IntStream.range(0, shape.tokens().size())
        .anyMatch(i -> shape.isSymbol(i + 1, '(') && routines.has(shape.text(i)));
  }

  private ParsedStatement tryParse(String sql) {
    try {
      return compiler.clientText().parse(sql);
    } catch (StatementException invalid) {
      return null;
    }
  }

  @Override
  public AnalyzedStatement translate(String sql) throws StatementException, SQLException {
    // The functions and triggers that are folded into the statement inherit its path.
    String key = compiler.mode().catalog().options().key() + sql;
    AnalyzedStatement translation = compiler.sqlite().bodies().get(key);
    if (translation == null) {
      int catalogReads = compiler.mode().catalogReads();
      translation = translateAnew(sql);
      // Each call must count its reads of the catalog.
      if (catalogReads == compiler.mode().catalogReads()) {
        compiler.sqlite().bodies().put(key, translation);
      }
    }
    return translation;
  }

  @Override
  public StoredCall chooseOverload(String call) throws StatementException, SQLException {
    try {
      return new Expansion(compiler)
          .chooseOverloads(Expansion.parse("SELECT * FROM " + call), Map.of())
          .get(0);
    } catch (StatementException e) {
      throw e.withoutPlace();
    }
  }

  @Override
  public List<AnalyzedStatement> refresh(MaterializedView view)
      throws StatementException, SQLException {
    // Refuses a query that a program cannot run, or that reads an unpopulated view.
    translate(view.reading());
    List<AnalyzedStatement> writes = new ArrayList<>();
    for (String write : List.of(view.emptying(), view.filling())) {
      if (!new Expansion(compiler).folded(write).equals(write)) {
        throw Refusal.unsupported(
            "a trigger cannot refresh %s on this search path; give its functions their own SET search_path"
                .formatted(view.name()));
      }
      writes.add(new Lowering(compiler).ofStatement(Expansion.parse(write)).asEmptying());
    }
    return writes;
  }

  private AnalyzedStatement translateAnew(String sql) throws StatementException, SQLException {
    List<AnalyzedStatement> all;
    try {
      all = compiler.analyzeSql(StatementShape.of(sql));
    } catch (StatementException e) {
      throw MissingFeatures.explain(sql, e);
    }
    String refused = all.size() == 1 ? refusedIn(all.get(0)) : "a statement of several steps";
    if (refused != null) {
      throw Refusal.unsupported("a routine cannot use " + refused + "; send that statement itself");
    }
    Program bytecode = compiler.sqlite().programs().of(all.get(0).sql());
    return new NarrowRows(compiler.connection(), compiler.mode().catalog())
        .discount(all.get(0), bytecode);
  }

  private String refusedIn(AnalyzedStatement statement) throws StatementException, SQLException {
    RowLock lock = statement.lock();
    if (statement.kind() != StatementKind.QUERY && statement.kind() != StatementKind.DML) {
      return StatementShape.of(statement.sql()).word(0);
    } else if (statement.ofTheNode()) {
      return "system tables, or other values that differ between nodes";
    } else if (statement.usesNamedLocks()) {
      return "named locks";
    } else if (statement.waitClause() != null || (lock != null && lock.timeoutMillis() > 0)) {
      return "WAIT";
    }
    Program program = compiled(statement);
    return program.writesVirtualTable()
            || !compiler.sqlite().virtualTables().named(program.virtualTables()).isEmpty()
        ? "virtual tables"
        : null;
  }

  /** Fails for a write that could be analysed only without foreign keys ({@link MissingParent}). */
  private Program compiled(AnalyzedStatement statement) throws StatementException, SQLException {
    try {
      return compiler.sqlite().programs().of(statement.sql());
    } catch (SQLException e) {
      SqlFailure failure = SqlErrors.classify(e);
      if (failure.isStatementError()) {
        throw new StatementException(failure.error());
      }
      throw e;
    }
  }

  @Override
  public List<String> probes(AnalyzedStatement statement) throws SQLException {
    return new Probes(compiler.connection(), compiler.mode().catalog()).of(statement);
  }

  @Override
  public TableAccess tables(AnalyzedStatement statement) throws SQLException {
    Program bytecode = compiler.sqlite().programs().of(statement.sql());
    return new TableAccess(names(bytecode.readRoots()), names(bytecode.writtenRoots()));
  }

  private Set<String> names(Set<Integer> roots) throws SQLException {
    return TableNames.of(compiler.connection(), roots, List.of()).stream()
        .map(SqlNames::lower)
        .filter(name -> !name.startsWith("sqlite_"))
        .collect(Collectors.toSet());
  }

  @Override
  public String textOf(String expression) throws StatementException, SQLException {
    AnalyzedStatement query;
    try {
      query = translate("SELECT CAST(" + expression + " AS TEXT)");
    } catch (StatementException e) {
      if (e.isGivenUp()) {
        throw e;
      }
      return null;
    }
    try (ConstantQueries constants =
        new ConstantQueries(compiler.connection(), Cancellation.ENDLESS)) {
      return constants.text(query);
    }
  }

  /** Translates SET CONSTRAINTS, or returns null if it has no effect. */
  AnalyzedStatement setConstraints(SetConstraints command) throws StatementException, SQLException {
    return new DeferredFiring(compiler.mode().catalog(), this).of(command);
  }
}
