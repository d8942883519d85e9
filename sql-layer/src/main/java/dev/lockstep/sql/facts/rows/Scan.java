package dev.lockstep.sql.facts.rows;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Describes which rows of a table one SQLite bytecode instruction reads or writes. A scan resembles
 * a {@link KeyRange}, but its bounds are expressions ({@link Term}s) that are not yet evaluated.
 * {@link RangeFinder} fills in a scan, which does not change afterwards.
 */
final class Scan {
  /** A scan's constraint on one axis (an indexed column). */
  sealed interface Condition {
    int axis();

    /**
     * Returns the values that the column is compared with. {@link Between} returns two lists, with
     * the possible lower and upper bounds. {@link Equal} returns a single list.
     */
    default List<List<Term>> bounds() {
      return this instanceof Between between
          ? List.of(between.low(), between.high())
          : List.of(((Equal) this).terms());
    }
  }

  /**
   * Requires an indexed column to equal one of the values in {@code terms}. {@code axis} identifies
   * the column.
   *
   * @param skipsNull whether NULL finds no row, as for {@code =}, IN and uniqueness checks, but not
   *     IS
   */
  record Equal(int axis, List<Term> terms, boolean skipsNull) implements Condition {}

  /**
   * The condition that a column lies between two bounds. An empty list of terms leaves that side
   * unbounded.
   */
  record Between(
      int axis, List<Term> low, boolean lowExcluded, List<Term> high, boolean highExcluded)
      implements Condition {}

  /**
   * Says that a scan reads only its first {@code offset + count} rows, ordered by the indexed
   * column that {@code axis} identifies.
   *
   * @param loopEnd the position of the instruction that moves to the next row
   */
  record Limit(int axis, boolean ascending, Term count, Term offset, int loopEnd) {}

  final Table table;
  final List<Condition> conditions = new ArrayList<>();
  long columns;

  /** The scan's row limit, or null if it may read its whole range. */
  Limit limit;

  /** The WHERE clause of the partial index that is scanned, or null. */
  String predicate;

  /** The bit set of the columns that the {@link #predicate} depends on. */
  long predicateColumns;

  /** Whether this scan is a uniqueness check, which fails the statement if it finds a row. */
  boolean checksUniqueness;

  /**
   * Whether the scan searches an index on an expression, such as {@code lower(name)}. Key ranges
   * cannot represent a condition on an expression.
   */
  boolean open;

  /**
   * Whether a separate query, run before the statement, would find the same rows as this scan does
   * during the statement.
   */
  boolean canBeLookedUp = true;

  /**
   * Whether the scan has a limit, and ends before the statement writes to the same table. In a
   * batch, it then sees the earlier executions' writes, so its rows cannot be looked up in advance.
   */
  boolean precedesOwnWrites;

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

  /** Returns the pattern parameters whose prefixes bound this scan. */
  Stream<PatternParameter> patterns() {
    return terms()
        .flatMap(term ->
            term instanceof Term.PrefixBound prefix
                    && prefix.text() instanceof Term.PatternBound bound
                ? Stream.of(bound.pattern())
                : Stream.empty());
  }

  boolean hasConstantKey() {
    return conditions.stream()
        .flatMap(condition -> condition.bounds().stream())
        .allMatch(terms -> terms.isEmpty() || DataFlow.isConstant(terms));
  }

  /** Returns the bit set of the columns that decide which rows the scan finds. */
  long constrained() {
    long constrained = predicateColumns;
    for (Condition condition : conditions) {
      constrained |= Table.bit(table.axes.get(condition.axis()).column());
    }
    return constrained;
  }
}
