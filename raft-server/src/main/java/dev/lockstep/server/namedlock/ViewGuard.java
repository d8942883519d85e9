package dev.lockstep.server.namedlock;

import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.execute.SchemaStamp;
import dev.lockstep.server.query.Plan;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.util.Collections;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps a query that waits for a named lock from running through a view that has changed since its
 * analysis. Other changes of the schema cost it neither its place nor its deadline. Immutable.
 */
public final class ViewGuard {
  /** Makes the driver send the statement again, so that it is analysed anew. */
  static final Failure SCHEMA_CHANGED =
      Failures.busy("the schema has changed while the statement waited for a named lock");

  /** The query's words and strings in lower case; empty if it reads no table or view. */
  private final Set<String> names;

  private final int analysedDigest;

  public ViewGuard(Plan plan, SchemaStamp schema) throws RefusedException {
    String sql = plan.statements().get(0).call().sql();
    Set<String> words =
        SqlTokens.of(sql).stream()
            .map(token -> SqlNames.lower(token.unquoted(sql)))
            .collect(Collectors.toSet());
    names = words.contains("from") || words.contains("in") ? words : Set.of();
    analysedDigest = schema.triggerDigest();
    if (mayReadView(schema) && plan.schemaVersion() != schema.version()) {
      throw new RefusedException(SCHEMA_CHANGED);
    }
  }

  /** Returns the digest of triggers and views for the next attempt, or 0 if it needs none. */
  int digestUnder(SchemaStamp schema) {
    if (names.isEmpty()) {
      return 0;
    }
    return mayReadView(schema) ? analysedDigest : schema.triggerDigest();
  }

  boolean mayReadView(SchemaStamp schema) {
    return !Collections.disjoint(schema.views(), names);
  }
}
