package dev.lockstep.sql.statement;

import dev.lockstep.sql.mode.SqlMode;
import java.util.List;

/**
 * The analysis of all statements in an SQL text.
 *
 * @param statements the statements in order; empty if the text has only comments and whitespace
 * @param schemaVersion the committed schema version that was analysed, or {@link #NO_VERSION}
 * @param schemaDigest see {@link SqlMode#schemaDigest}; 0 unless the text writes in the standard
 *     mode or switches to it
 */
public record Analysis(List<AnalyzedStatement> statements, int schemaVersion, int schemaDigest) {
  /** The schema version of an analysis made against an uncommitted schema. */
  public static final int NO_VERSION = -1;

  public Analysis(List<AnalyzedStatement> statements) {
    this(statements, NO_VERSION, 0);
  }

  public Analysis withSchemaVersion(int version) {
    return new Analysis(statements, version, schemaDigest);
  }

  public Analysis {
    statements = List.copyOf(statements);
  }

  /** Whether any statement changes the replicated state. */
  public boolean writes() {
    for (AnalyzedStatement statement : statements) {
      if (statement.writes()) {
        return true;
      }
    }
    return false;
  }
}
