package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.ClientOptions;
import dev.lockstep.sql.ddl.mode.ModeWarnings;
import dev.lockstep.sql.facts.determinism.TextRules;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.lower.barrier.Barriers;
import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.pipeline.explain.ExplainClause;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.feed.FeedStatement;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.syntax.SqliteText;
import dev.lockstep.sql.syntax.WindowAggregates;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;

/**
 * Analyses single statements without executing them, on a connection that has Lockstep's SQL
 * functions. Lockstep's own statements are the same in both SQL modes. All others go to the {@link
 * StandardModeCompiler} or the {@link SqliteModeCompiler}. An instance is valid until the schema
 * changes.
 */
public final class StatementCompiler {
  private final Connection connection;
  private final SqliteCompiler sqlite;
  private final DatabaseMode mode;
  private final StandardModeCompiler inStandardMode;
  private final SqliteModeCompiler inSqliteMode;
  private final ClientText clientText = new ClientText();

  /** Whether the connection has the system tables. */
  private boolean hasSystem;

  public StatementCompiler(Connection connection) throws SQLException {
    this(connection, ClientOptions.DEFAULT);
  }

  public StatementCompiler(Connection connection, ClientOptions options) throws SQLException {
    this(new SchemaReader().catalog(connection, options), new ModeWarnings());
  }

  StatementCompiler(Catalog catalog, ModeWarnings warnings) throws SQLException {
    this.connection = catalog.connection();
    this.sqlite = new SqliteCompiler(connection, catalog::schema);
    this.mode = new DatabaseMode(catalog, warnings);
    DefinitionCompiler definitions = new DefinitionCompiler(this);
    LockingCompiler locks =
        new LockingCompiler(catalog, sql -> analyzeSql(StatementShape.of(sql)).get(0));
    this.inStandardMode = new StandardModeCompiler(this, definitions, locks);
    this.inSqliteMode = new SqliteModeCompiler(this, definitions, locks);
  }

  /** Switches rewrite rules off, so that a test can compare the results. Returns this compiler. */
  public StatementCompiler without(Set<RewriteRule> rules) {
    mode.translator().disable(rules);
    return this;
  }

  DatabaseMode mode() {
    return mode;
  }

  /** Whether the database is of PostgreSQL's kind. */
  public boolean isStandard() {
    return mode.isStandard();
  }

  ClientText clientText() {
    return clientText;
  }

  SqliteCompiler sqlite() {
    return sqlite;
  }

  Connection connection() {
    return connection;
  }

  boolean hasSystem() {
    return hasSystem;
  }

  /**
   * Analyses one statement.
   *
   * @return one result, or several if the statement expands to several SQLite statements
   */
  List<AnalyzedStatement> analyze(String sql) throws StatementException, SQLException {
    StatementShape shape = StatementShape.of(sql);
    ExplainClause explain = ExplainClause.of(shape, mode.isStandard());
    try {
      if (explain != null) {
        return List.of(new ExplainPlan(this).analyze(shape, explain));
      }
      return mode.isStandard() ? new CallCompiler(this).analyze(shape) : analyzeSql(shape);
    } catch (StackOverflowError e) {
      throw Refusal.tooDeep();
    }
  }

  /** Like {@link #analyze}, but never makes a program of a call. Functions are folded instead. */
  List<AnalyzedStatement> analyzeSql(StatementShape shape) throws StatementException, SQLException {
    String sql = shape.sql();
    WaitingQuery waiting = WaitingQuery.of(shape);
    if (waiting != null) {
      return List.of(waiting.analyze(this));
    } else if (shape.word(1).equals("VIEW")
        && SqlNames.same(SqlMode.MARKER_VIEW, TextRules.definedName(shape))) {
      return analyze(SqlMode.SWITCH);
    } else if (ExplainLockstep.isMeantBy(shape)) {
      return List.of(new ExplainLockstep(connection, this, sqlite.virtualTables()).analyze(shape));
    } else if (AccessStatements.isMeantBy(shape)) {
      return guarded(mode.withSwitch(AccessStatements.analyze(mode.catalog(), shape)));
    } else if (FeedStatement.isMeantBy(sql)) {
      TextRules.check(shape);
      FeedStatement.parse(sql);
      return List.of(AnalyzedStatement.ofDefinition(sql));
    }
    sqlite.checkText(shape);
    try {
      return guarded(
          mode.isStandard() ? inStandardMode.analyze(shape) : inSqliteMode.analyze(shape));
    } catch (StackOverflowError e) {
      throw Refusal.tooDeep();
    } catch (StatementException e) {
      return onOtherConnection(shape, e);
    }
  }

  private static List<AnalyzedStatement> guarded(List<AnalyzedStatement> statements) {
    return statements.stream()
        .map(each -> each.withSql(WindowAggregates.guard(each.sql())))
        .toList();
  }

  /** Analyses a statement again if it needs the system tables, or foreign keys turned off. */
  private List<AnalyzedStatement> onOtherConnection(
      StatementShape shape, StatementException failure) throws StatementException, SQLException {
    if (hasSystem) {
      throw failure.withoutProbe();
    } else if (SystemStatements.isMeantBy(failure.error())) {
      return List.of(SystemStatements.analyze(mode.catalog(), shape));
    }
    List<AnalyzedStatement> withoutKeys =
        MissingParent.analyze(shape, failure.error(), mode.catalog());
    if (withoutKeys == null) {
      throw failure;
    }
    return withoutKeys;
  }

  /** Analyses a statement on a connection that has the system tables attached. */
  AnalyzedStatement analyzeWithSystem(StatementShape shape)
      throws StatementException, SQLException {
    hasSystem = true;
    return analyzeSql(shape).get(0);
  }

  /**
   * Compiles a text in SQLite's dialect, and adds the {@link Barriers} of the views that it reads.
   * SQLite's errors are thrown as they are.
   */
  AnalyzedStatement compile(StatementShape shape) throws StatementException, SQLException {
    SqliteText text = new SqliteText(shape);
    AnalyzedStatement compiled = compileAsItIs(text);
    // In SQLite's mode, a stored definition is also the text that its author sees.
    boolean takesBarriers =
        switch (shape.kind()) {
          case QUERY, DML, EXPLAIN -> true;
          case DDL -> mode.isStandard() || createsTable(shape);
          default -> false;
        };
    String sql = takesBarriers ? Barriers.addedTo(text, mode.catalog()) : shape.sql();
    if (sql.equals(shape.sql())) {
      return compiled;
    }
    try {
      StatementShape guarded = StatementShape.of(sql);
      sqlite.checkText(guarded);
      return compileAsItIs(new SqliteText(guarded));
    } catch (SQLException e) {
      throw Refusal.unsupported(
          "this condition cannot be kept from the rows that a view hides; simplify it ("
              + SqliteCompiler.statementError(e).message()
              + ")");
    }
  }

  private static boolean createsTable(StatementShape shape) {
    return shape.word(0).equals("CREATE")
        && List.of(shape.word(1), shape.word(2)).contains("TABLE");
  }

  private AnalyzedStatement compileAsItIs(SqliteText text) throws StatementException, SQLException {
    return hasSystem
        ? SystemStatements.compile(text.shape(), sqlite, mode.catalog())
        : sqlite.compile(text);
  }

  /** Like {@link #compile}, but gives SQLite's errors their place and advice. */
  AnalyzedStatement compileOrRefuse(StatementShape shape) throws StatementException, SQLException {
    try {
      return compile(shape);
    } catch (SQLException e) {
      throw sqlite.refusal(shape, SqliteCompiler.statementError(e));
    }
  }
}
