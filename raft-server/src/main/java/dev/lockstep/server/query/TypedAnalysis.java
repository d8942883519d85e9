package dev.lockstep.server.query;

import dev.lockstep.protocol.BoundType;
import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.SessionSettings;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.sql.pipeline.OpenParameters;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.Explanation;
import dev.lockstep.sql.runtime.error.StatementException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Analyzes a call for the types of its bound values. Of these texts, the first counts that can be
 * translated and takes the values:
 *
 * <ol>
 *   <li>the text with casts of its {@link OpenParameters}
 *   <li>the same, with the scales of all bound decimals
 *   <li>the text as it is written, in which a loosely typed value adapts to its place
 * </ol>
 *
 * <p>For most calls the three are the same. The choice depends only on the call and the schema, so
 * a new leader makes it again. Not thread-safe.
 */
public final class TypedAnalysis {
  /** Analyzes a text under the schema that the request sees. */
  public interface Source<A extends Exception, B extends Exception> {
    /** Returns null if only a cache was asked, and lacks the text. */
    Analysis analyze(String text) throws StatementException, RefusedException, SQLException, A, B;
  }

  private final ClientTraits traits;
  private final SessionSettings settings;
  private final StatementAnalyzer analyzer;

  /** The typed texts of the present call that could not be translated. */
  private final List<String> refused = new ArrayList<>(0);

  public TypedAnalysis(ClientTraits traits, Execute execute) {
    this.traits = traits;
    this.settings = execute.settings();
    this.analyzer = traits.analyzer(execute);
  }

  /** Returns the cached analysis for the current schema, or null. Safe on event loops. */
  public Analysis cached(StatementCall call) {
    if (!call.types().isEmpty() && !analyzer.knowsOpenParameters(call.sql())) {
      return null;
    }
    try {
      return this.<RuntimeException, RuntimeException>of(call, analyzer::cached);
    } catch (StatementException | RefusedException | SQLException e) {
      throw new IllegalStateException("a cache has thrown", e);
    }
  }

  /** Returns the analysis, or throws the error of the text as it is written. */
  public <A extends Exception, B extends Exception> Analysis of(
      StatementCall call, Source<A, B> source)
      throws StatementException, RefusedException, SQLException, A, B {
    if (call.types().isEmpty()) {
      return source.analyze(call.sql());
    }
    int version = analyzer.schemaVersion();
    try {
      Analysis analysis = first(call, source, /* skipsRefused= */ true);
      if (analysis == null || refused.isEmpty()) {
        return analysis;
      } else if (analysis.schemaVersion() == version) {
        refused.forEach(text -> analyzer.noteRefused(text, version));
        return analysis;
      }
    } catch (StatementException e) {
      if (refused.isEmpty() || e.isGivenUp()) {
        throw e;
      }
    }
    // The refusals may be those of another schema than the one that the request sees.
    return first(call, source, /* skipsRefused= */ false);
  }

  private <A extends Exception, B extends Exception> Analysis first(
      StatementCall call, Source<A, B> source, boolean skipsRefused)
      throws StatementException, RefusedException, SQLException, A, B {
    refused.clear();
    String written = call.sql();
    OpenParameters open = analyzer.openParameters(written);
    List<String> types = BoundType.names(call.types());
    String text = open.typed(written, types, call.parameterRows());
    Analysis withBadValues = null;
    for (boolean hasScales = false; !text.equals(written); hasScales = true) {
      try {
        if (skipsRefused && analyzer.isRefused(text)) {
          refused.add(text);
        } else {
          Analysis analysis = source.analyze(text);
          if (analysis == null || takesValues(analysis, call, open)) {
            return analysis;
          }
          withBadValues = analysis;
        }
      } catch (StatementException e) {
        if (e.isGivenUp()) {
          throw e;
        }
        refused.add(text);
      }
      String next =
          hasScales ? written : open.typedWithScales(written, types, call.parameterRows());
      text = next.equals(text) ? written : next;
    }
    try {
      return source.analyze(written);
    } catch (StatementException e) {
      if (withBadValues == null || e.isGivenUp()) {
        throw e;
      }
      // The plan then reports the bad value.
      return withBadValues;
    }
  }

  private boolean takesValues(Analysis analysis, StatementCall call, OpenParameters open) {
    try {
      for (AnalyzedStatement statement : analysis.statements()) {
        Explanation explanation = statement.explanation();
        if ((explanation != null && explanation.refusal() != null)
            || open.convertsText(statement)) {
          return false;
        }
        BoundValues.converted(call, call.types(), statement, 0, traits.zone(settings));
      }
      return true;
    } catch (RefusedException e) {
      return false;
    }
  }
}
