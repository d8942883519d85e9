package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.pipeline.inference.StatementTypes;
import dev.lockstep.sql.pipeline.inference.TypeInference;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.DescribedStatement;
import dev.lockstep.sql.pipeline.statement.ModeEffects;
import dev.lockstep.sql.syntax.text.StatementKind;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;

/**
 * Describes analysed statements. In the standard mode, the binder has done that already. In
 * SQLite's mode, the types are inferred from a lazy copy of the schema. Valid for one schema
 * version; not thread-safe.
 */
final class StatementDescriber implements AutoCloseable {
  private final Connection source;
  private final TypeInference inference;
  private SchemaCopy copy;

  StatementDescriber(Connection source) throws SQLException {
    this(source, SchemaReader.catalogOf(source));
  }

  StatementDescriber(Connection source, Catalog catalog) {
    this.source = source;
    this.inference = new TypeInference(catalog, this::copy);
  }

  private Connection copy() throws SQLException {
    if (copy == null) {
      copy = SchemaCopy.of(source);
    }
    return copy.connection();
  }

  /**
   * Returns the types of one statement, or null if there is no such statement.
   *
   * @param number the 0-based index, not counting a leading BEGIN, which has no result of its own
   */
  DescribedStatement describe(Analysis analysis, int number) throws SQLException {
    List<AnalyzedStatement> statements = analysis.statements();
    if (!statements.isEmpty() && statements.get(0).kind() == StatementKind.TRANSACTION_CONTROL) {
      statements = statements.subList(1, statements.size());
    }
    if (number >= statements.size()) {
      return null;
    }
    AnalyzedStatement statement = statements.get(number);
    int columns = statement.columns().size();
    boolean isInferred =
        hasSqlitesMeaning(statement)
            && statement.systemRead() == null
            && statement.program() == null
            && (statement.kind() == StatementKind.QUERY || statement.kind() == StatementKind.DML)
            && statements.subList(0, number).stream().noneMatch(s -> s.kind() == StatementKind.DDL);
    return new DescribedStatement(
        statement,
        isInferred
            ? inference.of(
                Objects.requireNonNullElse(statement.mode().originalSql(), statement.sql()),
                columns,
                statement.parameterCount())
            : statement.mode().description().padded(columns, statement.parameterCount()));
  }

  /** The standard mode too leaves a query unbound if it reads only SQLite's catalog. */
  private static boolean hasSqlitesMeaning(AnalyzedStatement statement) {
    ModeEffects mode = statement.mode();
    return !mode.isRewritten()
        || (statement.returnsRows() && mode.description().equals(StatementTypes.NONE));
  }

  @Override
  public void close() throws SQLException {
    if (copy != null) {
      copy.close();
    }
  }
}
