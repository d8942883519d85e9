package dev.lockstep.server.health;

import java.util.Locale;

/**
 * Something that is wrong with a cluster, and what to do about it.
 *
 * @param node empty unless the problem is one node's
 * @param database empty unless the problem is one database's
 * @param cause whole sentences, which name the node, and any database but the first
 * @param nextStep whole sentences
 */
public record Problem(
    ProblemKind kind, String node, String database, String cause, String nextStep) {
  /** How urgent a problem is, the worst first. */
  public enum Severity {
    /** Clients are affected, or data is at risk. */
    CRITICAL,
    /** The cluster serves, but is not as it should be. */
    WARNING,
    /** Worth knowing. The cluster is healthy all the same. */
    NOTICE;

    /** Returns the name in JSON and metrics. */
    public String id() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public Severity severity() {
    return kind.severity();
  }

  /** Whether the cluster counts as unhealthy while it has this problem. */
  public boolean isUnhealthy() {
    return severity() != Severity.NOTICE;
  }

  /** Returns the cause and the next step. */
  public String text() {
    return cause + " " + nextStep;
  }
}
