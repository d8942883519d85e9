package dev.lockstep.server.query;

import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.statement.Analysis;
import dev.lockstep.sql.statement.AnalyzedStatement;
import dev.lockstep.sql.text.StatementKind;
import dev.lockstep.sql.text.StatementSplitter;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Analyzes the calls of a request. Calls that depend on earlier DDL are joined into one script, so
 * that they see its effect.
 *
 * @param <A> an exception that the analyzer may throw
 * @param <B> another such exception
 */
public final class BatchAnalysis<A extends Exception, B extends Exception> {
  /** Ends a statement, and first a comment of either kind that it has left open. */
  private static final String END = "\n/**/;";

  /** Analyzes SQL under the schema that the request sees. */
  public interface Analyzer<A extends Exception, B extends Exception> {
    Analysis analyze(String sql) throws StatementException, SQLException, A, B;
  }

  private final ServedDatabase database;
  private final Permissions permissions;
  private final Analyzer<A, B> analyzer;

  public BatchAnalysis(ServedDatabase database, Permissions permissions, Analyzer<A, B> analyzer) {
    this.database = database;
    this.permissions = permissions;
    this.analyzer = analyzer;
  }

  /** Returns an analysis for each call, after checking the client's permissions. */
  public List<Analysis> of(List<StatementCall> calls) throws RefusedException, SQLException, A, B {
    List<Analysis> analyses = analyze(calls);
    permissions.check(analyses);
    return analyses;
  }

  private List<Analysis> analyze(List<StatementCall> calls)
      throws RefusedException, SQLException, A, B {
    List<Analysis> separate = new ArrayList<>(calls.size());
    for (StatementCall call : calls) {
      if (database.analyzer().cached(call.sql()) == null) {
        permissions.checkMayDefine(call.sql(), separate.size());
      }
      try {
        separate.add(analyzer.analyze(call.sql()));
      } catch (StatementException e) {
        RefusedException alone = refusal(e, separate.size());
        if (e.isGivenUp()
            || separate.stream().noneMatch(BatchAnalysis::defines)
            || hasParameters(calls)) {
          throw alone;
        }
        try {
          return analyzeAsScript(calls);
        } catch (RefusedException joined) {
          // Only the separate refusal has a probe, by which a commit can certify the error.
          throw joined.failure().equals(alone.failure()) ? alone : joined;
        }
      }
    }
    try {
      return needsScript(separate) && !hasParameters(calls) ? analyzeAsScript(calls) : separate;
    } catch (RefusedException e) {
      // A batch may have more statements than a script.
      if (e.failure().sqlState().equals(SqlState.PROGRAM_LIMIT_EXCEEDED.code())) {
        return separate;
      }
      throw e;
    }
  }

  private List<Analysis> analyzeAsScript(List<StatementCall> calls)
      throws RefusedException, SQLException, A, B {
    StringBuilder script = new StringBuilder();
    for (int i = 0; i < calls.size(); i++) {
      String ended = calls.get(i).sql() + END;
      if (ended.indexOf('\0') >= 0) {
        throw malformed("the text holds a NUL character; bind it as a parameter", i);
      }
      if (StatementSplitter.endedLength(ended) < ended.length()) {
        throw malformed("the text ends inside a quote or trigger", i);
      }
      script.append(ended).append('\n');
    }
    try {
      return divide(analyzer.analyze(script.toString()), calls.size());
    } catch (StatementException e) {
      throw e.origin() == null ? refusal(e, 0) : refusal(e.origin(), calls);
    }
  }

  private static RefusedException malformed(String message, int call) {
    return refusal(Refusal.of(Refusal.SYNTAX, message), call);
  }

  /** Reports an error of the script as an error of its call, with the position within that call. */
  private static RefusedException refusal(
      StatementException.Origin origin, List<StatementCall> calls) {
    int statement = origin.statement();
    for (int i = 0; i < calls.size(); i++) {
      String sql = calls.get(i).sql();
      int count = StatementSplitter.split(sql).size();
      if (statement < count) {
        return refusal(origin.failure().located(sql, statement), i);
      }
      statement -= count;
    }
    return refusal(origin.failure(), calls.size() - 1);
  }

  private static RefusedException refusal(StatementException e, int call) {
    return new RefusedException(Failures.ofAnalysis(e, call), e.probe());
  }

  private static boolean hasParameters(List<StatementCall> calls) {
    return calls.stream().anyMatch(call -> call.parameterCount() > 0);
  }

  private static boolean defines(Analysis analysis) {
    return analysis.statements().stream().anyMatch(each -> each.kind() == StatementKind.DDL);
  }

  /**
   * Whether calls that are valid separately must still be analyzed as one script. The analyzer
   * expands some DDL into several statements, and an earlier call can make that expansion wrong.
   */
  static boolean needsScript(List<Analysis> separate) {
    return separate.size() > 1
        && separate.stream()
            .filter(BatchAnalysis::defines)
            .skip(1)
            .anyMatch(analysis -> analysis.statements().size() > 1);
  }

  /**
   * Splits the combined analysis of a batch into one analysis for each of its {@code calls} SQL
   * strings. Each gets one statement, except the last, which gets all remaining statements.
   */
  private static List<Analysis> divide(Analysis whole, int calls) {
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
