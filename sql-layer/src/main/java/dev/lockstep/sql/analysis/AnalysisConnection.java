package dev.lockstep.sql.analysis;

import dev.lockstep.sql.error.SqlErrors;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.rows.FlooredInsert;
import dev.lockstep.sql.rows.RowAccess;
import dev.lockstep.sql.rows.RowAccesses;
import dev.lockstep.sql.rows.Schema;
import dev.lockstep.sql.rows.StatementRanges;
import dev.lockstep.sql.rows.TableUse;
import dev.lockstep.sql.runtime.connection.Cancellation;
import dev.lockstep.sql.runtime.connection.CancellationHandler;
import dev.lockstep.sql.runtime.connection.Connections;
import dev.lockstep.sql.runtime.connection.ReusableStatement;
import dev.lockstep.sql.runtime.function.ReplacedFunctions;
import dev.lockstep.sql.runtime.function.StatementContext;
import dev.lockstep.sql.statement.Analysis;
import dev.lockstep.sql.statement.AnalyzedStatement;
import dev.lockstep.sql.statement.DescribedStatement;
import dev.lockstep.sql.statement.RequiredRights;
import dev.lockstep.sql.text.StatementKind;
import dev.lockstep.sql.text.StatementShape;
import dev.lockstep.sql.translate.mode.ModeWarnings;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.sqlite.SQLiteConnection;

/** A read-only connection that analyses SQL strings. Not thread-safe. */
final class AnalysisConnection implements AutoCloseable {
  /** An analysis and the schema version that it is valid for. */
  record Result(Analysis analysis, int schemaVersion) {}

  /**
   * A statement's column and parameter types, and the schema version that they are valid for.
   *
   * @param statement null if the SQL string has no statement at the requested index
   */
  record Description(DescribedStatement statement, int schemaVersion) {}

  private final SQLiteConnection connection;
  private final ModeWarnings warnings;
  private CancellationHandler cancellationHandler;
  private ReplacedFunctions functions;
  private ReusableStatement begin;
  private ReusableStatement end;
  private ReusableStatement readSchemaVersion;
  private StatementCompiler compiler;
  private StatementDescriber describer;
  private AccessSchema accessSchema;

  private Schema schema;
  private int compilerSchemaVersion;

  private AnalysisConnection(SQLiteConnection connection, ModeWarnings warnings) {
    this.warnings = warnings;
    this.connection = connection;
  }

  static AnalysisConnection open(Path file, ModeWarnings warnings) throws SQLException {
    AnalysisConnection analysis = new AnalysisConnection(Connections.reader(file), warnings);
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

  Result analyze(String text) throws StatementException, SQLException {
    begin.execute();
    try {
      int version = readSchema();
      Analysis analysis =
          TextAnalysis.of(text, connection, compiler, cancellationHandler.cancellation());
      return new Result(analysis.withSchemaVersion(version), version);
    } finally {
      end();
    }
  }

  List<Analysis> analyzeBatch(List<String> texts) throws StatementException, SQLException {
    begin.execute();
    try {
      int version = readSchema();
      return TextAnalysis.ofBatch(texts, connection, compiler, cancellationHandler.cancellation())
          .stream()
          .map(analysis -> analysis.withSchemaVersion(version))
          .toList();
    } finally {
      end();
    }
  }

  /**
   * Returns the column and parameter types of one statement in an SQL string.
   *
   * @param number the statement's 0-based index
   */
  Description describe(String text, int number) throws StatementException, SQLException {
    begin.execute();
    try {
      int version = readSchema();
      Analysis analysis =
          TextAnalysis.of(text, connection, compiler, cancellationHandler.cancellation());
      if (describer == null) {
        describer = new StatementDescriber(connection);
      }
      return new Description(describer.describe(analysis, number), version);
    } finally {
      end();
    }
  }

  /** A statement's required privileges and the schema version that they are valid for. */
  record Required(RequiredRights rights, int schemaVersion) {}

  Required required(AnalyzedStatement statement) throws SQLException {
    begin.execute();
    try {
      int version = readSchema();
      if (accessSchema == null) {
        accessSchema = AccessSchema.of(connection);
      }
      return new Required(accessSchema.required(statement), version);
    } finally {
      end();
    }
  }

  /**
   * Determines how a statement uses row keys and sequences under the current schema. The cache may
   * still be of an older one, but a resumed INSERT must get its key even then.
   */
  RowAccess rowAccess(AnalyzedStatement statement) throws SQLException {
    begin.execute();
    try {
      readSchema();
      // Check that the statement compiles, because RowAccesses assumes valid SQL.
      connection.prepareStatement(statement.sql()).close();
      return RowAccesses.of(statement.sql(), schema());
    } catch (SQLException e) {
      if (SqlErrors.classify(e).isStatementError()) {
        // The schema has changed since the statement was analysed. The compile error is reported
        // when the statement runs.
        return RowAccess.UNKNOWN;
      }
      throw e;
    } finally {
      end();
    }
  }

  /**
   * Rewrites an INSERT to take a floor for its generated keys. Returns null if the current schema
   * does not allow that.
   */
  FlooredInsert floored(AnalyzedStatement statement) throws SQLException {
    begin.execute();
    try {
      readSchema();
      connection.prepareStatement(statement.sql()).close();
      boolean readsSession = statement.usesLastInsertRowid() || statement.usesChanges();
      return FlooredInsert.of(statement.sql(), readsSession, schema());
    } catch (SQLException e) {
      if (SqlErrors.classify(e).isStatementError()) {
        return null;
      }
      throw e;
    } finally {
      end();
    }
  }

  /**
   * Returns the key ranges that a statement reads and writes, or null if the current schema version
   * differs from the given version.
   */
  StatementRanges ranges(String sql, int schemaVersion) throws SQLException {
    StatementKind kind = StatementShape.of(sql).kind();
    if (kind != StatementKind.QUERY && kind != StatementKind.DML) {
      return StatementRanges.OPAQUE;
    }
    begin.execute();
    try {
      if (readSchema() != schemaVersion) {
        return null;
      }
      return StatementRanges.of(sql, schema());
    } catch (SQLException e) {
      if (SqlErrors.classify(e).isStatementError()) {
        return StatementRanges.OPAQUE;
      }
      throw e;
    } finally {
      end();
    }
  }

  /**
   * Returns the tables that a statement uses, or null if the current schema version differs from
   * the given version.
   */
  TableUse tableUse(String sql, int schemaVersion) throws SQLException {
    begin.execute();
    try {
      return readSchema() == schemaVersion ? TableUse.of(sql, connection) : null;
    } catch (SQLException e) {
      if (SqlErrors.classify(e).isStatementError()) {
        return TableUse.UNKNOWN;
      }
      throw e;
    } finally {
      end();
    }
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
      compiler = new StatementCompiler(connection, warnings);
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
