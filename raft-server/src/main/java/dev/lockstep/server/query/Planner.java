package dev.lockstep.server.query;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.scram.ScramVerifier;
import dev.lockstep.server.query.Plan.Purpose;
import dev.lockstep.server.query.Plan.Statement;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.sql.pipeline.UtcDefinitions;
import dev.lockstep.sql.pipeline.statement.AccessChange;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.Explanation;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.TemporaryObjects;
import dev.lockstep.sql.runtime.value.SessionZone;
import dev.lockstep.sql.syntax.text.StatementKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Makes the {@link Plan} of a request from the analyses of its texts. */
public final class Planner {
  private Planner() {}

  /**
   * Validates the request's statements and flattens them into a plan.
   *
   * @param analyses the analysis of each call
   * @throws RefusedException if a statement is not allowed here
   */
  public static Plan of(
      Execute execute, List<Analysis> analyses, Purpose purpose, ClientTraits traits)
      throws RefusedException {
    List<Statement> statements = new ArrayList<>(execute.calls().size());
    SessionZone zone = traits.zone(execute.settings());
    boolean writes = false;
    boolean usesSession = false;
    for (int i = 0; i < execute.calls().size(); i++) {
      StatementCall call = execute.calls().get(i);
      List<AnalyzedStatement> analyzed = analyses.get(i).statements();
      if (purpose == Purpose.AUTOCOMMIT) {
        analyzed = withoutFrame(analyzed);
      }
      boolean createsTemporary = analyzed.size() > 1 && isMarker(analyzed.get(0));
      if (createsTemporary && purpose == Purpose.AUTOCOMMIT) {
        RequestRules.checkIsScript(execute);
      }
      if (analyzed.size() > (createsTemporary ? 2 : 1) && call.parameterCount() > 0) {
        throw RequestRules.refused(
            SqlState.SYNTAX_ERROR.code(), "parameters for a text of several statements", i);
      }
      // The index in the analysis also counts a BEGIN that was left out.
      int index = analyzed.size() < analyses.get(i).statements().size() ? 1 : 0;
      for (AnalyzedStatement each : analyzed) {
        AnalyzedStatement statement =
            each.explanation() == null
                ? withKeys(execute, each, i)
                : explaining(execute, each, purpose);
        StatementCall own = isMarker(each) ? new StatementCall(each.sql()) : call;
        RequestRules.check(execute, own, statement, purpose, i);
        writes |= statement.writes();
        usesSession |= statement.usesLastInsertRowid() || statement.usesChanges();
        StatementCall bound =
            BoundValues.converted(single(own, statement), own.types(), statement, i, zone);
        AnalyzedStatement chosen =
            statement.chosenFor(bound.parameterRows(), purpose == Purpose.TRANSACTION);
        statements.add(
            new Statement(
                chosen.sql().equals(statement.sql())
                    ? bound
                    : new StatementCall(chosen.sql(), bound.parameterRows()),
                checkedIn(zone, chosen, i),
                analyses.get(i).tableDigests().getOrDefault(each.sql(), 0),
                analyses.get(i).textUpdates().getOrDefault(index++, List.of())));
      }
    }
    RequestRules.checkTogether(execute, statements, purpose, writes);
    return new Plan(
        statements,
        writes,
        usesSession,
        schemaVersion(analyses),
        schemaDigest(analyses),
        catalogDigest(analyses),
        execute.settings());
  }

  /** Refuses a statement that uses a definition which ignores the session's time zone. */
  private static AnalyzedStatement checkedIn(
      SessionZone zone, AnalyzedStatement statement, int call) throws RefusedException {
    try {
      return UtcDefinitions.checked(statement, zone == null || zone.isUtc());
    } catch (StatementException e) {
      throw new RefusedException(Failures.ofAnalysis(e, call));
    }
  }

  /**
   * Returns the hash of the schema for which the standard SQL mode rewrote the statements, or 0 if
   * no analysis has such a hash. The hashes differ if the schema changed between analyses; the
   * first, and thus oldest, is returned.
   */
  private static int schemaDigest(List<Analysis> analyses) {
    for (Analysis analysis : analyses) {
      if (analysis.schemaDigest() != 0) {
        return analysis.schemaDigest();
      }
    }
    return 0;
  }

