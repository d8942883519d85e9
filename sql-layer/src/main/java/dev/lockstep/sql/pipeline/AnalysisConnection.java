package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.ClientOptions;
import dev.lockstep.sql.ddl.mode.ModeWarnings;
import dev.lockstep.sql.facts.rows.FlooredInsert;
import dev.lockstep.sql.facts.rows.MigratedTables;
import dev.lockstep.sql.facts.rows.RowAccess;
import dev.lockstep.sql.facts.rows.RowAccesses;
import dev.lockstep.sql.facts.rows.Schema;
import dev.lockstep.sql.facts.rows.SerialInsert;
import dev.lockstep.sql.facts.rows.StatementRanges;
import dev.lockstep.sql.facts.rows.TableUse;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.DescribedStatement;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.routine.step.StepClient;
import dev.lockstep.sql.runtime.connection.Cancellation;
import dev.lockstep.sql.runtime.connection.CancellationHandler;
import dev.lockstep.sql.runtime.connection.Connections;
import dev.lockstep.sql.runtime.connection.ReusableStatement;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.function.ReplacedFunctions;
import dev.lockstep.sql.runtime.function.StatementContext;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.sqlite.SQLiteConnection;

/** A read-only connection that analyses SQL strings. Not thread-safe. */
final class AnalysisConnection implements AutoCloseable {
  /** A result and the schema version that it is valid for. */
  record Versioned<T>(T result, int schemaVersion) {}

  /** What is done with a borrowed connection. */
  interface Task<T> {
    T run(AnalysisConnection connection) throws StatementException, SQLException;

    /** Returns a task that has the given result if SQLite refuses the statement. */
    default Task<T> orIfInvalid(T fallback) {
      return connection -> {
        try {
          return run(connection);
        } catch (SQLException e) {
          if (SqlErrors.classify(e).isStatementError()) {
            return fallback;
          }
          throw e;
        }
      };
    }
  }

  /** Each tenant of an application may have a search path, and so a compiler, of its own. */
  private static final int COMPILERS_MAX = 8;

  private final SQLiteConnection connection;
  private final ModeWarnings warnings;
  private final SchemaReader schemas;
  private CancellationHandler cancellationHandler;
  private ReplacedFunctions functions;
  private ReusableStatement begin;
  private ReusableStatement end;
  private ReusableStatement readSchemaVersion;

  /** The least recently used compiler comes first. */
  private final Map<ClientOptions, StatementCompiler> compilers =
      new LinkedHashMap<>(COMPILERS_MAX, 1, /* accessOrder= */ true);

  /** The compiler that was used last. It still has the bytecode of what it has analysed. */
  private StatementCompiler compiler;

  private StatementDescriber describer;
  private AccessSchema accessSchema;

  private Schema schema;
  private int compilerSchemaVersion;

  private AnalysisConnection(
      SQLiteConnection connection, ModeWarnings warnings, SchemaReader schemas) {
    this.warnings = warnings;
    this.schemas = schemas;
    this.connection = connection;
  }

  static AnalysisConnection open(Path file, ModeWarnings warnings, SchemaReader schemas)
      throws SQLException {
    AnalysisConnection analysis =
        new AnalysisConnection(Connections.reader(file), warnings, schemas);
    try {
      StatementContext context = new StatementContext();
      context.begin(0, 0, 0);
      analysis.cancellationHandler = CancellationHandler.install(analysis.connection);
      analysis.functions =
          ReplacedFunctions.register(
              analysis.connection, context, ReplacedFunctions.Session.OF_THE_CLIENT);
      analysis.begin = new ReusableStatement(analysis.connection, "BEGIN");
      analysis.end = new ReusableStatement(analysis.connection, "ROLLBACK");
      analysis.readSchemaVersion =
          new ReusableStatement(analysis.connection, "PRAGMA schema_version");
      return analysis;
    } catch (SQLException | RuntimeException | Error failure) {
      analysis.close();
      throw failure;
    }
  }

  /**
   * Sets the cancellation signal of the current request. The connection polls the signal, and
   * interrupts its work once the request is cancelled.
   */
  void use(Cancellation newPatience) {
    cancellationHandler.use(newPatience);
  }

  /** Ends the read transaction, even if the request was cancelled. */
  private void end() throws SQLException {
    cancellationHandler.use(Cancellation.ENDLESS);
    end.execute();
  }

  int schemaVersion() throws SQLException {
    return (int) readSchemaVersion.queryLong();
  }

  /** Runs a task under one version of the schema. Only such a task may call the analyses below. */
  <T> Versioned<T> read(Task<T> task) throws StatementException, SQLException {
    begin.execute();
    try {
      int version = readSchema();
      return new Versioned<>(task.run(this), version);
    } finally {
      end();
    }
  }

  private void useCompilerOf(ClientOptions options) throws SQLException {
    if (!compilers.containsKey(options)) {
      if (compilers.size() == COMPILERS_MAX) {
        compilers.remove(compilers.keySet().iterator().next());
      }
      compilers.put(options, new StatementCompiler(schemas.catalog(connection, options), warnings));
    }
    compiler = compilers.get(options);
  }

