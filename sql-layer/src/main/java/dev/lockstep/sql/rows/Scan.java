package dev.lockstep.sql.rows;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The rows that one bytecode instruction finds or writes. A scan is like a {@link KeyRange}, but
 * its bounds are symbolic {@link Term}s rather than values. Filled by {@link RangeFinder}, and not
 * changed afterwards.
 */
final class Scan {
  /** A scan's constraint on one axis (an indexed column). */
  sealed interface Condition {
    int axis();

    /**
     * Returns the possible values of each bound: two lists for {@link Between}, one for {@link
     * Equal}.
     */
    default List<List<Term>> bounds() {
      return this instanceof Between between
          ? List.of(between.low(), between.high())
          : List.of(((Equal) this).terms());
    }
  }

  /**
   * The condition that an indexed column, numbered {@code axis}, equals one of the given values.
   */
  record Equal(int axis, List<Term> terms) implements Condition {}

  /**
   * The condition that a column lies between two bounds. An empty list of terms leaves that side
   * unbounded.
   */
  record Between(
      int axis, List<Term> low, boolean lowExcluded, List<Term> high, boolean highExcluded)
      implements Condition {}

  /** Limits a scan to its first {@code count} rows, in the order of one indexed column (axis). */
  record Limit(int axis, boolean ascending, Term count) {}

  final Table table;
  final List<Condition> conditions = new ArrayList<>();
  long columns;

  /** The scan's row limit, or null if it may read its whole range. */
  Limit limit;

  /** Whether a search key that contains NULL matches no row, as in a uniqueness check. */
  boolean skipsNull;

  /** Whether this scan is a uniqueness check, which fails the statement if it finds a row. */
  boolean checksUniqueness;

  /** Whether the scan's key includes an indexed expression, which key ranges cannot represent. */
  boolean open;

  /**
   * Whether this scan's rows can be queried before the statement runs, with the same result that
   * the statement will get.
   */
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

  /**
   * Returns the column references in this scan's search key. In a join on {@code c.id =
   * o.customer}, the scan of {@code c} has the reference {@code o.customer}.
   */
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

  /** Returns the bit set of the columns that the conditions constrain. */
  long constrained() {
    long constrained = 0;
    for (Condition condition : conditions) {
      constrained |= Table.bit(table.axes.get(condition.axis()).column());
    }
    return constrained;
  }
}
