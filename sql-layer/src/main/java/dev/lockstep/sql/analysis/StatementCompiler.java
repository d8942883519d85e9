package dev.lockstep.sql.analysis;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlError;
import dev.lockstep.sql.error.SqlErrors;
import dev.lockstep.sql.error.SqlFailure;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.program.Program;
import dev.lockstep.sql.rules.TextRules;
import dev.lockstep.sql.runtime.feed.FeedStatement;
import dev.lockstep.sql.statement.AnalyzedStatement;
import dev.lockstep.sql.statement.NodeValues;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.WindowAggregates;
import dev.lockstep.sql.system.SystemRead;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.StatementKind;
import dev.lockstep.sql.text.StatementShape;
import dev.lockstep.sql.text.TwoPhaseUpdate;
import dev.lockstep.sql.translate.StandardSql;
import dev.lockstep.sql.translate.mode.ModeWarnings;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Analyses single statements by compiling them, without executing them, on a connection that has
 * Lockstep's SQL functions registered. An instance is valid until the schema changes.
 */
public final class StatementCompiler {
  /**
   * The SQLSTATEs with which SQLite may reject valid standard SQL that it does not support. After
   * such an error, translating the statement may help.
   */
  private static final Set<String> MAYBE_STANDARD =
      Set.of(
          Refusal.SYNTAX,
          Refusal.NO_SUCH_COLUMN,
          SqlState.UNDEFINED_FUNCTION.code(),
          SqlState.GROUPING_ERROR.code(),
          SqlState.WINDOWING_ERROR.code(),
          SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION.code());

  private final Connection connection;
  private final SqliteCompiler sqlite;
  private final ModeCompiler mode;
  private final DefinitionCompiler definitions;
  private boolean translating;

  /** Whether the connection has the system tables. */
  private boolean hasSystem;

  public StatementCompiler(Connection connection) throws SQLException {
    this(connection, new ModeWarnings());
  }

  StatementCompiler(Connection connection, ModeWarnings warnings) throws SQLException {
    this.connection = connection;
    this.sqlite = new SqliteCompiler(connection);
    this.mode = new ModeCompiler(connection, sqlite, warnings);
    this.definitions = new DefinitionCompiler(this);
  }

  ModeCompiler mode() {
    return mode;
  }

  SqliteCompiler sqlite() {
    return sqlite;
  }

  Connection connection() {
    return connection;
  }

  /**
   * Analyses one statement.
   *
   * @return one result, or several if the statement expands to several SQLite statements
   */
  List<AnalyzedStatement> analyze(String sql) throws StatementException, SQLException {
    StatementShape typed = StatementShape.of(sql);

    WaitingQuery waiting = WaitingQuery.of(typed);
    if (waiting != null) {
      return List.of(waiting.analyze(this));
    }
    StatementShape shape = mode.prepare(typed);
    try {
      return analyzePrepared(shape).stream()
          .map(each -> each.withSql(WindowAggregates.guard(each.sql())))
          .toList();
    } catch (StatementException e) {
      throw shape.sql().equals(sql) ? e : e.withoutPlace();
    }
  }

  private List<AnalyzedStatement> analyzePrepared(StatementShape shape)
      throws StatementException, SQLException {
    if (ExplainLockstep.isMeantBy(shape)) {
      return List.of(new ExplainLockstep(connection, this, sqlite.virtualTables()).analyze(shape));
    }
    if (AccessStatements.isMeantBy(shape)) {
      return mode.withSwitch(AccessStatements.analyze(connection, shape));
    }
    if (FeedStatement.isMeantBy(shape.sql())) {
      TextRules.check(shape);
      FeedStatement.parse(shape.sql());
      return List.of(AnalyzedStatement.ofDefinition(shape.sql()));
    }
    sqlite.checkText(shape);
    if (mode.isStandard()
        && (shape.kind() == StatementKind.DDL || shape.word(0).equals("TRUNCATE"))) {
      ParsedStatement parsed;
      try {
        parsed = ParsedStatement.of(shape.sql(), Dialect.EXTENDED);
      } catch (StatementException e) {
        return compileOrTranslate(shape);
      }
      return definitions.analyze(parsed);
    }
    return compileOrTranslate(shape);
  }

  /** Compiles a statement, and translates it if SQLite refuses it. */
  List<AnalyzedStatement> compileOrTranslate(StatementShape shape)
      throws StatementException, SQLException {
    try {
      return definitions.executable(mode.finish(shape, sqlite.compile(shape)));
    } catch (SQLException failure) {
      SqlFailure classified = SqlErrors.classify(failure);
      if (classified.isStatementError()) {
        if (SystemStatements.isMeantBy(classified.error())) {
          return List.of(SystemStatements.analyze(connection, shape));
        }
        List<AnalyzedStatement> recovered = recover(shape, classified.error());
        if (recovered != null) {
          return recovered;
        }
        LockingQuery locking = LockingQuery.of(shape);
        if (locking != null) {
          return List.of(lock(locking));
        }
        List<AnalyzedStatement> translated = translate(shape, classified.error(), this::analyze);
        if (translated != null) {
          return shape.word(0).equals("TRUNCATE")
              ? List.of(sqlite.guard(translated.get(0)))
              : translated;
        }
        throw sqlite.refusal(shape, classified.error());
      }
      throw failure;
    }
  }

