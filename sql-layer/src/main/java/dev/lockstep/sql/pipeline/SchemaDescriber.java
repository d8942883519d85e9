package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.DescribedStatement;
import java.sql.SQLException;

/**
 * Infers the types of statements that depend on uncommitted schema changes. Works on its own copy
 * of the changed schema, so that the connection that made the changes can be released. Not
 * thread-safe.
 */
public final class SchemaDescriber implements AutoCloseable {
  private final Analysis analysis;
  private final SchemaCopy copy;

  SchemaDescriber(Analysis analysis, SchemaCopy copy) {
    this.analysis = analysis;
    this.copy = copy;
  }

  /**
   * Returns the types of the statement with this 0-based index, or null if there is no such
   * statement.
   */
  public DescribedStatement describe(int number) throws SQLException {
    try (StatementDescriber describer = new StatementDescriber(copy.connection())) {
      return describer.describe(analysis, number);
    }
  }

  @Override
  public void close() throws SQLException {
    copy.close();
  }
}