  Analysis analyze(String text, ClientOptions options) throws StatementException, SQLException {
    useCompilerOf(options);
    return TextAnalysis.of(text, connection, compiler, cancellationHandler.cancellation())
        .withSchemaVersion(compilerSchemaVersion);
  }

  <T> T lookUp(StepClient.Lookup<T> lookup, ClientOptions options)
      throws StatementException, SQLException {
    useCompilerOf(options);
    return lookup.in(compiler.mode().catalog(), new CallCompiler(compiler));
  }

  List<Analysis> analyzeBatch(List<String> texts, ClientOptions options)
      throws StatementException, SQLException {
    useCompilerOf(options);
    return TextAnalysis.ofBatch(texts, connection, compiler, cancellationHandler.cancellation())
        .stream()
        .map(analysis -> analysis.withSchemaVersion(compilerSchemaVersion))
        .toList();
  }

  /**
   * Returns the column and parameter types of one statement in an SQL string.
   *
   * @param number the statement's 0-based index
   */
  DescribedStatement describe(String text, int number, ClientOptions options)
      throws StatementException, SQLException {
    Analysis analysis = analyze(text, options);
    if (describer == null) {
      describer = new StatementDescriber(connection, compiler.mode().catalog());
    }
    return describer.describe(analysis, number);
  }

  RequiredRights required(AnalyzedStatement statement) throws SQLException {
    if (accessSchema == null) {
      accessSchema =
          new AccessSchema(
              new StatementCompiler(schemas.catalog(connection, ClientOptions.DEFAULT), warnings));
    }
    return accessSchema.required(statement);
  }

  /** Determines how a statement uses row keys and sequences under the current schema. */
  RowAccess rowAccess(AnalyzedStatement statement) throws SQLException {
    checkCompiles(statement);
    return RowAccesses.of(statement.sql(), schema());
  }

  /**
   * Rewrites an INSERT to take a floor for its generated keys. Returns null if the current schema
   * does not allow that.
   */
  FlooredInsert floored(AnalyzedStatement statement) throws SQLException {
    checkCompiles(statement);
    boolean readsSession = statement.usesLastInsertRowid() || statement.usesChanges();
    return FlooredInsert.of(statement.sql(), readsSession, schema());
  }

  /** Rewrites an INSERT to take reserved keys. Returns null if its table has no serial key. */
  SerialInsert serial(AnalyzedStatement statement) throws SQLException {
    checkCompiles(statement);
    return SerialInsert.of(statement.sql(), schema());
  }

  private void checkCompiles(AnalyzedStatement statement) throws SQLException {
    if (!compiler.sqlite().programs().contains(statement.sql())) {
      connection.prepareStatement(statement.sql()).close();
    }
  }

  /** Returns the key ranges that a statement reads and writes. */
  StatementRanges ranges(String sql) throws SQLException {
    if (RoutineProgram.isProgram(sql)) {
      Map<String, StatementRanges> parts = new HashMap<>();
      for (String text : RoutineProgram.textsIn(sql)) {
        parts.put(text, ranges(text));
      }
      return StatementRanges.ofProgram(parts);
    }
    StatementKind kind = StatementShape.of(sql).kind();
    return kind == StatementKind.QUERY || kind == StatementKind.DML
        ? StatementRanges.of(sql, schema(), compiler.sqlite().programs())
        : StatementRanges.OPAQUE;
  }

  TableUse tableUse(String sql) throws SQLException {
    return TableUse.of(sql, connection, compiler.sqlite().programs());
  }

  MigratedTables migratedTables() throws SQLException {
    return MigratedTables.of(connection);
  }

  private Schema schema() throws SQLException {
    if (schema == null) {
      schema = new Schema(connection);
    }
    return schema;
  }

  /** Returns the current schema version, and discards state cached for any other version. */
  private int readSchema() throws SQLException {
    int version = schemaVersion();
    if (compiler == null || compilerSchemaVersion != version) {
      compilers.clear();
      useCompilerOf(compiler == null ? ClientOptions.DEFAULT : compiler.mode().catalog().options());
      compilerSchemaVersion = version;
      schema = null;
      closeCopies();
    }
    return version;
  }

  private void closeCopies() throws SQLException {
    AccessSchema formerSchema = accessSchema;
    accessSchema = null;
    StatementDescriber former = describer;
    describer = null;
    try {
      if (former != null) {
        former.close();
      }
    } finally {
      if (formerSchema != null) {
        formerSchema.close();
      }
    }
  }

  @Override
  public void close() throws SQLException {
    try {
      closeCopies();
    } finally {
      closeConnection();
    }
  }

  private void closeConnection() throws SQLException {
    try (connection) {
      if (cancellationHandler != null) {
        CancellationHandler.remove(connection);
      }
    } finally {
      if (functions != null) {
        functions.close();
      }
    }
  }
}
