package dev.lockstep.sql.syntax;

import dev.lockstep.sql.syntax.text.Span;
import java.util.List;

/**
 * A clause such as {@code FOR UPDATE OF t NOWAIT}.
 *
 * @param targets the tables after OF or, as in Oracle and H2, their columns
 * @param seconds the token after WAIT
 */
public record LockingClause(
    Span span, Strength strength, List<ObjectName> targets, Policy policy, String seconds) {
  /** The words after FOR. */
  public enum Strength {
    UPDATE,
    NO_KEY_UPDATE,
    SHARE,
    KEY_SHARE
  }

  /** What to do about a row that another transaction has locked. */
  public enum Policy {
    WAIT,
    NOWAIT,
    SKIP_LOCKED
  }

  public boolean isShared() {
    return strength == Strength.SHARE || strength == Strength.KEY_SHARE;
  }
}
