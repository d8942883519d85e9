package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.ClientOptions;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.ddl.dependency.Migration;
import dev.lockstep.sql.facts.rows.FlooredInsert;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.facts.rows.MigratedTables;
import dev.lockstep.sql.facts.rows.RowAccess;
import dev.lockstep.sql.facts.rows.RowAccesses;
import dev.lockstep.sql.facts.rows.SerialInsert;
import dev.lockstep.sql.facts.rows.StatementRanges;
import dev.lockstep.sql.facts.rows.TableUse;
import dev.lockstep.sql.pipeline.AnalysisConnection.Task;
import dev.lockstep.sql.pipeline.AnalysisConnection.Versioned;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.DescribedStatement;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.pipeline.statement.RowLock;
import dev.lockstep.sql.routine.step.StepClient;
import dev.lockstep.sql.runtime.access.AccessList;
import dev.lockstep.sql.runtime.connection.Cancellation;
import dev.lockstep.sql.runtime.connection.ScriptConnection;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import dev.lockstep.sql.runtime.stored.RoleList;
import dev.lockstep.sql.runtime.system.SystemTable;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.StatementShape;
import dev.lockstep.sql.syntax.text.StatementSplitter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Determines what statements do, and refuses statements that cannot be replicated. Each statement
 * is compiled with EXPLAIN on a read-only connection to the database file, and the resulting SQLite
 * bytecode is inspected. Results are cached by schema version, client options and SQL string.
 *
 * <p>Safe for use by any number of threads.
 */
public final class StatementAnalyzer implements AutoCloseable {
  /** What the analyzers of all clients have in common. */
  private static final class Shared {
    final AnalysisPool pool = new AnalysisPool();
    volatile AnalysisCache cache;
  }

  private final Shared shared;
  private final AnalysisPool pool;
  private final ClientOptions options;
  private final Fact<Analysis> translation;
  private final Fact<Boolean> refusal;

  private StatementAnalyzer(Shared shared, ClientOptions options) {
    this.shared = shared;
    this.pool = shared.pool;
    this.options = options;
    this.translation = Fact.analysis(options);
    this.refusal = Fact.refusal(options);
  }

  /** Opens read-only connections to the file, which must exist and be in WAL mode. */
  public static StatementAnalyzer open(Path file) throws SQLException {
    StatementAnalyzer analyzer = new StatementAnalyzer(new Shared(), ClientOptions.DEFAULT);
    analyzer.connect(file);
    return analyzer;
  }

  /**
   * Returns the analyzer for the texts of a session with these options. It shares its connections
   * and its lifetime with this one. Facts about translated SQL are the same for all options.
   */
  public StatementAnalyzer in(ClientOptions other) {
    return new StatementAnalyzer(shared, other);
  }

  private void connect(Path file) throws SQLException {
    AnalysisCache before = shared.cache;
    int opened = pool.open(file);
    synchronized (shared) {
      // DDL may have been applied to the file since its version was read.
      shared.cache =
          new AnalysisCache(
              shared.cache == before ? opened : Math.max(opened, shared.cache.schemaVersion()));
    }
  }

  /** Returns the schema version that the cached results are valid for. */
  public int schemaVersion() {
    return shared.cache.schemaVersion();
  }

  /**
   * Returns the cached analysis for the current schema, or null. Lock-free, so safe on event loops.
   */
  public Analysis cached(String sql) {
    return shared.cache.get(translation, sql);
  }

  /** Returns and caches the parameters of a text whose bound types decide its translation. */
  public OpenParameters openParameters(String sql) {
    AnalysisCache present = shared.cache;
    OpenParameters open = present.get(Fact.OPEN_PARAMETERS, sql);
    if (open == null) {
      open = OpenParameters.of(sql);
      present.put(Fact.OPEN_PARAMETERS, sql, open);
    }
    return open;
  }

  /** Whether the result of {@link #openParameters} is cached. */
  public boolean knowsOpenParameters(String sql) {
    return shared.cache.get(Fact.OPEN_PARAMETERS, sql) != null;
  }

  /** Remembers that a text cannot be translated, for as long as the schema has this version. */
  public void noteRefused(String sql, int schemaVersion) {
    AnalysisCache present = shared.cache;
    if (present.accepts(refusal, schemaVersion) && present.get(refusal, sql) == null) {
      present.put(refusal, sql, true);
    }
  }

  /** Whether {@link #noteRefused} is remembered for the current schema. */
  public boolean isRefused(String sql) {
    return shared.cache.get(refusal, sql) != null;
  }

