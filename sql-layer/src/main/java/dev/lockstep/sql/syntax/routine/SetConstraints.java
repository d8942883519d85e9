package dev.lockstep.sql.syntax.routine;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;

/**
 * The statement SET CONSTRAINTS.
 *
 * @param names each with its schema, if it has one; empty for ALL
 * @param endsTransaction whether it is {@link #AT_COMMIT}
 */
public record SetConstraints(List<List<String>> names, boolean defers, boolean endsTransaction) {
  /** The step with which the leader fires the deferred triggers before a commit. */
  public static final String AT_COMMIT = "SET CONSTRAINTS ALL lockstep_commit";

  /** Returns null for any other statement. */
  public static SetConstraints parse(String sql) throws StatementException {
    if (!sql.regionMatches(true, 0, "SET", 0, 3) || !Words.of(sql).are(0, "SET", "CONSTRAINTS")) {
      return null;
    } else if (sql.equals(AT_COMMIT)) {
      return new SetConstraints(List.of(), false, true);
    }
    RoutineTokens tokens = new RoutineTokens(sql);
    tokens.expect("SET", "CONSTRAINTS");
    List<List<String>> names = tokens.accept("ALL") ? List.of() : tokens.list(tokens::path);
    boolean defers = tokens.at("DEFERRED");
    tokens.require(tokens.acceptAny("DEFERRED", "IMMEDIATE"));
    tokens.expectEnd();
    return new SetConstraints(names, defers, false);
  }
}
