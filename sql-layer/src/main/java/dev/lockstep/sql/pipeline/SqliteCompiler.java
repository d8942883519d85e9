package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.ClientOptions;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.facts.bytecode.DateUse;
import dev.lockstep.sql.facts.bytecode.Program;
import dev.lockstep.sql.facts.bytecode.RecentPrograms;
import dev.lockstep.sql.facts.bytecode.StatementCost;
import dev.lockstep.sql.facts.bytecode.StatementCosts;
import dev.lockstep.sql.facts.bytecode.VirtualTables;
import dev.lockstep.sql.facts.determinism.DateRules;
import dev.lockstep.sql.facts.determinism.FullTextRules;
import dev.lockstep.sql.facts.determinism.FunctionRules;
import dev.lockstep.sql.facts.determinism.PlainRules;
import dev.lockstep.sql.facts.determinism.PragmaRules;
import dev.lockstep.sql.facts.determinism.ReturningRules;
import dev.lockstep.sql.facts.determinism.TextRules;
import dev.lockstep.sql.facts.inlining.InliningLimit;
import dev.lockstep.sql.legacy.schema.SchemaNameView;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.pipeline.sqlitemode.StandardSql;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.ColumnInfo;
import dev.lockstep.sql.pipeline.statement.InsertTarget;
import dev.lockstep.sql.pipeline.statement.NodeValues;
import dev.lockstep.sql.pipeline.statement.ResultColumns;
import dev.lockstep.sql.pipeline.statement.StatementBuilder;
import dev.lockstep.sql.runtime.error.ErrorLocation;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlError;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.feed.Feed;
import dev.lockstep.sql.runtime.function.LockFunction;
import dev.lockstep.sql.runtime.function.NextValueFunction;
import dev.lockstep.sql.runtime.function.SettingFunction;
import dev.lockstep.sql.runtime.inverted.Candidates;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.SqliteText;
import dev.lockstep.sql.syntax.text.RandomNames;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Lets SQLite compile a statement of its own dialect, refuses what replicas could not run alike,
 * and reads the statement's facts from the bytecode. An instance is valid until the schema changes.
 */
public final class SqliteCompiler {
  private final Connection connection;
  private final Schema.Source schema;
  private final Set<Integer> internalRoots = new HashSet<>();
  private final Set<Integer> feedRoots = new HashSet<>();

  /** The roots of feeds and of the queues of indexes' builds, which TEMP triggers fill. */
  private final Set<Integer> filledRoots = new HashSet<>();

  private final Set<Integer> statisticsRoots = new HashSet<>();
  private final RecentPrograms programs;
  private final BodyTranslations bodies = new BodyTranslations();
  private final StatementCosts costs;
  private final InliningLimit inlining;
  private final VirtualTables virtualTables;
  private final Set<Integer> shadowRoots = new HashSet<>();
  private final Set<String> shadowNames = new HashSet<>();
  private final Set<String> virtualNames = new HashSet<>();

  public SqliteCompiler(Connection connection) throws SQLException {
    this(connection, () -> new SchemaReader().read(connection));
  }