  /** Like {@link #analyze(String, Cancellation)}, but cannot be cancelled. */
  public Analysis analyze(String sql) throws StatementException, SQLException {
    return analyze(sql, Cancellation.ENDLESS);
  }

  /**
   * Analyses the statements in {@code sql} and caches the result, or returns the cached result. May
   * block on disk I/O, and takes time proportional to the length of the SQL. Stops soon after
   * {@code cancellation} signals cancellation.
   *
   * @throws StatementException if any statement is invalid or refused, so that none may run; with
   *     57014 on cancellation; with 53000 if the analyzer is overloaded
   * @throws SQLException on a fault of this node (see {@code SqlErrors.classify})
   */
  public Analysis analyze(String sql, Cancellation cancellation)
      throws StatementException, SQLException {
    return find(
            shared.cache,
            translation,
            sql,
            cancellation,
            connection -> connection.analyze(sql, options))
        .result();
  }

  /**
   * Like {@link #analyze(String, Cancellation)} for several SQL strings, each of which sees the DDL
   * of those before it. Only the analysis of a single string is cached.
   */
  public List<Analysis> analyzeBatch(List<String> texts, Cancellation cancellation)
      throws StatementException, SQLException {
    if (texts.size() == 1) {
      return List.of(analyze(texts.get(0), cancellation));
    }
    int length = texts.stream().mapToInt(String::length).sum();
    return read(length, cancellation, connection -> connection.analyzeBatch(texts, options))
        .result();
  }

  /** Returns the statement's required privileges if cached, or null. Safe on event loops. */
  public RequiredRights requiredIfKnown(AnalyzedStatement statement) {
    if (statement.access() != null) {
      return null;
    }
    return statement.program() == null
        ? shared.cache.get(Fact.RIGHTS, rightsKey(statement))
        : statement.program().required(this::requiredIfKnown);
  }

  /**
   * Returns and caches the privileges that the statement requires. May block on disk I/O.
   *
   * @throws StatementException with 53000 if there is too much to analyse
   * @throws SQLException a fault of this node
   */
  public RequiredRights required(AnalyzedStatement statement)
      throws StatementException, SQLException {
    if (statement.program() != null) {
      // A program's text does not show with whose rights it runs, so only its parts are cached.
      return statement.program().<StatementException, SQLException>required(this::required);
    }
    if (statement.access() != null && statement.callerView() == null) {
      return statement.access().required();
    }
    return find(
            shared.cache,
            Fact.RIGHTS,
            rightsKey(statement),
            Cancellation.ENDLESS,
            connection -> connection.required(statement))
        .result();
  }

  /** Functions that need different rights can be folded into the same SQL. */
  private static String rightsKey(AnalyzedStatement statement) {
    return statement.callerView() == null
        ? statement.sql()
        : statement.sql() + '\0' + statement.callerView();
  }

