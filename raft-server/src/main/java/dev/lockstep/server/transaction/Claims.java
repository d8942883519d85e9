package dev.lockstep.server.transaction;

import dev.lockstep.sql.rows.Footprint;
import java.util.HashSet;
import java.util.Set;

/** The rows that one transaction has, and those that its request wants. Guarded by the registry. */
final class Claims {
  /** Of all its requests that have had their turn; it keeps them while they are lent. */
  final Footprint held = new Footprint();

  /** Guarded by the writer's lock instead. */
  final ChangedRows changed = new ChangedRows();

  /** Of the present request. */
  Footprint wanted = Footprint.everything();

  /** Null before its first request. */
  Habit habit;

  /** Whether the present request shows the client something, and whether an earlier one did. */
  boolean wantsToRead;

  boolean hasRead;

  /** Whether the present request must be the only one that reads. */
  boolean oneAtATime;

  /** Whether others were let at its rows since its last turn, so that it must have all again. */
  boolean overtaken;

  /** Those that have given way to it in a deadlock. */
  final Set<ProvisionalTransaction> passed = new HashSet<>();

  /** Whom it was last found to wait for, or null. */
  ProvisionalTransaction blocker;

  /** Whether that one has its rows, which stays so as long as it has any. */
  boolean blockerHasRows;

  /** Whether the request has waited for a transaction that began after it came. */
  boolean passedByYounger;

  // Set with the turn, for the thread that works.

  /** Whether other transactions are at work at the same time. */
  boolean besideOthers;

  /** How often it was {@link #overtaken}. */
  int overtakings;

  boolean conflictsWith(Claims holder) {
    return wanted.conflicts(holder.held) || (overtaken && held.conflicts(holder.held));
  }
}
