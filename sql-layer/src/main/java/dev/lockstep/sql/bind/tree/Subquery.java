package dev.lockstep.sql.bind.tree;

import java.util.List;

/**
 * A query inside an expression.
 *
 * @param expressions the outermost expressions of all its clauses
 */
public record Subquery(BoundQuery query, Role role, List<Bound> expressions) implements Meaning {
  /** What the expression takes from the query. */
  public enum Role {
    /** Its only row. */
    ROW,
    /** All its rows, as after IN or EXISTS. */
    SET
  }
}