  /** Whether the SQL contains DDL. Looks only at keywords. */
  public static boolean defines(String sql) {
    for (String piece : StatementSplitter.split(sql)) {
      StatementShape shape = StatementShape.of(piece);
      if (shape.kind() == StatementKind.DDL && !AccessStatements.isMeantBy(shape)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the cached analysis of which generated keys and sequence values the statement needs, or
   * null on a cache miss. Does not block, so an event loop may call it.
   */
  public RowAccess rowAccessIfKnown(AnalyzedStatement statement) {
    boolean ofRowsAlone =
        (statement.kind() == StatementKind.QUERY || statement.kind() == StatementKind.DML)
            && !statement.usesLastInsertRowid()
            && !statement.usesChanges()
            && !statement.ofTheNode()
            && statement.program() == null
            && statement.sql().length() <= RowAccesses.CHARACTERS_MAX;
    return ofRowsAlone ? shared.cache.get(Fact.ROW_ACCESS, statement.sql()) : RowAccess.UNKNOWN;
  }

  /**
   * Determines which generated keys and sequence values the statement needs, and caches the result.
   * May block on disk I/O.
   *
   * @throws SQLException a fault of this node
   */
  public RowAccess rowAccess(AnalyzedStatement statement) throws SQLException {
    RowAccess known = rowAccessIfKnown(statement);
    return known != null
        ? known
        : findOrElse(
            shared.cache,
            Fact.ROW_ACCESS,
            statement.sql(),
            connection -> connection.rowAccess(statement),
            RowAccess.UNKNOWN);
  }

  /** Whether the result of {@link #floored} is cached. Does not block. */
  public boolean knowsFloored(AnalyzedStatement statement) {
    return shared.cache.get(Fact.FLOORED, statement.sql()) != null;
  }

  /**
   * Returns and caches the INSERT, rewritten to take a floor for its generated keys. Returns null
   * if the statement cannot be rewritten.
   *
   * @param mayBlock false to return null on a cache miss
   * @throws SQLException a fault of this node
   */
  public FlooredInsert floored(AnalyzedStatement statement, boolean mayBlock) throws SQLException {
    Optional<FlooredInsert> insert =
        mayBlock
            ? findOrElse(
                shared.cache,
                Fact.FLOORED,
                statement.sql(),
                connection -> Optional.ofNullable(connection.floored(statement)),
                Optional.empty())
            : shared.cache.get(Fact.FLOORED, statement.sql());
    return insert == null ? null : insert.orElse(null);
  }

  /**
   * Returns and caches the INSERT, rewritten to take reserved keys. Returns null unless its table
   * has a serial key. May block on disk I/O.
   *
   * @throws StatementException if the statement is too much to analyse
   * @throws SQLException a fault of this node
   */
  public SerialInsert serial(AnalyzedStatement statement) throws StatementException, SQLException {
    Task<Optional<SerialInsert>> task =
        connection -> Optional.ofNullable(connection.serial(statement));
    // The answer for a newer schema is better than none, which would leave the keys unreserved.
    return find(
            shared.cache,
            Fact.SERIAL,
            statement.sql(),
            Cancellation.ENDLESS,
            task.orIfInvalid(Optional.empty()))
        .result()
        .orElse(null);
  }

  /** Returns the statement's key ranges if cached, or null. Safe on event loops. */
  public StatementRanges rangesIfKnown(String sql) {
    return shared.cache.get(Fact.RANGES, sql);
  }

  /**
   * Returns and caches the key ranges that a statement reads and changes. They hold for {@link
   * #schemaVersion}, or for a later version that is already in the file. May block on disk I/O.
   *
   * @param sql one statement, as it stands in the log
   * @return {@link StatementRanges#OPAQUE} also if it does not compile, or the analyzer is
   *     overloaded
   * @throws SQLException a fault of this node
   */
  public StatementRanges ranges(String sql) throws SQLException {
    AnalysisCache present = shared.cache;
    Task<StatementRanges> task = connection -> connection.ranges(sql);
    StatementRanges unknown = StatementRanges.OPAQUE;
    try {
      Versioned<StatementRanges> found =
          find(present, Fact.RANGES, sql, Cancellation.ENDLESS, task.orIfInvalid(unknown));
      // The connections see an older version only if a snapshot has just replaced their file.
      return found.schemaVersion() >= present.schemaVersion() ? found.result() : unknown;
    } catch (StatementException tooMuchToAnalyse) {
      return unknown;
    }
  }

  /** Returns the tables that a statement uses if cached, or null. Does not block. */
  public TableUse tableUseIfKnown(String sql) {
    return shared.cache.get(Fact.TABLES, sql);
  }

  /**
   * Returns the tables that a statement reads and writes under the given schema version, and caches
   * the result. May block on disk I/O.
   *
   * @param sql one statement, as stored in the Raft log
   * @return {@link TableUse#UNKNOWN} if the tables cannot be determined, for example because the
   *     statement does not compile or the database has another schema version
   * @throws SQLException on a fault of this node
   */
  public TableUse tableUse(String sql, int schemaVersion) throws SQLException {
    AnalysisCache present = shared.cache;
    if (present.schemaVersion() != schemaVersion
        || (sql.length() > TableUse.CHARACTERS_MAX && !RoutineProgram.isProgram(sql))) {
      return TableUse.UNKNOWN;
    }
    return findOrElse(
        present, Fact.TABLES, sql, connection -> connection.tableUse(sql), TableUse.UNKNOWN);
  }

  /**
   * Begins to follow a migration from the given schema version. May block on disk I/O.
   *
   * @return null if the database has another version, or the analyzer is overloaded
   */
  public MigratedTables migratedTables(int schemaVersion) throws SQLException {
    try {
      Versioned<MigratedTables> found =
          read(0, Cancellation.ENDLESS, AnalysisConnection::migratedTables);
      return found.schemaVersion() == schemaVersion ? found.result() : null;
    } catch (StatementException tooMuchToAnalyse) {
      return null;
    }
  }

  /**
   * Looks up rows of a table by key. Returns a key range for each row found, covering all of the
   * row's columns. May block on disk I/O.
   *
   * @param keys rowids, or primary keys if the table has no rowid; keys that match no row are
   *     skipped
   */
  public List<KeyRange> rowRanges(String table, List<Object[]> keys, ScriptConnection on)
      throws SQLException {
    return ranges("SELECT * FROM main." + SqlNames.quoted(table)).rows(null, keys, on);
  }

  /**
   * Returns what a FOR UPDATE query must lock: for each selected row, a key range that contains
   * only that row. The rows are looked up by their key {@code values}, and missing rows are
   * skipped.
   */
  public List<KeyRange> rowRanges(RowLock.Key key, Collection<?> values, ScriptConnection on)
      throws SQLException {
    List<Object[]> keys = values.stream().map(key::columnValues).toList();
    return ranges("SELECT * FROM main." + SqlNames.quoted(key.table()))
        .rows(key.columns(), keys, on);
  }

  /** Returns a fact from the cache, or finds it with a borrowed connection and caches it. */
  private <T> Versioned<T> find(
      AnalysisCache present, Fact<T> fact, String text, Cancellation cancellation, Task<T> task)
      throws StatementException, SQLException {
    T known = present.get(fact, text);
    if (known != null) {
      return new Versioned<>(known, present.schemaVersion());
    }
    Versioned<T> found = read(text.length(), cancellation, task);
    if (found.result() != null && present.accepts(fact, found.schemaVersion())) {
      present.put(fact, text, found.result());
    }
    return found;
  }

  /**
   * Like {@link #find}, but returns {@code unknown} if the analyzer is overloaded, the schema is
   * changing, or the statement does not compile. It then reports its error when it runs.
   */
  private <T> T findOrElse(AnalysisCache present, Fact<T> fact, String sql, Task<T> task, T unknown)
      throws SQLException {
    try {
      Versioned<T> found =
          find(present, fact, sql, Cancellation.ENDLESS, task.orIfInvalid(unknown));
      return present.accepts(fact, found.schemaVersion()) ? found.result() : unknown;
    } catch (StatementException tooMuchToAnalyse) {
      return unknown;
    }
  }

  private <T> Versioned<T> read(int characters, Cancellation cancellation, Task<T> task)
      throws StatementException, SQLException {
    return pool.use(characters, cancellation, connection -> connection.read(task));
  }

  /**
   * Like {@link #analyze}, but uncached and with the uncommitted schema of the writer's open
   * transaction. The caller must have exclusive use of the writer; the statements are not executed.
   */
  public Analysis analyzeWith(SqliteWriter writer, String sql)
      throws StatementException, SQLException {
    return analyzeBatchOn(writer.connection(), List.of(sql)).get(0);
  }

  /** Returns the statements that migrate the definitions of earlier releases. May block. */
  public List<String> migrations() throws StatementException, SQLException {
    return lookUp((catalog, _) -> Migration.statements(catalog));
  }

  /** Answers a routine's question about the committed schema. May block on disk I/O. */
  public <T> T lookUp(StepClient.Lookup<T> lookup) throws StatementException, SQLException {
    return read(0, Cancellation.ENDLESS, connection -> connection.lookUp(lookup, options)).result();
  }

  /** Like {@link #lookUp}, with the schema that the writer sees. The caller must have it alone. */
  public <T> T lookUpWith(SqliteWriter writer, StepClient.Lookup<T> lookup)
      throws StatementException, SQLException {
    StatementCompiler compiler = compilerOn(writer.connection());
    return lookup.in(compiler.mode().catalog(), new CallCompiler(compiler));
  }

  /**
   * Like {@link #analyzeBatch}, but uncached and with the schema that a connection sees. The caller
   * must have exclusive use of the connection.
   */
  public List<Analysis> analyzeBatchOn(Connection connection, List<String> texts)
      throws StatementException, SQLException {
    if (!hasSystemTables(connection)) {
      StatementCompiler compiler = compilerOn(connection);
      return TextAnalysis.ofBatch(texts, connection, compiler, Cancellation.ENDLESS);
    }
    // Attached system tables would pass for the user's tables.
    try (SchemaCopy copy = SchemaCopy.of(connection)) {
      copy.list();
      RoleList.copy(connection, copy.connection());
      Schema schema = pool.schemas.read(connection);
      StatementCompiler compiler =
          new StatementCompiler(
              new Catalog(copy.connection(), options, () -> schema), pool.warnings);
      return TextAnalysis.ofBatch(texts, copy.connection(), compiler, Cancellation.ENDLESS);
    }
  }

  private StatementCompiler compilerOn(Connection connection) throws SQLException {
    return new StatementCompiler(pool.schemas.catalog(connection, options), pool.warnings);
  }

  private static boolean hasSystemTables(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet schemas = statement.executeQuery("PRAGMA database_list")) {
      while (schemas.next()) {
        if (schemas.getString("name").equals(SystemTable.SCHEMA)) {
          return true;
        }
      }
      return false;
    }
  }

  /**
   * Like {@link #analyze}, but uncached and with the schema of the reader's snapshot, which may be
   * older or newer than the analyzer's. The caller must have exclusive use of the reader.
   */
  public Analysis analyzeIn(SqliteReader reader, String sql)
      throws StatementException, SQLException {
    int schemaVersion = reader.begin();
    StatementCompiler compiler = compilerOn(reader.connection());
    Analysis analysis = TextAnalysis.of(sql, reader.connection(), compiler);
    return analysis.withSchemaVersion(schemaVersion);
  }

  /** Like {@link #describe}, but uses the schema of the reader's snapshot. */
  public DescribedStatement describeIn(SqliteReader reader, String sql, int number)
      throws StatementException, SQLException {
    try (StatementDescriber describer =
        new StatementDescriber(
            reader.connection(),
            pool.schemas.catalog(reader.connection(), ClientOptions.DEFAULT))) {
      return describer.describe(analyzeIn(reader, sql), number);
    }
  }

  /**
   * Returns the roles, and the rights that statements need, as a connection sees them. The caller
   * must have exclusive use of it.
   */
  public RightsFacts rightsOn(Connection connection, List<AnalyzedStatement> statements)
      throws SQLException {
    Map<AnalyzedStatement, RequiredRights> required = new IdentityHashMap<>();
    try (AccessSchema schema = new AccessSchema(in(ClientOptions.DEFAULT).compilerOn(connection))) {
      for (AnalyzedStatement statement : statements) {
        required.put(statement, schema.required(statement));
      }
    }
    return new RightsFacts(AccessList.read(connection), required);
  }

  /**
   * Returns and caches the column and parameter types of one statement. May block or run long, so
   * do not call on an event loop.
   *
   * @param number the statement's 0-based index in the text
   * @return null if there is no such statement
   * @throws StatementException if any statement of the text is invalid or refused
   * @throws SQLException on a fault of this node
   */
  public DescribedStatement describe(String sql, int number)
      throws StatementException, SQLException {
    return describe(sql, number, Cancellation.ENDLESS);
  }

  /** Like {@link #describe(String, int)}, but can be cancelled. */
  public DescribedStatement describe(String sql, int number, Cancellation cancellation)
      throws StatementException, SQLException {
    return find(
            shared.cache,
            Fact.description(options, number),
            sql,
            cancellation,
            connection -> connection.describe(sql, number, options))
        .result();
  }

  /**
   * Returns an object that determines the parameter and column types of {@code sql}, taking into
   * account the uncommitted DDL on the write connection. The caller must have exclusive use of
   * {@code writer} during this call, and must close the returned object.
   */
  public SchemaDescriber describerWith(SqliteWriter writer, String sql)
      throws StatementException, SQLException {
    Analysis analysis = analyzeWith(writer, sql);
    return new SchemaDescriber(analysis, SchemaCopy.of(writer.connection()));
  }

  /**
   * Invalidates the cache if the schema version has changed. Call after committing DDL, with {@link
   * SqliteWriter#schemaVersion()}.
   */
  public void schemaChanged(int schemaVersion) {
    synchronized (shared) {
      if (shared.cache.schemaVersion() != schemaVersion) {
        shared.cache = new AnalysisCache(schemaVersion);
      }
    }
  }

  /**
   * Switches to another file after a snapshot is installed, and clears the cache. Waits for running
   * analyses and blocks new ones. If the file cannot be opened, the analyzer is closed.
   */
  public void reopen(Path file) throws SQLException {
    pool.closeConnections();
    try {
      connect(file);
    } catch (SQLException | RuntimeException | Error failure) {
      pool.end();
      throw failure;
    }
  }

  /** Closes the connections once running analyses finish. Idempotent. */
  @Override
  public void close() throws SQLException {
    pool.close();
  }
}
