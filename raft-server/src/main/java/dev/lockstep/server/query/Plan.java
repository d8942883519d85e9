package dev.lockstep.server.query;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.SessionSettings;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.ZoneOffsets;
import dev.lockstep.protocol.scram.ScramVerifier;
import dev.lockstep.server.command.Mark;
import dev.lockstep.server.command.SessionContext;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.ValueLimit;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.QueryMemoryGuard;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.transaction.StepCost;
import dev.lockstep.sql.facts.bytecode.DateUse;
import dev.lockstep.sql.facts.bytecode.PairwiseCalls;
import dev.lockstep.sql.facts.bytecode.StatementCost.Loops;
import dev.lockstep.sql.facts.rows.KeyedInsert;
import dev.lockstep.sql.pipeline.PlanReport;
import dev.lockstep.sql.pipeline.UtcDefinitions;
import dev.lockstep.sql.pipeline.sqlitemode.PortableCasts;
import dev.lockstep.sql.pipeline.statement.AccessChange;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.Explanation;
import dev.lockstep.sql.pipeline.statement.NodeValues;
import dev.lockstep.sql.pipeline.statement.RowLock;
import dev.lockstep.sql.pipeline.statement.WaitClause;
import dev.lockstep.sql.runtime.connection.QueryMemory;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.feed.FeedStatement;
import dev.lockstep.sql.runtime.function.SettingFunction;
import dev.lockstep.sql.runtime.function.ValueFunctions;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.runtime.stored.TemporaryObjects;
import dev.lockstep.sql.runtime.stored.WrittenTexts;
import dev.lockstep.sql.runtime.system.SystemRead;
import dev.lockstep.sql.runtime.value.SessionZone;
import dev.lockstep.sql.syntax.DatabaseCommand;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.StatementSplitter;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The statements of an Execute request, split and validated before any of them runs.
 *
 * @param statements the statements in order; empty if the SQL contains only comments
 * @param writes whether any statement must go through the log
 * @param usesSession whether any statement reads session values such as {@code changes()}
 * @param schemaVersion the schema version under which all statements were analyzed, or {@link
 *     Analysis#NO_VERSION} if they have no common version
 * @param schemaDigest see {@link Analysis#schemaDigest}
 * @param catalogDigest see {@link Analysis#catalogDigest}
 * @param settings the settings that the request has brought
 */
public record Plan(
    List<Statement> statements,
    boolean writes,
    boolean usesSession,
    int schemaVersion,
    int schemaDigest,
    int catalogDigest,
    SessionSettings settings) {
  private static final Set<String> GROWING =
      Set.of("INSERT", "REPLACE", "UPDATE", "WITH", "CREATE", "ALTER");

  /**
   * A plan is not assumed to run quickly if it handles more than this many text or blob values that
   * could be large.
   */
  private static final int SHORT_VALUES_MAX = 100;

  /**
   * A single statement.
   *
   * @param call the SQL of this statement only, with its parameter rows
   * @param tableDigest see {@link Analysis#tableDigests}; 0 for none
   * @param textUpdates see {@link Analysis#textUpdates}
   */
  public record Statement(
      StatementCall call, AnalyzedStatement analyzed, int tableDigest, List<String> textUpdates) {
    /**
     * Returns the call whose rows answer this query. For a readable plan, makes the report first.
     *
     * @param notes lines for the end of such a report
     */
    StatementCall toRun(SqliteReader reader, QueryMemory room, List<String> notes)
        throws SQLException {
      return analyzed.planRequest() == null
          ? call
          : new StatementCall(
              PlanReport.query(reader, room, analyzed, call.parameterRows().get(0), notes));
    }

    private Statement withPortableCasts() {
      // DDL would store the replacement, and a row lock has SQL of its own.
      if (analyzed.kind() == StatementKind.DDL || analyzed.lock() != null) {
        return this;
      }
      String sql = PortableCasts.of(call.sql());
      return sql.equals(call.sql())
          ? this
          : new Statement(
              new StatementCall(sql, call.parameterRows()),
              analyzed.withSql(sql),
              tableDigest,
              textUpdates);
    }
  }

  /** Whether the planned statements run in autocommit mode or within a transaction. */
  public enum Purpose {
    AUTOCOMMIT,
    TRANSACTION
  }

  /**
   * Validates the request's statements and flattens them into a plan.
   *
   * @param analyses the analysis of each call
   * @throws RefusedException if a statement is not allowed here
   */
  public static Plan of(
      Execute execute, List<Analysis> analyses, Purpose purpose, ClientTraits traits)
      throws RefusedException {
    List<Statement> statements = new ArrayList<>(execute.calls().size());
    SessionZone zone = traits.zone(execute.settings());
    boolean writes = false;
    boolean usesSession = false;
    for (int i = 0; i < execute.calls().size(); i++) {
      StatementCall call = execute.calls().get(i);
      List<AnalyzedStatement> analyzed = analyses.get(i).statements();
      if (purpose == Purpose.AUTOCOMMIT) {
        analyzed = withoutFrame(analyzed);
      }
      boolean createsTemporary = analyzed.size() > 1 && isMarker(analyzed.get(0));
      if (createsTemporary && purpose == Purpose.AUTOCOMMIT) {
        checkIsScript(execute);
      }
      if (analyzed.size() > (createsTemporary ? 2 : 1) && call.parameterCount() > 0) {
        throw refused(
            SqlState.SYNTAX_ERROR.code(), "parameters for a text of several statements", i);
      }
      // The index in the analysis also counts a BEGIN that was left out.
      int index = analyzed.size() < analyses.get(i).statements().size() ? 1 : 0;
      for (AnalyzedStatement each : analyzed) {
        AnalyzedStatement statement =
            each.explanation() == null
                ? withKeys(execute, each, i)
                : explaining(execute, each, purpose);
        StatementCall own = isMarker(each) ? new StatementCall(each.sql()) : call;
        check(execute, own, statement, purpose, i);
        writes |= statement.writes();
        usesSession |= statement.usesLastInsertRowid() || statement.usesChanges();
        StatementCall bound = BoundValues.converted(single(own, statement), statement, i, zone);
        AnalyzedStatement chosen = statement.chosenFor(bound.parameterRows());
        statements.add(
            new Statement(
                chosen.sql().equals(statement.sql())
                    ? bound
                    : new StatementCall(chosen.sql(), bound.parameterRows()),
                zone != null && zone.isUtc() ? UtcDefinitions.withoutWarnings(chosen) : chosen,
                analyses.get(i).tableDigests().getOrDefault(each.sql(), 0),
                analyses.get(i).textUpdates().getOrDefault(index++, List.of())));
      }
    }
    if (statements.size() > 1) {
      for (Statement statement : statements) {
        checkNotAlone(statement.analyzed());
        if (statement.analyzed().lock() != null && purpose == Purpose.TRANSACTION) {
          throw refused(
              SqlState.NOT_SUPPORTED.code(), "FOR UPDATE must be a statement of its own", 0);
        }
      }
    }
    if (writes || purpose == Purpose.TRANSACTION) {
      checkOfTheNode(statements);
    }
    checkRows(execute.expectation(), statements);
    if (execute.seen().count() > 0 && (statements.size() != 1 || writes)) {
      throw new RefusedException(
          Failures.protocol("rows to skip of something else than one query"));
    }
    return new Plan(
        statements,
        writes,
        usesSession,
        schemaVersion(analyses),
        schemaDigest(analyses),
        catalogDigest(analyses),
        execute.settings());
  }

  /**
   * Returns the hash of the schema for which the standard SQL mode rewrote the statements, or 0 if
   * no analysis has such a hash. The hashes differ if the schema changed between analyses; the
   * first, and thus oldest, is returned.
   */
  private static int schemaDigest(List<Analysis> analyses) {
    for (Analysis analysis : analyses) {
      if (analysis.schemaDigest() != 0) {
        return analysis.schemaDigest();
      }
    }
    return 0;
  }

  /** Returns the first catalog digest among the analyses of the oldest schema, or 0. */
  private static int catalogDigest(List<Analysis> analyses) {
    for (Analysis analysis : analyses) {
      if (analysis.catalogDigest() != 0) {
        return analysis.schemaDigest() == schemaDigest(analyses) ? analysis.catalogDigest() : 0;
      }
    }
    return 0;
  }

  /**
   * Returns the digest by which replicas check the schema before the first statement, or 0. Most
   * plain queries need none: a transaction reaches the log only with a write or a row lock, whose
   * digest covers them.
   */
  public int guard(int agreedFormat) {
    if (catalogDigest != 0 && agreedFormat >= SqlMode.CATALOG_DIGEST_FORMAT) {
      return catalogDigest;
    }
    return writes || rowLock() != null ? schemaDigest : 0;
  }

  private static int schemaVersion(List<Analysis> analyses) {
    int version = analyses.isEmpty() ? Analysis.NO_VERSION : analyses.get(0).schemaVersion();
    for (Analysis analysis : analyses) {
      if (analysis.schemaVersion() != version) {
        return Analysis.NO_VERSION;
      }
    }
    return version;
  }

  /**
   * Returns a script's statements without an enclosing BEGIN and COMMIT. The pair is redundant,
   * because the script runs atomically anyway.
   */
  private static List<AnalyzedStatement> withoutFrame(List<AnalyzedStatement> text) {
    int last = text.size() - 1;
    return last > 0 && isControl(text.get(0), "BEGIN") && isControl(text.get(last), "COMMIT", "END")
        ? text.subList(1, last)
        : text;
  }

  private static boolean isControl(AnalyzedStatement statement, String... verbs) {
    return statement.kind() == StatementKind.TRANSACTION_CONTROL
        && List.of(verbs).contains(verb(statement));
  }

  /**
   * Rejects a multi-statement request if any statement reads node-specific values, because replicas
   * must be able to reproduce the request's results.
   */
  private static void checkOfTheNode(List<Statement> statements) throws RefusedException {
    for (int i = 0; statements.size() > 1 && i < statements.size(); i++) {
      if (statements.get(i).analyzed().ofTheNode()) {
        throw refused(
            SqlState.NOT_SUPPORTED.code(),
            "the statement reads values that differ between nodes; execute it alone: "
                + verb(statements.get(i).analyzed()),
            i);
      }
    }
  }

  /** Returns this plan without the casts that replicas lack in the given format, where possible. */
  public Plan forFormat(int agreedFormat) {
    if (agreedFormat >= ValueFunctions.FORMAT) {
      return this;
    }
    List<Statement> portable = statements.stream().map(Statement::withPortableCasts).toList();
    return new Plan(
        portable, writes, usesSession, schemaVersion, schemaDigest, catalogDigest, settings);
  }

  /**
   * Returns whether the plan may enlarge the database. DELETE does not count, so it is never
   * rejected because of the database's size.
   */
  public boolean mayGrow() {
    return writes && statements.stream().anyMatch(statement -> mayGrow(statement.analyzed()));
  }

  /**
   * Returns whether the statement may enlarge the database. An ALTER FEED that changes only the
   * retention period does not count, because a shorter retention is a way to free space.
   */
  private static boolean mayGrow(AnalyzedStatement statement) {
    if (statement.program() != null) {
      return statement.program().parts().stream()
          .anyMatch(part -> part.statement().writes() && mayGrow(part.statement()));
    }
    return GROWING.contains(verb(statement)) && !FeedStatement.altersOnlyRetention(statement.sql());
  }

  /** Whether a statement calls a routine or fires trigger functions. */
  public boolean hasProgram() {
    for (Statement statement : statements) {
      if (statement.analyzed().program() != null) {
        return true;
      }
    }
    return false;
  }

  /** Whether a single uninterruptible SQLite operation of the plan may take hours. */
  public boolean mayHang() {
    for (Statement statement : statements) {
      PairwiseCalls calls = statement.analyzed().cost().pairwiseCalls();
      if (calls != null && statement.call().parameterRows().stream().anyMatch(calls::mayTakeLong)) {
        return true;
      }
    }
    return false;
  }

  /** Returns the most expensive kind of loop in any statement of the plan. */
  public Loops loops() {
    Loops worst = Loops.NONE;
    for (Statement statement : statements) {
      Loops loops = statement.analyzed().cost().loops();
      worst = loops.compareTo(worst) > 0 ? loops : worst;
    }
    return worst;
  }

  /**
   * Returns how many large text or blob values a single statement of the plan may hold in memory at
   * once.
   */
  public int largeValues() {
    int most = 0;
    for (Statement statement : statements) {
      most = Math.max(most, statement.analyzed().cost().largeValues());
    }
    return most;
  }

  /**
   * Returns whether the statements are certain to run quickly, however large the tables are. This
   * is judged from their SQLite bytecode. A larger request may still take longer.
   */
  public boolean isPlainlyShort() {
    long values = 0;
    for (Statement statement : statements) {
      values +=
          (long) statement.analyzed().cost().largeValues()
              * statement.call().parameterRows().size();
    }
    return values <= SHORT_VALUES_MAX
        && loops() == Loops.NONE
        && schemaVersion != Analysis.NO_VERSION
        && !mayHang();
  }

  /**
   * Returns the plan's estimated cost: what kind of loops it has, how large its values may be, and
   * whether it may ignore interrupts. Used when the plan runs in a transaction, or when the leader
   * tries out a write before proposing it.
   */
  public StepCost cost(QueryMemoryGuard memory) {
    return new StepCost(loops(), new ValueLimit(memory.valueBytesMax(largeValues())), mayHang());
  }

  /** Returns whether the plan is a VACUUM, which cannot run in a transaction. */
  public boolean isVacuum() {
    return isVacuum(statements.get(0).analyzed());
  }

  /**
   * Returns which kind of node-specific values, such as system tables, the plan's statement reads.
   * Returns {@code NONE} unless the plan has exactly one statement. That suffices in a transaction,
   * where a request may not combine such a query with other statements.
   */
  public NodeValues nodeValues() {
    return statements.size() == 1 ? statements.get(0).analyzed().nodeValues() : NodeValues.NONE;
  }

  /**
   * Returns whether the plan reads only values that differ between nodes, such as this node's
   * settings. Replicas could not reproduce the result, so such a query is left out of a
   * transaction's log entry.
   */
  public boolean isOfTheNode() {
    return nodeValues() == NodeValues.ALONE || nodeValues() == NodeValues.FUNCTION;
  }

  /** Returns whether the plan reads both system tables and user tables. */
  public boolean joinsSystemTables() {
    return systemRead() != null && nodeValues() == NodeValues.WITH_ROWS;
  }

  /**
   * Returns the plan's statement if it may be an INSERT or REPLACE, so that the leader can generate
   * its primary keys in advance. Returns null if the plan is anything other than one such
   * statement, or has too many rows of parameters.
   */
  public Statement soleInsert() {
    Statement only = statements.size() == 1 ? statements.get(0) : null;
    return only != null
            && only.analyzed().writes()
            && Set.of("INSERT", "REPLACE", "WITH").contains(verb(only.analyzed().withoutTriggers()))
            && isSmallEnoughForKeys(only)
        ? only
        : null;
  }

  private static boolean isSmallEnoughForKeys(Statement insert) {
    long rows = insert.call().parameterRows().size();
    return rows <= KeyedInsert.ROWS_MAX
        || (insert.analyzed().returnsRows()
            && rows * (insert.call().parameterCount() + 1) <= KeyedInsert.VALUES_MAX);
  }

  /** Whether any statement refers to the client's time zone. */
  boolean namesZone() {
    return statements.stream().anyMatch(statement -> statement.analyzed().dates() == DateUse.NAMED);
  }

  /** Returns whether the plan acquires or releases named locks. Such a plan does nothing else. */
  public boolean usesNamedLocks() {
    return statements.size() == 1 && statements.get(0).analyzed().usesNamedLocks();
  }

  /** Returns the plan's only statement if it creates, moves or drops a database, or else null. */
  public DatabaseCommand databaseCommand() {
    return statements.size() == 1 ? databaseCommand(statements.get(0).analyzed()) : null;
  }

  private static DatabaseCommand databaseCommand(AnalyzedStatement statement) {
    return statement.access() == null ? null : statement.access().database();
  }

  /** Returns the WAIT clause of the plan's only query, or null. */
  public WaitClause waitClause() {
    return statements.size() == 1 ? statements.get(0).analyzed().waitClause() : null;
  }

  /** Returns the row lock that the plan takes in a transaction, or null if it locks no rows. */
  public RowLock rowLock() {
    return statements.size() == 1 ? statements.get(0).analyzed().lock() : null;
  }

  /** Returns the row locks that the routines of the plan take in a transaction, by their SQL. */
  public Map<String, RowLock> routineLocks() {
    if (!hasProgram()) {
      return Map.of();
    }
    Map<String, RowLock> locks = new HashMap<>(0);
    for (Statement statement : statements) {
      if (statement.analyzed().program() != null) {
        locks.putAll(statement.analyzed().program().routineLocks());
      }
    }
    return locks;
  }

  /**
   * Returns the query that produces the output of EXPLAIN LOCKSTEP, including whether the explained
   * statement would be rejected in this context.
   */
  private static AnalyzedStatement explaining(
      Execute execute, AnalyzedStatement explaining, Purpose purpose) {
    Explanation explanation = explaining.explanation();
    Failure refused = null;
    if (explanation.refusal() != null) {
      refused = Failures.statement(explanation.refusal(), 0);
    } else {
      AnalyzedStatement inner = explanation.statement();
      Object[] parameters = new Object[inner.clientParameterCount()];
      try {
        check(
            execute,
            new StatementCall(inner.sql(), List.<Object[]>of(parameters)),
            inner,
            purpose,
            0);
      } catch (RefusedException e) {
        refused = e.failure();
      }
    }
    return Explanations.rows(execute, explaining, purpose, refused);
  }

  /** Returns which system tables (schema {@code lockstep}) the plan reads, or null if none. */
  public SystemRead systemRead() {
    return statements.size() == 1 ? statements.get(0).analyzed().systemRead() : null;
  }

  private static AnalyzedStatement withKeys(Execute execute, AnalyzedStatement statement, int index)
      throws RefusedException {
    if (!execute.keys().wanted()) {
      return statement;
    } else if (execute.expectation() == Expectation.COUNT && statement.returnsRows()) {
      return statement.withReturningAsKeys();
    }
    try {
      return statement.withGeneratedKeys(execute.keys().columns());
    } catch (StatementException e) {
      throw new RefusedException(Failures.statement(e.error(), index));
    }
  }

  private static StatementCall single(StatementCall call, AnalyzedStatement statement) {
    if (statement.access() != null && statement.access().password() != null) {
      // Replace the plaintext password with its SCRAM verifier (a salted hash), so that the
      // plaintext never reaches the Raft log.
      return new StatementCall(
          statement.sql(), List.<Object[]>of(new Object[] {verifier(statement.access())}));
    }
    if (statement.explanation() != null) {
      // Drop the client's parameter values: the query that produces the output of EXPLAIN LOCKSTEP
      // has no parameters.
      return new StatementCall(statement.sql());
    }
    if (statement.waitClause() != null) {
      Object[] ofQuery = Arrays.copyOf(call.parameterRows().get(0), statement.parameterCount());
      return new StatementCall(statement.sql(), List.<Object[]>of(ofQuery));
    }
    return statement.sql().equals(call.sql())
        ? call
        : new StatementCall(statement.sql(), call.parameterRows());
  }

  /**
   * Returns the SCRAM verifier for a password. Like PostgreSQL, also accepts a ready-made verifier.
   */
  private static String verifier(AccessChange change) {
    ScramVerifier given = ScramVerifier.parse(change.password());
    return given != null ? given.toText() : ScramVerifier.of(change.password()).toText();
  }

  private static void check(
      Execute execute, StatementCall call, AnalyzedStatement statement, Purpose purpose, int index)
      throws RefusedException {
    if (statement.kind() == StatementKind.TRANSACTION_CONTROL) {
      throw refused(
          SqlState.INVALID_TRANSACTION_TERMINATION.code(),
          "BEGIN, COMMIT and ROLLBACK must each be sent alone; or use Connection.setAutoCommit,"
              + " commit and rollback",
          index);
    }
    if (statement.kind() == StatementKind.SAVEPOINT_CONTROL && purpose == Purpose.AUTOCOMMIT) {
      throw refused(
          SqlState.NO_ACTIVE_TRANSACTION.code(),
          "a savepoint needs a transaction: call setAutoCommit(false) first",
          index);
    }
    if (databaseCommand(statement) != null && purpose == Purpose.TRANSACTION) {
      throw refused(
          SqlState.ACTIVE_TRANSACTION.code(),
          statement.access() + " cannot run inside a transaction block: use autocommit",
          index);
    }
    if (isVacuum(statement) && purpose == Purpose.TRANSACTION) {
      throw refused(
          SqlState.ACTIVE_TRANSACTION.code(), "cannot VACUUM from within a transaction", index);
    }
    if (statement.waitClause() != null && purpose == Purpose.TRANSACTION) {
      throw refused(
          SqlState.ACTIVE_TRANSACTION.code(),
          "a transaction cannot WAIT for changes: wait before it, in autocommit mode",
          index);
    }
    if (statement.waitClause() != null && execute.calls().size() > 1) {
      throw refused(SqlState.TOO_MANY_RESULTS.code(), "a query cannot be a batch", index);
    }
    if (statement.usesNamedLocks() && purpose == Purpose.TRANSACTION) {
      throw refused(
          SqlState.ACTIVE_TRANSACTION.code(),
          "named locks are not part of a transaction: take them before it and release them after"
              + " it, in autocommit mode",
          index);
    }
    if (statement.usesNamedLocks() && call.parameterRows().size() > 1) {
      throw refused(SqlState.TOO_MANY_RESULTS.code(), "a query cannot be a batch", index);
    }
    if (statement.lock() != null && purpose == Purpose.TRANSACTION && execute.readOnly()) {
      throw refused(
          SqlState.READ_ONLY_TRANSACTION.code(),
          "rows cannot be locked in a read-only transaction",
          index);
    }
    if (execute.readOnly() && statement.writes()) {
      throw refused(
          SqlState.READ_ONLY_TRANSACTION.code(),
          "the connection is read-only: " + verb(statement),
          index);
    }
    if (call.parameterCount() != statement.clientParameterCount()
        && statement.explanation() == null) {
      throw refused(
          SqlState.WRONG_PARAMETER_COUNT.code(),
          "the statement has "
              + statement.clientParameterCount()
              + " parameters, but "
              + call.parameterCount()
              + " values were given",
          index);
    }
    if (!statement.writes()
        && call.parameterRows().size() > 1
        && (statement.program() == null || statement.returnsRows())) {
      throw refused(SqlState.TOO_MANY_RESULTS.code(), "a query cannot be a batch", index);
    }
  }

  private static boolean isMarker(AnalyzedStatement statement) {
    return TemporaryObjects.createsMarker(statement.sql());
  }

  /** Refuses a temporary table that would end before any statement could use it. */
  private static void checkIsScript(Execute execute) throws RefusedException {
    if (execute.calls().size() == 1
        && StatementSplitter.split(execute.calls().get(0).sql()).size() == 1) {
      throw refused(
          SqlState.NOT_SUPPORTED.code(),
          "temporary objects end with their transaction: call setAutoCommit(false) first, or send"
              + " all statements as one script",
          0);
    }
  }

  private static void checkNotAlone(AnalyzedStatement statement) throws RefusedException {
    if (databaseCommand(statement) != null) {
      throw refused(
          SqlState.ACTIVE_TRANSACTION.code(),
          statement.access() + " must be the only statement",
          0);
    }
    if (isVacuum(statement)) {
      throw refused(SqlState.ACTIVE_TRANSACTION.code(), "VACUUM must be the only statement", 0);
    }
    if (statement.waitClause() != null) {
      throw refused(
          SqlState.NOT_SUPPORTED.code(), "a query with WAIT must be the only statement", 0);
    }
    if (statement.usesNamedLocks()) {
      throw refused(
          SqlState.NOT_SUPPORTED.code(),
          "lockstep_lock and lockstep_unlock must be called by a SELECT of their own",
          0);
    }
    if (statement.kind() == StatementKind.SAVEPOINT_CONTROL) {
      throw refused(
          SqlState.SAVEPOINT_EXCEPTION.code(),
          "a savepoint must be the only statement of its text",
          0);
    }
  }

  private static void checkRows(Expectation expectation, List<Statement> statements)
      throws RefusedException {
    if (expectation == Expectation.ANY) {
      return;
    }
    int results = 0;
    for (Statement statement : statements) {
      AnalyzedStatement analyzed = statement.analyzed();
      if (analyzed.returnsRows() && !analyzed.returnsGeneratedKeys()) {
        results++;
      }
    }
    if (expectation == Expectation.COUNT && results > 0) {
      throw refused(
          SqlState.TOO_MANY_RESULTS.code(), "A result was returned when none was expected.", 0);
    }
    if (expectation == Expectation.ROWS && results == 0) {
      throw refused(SqlState.NO_DATA.code(), "No results were returned by the query.", 0);
    }
    if (expectation == Expectation.ROWS && results > 1) {
      throw refused(
          SqlState.TOO_MANY_RESULTS.code(), "Multiple ResultSets were returned by the query.", 0);
    }
  }

  /**
   * Converts the plan's statements to the form that is stored in a Raft log entry.
   *
   * @param session the client's session, of which each statement gets what it can read
   * @param guardsDefinitions whether translated DDL is refused if its table changes first
   */
  List<StatementCommand> commands(
      long maxRows, SessionContext session, int agreedFormat, boolean guardsDefinitions) {
    List<StatementCommand> commands = new ArrayList<>(statements.size());
    int roomForTexts =
        agreedFormat < WrittenTexts.FORMAT ? 0 : Limits.STATEMENTS_MAX - statements.size();
    boolean definesSettingReader = definesSettingReader();
    for (Statement statement : statements) {
      StatementCommand command =
          new StatementCommand(
                  statement.call(),
                  kind(statement.analyzed()),
                  rows(statement.analyzed()),
                  maxRows,
                  neededBy(statement.analyzed(), session, definesSettingReader))
              .withPlain(statement.analyzed().plain() || agreedFormat < Mark.FORMAT);
      boolean guarded = guardsDefinitions || command.kind() != StatementCommand.Kind.DEFINITION;
      commands.add(command.withTableDigest(guarded ? statement.tableDigest() : 0, agreedFormat));
      for (String update : statement.textUpdates()) {
        if (roomForTexts-- > 0) {
          commands.add(
              new StatementCommand(new StatementCall(update), StatementCommand.Kind.DEFINITION));
        }
      }
    }
    int guard = guard(agreedFormat);
    if (guard != 0) {
      commands.set(0, commands.get(0).withSchemaDigest(guard));
    }
    return commands;
  }

  /**
   * Whether a definition mentions a setting. The steps of such a definition are not compiled, but
   * may evaluate it, as a new column's default.
   */
  private boolean definesSettingReader() {
    for (Statement statement : statements) {
      if (statement.analyzed().kind() == StatementKind.DDL
          && statement.call().sql().contains(SettingFunction.NAME)) {
        return true;
      }
    }
    return false;
  }

  private static SessionContext neededBy(
      AnalyzedStatement statement, SessionContext session, boolean definesSettingReader) {
    ZoneOffsets zone = session.zone();
    return new SessionContext(
        zone == null || statement.dates().needs(zone.isComplete()) ? zone : ZoneOffsets.LEFT_OUT,
        statement.usesSettings() || definesSettingReader
            ? session.settings()
            : SessionSettings.NONE);
  }

  private static StatementCommand.Kind kind(AnalyzedStatement statement) {
    return switch (statement.kind()) {
      case QUERY, PRAGMA_READ, EXPLAIN -> StatementCommand.Kind.QUERY;
      case DML -> StatementCommand.Kind.CHANGE;
      case DDL, PRAGMA_WRITE, ACCESS -> StatementCommand.Kind.DEFINITION;
      case MAINTENANCE ->
          isVacuum(statement) ? StatementCommand.Kind.VACUUM : StatementCommand.Kind.DEFINITION;
      case SAVEPOINT_CONTROL -> StatementCommand.Kind.SAVEPOINT;
      case TRANSACTION_CONTROL -> throw new IllegalStateException(statement.sql());
    };
  }

  private static StatementCommand.Rows rows(AnalyzedStatement statement) {
    if (statement.returnsGeneratedKeys()) {
      return StatementCommand.Rows.GENERATED_KEYS;
    }
    return statement.returnsRows() ? StatementCommand.Rows.RESULT : StatementCommand.Rows.NONE;
  }

  private static boolean isVacuum(AnalyzedStatement statement) {
    return statement.kind() == StatementKind.MAINTENANCE && verb(statement).equals("VACUUM");
  }

  /**
   * Returns the statement's first word in upper case. The analyzer has removed leading comments.
   */
  private static String verb(AnalyzedStatement statement) {
    String sql = statement.sql();
    int end = 0;
    while (end < sql.length() && Character.isLetter(sql.charAt(end))) {
      end++;
    }
    return sql.substring(0, end).toUpperCase(Locale.ROOT);
  }

  private static RefusedException refused(String sqlState, String message, int statement) {
    Failure failure = Failures.statement(sqlState, message);
    return new RefusedException(
        new Failure(failure.kind(), sqlState, 0, message, statement, 0, failure.topology()));
  }
}
