package dev.lockstep.server.health;

import dev.lockstep.server.health.Problem.Severity;
import java.util.Locale;

/**
 * What a problem is. Scripts and alert rules rely on the {@linkplain #id ids}, so none may change.
 * MONITORING.md explains each. Problems are listed in this order.
 */
public enum ProblemKind {
  HISTORIES_DIFFER(Severity.CRITICAL),
  SEVERAL_LEADERS(Severity.CRITICAL),
  WRITES_AT_RISK(Severity.CRITICAL),
  NO_MAJORITY(Severity.CRITICAL),
  NO_LEADER(Severity.CRITICAL),
  COPIES_DIFFER(Severity.CRITICAL),
  COPY_OUT_OF_SERVICE(Severity.CRITICAL),
  COPY_STUCK(Severity.CRITICAL),
  DISK_FULL(Severity.CRITICAL),
  DISK_FAILING(Severity.CRITICAL),
  ENTRY_UNDECIDABLE(Severity.CRITICAL),
  ARCHIVE_FAILING(Severity.CRITICAL),
  ARCHIVE_LATE(Severity.CRITICAL),
  CERTIFICATE_EXPIRED(Severity.CRITICAL),

  NODE_DOWN(Severity.WARNING),
  COPY_MISSING(Severity.WARNING),
  COPY_DAMAGED(Severity.WARNING),
  COPY_REPAIRING(Severity.WARNING),
  COPY_CLOSED(Severity.WARNING),
  COPY_CUT_OFF(Severity.WARNING),
  COPY_LAGGING(Severity.WARNING),
  COPY_DIVERGED(Severity.WARNING),
  MOVE_STALLED(Severity.WARNING),
  MEMBERSHIP(Severity.WARNING),
  DISK_LOW(Severity.WARNING),
  ARCHIVE_ABANDONED(Severity.WARNING),
  SNAPSHOT_FAILING(Severity.WARNING),
  COMPARISON_INCOMPLETE(Severity.WARNING),
  CERTIFICATE_EXPIRING(Severity.WARNING),
  CLOCKS_DIFFER(Severity.WARNING),
  TIME_AHEAD(Severity.WARNING),
  VERSIONS_DIFFER(Severity.WARNING),
  FORMAT_HELD_BACK(Severity.WARNING),
  SQL_MODE_PENDING(Severity.WARNING),
  STATEMENT_REFUSED(Severity.WARNING),

  COPY_SET_ASIDE(Severity.NOTICE),
  EVEN_VOTERS(Severity.NOTICE);

  private final Severity severity;

  ProblemKind(Severity severity) {
    this.severity = severity;
  }

  public Severity severity() {
    return severity;
  }

  /** Returns the name in JSON and metrics, such as {@code copy-missing}. */
  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
