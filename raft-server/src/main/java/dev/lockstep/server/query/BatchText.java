package dev.lockstep.server.query;

import dev.lockstep.protocol.StatementCall;
import dev.lockstep.sql.statement.Analysis;
import dev.lockstep.sql.statement.AnalyzedStatement;
import dev.lockstep.sql.text.StatementKind;
import dev.lockstep.sql.text.StatementSplitter;
import java.util.ArrayList;
import java.util.List;

/**
 * Joins the SQL strings of a batch for analysis, so that each statement sees the effect of earlier
 * DDL statements.
 */
public final class BatchText {
  /** Ends a statement, and first a comment of either kind that it has left open. */
  private static final String END = "\n/**/;";

  private BatchText() {}

  /**
   * Joins the calls' SQL into one script. Returns null if there are fewer than two calls, or if any
   * call has parameters or ends inside a quote or trigger, which would swallow the next call.
   */
  public static String of(List<StatementCall> calls) {
    if (calls.size() < 2) {
      return null;
    }
    StringBuilder script = new StringBuilder();
    for (StatementCall call : calls) {
      String ended = call.sql() + END;
      if (call.parameterCount() > 0 || StatementSplitter.endedLength(ended) < ended.length()) {
        return null;
      }
      script.append(ended).append('\n');
    }
    return script.toString();
  }

  /**
   * Returns whether a batch of SQL strings must be analyzed as one script instead of string by
   * string.
   *
   * <p>The analyzer expands some DDL into several statements, based on the current schema. If such
   * DDL is not first in the batch, an earlier string may change the schema and make the expansion
   * wrong.
   */
  public static boolean isNeededFor(List<Analysis> separate) {
    for (int i = 1; i < separate.size(); i++) {
      List<AnalyzedStatement> statements = separate.get(i).statements();
      if (statements.size() > 1 && statements.get(0).kind() == StatementKind.DDL) {
        return true;
      }
    }
    return false;
  }

  /**
   * Splits the combined analysis of a batch into one analysis for each of its {@code calls} SQL
   * strings. Each gets one statement, except the last, which gets all remaining statements.
   */
  public static List<Analysis> divide(Analysis whole, int calls) {
    List<AnalyzedStatement> statements = whole.statements();
    List<Analysis> analyses = new ArrayList<>(calls);
    for (int i = 0; i < calls; i++) {
      int end = i == calls - 1 ? statements.size() : Math.min(i + 1, statements.size());
      analyses.add(
          new Analysis(
              statements.subList(Math.min(i, end), end),
              Analysis.NO_VERSION,
              whole.schemaDigest()));
    }
    return analyses;
  }
}
