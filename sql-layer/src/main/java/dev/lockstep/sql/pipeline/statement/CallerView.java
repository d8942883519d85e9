package dev.lockstep.sql.pipeline.statement;

import java.util.HashMap;
import java.util.Map;

/**
 * The part of a statement with folded routines for which its client needs rights.
 *
 * @param sql the translation without triggers and without the bodies of SECURITY DEFINER functions
 * @param toCall the privileges on the functions themselves, as in {@link RequiredRights#tables}
 */
public record CallerView(String sql, Map<String, Integer> toCall) {

  public CallerView {
    toCall = Map.copyOf(toCall);
  }

  /** Returns all that the client needs, given the rights for {@link #sql}. */
  public RequiredRights with(RequiredRights forSql) {
    Map<String, Integer> all = new HashMap<>(forSql.tables());
    toCall.forEach((name, rights) -> all.merge(name, rights, (a, b) -> a | b));
    return new RequiredRights(all, forSql.database());
  }
}
