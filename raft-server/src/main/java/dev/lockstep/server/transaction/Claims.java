package dev.lockstep.server.transaction;

import dev.lockstep.sql.rows.Footprint;
import dev.lockstep.sql.rows.KeyLookup;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The rows that one transaction has, and those that its request wants. Guarded by the registry. */
final class Claims {
  /** Of all its requests that have had their turn; it keeps them while they are lent. */
  final Footprint held = new Footprint();

  /** Guarded by the writer's lock instead. */
  final ChangedRows changed = new ChangedRows();

  /** Of the present request. */
  Footprint wanted = Footprint.everything();

  /** What finds the rest of those; null if there is no more, or the request has taken them. */
  KeyLookup lookup;

  /** Whether the request has its turn for that. It keeps others from its rows, but may let go. */
  boolean looksUp;

  /** Null before its first request. */
  Habit habit;

  /** Whether that was new at its first request. */
  boolean beganUnknown;

  /** Whether the present request shows the client something, and whether an earlier one did. */
  private boolean wantsToRead;

  private boolean hasRead;

  /** Whether it does so without a lock, and the rows of the earlier ones that did. */
  private boolean wantsUnlocked;

  private final List<Footprint> unlocked = new ArrayList<>(0);

  private boolean exposed;

  /** Whether the present request goes one at a time, see {@link Habits}. */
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

  /**
   * A request comes.
   *
   * @param alone whether the transaction runs alone, whatever its rows are
   */
  void want(Intent intent, boolean alone) {
    wanted = habit.footprintOf(intent);
    if (intent.access() != null && alone) {
      wanted = Footprint.everything();
    }
    lookup = intent.access() == null || wanted.isEverything() ? null : habit.lookupOf(intent);
    looksUp = false;
    wantsToRead = intent.reads() || wanted.hasGroups();
    wantsUnlocked = intent.readsUnlocked() || wanted.hasGroups();
    oneAtATime = intent.access() != null && habit.goesOneAtATime(wanted);
    blocker = null;
  }

  /** The request has its turn. */
  void granted() {
    overtakings += overtaken ? 1 : 0;
    overtaken = false;
    looksUp = lookup != null;
    if (!looksUp) {
      takeWanted();
    }
  }

  /** The rows are its own until the end. */
  void takeWanted() {
    lookup = null;
    looksUp = false;
    exposed = exposed || (hasRead && wanted.reachesBeyond(held));
    held.add(wanted);
    hasRead |= wantsToRead;
    if (wantsUnlocked && !held.isEverything()) {
      unlocked.add(wanted);
    }
  }

  Footprint heldAndWanted() {
    if (!looksUp) {
      return held;
    }
    Footprint both = new Footprint();
    both.add(held);
    both.add(wanted);
    return both;
  }

  boolean wantsToRead() {
    return wantsToRead;
  }

  boolean hasRead() {
    return hasRead;
  }

  /** Whether it has gone on to further rows after a read: only then can it lose in a deadlock. */
  boolean isExposed() {
    return exposed;
  }

  boolean hasReadUnlocked() {
    return !unlocked.isEmpty();
  }

  /** Whether it has read one of these rows without a lock. */
  boolean hasReadUnlocked(Footprint rows) {
    return held.isEverything() || unlocked.stream().anyMatch(rows::conflicts);
  }

  /** Whether a transaction with these rows could have cost it a 40001 that it does not expect. */
  boolean meets(Footprint rows) {
    return exposed && hasReadUnlocked(rows);
  }

  /** Whether the request must wait for who has these rows. */
  boolean needs(Footprint rows) {
    return wanted.conflicts(rows) || (overtaken && held.conflicts(rows));
  }

  boolean conflictsWith(Claims holder) {
    return needs(holder.held) || (holder.looksUp && needs(holder.wanted));
  }
}
