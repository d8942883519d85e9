package dev.lockstep.server.step;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.NumberRange;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.StepNumbers;
import dev.lockstep.server.keys.KeyedStep;
import dev.lockstep.server.keys.RowidAllocator;
import dev.lockstep.server.query.BatchAnalysis;
import dev.lockstep.server.query.ClientTraits;
import dev.lockstep.server.query.Permissions;
import dev.lockstep.server.query.Plan;
import dev.lockstep.server.query.Planner;
import dev.lockstep.server.query.TypedAnalysis;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.sequence.SerialInserts;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.server.transaction.TransactionSchema;
import dev.lockstep.server.transaction.script.Translation;
import dev.lockstep.server.transaction.state.LockWaitException;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.sql.facts.bytecode.StatementCost.Loops;
import dev.lockstep.sql.facts.rows.KeyedInsert;
import dev.lockstep.sql.facts.rows.RowAccesses;
import dev.lockstep.sql.file.TableStatistics;
import dev.lockstep.sql.pipeline.RightsFacts;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.ProgramFacts;
import dev.lockstep.sql.pipeline.statement.RowLock;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.Op;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Plans the requests of read-write transactions, and decides who generates their keys. Thread-safe.
 */
final class StepPlanner {
  private final ServedDatabase database;
  private final Permissions permissions;
  private final ClientTraits traits;

  StepPlanner(ServedDatabase database, Permissions permissions, ClientTraits traits) {
    this.traits = traits;
    this.database = database;
    this.permissions = permissions;
  }

  /**
   * Plans a request under the schema that the transaction sees, and checks its permissions.
   *
   * @param early the request's early plan, which serves unless the schema has changed; may be null
   */
  Plan plan(Execute execute, EarlyPlan early, OpenTransaction transaction)
      throws TransactionLostException, LockWaitException, RefusedException, SQLException {
    TransactionSchema schema = transaction.active().schema();
    StatementAnalyzer analyzer = analyzerOf(execute, schema);
    Translation.Translator translator = other -> translate(execute, other);
    int version = schema.beginPlan(analyzer);
    boolean isPlanned = early != null && early.plan().schemaVersion() == version;
    List<Analysis> analyses;
    RightsFacts ownRights = null;
    try {
      if (isPlanned) {
        analyses = List.of(early.analysis());
        permissions.check(analyses, execute.settings(), null);
      } else {
        var batch = new BatchAnalysis<>(traits, permissions, new InTransaction(schema, analyzer));
        analyses = batch.of(execute);
        ownRights = batch.ownRights();
      }
    } catch (RefusedException e) {
      // The refusal may become a step, because the client learns about the schema from it.
      schema.plan(analyzer, translator, version, translationOf(e));
      throw e;
    }
    Plan plan = isPlanned ? early.plan() : planOf(execute, analyses);
    if (plan.needsSteps() && !transaction.isInCall) {
      throw StepwiseCalls.needed();
    }
    if (plan.has(Op.OnDeferred.class)) {
      checkDeferredTriggers(execute, analyses, transaction);
    }
    if (!plan.writes()) {
      int used = transaction.active().definesSchema() ? version : plan.schemaVersion();
      schema.plan(analyzer, translator, used, translationOf(plan));
    } else if (plan.guard() != 0) {
      schema.plan(analyzer, translator, version, translationOf(plan));
    }
    if (!plan.routineLocks().isEmpty()) {
      transaction.noteRowLockRequest();
    }
    transaction.writes().add(analyses, permissions, execute.settings(), ownRights);
    transaction.lastPlan = plan;
    if (transaction.deferring != null || plan.has(Op.OnDeferred.class)) {
      transaction.deferring = execute;
    }
    return plan;
  }

  /** The transaction's own grants decide which schemas the search path finds. */
  private StatementAnalyzer analyzerOf(Execute execute, TransactionSchema schema)
      throws TransactionLostException, LockWaitException, RefusedException, SQLException {
    try {
      return permissions.dependsOnObjects(execute.settings())
          ? traits.analyzer(execute, schema.access(permissions.access()))
          : traits.analyzer(execute);
    } catch (StatementException e) {
      throw new RefusedException(Failures.ofAnalysis(e, 0));
    }
  }

