package dev.lockstep.sql.rows;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A {@link KeyRange} whose bounds are still terms: the rows that one instruction of a statement
 * finds or writes. Filled by {@link RangeFinder}, and not changed afterwards.
 */
final class Scan {
  /** What a scan tells of one axis. */
  sealed interface Condition {
    int axis();

    /** The terms of each of its bounds. */
    default List<List<Term>> bounds() {
      return this instanceof Between between
          ? List.of(between.low(), between.high())
          : List.of(((Equal) this).terms());
    }
  }

  /** The value is one of these. */
  record Equal(int axis, List<Term> terms) implements Condition {}

  /** The value lies between bounds; a side without terms has no bound. */
  record Between(
      int axis, List<Term> low, boolean lowExcluded, List<Term> high, boolean highExcluded)
      implements Condition {}

  /** Only the first rows in the order of an axis are read. */
  record Limit(int axis, boolean ascending, Term count) {}

  final Table table;
  final List<Condition> conditions = new ArrayList<>();
  long columns;

  /** Null if it may read all rows of its range. */
  Limit limit;

  /** Whether a key with a NULL finds nothing, as in the check of a unique key. */
  boolean skipsNull;

  /** Whether it is the check of a unique key, and the statement fails if it finds a row. */
  boolean checksUniqueness;

  /** Whether part of its key is an expression of an index, for which ranges have no axis. */
  boolean open;

  /** Whether looking at its rows before the statement runs tells what the statement will find. */
  boolean canBeLookedUp = true;

  Scan(Table table, long columns) {
    this.table = table;
    this.columns = columns;
  }

  Stream<Term> terms() {
    return conditions.stream()
        .flatMap(condition -> condition.bounds().stream())
        .flatMap(List::stream);
  }

  /** The cells from which its key comes. */
  List<Term.Cell> cells() {
    return terms()
        .map(Term::origin)
        .filter(Term.Cell.class::isInstance)
        .map(Term.Cell.class::cast)
        .toList();
  }

  boolean hasConstantKey() {
    return conditions.stream()
        .flatMap(condition -> condition.bounds().stream())
        .allMatch(terms -> terms.isEmpty() || DataFlow.isConstant(terms));
  }

  /** The columns that its conditions are about. */
  long constrained() {
    long constrained = 0;
    for (Condition condition : conditions) {
      constrained |= Table.bit(table.axes.get(condition.axis()).column());
    }
    return constrained;
  }
}
