package dev.lockstep.server.execute;

import dev.lockstep.sql.runtime.compute.PackedRows;
import dev.lockstep.sql.runtime.routine.Op;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Tells which statement triggers of one write are due, and collects their transition tables. */
final class StatementEvents {
  /** The state of one reaction of a statement. */
  static final class Pending {
    final Op.Reaction reaction;
    private final PackedRows oldRows = new PackedRows();
    private final PackedRows newRows = new PackedRows();
    private boolean isDue;

    private Pending(Op.Reaction reaction) {
      this.reaction = reaction;
      this.isDue = reaction.level() == 0;
    }

    Object[] arguments() {
      return new Object[] {oldRows.text(), newRows.text()};
    }

    /** Returns the first depth of rows that this reaction precedes; -1 if also the write. */
    private int depth() {
      return reaction.level() + (reaction.moment() == Op.Moment.BEFORE_STATEMENT ? -1 : 1);
    }

    private boolean concerns(String table, String operation) {
      return reaction.table().equals(table) && reaction.operation().equals(operation);
    }

    private long length() {
      return (long) oldRows.length() + newRows.length();
    }
  }

  /** In the order of firing. */
  private final List<Pending> pending = new ArrayList<>(0);

  StatementEvents(List<Op.Reaction> reactions) {
    for (Op.Reaction reaction : reactions) {
      if (reaction.moment() != Op.Moment.AFTER_ROW) {
        pending.add(new Pending(reaction));
      }
    }
    pending.sort(Comparator.comparingInt(Pending::depth));
  }

  void cascading(String table, String operation) {
    for (Pending each : pending) {
      each.isDue |= each.concerns(table, operation);
    }
  }

  /** Takes a changed row, and returns how many bytes the transition tables have grown. */
  long changed(String table, String operation, List<Object> values) {
    long bytes = 0;
    int width = values.size() / 2;
    for (Pending each : pending) {
      if (each.reaction.moment() == Op.Moment.AFTER_STATEMENT_WITH_ROWS
          && each.concerns(table, operation)) {
        bytes -= each.length();
        if (!operation.equals("INSERT")) {
          each.oldRows.add(values.subList(0, width).toArray());
        }
        if (!operation.equals("DELETE")) {
          each.newRows.add(values.subList(width, values.size()).toArray());
        }
        bytes += each.length();
      }
    }
    return bytes;
  }

  /** Removes the next reaction that is due before the rows of a depth. Null if there is none. */
  Pending nextBefore(int depth) {
    while (!pending.isEmpty() && pending.get(0).depth() <= depth) {
      Pending first = pending.remove(0);
      if (first.isDue) {
        return first;
      }
    }
    return null;
  }
}