  /** A trigger's function may have changed since its event was queued. */
  private void checkDeferredTriggers(
      Execute execute, List<Analysis> analyses, OpenTransaction transaction)
      throws TransactionLostException, LockWaitException, RefusedException, SQLException {
    List<AnalyzedStatement> fired = new ArrayList<>();
    for (AnalyzedStatement statement : Analysis.statementsOf(analyses)) {
      ProgramFacts program = statement.program();
      if (program != null && program.deferred().isEmpty()) {
        transaction.queuedTriggers.addAll(program.queuedTriggers());
      } else if (program != null) {
        transaction.queuedTriggers.stream()
            .map(program.deferred()::get)
            .filter(Objects::nonNull)
            .forEach(fired::add);
      }
    }
    if (fired.isEmpty() || !permissions.dependsOnObjects(execute.settings())) {
      return;
    }
    fired.forEach(each -> transaction.queuedTriggers.addAll(each.program().queuedTriggers()));
    try {
      RightsFacts own = transaction.active().schema().ownRights(traits.analyzer(execute), fired);
      permissions.check(List.of(new Analysis(fired)), execute.settings(), own);
    } catch (StatementException e) {
      throw new RefusedException(Failures.ofAnalysis(e, 0));
    }
  }

  /** Analyzes for the state that a transaction sees. */
  private record InTransaction(TransactionSchema schema, StatementAnalyzer analyzer)
      implements BatchAnalysis.Analyzer<TransactionLostException, LockWaitException> {
    @Override
    public List<Analysis> analyze(List<String> texts)
        throws TransactionLostException, LockWaitException, StatementException, SQLException {
      return schema.analyze(analyzer, texts);
    }

    @Override
    public RightsFacts rightsFor(List<Analysis> analyses)
        throws TransactionLostException, LockWaitException, StatementException, SQLException {
      return schema.ownRights(analyzer, Analysis.statementsOf(analyses));
    }
  }

  /** Analyzes for the state that a step would see after the DDL of others. */
  private record Again(Translation.Analyzer analyzer)
      implements BatchAnalysis.Analyzer<RuntimeException, RuntimeException> {
    @Override
    public List<Analysis> analyze(List<String> texts) throws StatementException, SQLException {
      return analyzer.analyze(texts);
    }

    @Override
    public RightsFacts rightsFor(List<Analysis> analyses) throws SQLException {
      return analyzer.ownRights(Analysis.statementsOf(analyses));
    }
  }

  private Translation translate(Execute execute, Translation.Analyzer analyzer)
      throws SQLException {
    Again other = new Again(analyzer);
    try {
      return translationOf(
          planOf(execute, new BatchAnalysis<>(traits, permissions, other).of(execute)));
    } catch (RefusedException e) {
      return translationOf(e);
    }
  }

  private static Translation translationOf(RefusedException refusal) {
    return Translation.refused(refusal.failure().sqlState());
  }

  private Translation translationOf(Plan plan) {
    List<StatementCall> calls = new ArrayList<>(plan.statements().size());
    int hash = 0;
    for (Plan.Statement statement : plan.statements()) {
      if (!calls.isEmpty() && TableStatistics.followsDdl(statement.call().sql())) {
        // A database's first statistics add such parts, but give the DDL no other meaning.
        continue;
      }
      AnalyzedStatement analyzed = statement.analyzed();
      calls.add(statement.call());
      hash =
          Objects.hash(
              hash,
              analyzed.kind(),
              analyzed.writes(),
              analyzed.columns(),
              analyzed.dates(),
              analyzed.usesSettings(),
              analyzed.nodeValues(),
              analyzed.plain(),
              analyzed.lock(),
              analyzed.cost().loops() == Loops.RECURSIVE,
              statement.tableDigest(),
              statement.textUpdates());
    }
    return new Translation(calls, hash, plan.guard(), plan.writes());
  }

  private Plan planOf(Execute execute, List<Analysis> analyses) throws RefusedException {
    return Planner.of(execute, analyses, Plan.Purpose.TRANSACTION, traits);
  }

  /**
   * The result of planning a single-statement request before it runs, which shows whether sequence
   * values must be reserved for it. The plan is based on the committed schema.
   */
  record EarlyPlan(Analysis analysis, Plan plan) {}

  /**
   * Plans a simple single-statement request before it runs. Returns null for any other request, and
   * on an error, which is reported later when the request runs.
   */
  EarlyPlan planEarly(Request request, Execute execute, ActiveTransaction active) {
    StatementCall call = execute.calls().get(0);
    if (execute.calls().size() > 1
        || call.sql().length() > RowAccesses.CHARACTERS_MAX
        || active.definesSchema()) {
      return null;
    }
    StatementAnalyzer analyzer = traits.analyzer(execute);
    try {
      Analysis analysis =
          new TypedAnalysis(traits, execute)
              .<RuntimeException, RuntimeException>of(
                  call, text -> analyzeEarly(text, analyzer, request, active));
      return analysis == null
              || analysis.statements().size() != 1
              || analysis.statements().get(0).access() != null
          ? null
          : new EarlyPlan(analysis, planOf(execute, List.of(analysis)));
    } catch (StatementException | RefusedException | SQLException e) {
      return null;
    }
  }

