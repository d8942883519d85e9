package dev.lockstep.server.health;

import dev.lockstep.server.health.Problem.Severity;
import java.util.Locale;

/**
 * What a problem is. Scripts and alert rules rely on the {@linkplain #id ids}, so none may change.
 * MONITORING.md explains each. Problems are listed in this order.
 */
public enum ProblemKind {
  HISTORIES_DIFFER(Severity.CRITICAL, "operations/runbooks/NODES-DIFFER.md#two-histories"),
  SEVERAL_LEADERS(Severity.CRITICAL, "operations/runbooks/NODES-DIFFER.md#two-histories"),
  WRITES_AT_RISK(Severity.CRITICAL, "operations/MONITORING.md#copies-that-are-set-aside"),
  NO_MAJORITY(Severity.CRITICAL, "operations/runbooks/NO-LEADER.md"),
  NO_LEADER(Severity.CRITICAL, "operations/runbooks/NO-LEADER.md"),
  FORMAT_TOO_OLD(Severity.CRITICAL, "operations/UPGRADING.md#data-formats"),
  COPIES_DIFFER(Severity.CRITICAL, "operations/runbooks/NODES-DIFFER.md#no-majority-agrees"),
  COPY_OUT_OF_SERVICE(Severity.CRITICAL, "operations/runbooks/NODE-DOWN.md"),
  COPY_STUCK(Severity.CRITICAL, "operations/runbooks/FAILED-WRITE.md"),
  DISK_FULL(Severity.CRITICAL, "operations/runbooks/DISK-FULL.md"),
  DISK_FAILING(Severity.CRITICAL, "operations/runbooks/DISK-FAILS.md"),
  ENTRY_UNDECIDABLE(Severity.CRITICAL, "operations/runbooks/FAILED-WRITE.md#skip-a-log-entry"),
  ARCHIVE_FAILING(Severity.CRITICAL, "operations/runbooks/ARCHIVE-FAILS.md"),
  ARCHIVE_LATE(Severity.CRITICAL, "operations/runbooks/ARCHIVE-FAILS.md"),
  CERTIFICATE_EXPIRED(Severity.CRITICAL, "operations/INSTALL.md#renew-the-certificates"),

  NODE_DOWN(Severity.WARNING, "operations/runbooks/NODE-DOWN.md"),
  COPY_MISSING(Severity.WARNING, "operations/DATABASES.md#when-nodes-come-and-go"),
  COPY_DAMAGED(Severity.WARNING, "operations/runbooks/NODE-DOWN.md#a-node-has-lost-its-log"),
  COPY_REPAIRING(Severity.WARNING, "operations/runbooks/NODE-DOWN.md#a-node-has-lost-its-log"),
  COPY_CLOSED(
      Severity.WARNING, "operations/runbooks/NODE-DOWN.md#a-node-does-not-start-or-stops-again"),
  COPY_CUT_OFF(Severity.WARNING, "operations/MACHINES.md#ports"),
  COPY_LAGGING(Severity.WARNING, "operations/runbooks/SLOW-QUERY.md#everything-is-slow"),
  COPY_DIVERGED(Severity.WARNING, "operations/runbooks/NODES-DIFFER.md#examine-a-diverged-node"),
  MOVE_STALLED(Severity.WARNING, "operations/DATABASES.md#move"),
  MEMBERSHIP(Severity.WARNING, "operations/NODES.md"),
  DISK_LOW(Severity.WARNING, "operations/runbooks/DISK-FULL.md"),
  ARCHIVE_ABANDONED(
      Severity.WARNING, "operations/runbooks/ARCHIVE-FAILS.md#a-node-has-begun-a-new-archive"),
  SNAPSHOT_FAILING(Severity.WARNING, "operations/runbooks/DISK-FAILS.md"),
  COMPARISON_INCOMPLETE(Severity.WARNING, "operations/runbooks/NODES-DIFFER.md"),
  CERTIFICATE_EXPIRING(Severity.WARNING, "operations/INSTALL.md#renew-the-certificates"),
  CLOCKS_DIFFER(Severity.WARNING, "operations/runbooks/WRONG-CLOCK.md"),
  TIME_AHEAD(Severity.WARNING, "operations/runbooks/WRONG-CLOCK.md"),
  VERSIONS_DIFFER(Severity.WARNING, "operations/UPGRADING.md#upgrade-a-cluster"),
  FORMAT_HELD_BACK(Severity.WARNING, "operations/UPGRADING.md#data-formats"),
  STATEMENT_REFUSED(Severity.WARNING, "reference/LIMITS.md#statements-that-kill-a-node"),

  COPY_SET_ASIDE(Severity.NOTICE, "operations/MONITORING.md#copies-that-are-set-aside"),
  EVEN_VOTERS(Severity.NOTICE, "operations/NODES.md#add-a-node");

  private final Severity severity;
  private final String runbook;

  ProblemKind(Severity severity, String runbook) {
    this.severity = severity;
    this.runbook = runbook;
  }

  public Severity severity() {
    return severity;
  }

  /**
   * Returns where the manual says what to do: a page's path in the archive, perhaps with the anchor
   * of a heading. The alert rules name their runbooks in the same form.
   */
  public String runbook() {
    return "docs/" + runbook;
  }

  /** Returns the name in JSON and metrics, such as {@code copy-missing}. */
  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