  /** Returns the first catalog digest among the analyses of the oldest schema, or 0. */
  private static int catalogDigest(List<Analysis> analyses) {
    for (Analysis analysis : analyses) {
      if (analysis.catalogDigest() != 0) {
        return analysis.schemaDigest() == schemaDigest(analyses) ? analysis.catalogDigest() : 0;
      }
    }
    return 0;
  }

  private static int schemaVersion(List<Analysis> analyses) {
    int version = analyses.isEmpty() ? Analysis.NO_VERSION : analyses.get(0).schemaVersion();
    for (Analysis analysis : analyses) {
      if (analysis.schemaVersion() != version) {
        return Analysis.NO_VERSION;
      }
    }
    return version;
  }

  /**
   * Returns a script's statements without an enclosing BEGIN and COMMIT. The pair is redundant,
   * because the script runs atomically anyway.
   */
  private static List<AnalyzedStatement> withoutFrame(List<AnalyzedStatement> text) {
    int last = text.size() - 1;
    return last > 0 && isControl(text.get(0), "BEGIN") && isControl(text.get(last), "COMMIT", "END")
        ? text.subList(1, last)
        : text;
  }

  private static boolean isControl(AnalyzedStatement statement, String... verbs) {
    return statement.kind() == StatementKind.TRANSACTION_CONTROL
        && List.of(verbs).contains(Plan.verb(statement));
  }

  /**
   * Returns the query that produces the output of EXPLAIN LOCKSTEP, including whether the explained
   * statement would be rejected in this context.
   */
  private static AnalyzedStatement explaining(
      Execute execute, AnalyzedStatement explaining, Purpose purpose) {
    Explanation explanation = explaining.explanation();
    Failure refused = null;
    if (explanation.refusal() != null) {
      refused = Failures.statement(explanation.refusal(), 0);
    } else {
      AnalyzedStatement inner = explanation.statement();
      Object[] parameters = new Object[inner.clientParameterCount()];
      try {
        RequestRules.check(
            execute,
            new StatementCall(inner.sql(), List.<Object[]>of(parameters)),
            inner,
            purpose,
            0);
      } catch (RefusedException e) {
        refused = e.failure();
      }
    }
    return Explanations.rows(execute, explaining, purpose, refused);
  }

  private static AnalyzedStatement withKeys(Execute execute, AnalyzedStatement statement, int index)
      throws RefusedException {
    if (!execute.keys().wanted()) {
      return statement;
    } else if (execute.expectation() == Expectation.COUNT && statement.returnsRows()) {
      return statement.withReturningAsKeys();
    }
    try {
      return statement.withGeneratedKeys(execute.keys().columns());
    } catch (StatementException e) {
      throw new RefusedException(Failures.statement(e.error(), index));
    }
  }

  private static StatementCall single(StatementCall call, AnalyzedStatement statement) {
    if (statement.access() != null && statement.access().password() != null) {
      // Replace the plaintext password with its SCRAM verifier (a salted hash), so that the
      // plaintext never reaches the Raft log.
      return new StatementCall(
          statement.sql(), List.<Object[]>of(new Object[] {verifier(statement.access())}));
    }
    if (statement.explanation() != null) {
      // Drop the client's parameter values: the query that produces the output of EXPLAIN LOCKSTEP
      // has no parameters.
      return new StatementCall(statement.sql());
    }
    if (statement.waitClause() != null) {
      Object[] ofQuery = Arrays.copyOf(call.parameterRows().get(0), statement.parameterCount());
      return new StatementCall(statement.sql(), List.<Object[]>of(ofQuery));
    }
    return statement.sql().equals(call.sql())
        ? call
        : new StatementCall(statement.sql(), call.parameterRows());
  }

  /**
   * Returns the SCRAM verifier for a password. Like PostgreSQL, also accepts a ready-made verifier.
   */
  private static String verifier(AccessChange change) {
    ScramVerifier given = ScramVerifier.parse(change.password());
    return given != null ? given.toText() : ScramVerifier.of(change.password()).toText();
  }

  private static boolean isMarker(AnalyzedStatement statement) {
    return TemporaryObjects.createsMarker(statement.sql());
  }
}