  SqliteCompiler(Connection connection, Schema.Source schema) throws SQLException {
    this.connection = connection;
    this.schema = schema;
    this.programs = new RecentPrograms(connection);
    this.costs = new StatementCosts(connection);
    this.inlining = new InliningLimit(connection);
    this.virtualTables = new VirtualTables(connection);
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT rootpage, tbl_name FROM sqlite_schema WHERE rootpage > 0"
                    + " AND tbl_name >= 'sqlite_' AND tbl_name < 'sqlite`'")) {
      while (rows.next()) {
        String table = rows.getString(2);
        if (Feed.isStorage(table)) {
          feedRoots.add(rows.getInt(1));
        }
        if (InternalTables.isFilledByTriggers(table)) {
          filledRoots.add(rows.getInt(1));
        } else if (table.startsWith(InternalTables.PREFIX)) {
          internalRoots.add(rows.getInt(1));
        } else if (table.startsWith("sqlite_stat")) {
          statisticsRoots.add(rows.getInt(1));
        }
      }
    }
    readShadowTables();
  }

  private void readShadowTables() throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT name FROM sqlite_schema WHERE type = 'table' AND rootpage = 0")) {
      while (rows.next()) {
        virtualNames.add(SqlNames.lower(rows.getString(1)));
      }
    }
    if (virtualNames.isEmpty()) {
      return;
    }
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT s.rootpage, lower(s.name) FROM temp.pragma_table_list AS l"
                    + " JOIN sqlite_schema AS s ON s.name = l.name AND s.tbl_name = l.name"
                    + " WHERE l.schema = 'main' AND l.type = 'shadow'")) {
      while (rows.next()) {
        shadowRoots.add(rows.getInt(1));
        shadowNames.add(rows.getString(2));
      }
    }
  }

  /**
   * Whether this compiler's cached schema information is still valid after the given DDL statement.
   * It becomes invalid in two cases:
   *
   * <ul>
   *   <li>After ALTER or DROP. Tables are identified by their root page numbers, which SQLite may
   *       then reuse.
   *   <li>If a new table's name suggests that it stores a virtual table's data, such as {@code
   *       docs_idx} for the virtual table {@code docs}.
   * </ul>
   */
  boolean knows(StatementShape definition) {
    if (!TextRules.onlyAdds(definition)) {
      return false;
    }
    String name = SqlNames.lower(TextRules.definedName(definition));
    return !name.equals(SchemaNameView.NAME)
        && !virtualNames.contains(name.substring(0, Math.max(0, name.lastIndexOf('_'))));
  }

  /** Takes note of DDL that has run since this compiler was created. */
  void noteExecuted(StatementShape definition) {
    bodies.clear();
    if (definition.word(0).equals("CREATE") && definition.word(1).equals("VIEW")) {
      inlining.addView(TextRules.definedName(definition), definition.sql());
      virtualTables.viewAdded();
    }
  }

  private Catalog catalog() throws SQLException {
    return new Catalog(connection, ClientOptions.DEFAULT, schema);
  }

  BodyTranslations bodies() {
    return bodies;
  }

  RecentPrograms programs() {
    return programs;
  }

  VirtualTables virtualTables() {
    return virtualTables;
  }

  /** Refuses what the bytecode would not reveal. */
  void checkText(StatementShape shape) throws StatementException, SQLException {
    inlining.checkUntranslated(shape);
    TextRules.check(shape);
    TextRules.checkShadow(shape, shadowNames);
    FullTextRules.check(shape, connection);
  }

  /** Refuses what would exhaust SQLite's compiler. */
  void checkSize(StatementShape shape) throws StatementException, SQLException {
    inlining.check(new SqliteText(shape));
  }

  /** Throws SQLite's error if it rejects a text. */
  void validate(StatementShape shape) throws StatementException, SQLException {
    checkSize(shape);
    connection.prepareStatement(shape.sql()).close();
  }

  /** Returns the exception for an error of SQLite's compiler, with its place and advice. */
  StatementException refusal(StatementShape shape, SqlError error) throws SQLException {
    return new StatementException(
        StandardSql.withAdvice(shape.sql(), error), probe(shape, error), place(shape, error));
  }

  /** Returns the error if the statement is at fault. Rethrows the exception if this node is. */
  static SqlError statementError(SQLException e) throws SQLException {
    SqlFailure failure = SqlErrors.classify(e);
    if (!failure.isStatementError()) {
      throw e;
    }
    return failure.error();
  }

  /** Compiles a statement. SQLite's own errors are thrown as they are. */
  AnalyzedStatement compile(StatementShape shape) throws StatementException, SQLException {
    return compile(new SqliteText(shape));
  }

  /**
   * Like {@link #compile(StatementShape)}, but reuses the tree of a statement that needs no more
   * translation.
   */
  AnalyzedStatement compile(ParsedStatement statement) throws StatementException, SQLException {
    return compile(new SqliteText(statement));
  }

  AnalyzedStatement compile(SqliteText text) throws StatementException, SQLException {
    inlining.check(text);
    StatementShape shape = text.shape();
    return switch (shape.kind()) {
      case PRAGMA_READ, PRAGMA_WRITE -> pragma(shape);
      case QUERY, DML, DDL -> program(text);
      case MAINTENANCE -> maintenance(shape);
      case SAVEPOINT_CONTROL, TRANSACTION_CONTROL ->
          facts(shape, false, NodeValues.NONE, null, null);
      case EXPLAIN -> facts(shape, false, NodeValues.ALONE, null, null);
      case ACCESS -> throw new IllegalStateException("not for SQLite");
    };
  }

  /**
   * Adds a foreign key check, if needed, to a DELETE that was generated from TRUNCATE. The check
   * reads {@code PRAGMA foreign_keys}. That is safe to replicate, because every replica takes this
   * setting from the log entry.
   */
  AnalyzedStatement guard(AnalyzedStatement delete) throws SQLException {
    String guarded = StandardSql.guardedTruncation(delete.sql(), catalog());
    AnalyzedStatement checked =
        guarded == null
            ? delete
            : facts(
                    StatementShape.of(guarded),
                    true,
                    NodeValues.NONE,
                    Program.explain(connection, guarded),
                    null)
                .withPlain(delete.plain());
    return checked.asEmptying();
  }

  ErrorLocation place(StatementShape shape, SqlError error) throws SQLException {
    return new ErrorFinder(connection).find(shape, error);
  }

  /**
   * Returns an EXPLAIN statement that reproduces the given compile error without running the
   * statement. Returns null for a syntax error, which does not depend on the schema. Also returns
   * null unless the statement is a query, DML or DDL; merely compiling a PRAGMA can have side
   * effects.
   */
  private static String probe(StatementShape shape, SqlError error) {
    return switch (shape.kind()) {
      case QUERY, DML, DDL ->
          error.sqlState().equals(Refusal.SYNTAX) ? null : Program.EXPLAIN + shape.sql();
      case PRAGMA_READ,
          PRAGMA_WRITE,
          MAINTENANCE,
          SAVEPOINT_CONTROL,
          TRANSACTION_CONTROL,
          EXPLAIN,
          ACCESS ->
          null;
    };
  }

  private AnalyzedStatement maintenance(StatementShape shape)
      throws StatementException, SQLException {
    // ANALYZE would create temporary tables of statistics, which a restarted node lacks.
    if (shape.word(0).equals("ANALYZE") && Program.explain(connection, shape.sql()).usesTemp()) {
      throw TextRules.temporary();
    }
    return facts(shape, true, NodeValues.NONE, null, null);
  }

  private AnalyzedStatement pragma(StatementShape shape) throws StatementException, SQLException {
    PragmaRules.Decision decision = PragmaRules.decide(shape);
    if (decision.compilable()) {
      StatementShape executed =
          new StatementShape(decision.sql(), shape.tokens(), decision.kind(), 0);
      boolean isAlike =
          decision.ofTheContent()
              && !(PragmaRules.isTableList(shape) && virtualTables.hasBrokenTable());
      return facts(executed, false, isAlike ? NodeValues.NONE : NodeValues.ALONE, null, null)
          .withPlain(false);
    }
    return new StatementBuilder(decision.sql(), decision.kind()).writes(true).build();
  }

  private AnalyzedStatement program(SqliteText text) throws StatementException, SQLException {
    StatementShape shape = text.shape();
    Program program = programs.compile(shape.sql());
    // Refuse use of the TEMP schema, except by ALTER and DROP. SQLite itself searches that schema
    // during a RENAME, and DROP TABLE removes the TEMP triggers that fill change feeds.
    if (program.usesTemp() && !shape.word(0).equals("ALTER") && !shape.word(0).equals("DROP")) {
      throw TextRules.temporary();
    }
    if (program.touches(internalRoots)
        || (program.touches(filledRoots) && namesFilledTable(shape))) {
      throw TextRules.internal();
    }
    ReturningRules.check(shape, program, feedRoots, virtualTables, connection);
    if (shape.kind() == StatementKind.DML && program.writes(statisticsRoots)) {
      throw TextRules.statistics();
    }
    if (program.writes(shadowRoots)) {
      throw TextRules.shadow();
    }
    DateRules.checkQuotedTexts(shape, program.environmentTexts());
    checkConflictResolution(program);
    checkColumnNames(shape, program);
    if (shape.kind() == StatementKind.QUERY && program.calls(NextValueFunction.NAME)) {
      String update = StandardSql.nextValue(shape.sql(), catalog());
      if (update == null) {
        throw NextValueFunction.onlyInWrites();
      }
      return program(new SqliteText(StatementShape.of(update)));
    }
    boolean locks = program.calls(LockFunction.LOCK) || program.calls(LockFunction.UNLOCK);
    if (locks && (shape.kind() != StatementKind.QUERY || program.writes())) {
      throw TextRules.lock();
    }
    // DDL always counts as a write. Even if CREATE ... IF NOT EXISTS would do nothing now, the
    // object may be gone by the time that the log entry is applied.
    boolean writes = program.writes() || locks || shape.kind() == StatementKind.DDL;
    NodeValues read =
        FunctionRules.check(
            program, virtualTables, locks || stores(shape, program), !filledRoots.isEmpty());
    // Only read-only statements are marked as reading values that differ between nodes. In a write,
    // such reads may be SQLite's own: ALTER and DROP read root page numbers, for example.
    NodeValues nodeValues = writes ? NodeValues.NONE : read;
    boolean insert =
        shape.kind() == StatementKind.DML
            && (shape.word(shape.verb()).equals("INSERT")
                || shape.word(shape.verb()).equals("REPLACE"));
    if (insert) {
      StoredNowRules.check(connection, text);
    }
    InsertTarget target = insert ? InsertTarget.read(connection, shape) : null;
    return facts(shape, writes, nodeValues, program, target).withPlain(isPlain(shape, program));
  }

  private boolean isPlain(StatementShape shape, Program program) throws SQLException {
    // Other DDL stores nothing that it reads, and calls internal functions of SQLite.
    return (shape.kind() == StatementKind.DDL && !createsTable(shape))
        || PlainRules.isPlain(program, virtualTables, shadowRoots);
  }

  /**
   * Checks that replicas can still run a statement that was analysed under another schema. A
   * statement that no longer compiles passes, because it fails alike on all nodes.
   *
   * @param plain whether the statement must still be plain
   */
  public void recheck(String translated, boolean plain) throws StatementException, SQLException {
    StatementShape shape = StatementShape.of(StandardSql.withoutTruncationGuard(translated));
    if (shape.kind() != StatementKind.QUERY
        && shape.kind() != StatementKind.DML
        && !createsTable(shape)) {
      return;
    }
    checkSize(shape);
    Program program;
    try {
      program = Program.explain(connection, shape.sql());
    } catch (SQLException e) {
      if (!SqlErrors.classify(e).isStatementError()) {
        throw e;
      }
      return;
    }
    ReturningRules.check(shape, program, feedRoots, virtualTables, connection);
    checkConflictResolution(program);
    checkColumnNames(shape, program);
    NodeValues read =
        FunctionRules.check(program, virtualTables, stores(shape, program), !filledRoots.isEmpty());
    if (read != NodeValues.NONE && read != NodeValues.RANK) {
      throw Refusal.unsupported(
          "the schema has changed, and the query now reads values that differ between nodes");
    }
    if (plain && !isPlain(shape, program)) {
      throw Refusal.of(
          SqlState.SERIALIZATION_FAILURE.code(),
          "the schema has changed since the statement was prepared; run it again");
    }
  }

  private void checkColumnNames(StatementShape shape, Program program)
      throws StatementException, SQLException {
    for (String definition : program.definitions()) {
      if (createsTable(shape) && RandomNames.areIn(definition, shape.sql(), connection)) {
        throw Refusal.of(
            SqlState.DUPLICATE_COLUMN.code(),
            "too many columns have the same name, so SQLite would name them at random; use"
                + " aliases");
      }
    }
  }

  private void checkConflictResolution(Program program) throws StatementException, SQLException {
    if (program.rollsBack()) {
      throw TextRules.rollback();
    }
    String table = program.endangeredTable(connection);
    if (table != null) {
      throw Refusal.unsupported(
          "an UPDATE of "
              + table
              + " cannot resolve conflicts with REPLACE: deleting a row can update that table, and"
              + " SQLite then corrupts its indexes; delete the conflicting row first, and use"
              + " UPDATE OR ABORT or ON CONFLICT DO UPDATE");
    }
  }

  /**
   * Whether the statement mentions an internal table that TEMP triggers fill. String literals count
   * too, because SQLite accepts a string as a table name.
   */
  private static boolean namesFilledTable(StatementShape translated) {
    StatementShape shape = StatementShape.of(Candidates.without(translated.sql()));
    return shape.tokens().stream()
        .map(token -> SqlNames.lower(token.unquoted(shape.sql())))
        .anyMatch(InternalTables::isFilledByTriggers);
  }

  /**
   * Whether the statement may write values that it reads into a table, as {@code INSERT … SELECT}
   * does. The only DDL that can do so is CREATE TABLE, with {@code AS SELECT}.
   */
  private static boolean stores(StatementShape shape, Program program) {
    return shape.kind() == StatementKind.DDL ? createsTable(shape) : program.writes();
  }

  public static boolean createsTable(StatementShape shape) {
    return shape.word(0).equals("CREATE") && shape.word(1).equals("TABLE");
  }

  private AnalyzedStatement facts(
      StatementShape shape,
      boolean writes,
      NodeValues nodeValues,
      Program program,
      InsertTarget target)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(shape.sql())) {
      // DDL returns no rows, so ignore its result columns. SQLite reports such columns for some
      // ALTER TABLE statements, which run checks internally.
      List<ColumnInfo> columns =
          shape.kind() == StatementKind.DDL
              ? List.of()
              : ResultColumns.withFixedLabels(statement, shape.sql());
      return new StatementBuilder(shape.sql(), shape.kind())
          .writes(writes)
          .parameterCount(statement.getParameterMetaData().getParameterCount())
          .usesLastInsertRowid(program != null && program.calls("last_insert_rowid"))
          .usesChanges(
              program != null && (program.calls("changes") || program.calls("total_changes")))
          .usesSettings(program != null && program.calls(SettingFunction.NAME))
          .dates(program == null ? DateUse.NONE : program.dates())
          .nodeValues(nodeValues)
          .columns(columns)
          .insertTarget(columns.isEmpty() ? target : null)
          .cost(program == null ? StatementCost.UNKNOWN : costs.of(program))
          .build();
    }
  }
}
