package dev.lockstep.server.transaction.script;

import dev.lockstep.sql.pipeline.RightsFacts;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.connection.Cancellation;
import dev.lockstep.sql.runtime.error.StatementException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The client's form of a request, which yields its {@link Translation} for any schema. Confined to
 * the thread that runs the transaction.
 */
public final class QuerySource {
  private final SchemaDependencies dependencies;
  private final StatementAnalyzer analyzer;
  private final Translation.Translator translator;

  /** Whether the request sees uncommitted DDL, which only the write connection has. */
  private final boolean followsDefinition;

  /** The version of the committed schema for which {@link #latest} was made. */
  private int version;

  private Translation latest;

  public QuerySource(
      SchemaDependencies dependencies,
      StatementAnalyzer analyzer,
      Translation.Translator translator,
      boolean followsDefinition,
      int version,
      Translation first) {
    this.dependencies = dependencies;
    this.analyzer = analyzer;
    this.translator = translator;
    this.followsDefinition = followsDefinition;
    this.version = version;
    this.latest = first;
  }

  /** Returns an independent source of the same request, with its translator wrapped. */
  QuerySource copy(UnaryOperator<Translation.Translator> wrapper) {
    return new QuerySource(
        dependencies, analyzer, wrapper.apply(translator), followsDefinition, version, latest);
  }

  Translation latest() {
    return latest;
  }

  /** Whether the request was last translated under another version of the committed schema. */
  public boolean isOutdated(int schemaVersion) {
    return version != schemaVersion;
  }

  /**
   * Returns the translation for the schema that a connection sees.
   *
   * @param schemaVersion the version of the committed schema on that connection
   */
  Translation translate(Connection connection, int schemaVersion) throws SQLException {
    if (!isOutdated(schemaVersion)) {
      return latest;
    }
    Translation there = translator.translate(new Under(connection, schemaVersion));
    dependencies.noteTranslation(!latest.meansSameAs(there));
    return there;
  }

  /** Makes a translation the {@link #latest}. */
  void adopt(Translation translation, int schemaVersion) {
    latest = translation;
    version = schemaVersion;
  }

  /** Asks the shared analyzer first, whose cache saves translating the same text for each step. */
  private List<Analysis> analyze(List<String> texts, Connection connection, int schemaVersion)
      throws StatementException, SQLException {
    if (!followsDefinition && analyzer.schemaVersion() == schemaVersion) {
      try {
        List<Analysis> shared = analyzer.analyzeBatch(texts, Cancellation.ENDLESS);
        if (shared.get(0).schemaVersion() == schemaVersion) {
          return shared;
        }
      } catch (StatementException ofUnknownVersion) {
        // The connection tells whether its own schema has this error.
      }
    }
    return analyzer.analyzeBatchOn(connection, texts);
  }

  /** Analyzes under the schema of a connection. */
  private final class Under implements Translation.Analyzer {
    private final Connection connection;
    private final int schemaVersion;

    Under(Connection connection, int schemaVersion) {
      this.connection = connection;
      this.schemaVersion = schemaVersion;
    }

    @Override
    public List<Analysis> analyze(List<String> texts) throws StatementException, SQLException {
      return QuerySource.this.analyze(texts, connection, schemaVersion);
    }

    @Override
    public RightsFacts ownRights(List<AnalyzedStatement> statements) throws SQLException {
      return followsDefinition || analyzer.schemaVersion() != schemaVersion
          ? analyzer.rightsOn(connection, statements)
          : null;
    }
  }
}