  /**
   * Tries other ways to analyse a write that SQLite could not compile: splitting DDL into several
   * statements, separating a FOR UPDATE subquery, or turning foreign keys off. Returns null if none
   * applies.
   */
  private List<AnalyzedStatement> recover(StatementShape shape, SqlError error)
      throws StatementException, SQLException {
    List<AnalyzedStatement> parts = definitions.ifCompound(shape);
    if (parts != null) {
      return parts;
    }
    LockingSubquery subquery = LockingSubquery.of(shape);
    if (subquery != null) {
      AnalyzedStatement write = analyze(subquery.statement()).get(0);
      return List.of(write.withLock(subquery.lock(write.sql(), connection)));
    }
    return MissingParent.analyze(shape, error, connection);
  }

  private AnalyzedStatement lock(LockingQuery locking) throws StatementException, SQLException {
    AnalyzedStatement query = analyze(locking.query()).get(0);
    if (!locking.shared() && query.nodeValues() == NodeValues.WITH_ROWS) {
      throw Refusal.unsupported(
          "FOR UPDATE cannot be used in a query that reads values which differ between nodes, such"
              + " as system tables; lock the rows by their keys");
    }
    return !locking.shared() && query.systemRead() == null && !query.writes()
        ? query.withLock(locking.lock(query.sql(), connection))
        : query;
  }

  /**
   * Analyses a statement like {@link #analyze}, on a connection with the system tables attached.
   */
  AnalyzedStatement analyzeWithSystem(StatementShape shape)
      throws StatementException, SQLException {
    hasSystem = true;
    try {
      if (shape.kind() == StatementKind.EXPLAIN) {
        return sqlite.compile(shape).withSystemRead(new SystemRead(Set.of(), List.of()));
      }
      sqlite.checkSize(shape);
      Program program = Program.explain(connection, shape.sql());
      SystemStatements.check(shape.kind(), program);
      AnalyzedStatement analyzed = sqlite.compile(shape);
      if (analyzed.writes()) {
        throw SystemStatements.stored();
      }
      List<String> virtual = sqlite.virtualTables().named(program.virtualTables());
      SystemRead read = SystemStatements.read(shape, program, connection, virtual);
      // If the query reads only system tables, do not rewrite it for the database's SQL mode. Tools
      // that inspect the database then get the same results in every mode.
      return (read.content().isEmpty() ? analyzed : mode.finish(shape, analyzed).get(0))
          .withSystemRead(read);
    } catch (SQLException failure) {
      SqlFailure classified = SqlErrors.classify(failure);
      if (classified.isStatementError()) {
        List<AnalyzedStatement> translated =
            translate(
                shape,
                classified.error(),
                translation -> List.of(analyzeWithSystem(StatementShape.of(translation))));
        if (translated != null) {
          return translated.get(0);
        }
        throw new StatementException(
            classified.error(), null, sqlite.place(shape, classified.error()));
      }
      throw failure;
    }
  }

  /**
   * Whether translating the statement from standard SQL might fix the error. Errors about Oracle's
   * DUAL table also qualify.
   */
  private static boolean isMaybeStandard(SqlError error) {
    return MAYBE_STANDARD.contains(error.sqlState())
        || SqlNames.same("no such table: dual", error.message());
  }

  /** Whether SQLite may have taken the column in {@code POSITION('a' IN name)} for a table. */
  private static boolean isPositionInColumn(StatementShape shape, SqlError error) {
    return error.sqlState().equals(SqlState.UNDEFINED_TABLE.code())
        && IntStream.range(0, shape.tokens().size())
            .dropWhile(i -> !shape.word(i).equals("POSITION") || !shape.isSymbol(i + 1, '('))
            .anyMatch(i -> shape.word(i).equals("IN") && !shape.isSymbol(i + 1, '('));
  }

  /** A callback that analyses a statement after its translation to SQLite's dialect. */
  private interface Translated {
    List<AnalyzedStatement> analyze(String translation) throws StatementException, SQLException;
  }

  /**
   * Translates the statement as standard SQL and analyses the result; returns null if that does not
   * help.
   */
  private List<AnalyzedStatement> translate(StatementShape shape, SqlError error, Translated then)
      throws StatementException, SQLException {
    if (translating || !(isMaybeStandard(error) || isPositionInColumn(shape, error))) {
      return null;
    }
    List<String> translation;
    try {
      translation = StandardSql.translate(shape.sql(), error, mode.catalog(), mode.typing());
    } catch (StatementException e) {
      if (!hasSystem && SystemStatements.isMeantBy(e.error())) {
        return List.of(SystemStatements.analyze(connection, shape));
      }
      throw e.error().message().startsWith(error.message())
          ? new StatementException(e.error(), e.probe(), sqlite.place(shape, error))
          : e;
    }
    if (translation == null || translation.get(0).equals(shape.sql())) {
      return null;
    }
    translating = true;
    try {
      String onePhase = TwoPhaseUpdate.without(translation.get(0));
      if (!onePhase.equals(translation.get(0))) {
        // Only this form has all the errors.
        then.analyze(onePhase);
      }
      List<AnalyzedStatement> analyzed = new ArrayList<>(then.analyze(translation.get(0)));
      for (String part : translation.subList(1, translation.size())) {
        analyzed.add(AnalyzedStatement.ofDefinition(part));
      }
      return analyzed;
    } catch (StatementException e) {
      if (error.sqlState().equals(Refusal.SYNTAX)
          || (mode.isStandard() && !isMaybeStandard(e.error()))) {
        // Report the translated statement's error, which is the real one. The original statement
        // failed earlier only because SQLite does not support its syntax.
        throw e.withoutPlace();
      }
      return null;
    } finally {
      translating = false;
    }
  }
}
