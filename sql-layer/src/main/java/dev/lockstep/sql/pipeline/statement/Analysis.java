package dev.lockstep.sql.pipeline.statement;

import dev.lockstep.sql.runtime.stored.SqlMode;
import java.util.List;
import java.util.Map;

/**
 * The analysis of all statements in an SQL string.
 *
 * @param statements the statements in order; empty if the string has only comments and whitespace
 * @param schemaVersion the version of the committed schema that the analysis used, or {@link
 *     #NO_VERSION}
 * @param schemaDigest a checksum of that schema ({@link SqlMode#schemaDigest}), which keeps the
 *     statements from running under another schema. It is 0 for most plain queries, and in SQLite's
 *     mode for all but the switch to the standard mode
 * @param catalogDigest the {@link SqlMode#catalogDigest} if the translation holds rows of the
 *     catalog, or else 0
 * @param tableDigests by SQL, the digest of the table that a statement was translated for, if the
 *     translation relies on it
 * @param textUpdates by the index of a statement, the SQL that then brings the written texts and
 *     the stored catalog up to date. It has no result, and runs only in the formats that have them
 */
public record Analysis(
    List<AnalyzedStatement> statements,
    int schemaVersion,
    int schemaDigest,
    int catalogDigest,
    Map<String, Integer> tableDigests,
    Map<Integer, List<String>> textUpdates) {
  /**
   * The placeholder for {@code schemaVersion} when the statements were analysed against a schema
   * with uncommitted changes.
   */
  public static final int NO_VERSION = -1;

  public Analysis(List<AnalyzedStatement> statements) {
    this(statements, NO_VERSION, 0, Map.of());
  }

  public Analysis(
      List<AnalyzedStatement> statements,
      int schemaVersion,
      int schemaDigest,
      Map<String, Integer> tableDigests) {
    this(statements, schemaVersion, schemaDigest, 0, tableDigests, Map.of());
  }

  public Analysis(
      List<AnalyzedStatement> statements,
      int schemaVersion,
      int schemaDigest,
      Map<String, Integer> tableDigests,
      Map<Integer, List<String>> textUpdates) {
    this(statements, schemaVersion, schemaDigest, 0, tableDigests, textUpdates);
  }

  public Analysis withSchemaVersion(int version) {
    return new Analysis(
        statements, version, schemaDigest, catalogDigest, tableDigests, textUpdates);
  }

  public Analysis {
    statements = List.copyOf(statements);
    tableDigests = Map.copyOf(tableDigests);
    textUpdates = Map.copyOf(textUpdates);
  }

  /** Whether a statement calls a routine that the leader runs as the steps of a transaction. */
  public boolean needsSteps() {
    return statements.stream().anyMatch(AnalyzedStatement::needsSteps);
  }

  public static List<AnalyzedStatement> statementsOf(List<Analysis> analyses) {
    return analyses.stream().flatMap(each -> each.statements.stream()).toList();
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