  /** Returns null for a new definition, which needs no numbers and is costly to analyze twice. */
  private Analysis analyzeEarly(
      String text, StatementAnalyzer analyzer, Request request, ActiveTransaction active)
      throws StatementException, SQLException {
    Analysis known = analyzer.cached(text);
    if (known != null || StatementAnalyzer.defines(text)) {
      return known;
    }
    active.beginAnalysis();
    try {
      return analyzer.analyze(text, () -> request.isOver() ? 0 : Long.MAX_VALUE);
    } finally {
      active.endAnalysis();
    }
  }

  /**
   * Whether the leader, rather than SQLite, should generate the keys of this INSERT, which are not
   * serial. That is needed if the client reads the key, or if the leader is already generating keys
   * for the same table.
   */
  boolean drawsKeys(Plan plan, SerialInserts serial) throws SQLException {
    Plan.Statement only = plan.soleInsert();
    RowidAllocator keys = database.transactions().keys();
    boolean isRead =
        only != null
            && (only.analyzed().returnsRows()
                || database.transactions().policy().isKeyAsked(only.analyzed().sql()));
    if (only == null || (!isRead && keys.isEmpty()) || skipsRows(plan)) {
      return false;
    }
    KeyedInsert insert = keyedInsertOf(only);
    return insert != null
        && !serial.isSerial(insert.table())
        && (isRead || keys.has(insert.table()));
  }

  /**
   * Returns the first serial key of a plain INSERT that can take its reserved keys as parameters,
   * so that its key ranges are exact. Returns 0 for any other request.
   */
  long firstReservedKey(Plan plan, List<NumberRange> reserved) throws SQLException {
    Plan.Statement only =
        reserved.isEmpty() || plan.hasProgram() || plan.rowLock() != null
            ? null
            : plan.soleInsert();
    KeyedInsert insert = only == null ? null : keyedInsertOf(only);
    if (insert == null) {
      return 0;
    }
    return reserved.stream()
        .filter(keys -> keys.sequence().equals(StepNumbers.keysOf(insert.table())))
        .filter(keys -> keys.count() == only.call().parameterRows().size())
        .filter(keys -> keys.number(keys.count()) < 1L << RowidAllocator.KEY_BITS)
        .mapToLong(NumberRange::first)
        .findFirst()
        .orElse(0);
  }

  /**
   * SKIP LOCKED in a trigger rewrites the program, and so does a drawn key. Only one of them can.
   */
  private static boolean skipsRows(Plan plan) {
    return plan.routineLocks().values().stream()
        .anyMatch(lock -> lock.whenTaken() == RowLock.WhenTaken.SKIP);
  }

  /** Learns which INSERTs are followed by {@code last_insert_rowid()}, as those of jOOQ are. */
  void noteAskedKeys(Plan plan, OpenTransaction transaction) {
    for (Plan.Statement statement : plan.statements()) {
      if (statement.analyzed().usesLastInsertRowid()
          && statement.analyzed().returnsRows()
          && transaction.lastInsert != null) {
        database.transactions().policy().noteKeyAsked(transaction.lastInsert);
      }
      if (statement.analyzed().insertTarget() != null) {
        transaction.lastInsert = statement.analyzed().sql();
      }
    }
  }

  /**
   * Wraps an INSERT so that the leader generates its primary keys. Returns null if the statement or
   * schema does not allow that.
   *
   * @param given the first key if the keys are reserved or from a previous leader, otherwise 0
   */
  KeyedStep keyed(
      Plan plan,
      List<StatementCommand> commands,
      long given,
      SerialInserts serial,
      TransactionSchema schema)
      throws SQLException {
    Plan.Statement only = plan.soleInsert();
    KeyedInsert insert = only == null ? null : keyedInsertOf(only);
    if (insert == null) {
      return null;
    }
    schema.dependOnKey(insert.keyDigest());
    StatementCommand command = commands.get(0).withTableDigest(insert.keyDigest());
    return new KeyedStep(command, insert, given, serial.isSerial(insert.table()));
  }

  private KeyedInsert keyedInsertOf(Plan.Statement statement) throws SQLException {
    KeyedInsert insert =
        database.analyzer().rowAccess(statement.analyzed().withoutTriggers()).keyedInsert();
    return insert != null && insert.lacksKeys(statement.call().parameterRows()) ? insert : null;
  }
}
