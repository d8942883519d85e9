package dev.lockstep.server.policy;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The learned behavior of the transactions that begin with the same SQL. Only the policy looks
 * inside, and its monitor guards the fields that are not volatile.
 */
public final class Profile {
  /**
   * For how many later transactions the policy remembers a write. This applies in two ways, each
   * among transactions that begin with the same SQL:
   *
   * <ul>
   *   <li>After a transaction writes, the next {@code MEMORY} transactions take read locks.
   *   <li>After a transaction changes rows that it read with a query, that query takes update locks
   *       in the next {@code MEMORY} transactions.
   * </ul>
   */
  static final int MEMORY = 256;

  /**
   * The number of transactions in which a previously unseen query takes update locks as a
   * precaution. If none of them changes the rows that the query read, the query stops taking update
   * locks.
   */
  static final int PROBATION = 16;

  /**
   * For each query and table, the number of further transactions in which the query takes update
   * locks.
   */
  final Map<Site, Integer> updateLocksLeft = new ConcurrentHashMap<>();

  volatile int locksLeft = MEMORY;
  volatile boolean wrote;
  volatile boolean recurring;

  /**
   * Whether a reader could not do without its snapshot: its rows had changed, or its queries could
   * not be rerun.
   */
  volatile boolean needsSnapshot;

  /** How many further writers replay all their steps, because a dependency was missed. */
  volatile int fullReplaysLeft;

  /** The number from which {@link #fullReplaysLeft} last began to count down. */
  int fullReplays;

  int open;
  AdmissionGroup group;

  /**
   * A token bucket for deadlock aborts. Each transaction that writes while the profile is in no
   * group adds a token, and tolerating an abort takes {@code CLEAN_COMMITS} tokens.
   */
  int tokens;

  Profile() {}

  boolean takesLocks() {
    return locksLeft > 0;
  }

  /** Whether one of the profile's transactions has tried to write. */
  boolean hasWritten() {
    return wrote;
  }

  /**
   * Whether a recent transaction read rows and then changed them. {@code site} identifies the query
   * that read the rows, and their table. False for a previously unseen query.
   */
  boolean hasRewritten(Site site) {
    return updateLocksLeft.getOrDefault(site, 0) > PROBATION;
  }

  boolean takesUpdateLock(Site site) {
    return updateLocksLeft.getOrDefault(site, PROBATION) > 0;
  }

  /**
   * Whether several transactions have begun with this profile's SQL, which suggests an application
   * rather than an interactive user.
   */
  boolean isRecurring() {
    return recurring;
  }
}
