package dev.lockstep.server.policy;

import java.util.Locale;

/**
 * The guesses of the transaction policy. Each has a counter, and can be switched off to measure its
 * gain.
 */
public enum Rule {
  /** A query takes an update lock if it is new, or if its rows were recently changed after it. */
  UPDATE_LOCKS,
  /** A write that misses its one row takes an update lock, because an INSERT often follows. */
  MISSED_ROW_LOCKS,
  /** The queries of a profile without recent writes take no locks. */
  UNLOCKED_READS,
  /**
   * A recurring profile is an application and no person, so it keeps its locks through longer
   * pauses.
   */
  LONG_PAUSES,
  /** Profiles that lose transactions in deadlocks may have fewer open at once. */
  ADMISSION,
  /** After a missed dependency, a profile's writers replay all their steps for a while. */
  FULL_REPLAY,
  /** A costly replay is postponed if it can be, and its work is kept on the writer for a while. */
  COSTLY_WORK,
  /** A reader with slow queries stays on its snapshot instead of running them again. */
  SLOW_READERS,
  /** A profile whose readers have needed their snapshots keeps them while snapshots are scarce. */
  KEPT_SNAPSHOTS,
  /** The retry of a transaction that lost a conflict after slow queries holds the log. */
  RETRY_PRIORITY,
  /** An INSERT draws its key if clients have recently asked for that key afterwards. */
  ASKED_KEYS,
  /** A commit waits briefly for those of other busy transactions. */
  GROUP_COMMIT;

  /** Returns the rule's name in metrics and in the switch. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
