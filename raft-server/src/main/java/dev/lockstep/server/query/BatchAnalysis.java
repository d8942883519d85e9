package dev.lockstep.server.query;

import com.google.common.collect.Lists;
import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.sql.pipeline.RightsFacts;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.routine.procedure.Stepwise;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.StatementKind;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Analyzes the calls of a request. They are analyzed one by one, which uses the cache, up to the
 * first DDL. The rest are analyzed together, so that they see its effect.
 *
 * @param <A> an exception that the analyzer may throw
 * @param <B> another such exception
 */
public final class BatchAnalysis<A extends Exception, B extends Exception> {

  /** Analyzes SQL strings in order, from the schema that the request sees. */
  public interface Analyzer<A extends Exception, B extends Exception> {
    List<Analysis> analyze(List<String> texts) throws StatementException, SQLException, A, B;

    /** Returns the rights that the request sees, or null if they are the committed ones. */
    default RightsFacts rightsFor(List<Analysis> analyses)
        throws StatementException, SQLException, A, B {
      return null;
    }
  }

  private final ClientTraits traits;
  private final Permissions permissions;
  private final Analyzer<A, B> analyzer;

  private RightsFacts own;

  public BatchAnalysis(ClientTraits traits, Permissions permissions, Analyzer<A, B> analyzer) {
    this.traits = traits;
    this.permissions = permissions;
    this.analyzer = analyzer;
  }

  /** Returns an analysis for each call, after checking the client's permissions. */
  public List<Analysis> of(Execute execute) throws RefusedException, SQLException, A, B {
    List<Analysis> analyses = analyze(execute.calls(), new TypedAnalysis(traits, execute));
    try {
      own = permissions.dependsOnObjects(execute.settings()) ? analyzer.rightsFor(analyses) : null;
    } catch (StatementException e) {
      throw refusal(e, 0);
    }
    permissions.check(analyses, execute.settings(), own);
    analyses.replaceAll(permissions::guardOwnPassword);
    return analyses;
  }

  /** Returns what the check has used in place of the committed rights, or null. */
  public RightsFacts ownRights() {
    return own;
  }

  private List<Analysis> analyze(List<StatementCall> calls, TypedAnalysis typed)
      throws RefusedException, SQLException, A, B {
    List<String> texts = Lists.transform(calls, StatementCall::sql);
    List<Analysis> analyses = new ArrayList<>(texts.size());
    for (int i = 0; i < texts.size(); i++) {
      Analysis alone = analyzeAlone(calls.get(i), typed, i);
      if (i + 1 < texts.size() && alone.needsSteps()) {
        throw refusal(Stepwise.needed(), i);
      } else if (i + 1 < texts.size() && defines(alone)) {
        analyses.addAll(analyzeTogether(texts, i));
        break;
      }
      analyses.add(alone);
    }
    return analyses;
  }

  private Analysis analyzeAlone(StatementCall call, TypedAnalysis typed, int number)
      throws RefusedException, SQLException, A, B {
    try {
      return typed.<A, B>of(call, this::analyzeText);
    } catch (StatementException e) {
      throw refusal(e, number);
    }
  }

  private Analysis analyzeText(String text) throws StatementException, SQLException, A, B {
    return analyzer.analyze(List.of(text)).get(0);
  }

  private List<Analysis> analyzeTogether(List<String> texts, int first)
      throws RefusedException, SQLException, A, B {
    try {
      return analyzer.analyze(texts.subList(first, texts.size()));
    } catch (StatementException e) {
      int call = first + e.entry();
      throw e.isGivenUp() ? refusal(e, call) : withProbe(refusal(e, call), texts.get(call), call);
    }
  }

  /** Adds the probe by which a commit certifies an error, if the call fails without the DDL too. */
  private RefusedException withProbe(RefusedException refusal, String text, int call)
      throws SQLException, A, B {
    try {
      analyzeText(text);
      return refusal;
    } catch (StatementException e) {
      RefusedException alone = refusal(e, call);
      return alone.failure().equals(refusal.failure()) ? alone : refusal;
    }
  }

  private static RefusedException refusal(StatementException e, int call) {
    return new RefusedException(Failures.ofAnalysis(e, call), e.probe());
  }

  private static boolean defines(Analysis analysis) {
    return analysis.statements().stream().anyMatch(each -> each.kind() == StatementKind.DDL);
  }

  /** Whether the separate analyses of a request's calls may be outdated by its own DDL. */
  static boolean hasCallAfterDefinition(List<Analysis> separate) {
    return separate.size() > 1
        && separate.subList(0, separate.size() - 1).stream().anyMatch(BatchAnalysis::defines);
  }
}
