package dev.lockstep.hibernate;

import java.math.BigDecimal;
import org.hibernate.LockMode;
import org.hibernate.LockOptions;

/**
 * Writes the FOR UPDATE clause of a pessimistic lock. Lockstep has no shared row locks, so a read
 * lock is exclusive too, as JPA allows.
 */
final class LockingClause {
  private static final String FOR_UPDATE = " for update";
  static final String NO_WAIT = FOR_UPDATE + " nowait";
  static final String SKIP_LOCKED = FOR_UPDATE + " skip locked";

  private LockingClause() {}

  /** Returns the clause, or an empty string if the options are null or ask for no row lock. */
  static String of(LockOptions options) {
    return switch (options == null ? LockMode.NONE : options.findGreatestLockMode()) {
      case PESSIMISTIC_READ, PESSIMISTIC_WRITE, PESSIMISTIC_FORCE_INCREMENT ->
          withTimeout(options.getTimeOut());
      case UPGRADE_NOWAIT -> NO_WAIT;
      case UPGRADE_SKIPLOCKED -> SKIP_LOCKED;
      default -> "";
    };
  }

  private static String withTimeout(int millis) {
    return switch (millis) {
      case LockOptions.NO_WAIT -> NO_WAIT;
      case LockOptions.SKIP_LOCKED -> SKIP_LOCKED;
      default -> millis < 0 ? FOR_UPDATE : FOR_UPDATE + " wait " + BigDecimal.valueOf(millis, 3);
    };
  }
}
