package dev.lockstep.server.transaction;

import dev.lockstep.sql.rows.Footprint;
import java.util.HashSet;
import java.util.Set;

/**
 * What transactions did that began with the same text, as a guess at what the next one will do.
 *
 * <p>Two transactions that have both read can end in a deadlock that costs one of them a 40001. So
 * those that read go one at a time, until they have shown that they seldom meet. Guarded by the
 * registry.
 */
final class Habit {
  /** Each commit that has not met the one before it counts 1. */
  static final int TRUSTED = 100;

  /** So trust grows while fewer than one in so many meet. */
  private static final int MEETING = 50;

  private static final int CREDIT_MAX = 400;

  private final Set<String> changedTables = new HashSet<>();
  private Footprint previous;
  private int credit;

  /** The rows of its first commits, and their number; null once two have met, or it is trusted. */
  private Footprint firstRows = new Footprint();

  private int firstCommits;
  private boolean reads;

  /**
   * What a request claims: a row that is read and changed later is claimed for the change at once.
   */
  Footprint footprintOf(Intent intent) {
    if (intent.access() == null) {
      return new Footprint();
    }
    intent.access().forEachChangedTable(changedTables::add);
    Footprint footprint =
        intent
            .access()
            .footprint(
                intent.parameters(),
                intent.drawsKeys(),
                table -> previous == null || changedTables.contains(table),
                intent::numbersOf);
    reads |= intent.reads() || footprint.isWide();
    return footprint;
  }

  /** Whether a request must wait for other transactions that read, whatever their rows are. */
  boolean goesOneAtATime(Footprint wanted) {
    return wanted.isWide() || (reads && credit < TRUSTED);
  }

  /** Whether they have met often of late. */
  boolean isContended() {
    return credit < 0;
  }

  void committed(Footprint footprint) {
    boolean met = footprint.isWide() || (previous != null && previous.conflicts(footprint));
    credit = Math.max(-TRUSTED, Math.min(CREDIT_MAX, credit + (met ? -MEETING : 1)));
    previous = footprint;
    if (firstRows != null) {
      compareWithFirst(footprint, met);
    }
  }

  /** Each pair of them counts, so that a new leader need not wait for a hundred commits. */
  private void compareWithFirst(Footprint footprint, boolean met) {
    if (met || credit >= TRUSTED || firstRows.conflicts(footprint)) {
      firstRows = null;
      return;
    }
    credit += Math.max(0, firstCommits - 1);
    firstCommits++;
    firstRows.add(footprint);
  }

  void deadlocked() {
    reads = true;
    firstRows = null;
    credit = Math.min(credit, 0) - 1;
  }
}
