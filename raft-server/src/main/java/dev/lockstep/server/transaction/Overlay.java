package dev.lockstep.server.transaction;

import dev.lockstep.server.execute.Dissolved;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.ScriptRunner;
import dev.lockstep.server.transaction.StepTrail.Mark;
import dev.lockstep.sql.rows.Footprint;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Steps of several transactions that stand on the writer together, so that switching between them
 * undoes nothing. Those of different open transactions touch different rows. An overlay is never
 * committed, and no query runs on one that others have made. Guarded by the writer's lock.
 */
final class Overlay {
  /** Each further step is compared with all of them. */
  private static final int STEPS_MAX = 64;

  private final Set<Mark> present = new HashSet<>();

  /** Who has worked on it, if only by reading. */
  private final Set<StepTrail> users = new HashSet<>();

  /** A transaction is going to run a step on it. */
  void enter(StepTrail trail) {
    users.add(trail);
  }

  /** Adds what a step of it needs; returns whether all of that shows what it did. */
  boolean run(StepTrail trail, Needs needs, ScriptRunner runner) throws Interrupted {
    enter(trail);
    try {
      for (Mark mark : needs.missing) {
        add(mark);
        if (!mark.showsSame(runner)) {
          return false;
        }
      }
      return true;
    } catch (Dissolved e) {
      return false;
    }
  }

  /** The step has run on it. */
  void add(Mark mark) {
    if (mark.changes()) {
      present.add(mark);
    }
  }

  boolean isUsed() {
    return !users.isEmpty();
  }

  boolean isUsedBy(StepTrail trail) {
    return users.contains(trail);
  }

  boolean hasChanges() {
    return !present.isEmpty();
  }

  boolean isFull() {
    return present.size() >= STEPS_MAX;
  }

  /**
   * Whether it has a step on these rows of another transaction that is not proposed, or one whose
   * rowids may be others in the order of the log.
   */
  private boolean isInTheWay(StepTrail own, Footprint rows) {
    for (Mark mark : present) {
      boolean foreign = mark.trail() != own && !mark.trail().isProposed();
      if ((foreign || mark.footprint().appends()) && mark.footprint().conflicts(rows)) {
        return true;
      }
    }
    return false;
  }

  /** What a lookup has found may come before the rows that are appended here, or without them. */
  void allowForAppended(Footprint found) {
    present.forEach(mark -> found.mayAppendBefore(mark.footprint()));
  }

  /** SQLite has undone it. */
  void clear() {
    present.clear();
    users.clear();
  }

  /** Begins to find out which earlier steps a step on these rows has to run on. */
  Needs needsOf(Footprint rows) {
    return new Needs(rows);
  }

  /** The steps that are not here, and touch the rows of a step or of another one of them. */
  final class Needs {
    private final List<Footprint> rows = new ArrayList<>();
    private final Deque<Mark> missing = new ArrayDeque<>();

    private Needs(Footprint first) {
      rows.add(first);
    }

    boolean touch(Footprint other) {
      for (Footprint each : rows) {
        if (each.conflicts(other)) {
          return true;
        }
      }
      return false;
    }

    /** To be called for the latest transaction first. */
    void addFrom(StepTrail trail) {
      List<Mark> marks = trail.marks();
      for (int i = marks.size() - 1; i >= 0; i--) {
        Mark mark = marks.get(i);
        if (mark.changes() && !present.contains(mark) && touch(mark.footprint())) {
          rows.add(mark.footprint());
          missing.addFirst(mark);
        }
      }
    }

    boolean areMet() {
      return missing.isEmpty();
    }

    /** Whether they cannot be put on the overlay as it is. */
    boolean areBlocked(StepTrail own) {
      return hasChanges() && rows.stream().anyMatch(each -> isInTheWay(own, each));
    }
  }
}
