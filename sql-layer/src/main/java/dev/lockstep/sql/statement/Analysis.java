package dev.lockstep.sql.statement;

import dev.lockstep.sql.mode.SqlMode;
import java.util.List;

/**
 * What the statements of one text do, in their order.
 *
 * @param statements at least one, unless the text holds nothing but comments and blanks
 * @param schemaVersion of the committed schema under which this is true, or {@link #NO_VERSION}
 * @param schemaDigest see {@link SqlMode#schemaDigest}; 0 unless the text writes in the standard
 *     mode or switches to it
 */
public record Analysis(List<AnalyzedStatement> statements, int schemaVersion, int schemaDigest) {
  /** Of an analysis under a schema that is not committed. */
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

  /** Whether any of them changes the replicated state. */
  public boolean writes() {
    for (AnalyzedStatement statement : statements) {
      if (statement.writes()) {
        return true;
      }
    }
    return false;
  }
}
