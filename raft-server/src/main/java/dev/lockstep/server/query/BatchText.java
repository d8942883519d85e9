package dev.lockstep.server.query;

import dev.lockstep.protocol.StatementCall;
import dev.lockstep.sql.statement.Analysis;
import dev.lockstep.sql.statement.AnalyzedStatement;
import dev.lockstep.sql.text.StatementKind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A batch of texts, analysed as one text so that each sees the definitions before it. */
public final class BatchText {
  private BatchText() {}

  /** The texts as one; null if there is only one, or if they have parameters. */
  public static String of(List<StatementCall> calls) {
    return calls.size() < 2 || calls.stream().anyMatch(call -> call.parameterCount() > 0)
        ? null
        : calls.stream().map(StatementCall::sql).collect(Collectors.joining("\n;\n"));
  }

  /**
   * Whether a later text is a definition of several statements. Those fit only the schema that they
   * were translated for, which an earlier text may change.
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

  /** One analysis for each call. The last call gets the surplus statements. */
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
