package dev.lockstep.server.transaction;

import dev.lockstep.sql.rows.Footprint;
import dev.lockstep.sql.rows.KeyLookup;
import java.util.HashSet;
import java.util.Set;

/**
 * What transactions did that began with the same text, as a guess at what the next one will do.
 * Guarded by the registry.
 */
final class Habit {
  /** Each commit that has met no other counts 1. */
  static final int TRUSTED = 100;

  /** So trust grows while fewer than one in so many meet. */
  private static final int MEETING = 50;

  private static final int CREDIT_MAX = 400;

  private static final int TABLES_MAX = 256;

  private final Set<String> changedTables = new HashSet<>();
  private Set<String> tables = Set.of();
  private Footprint previous;
  private int credit;

  /** The rows of its first commits, and their number; null once two have met, or it is trusted. */
  private Footprint firstRows = new Footprint();

  private int firstCommits;

  /** Whether they read, or have been in a deadlock. */
  private boolean needsTrust;

  /**
   * What a request claims: a row that is read and changed later is claimed for the change at once.
   */
  Footprint footprintOf(Intent intent) {
    if (intent.access() == null) {
      return new Footprint();
    }
    intent.access().forEachTable(this::noteTable);
    intent.access().forEachChangedTable(changedTables::add);
    Footprint footprint =
        intent
            .access()
            .footprint(intent.parameters(), intent.drawsKeys(), this::mayChange, intent::numbersOf);
    if (intent.found() != null) {
      footprint.add(intent.found());
    }
    needsTrust |= intent.reads() || footprint.hasGroups();
    return footprint;
  }

  /** What completes that; null if nothing does. */
  KeyLookup lookupOf(Intent intent) {
    return intent.access().lookup(intent.parameters(), intent.drawsKeys(), this::mayChange);
  }

  /** Whether they may go on to change what they read in a table. */
  private boolean mayChange(String table) {
    return isNew() || changedTables.contains(table);
  }

  /** Whether none of them has come to its commit, so that they may go on to any table. */
  boolean isNew() {
    return previous == null;
  }

  /** Those that they have touched so far. The set never changes. */
  Set<String> tables() {
    return tables;
  }

  private void noteTable(String table) {
    if (!tables.contains(table) && tables.size() < TABLES_MAX) {
      tables = new HashSet<>(tables);
      tables.add(table);
    }
  }

  /** Whether a request must wait for others like it on the same tables, whatever their rows are. */
  boolean goesOneAtATime(Footprint wanted) {
    return wanted.isWide() || (needsTrust && credit < TRUSTED);
  }

  /** Whether they have met often of late. */
  boolean isContended() {
    return credit < 0;
  }

  /**
   * @param metOthers whether it has met a recent commit of any habit
   */
  void committed(Claims claims, boolean metOthers) {
    if (claims.beganUnknown) {
      // It has claimed all that it read for a change, which tells nothing about the others.
      previous = isNew() ? new Footprint() : previous;
      return;
    }
    boolean met = claims.held.isWide() || metOthers || claims.meets(previous);
    earn(met ? -MEETING : 1);
    previous = claims.held;
    if (firstRows != null) {
      compareWithFirst(claims, met);
    }
  }

  /** Each pair of them counts, so that a new leader need not wait for a hundred commits. */
  private void compareWithFirst(Claims claims, boolean met) {
    if (met || credit >= TRUSTED || claims.meets(firstRows)) {
      firstRows = null;
      return;
    }
    earn(Math.max(0, firstCommits - 1));
    firstCommits++;
    firstRows.add(claims.held);
  }

  /**
   * One of them was in a deadlock.
   *
   * @param overUnlocked whether that was over a row which one of the two had read without a lock.
   *     Any other deadlock is the application's own, and counts like a meeting
   */
  void deadlocked(boolean overUnlocked) {
    needsTrust = true;
    firstRows = null;
    earn(overUnlocked ? -Math.max(credit, 0) - 1 : -MEETING);
  }

  private void earn(int more) {
    credit = Math.max(-TRUSTED, Math.min(CREDIT_MAX, credit + more));
  }
}
