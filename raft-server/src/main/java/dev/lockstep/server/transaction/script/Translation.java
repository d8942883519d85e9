package dev.lockstep.server.transaction.script;

import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.sql.pipeline.RightsFacts;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.inverted.Candidates;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * What a request has become under one schema. A translation can hold any part of the schema as a
 * constant, such as a function's body or the rows of the catalog. Nobody lists these parts: under
 * another schema, the request is translated again.
 *
 * @param calls the SQL for SQLite, with the converted values; empty if the request is refused
 * @param traits a hash of all else that decides how the calls run and what the client is told, such
 *     as the types of the columns, or the refusal
 * @param guard the digest of the schema that the first statement carries, or 0
 */
public record Translation(List<StatementCall> calls, int traits, int guard, boolean writes) {
  /** Returns the translation of a request that a schema refuses with this SQLSTATE. */
  public static Translation refused(String sqlState) {
    return new Translation(List.of(), sqlState.hashCode(), 0, false);
  }

  /** Analyses the texts of a request under one schema. */
  public interface Analyzer {
    List<Analysis> analyze(List<String> texts) throws StatementException, SQLException;

    /** Returns the rights under that schema, or null if they are the committed ones. */
    RightsFacts ownRights(List<AnalyzedStatement> statements) throws SQLException;
  }

  /** Translates a client's request, and checks the client's rights for the result. */
  public interface Translator {
    Translation translate(Analyzer analyzer) throws SQLException;
  }

  /** Whether the other translation differs at most in its guard, inverted indexes and probes. */
  boolean meansSameAs(Translation other) {
    return traits == other.traits && areSame(calls, other.calls);
  }

  /**
   * Returns the statements of a step with another translation in place of this one. Returns null if
   * they cannot be exchanged, as when a query with SKIP LOCKED has been rewritten for its rows. A
   * write gets only another guard, because its result does not show what it stores.
   */
  List<StatementCommand> replaceBy(Translation other, List<StatementCommand> statements) {
    List<StatementCommand> replaced = new ArrayList<>(statements);
    if (!meansSameAs(other)) {
      if (writes
          || traits != other.traits
          || !areSame(calls, statements.stream().map(StatementCommand::call).toList())) {
        return null;
      }
      for (int i = 0; i < replaced.size(); i++) {
        replaced.set(i, replaced.get(i).withCall(other.calls.get(i)));
      }
    }
    if (guard != other.guard) {
      replaced.set(0, replaced.get(0).withSchemaDigest(other.guard));
    }
    return replaced;
  }

  private static boolean areSame(List<StatementCall> some, List<StatementCall> others) {
    boolean same = some.size() == others.size();
    for (int i = 0; same && i < some.size(); i++) {
      same =
          meaningOf(some.get(i).sql()).equals(meaningOf(others.get(i).sql()))
              && Arrays.deepEquals(
                  some.get(i).parameterRows().toArray(), others.get(i).parameterRows().toArray());
    }
    return same;
  }

  private static String meaningOf(String sql) {
    return RoutineProgram.isProgram(sql)
        ? RoutineProgram.parse(sql)
            .withoutProbes()
            .mapSql(part -> part.with(Candidates.without(part.text()), part.arguments()))
            .text()
        : Candidates.without(sql);
  }
}
