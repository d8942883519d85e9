package dev.lockstep.sql.pipeline.statement;

import dev.lockstep.sql.pipeline.inference.StatementTypes;
import java.util.Objects;

/**
 * A statement with the types of its result columns and parameters.
 *
 * @param statement the analysed statement
 * @param types one type per column and parameter
 */
public record DescribedStatement(AnalyzedStatement statement, StatementTypes types) {
  public DescribedStatement {
    Objects.requireNonNull(statement, "statement");
    if (types.columns().size() != statement.columns().size()
        || types.parameters().size() != statement.parameterCount()) {
      throw new IllegalArgumentException("types of another statement: " + statement.sql());
    }
  }
}
