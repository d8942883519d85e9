package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundJoin;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.catalog.TableIndex;
import dev.lockstep.sql.catalog.TableSamples;
import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression.Form;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/** A table of a join, with estimates of how many of its rows pass conditions. */
record JoinedTable(String name, BoundJoin join, Context context, ExpressionLowering expressions) {
  /** The textbook's guess for an inequality with an unknown value. */
  private static final double SHARE_OF_BOUND = 1.0 / 3;

  private static final Set<String> BOUNDS = Set.of("<", "<=", ">", ">=");

  private static final Pattern CLOCK = Pattern.compile("(?i)'now'|\\bCURRENT_(DATE|TIME)");

  /** The functions whose time and result grow no faster than their arguments. */
  private static final Set<String> CHEAP_FUNCTIONS =
      Set.of(
          "abs",
          "coalesce",
          "date_part",
          "date_trunc",
          "extract",
          "left",
          "length",
          "lower",
          "right",
          "substr",
          "substring",
          "upper");

  Source source() {
    return join.source();
  }

  String alias() {
    return Objects.requireNonNullElse(source().alias(), name);
  }

  double rows() {
    return samples().rowsOf(name);
  }

  /** Whether an index begins with one of the columns. */
  boolean hasIndexOn(Set<String> columns) {
    return indexes().stream().anyMatch(index -> index.keys().get(0).isAmong(columns));
  }

  /** Returns how many rows have given values in some columns. */
  double rowsWith(Set<String> columns) {
    if (indexes().stream()
        .anyMatch(index -> index.unique() && index.keysAfter(columns).isEmpty())) {
      return 1;
    }
    return columns.stream().mapToDouble(this::rowsPerValue).min().orElse(rows());
  }

  private double rowsPerValue(String column) {
    return samples().rowsPerKey(name, column).orElseGet(() -> rows() * shareOfOneValue(column));
  }

  private List<TableIndex> indexes() {
    return context.indexes().of(name);
  }

  /** Returns the conditions on this table alone. */
  List<Bound> filtersIn(Conditions conditions) {
    return conditions.all().stream()
        .filter(each -> Conditions.isLocal(each, source()) && Conditions.isRepeatable(each))
        .toList();
  }

  /** Tests the filters with constants together, and takes the others to be independent. */
  double shareOf(List<Bound> filters) throws StatementException {
    double share = 1;
    List<Bound> constant = new ArrayList<>();
    for (Bound filter : filters) {
      if (canSample(filter)) {
        constant.add(filter);
      } else {
        share *= shareForAnyValue(filter.ungrouped());
      }
    }
    return constant.isEmpty() ? share : share * sampled(expressions.allOf(constant));
  }

  /** Returns the share of rows that pass this table's part of an OR over several tables. */
  double shareImpliedBy(Bound condition) throws StatementException {
    List<Bound> alternatives = Conditions.joinedBy("OR", condition);
    if (alternatives.size() < 2
        || Conditions.isLocal(condition, source())
        || !canSample(condition)) {
      return 1;
    }
    StringJoiner any = new StringJoiner(" OR ");
    for (Bound alternative : alternatives) {
      List<Bound> filters = filtersIn(Conditions.of(alternative));
      if (filters.isEmpty()) {
        return 1;
      }
      any.add(expressions.allOf(filters));
    }
    return sampled(any.toString());
  }

  private boolean canSample(Bound filter) throws StatementException {
    return Conditions.isRepeatable(filter)
        && !filter.contains(part -> part.form() == Form.PARAMETER || mayBeSlow(part))
        && !CLOCK.matcher(expressions.lower(filter).sql()).find();
  }

  /**
   * A sample cannot be cancelled, precedes the check of rights, and may test far more rows than the
   * query does. So it must not compute what can take long for one row.
   */
  private static boolean mayBeSlow(Bound part) {
    boolean callsAnyCode =
        switch (part.form()) {
          case CALL -> !CHEAP_FUNCTIONS.contains(part.name());
          case OPERATOR -> true;
          case PREDICATE -> part.name().endsWith("REGEXP") || part.name().endsWith("MATCH");
          default -> false;
        };
    return callsAnyCode && !Conditions.referencesIn(part).isEmpty();
  }

  /** Estimates a comparison of a column with values that are known only when it runs. */
  private double shareForAnyValue(Bound test) {
    if (test.form() != Form.COMPARISON) {
      return 1;
    } else if (BOUNDS.contains(test.name())) {
      return SHARE_OF_BOUND;
    } else if (test.name().equals("BETWEEN")) {
      return SHARE_OF_BOUND * SHARE_OF_BOUND;
    }
    List<Bound> columns =
        test.operands().stream().filter(each -> Conditions.isColumnOf(source(), each)).toList();
    if (columns.size() != 1 || !(Conditions.isEquality(test) || test.name().equals("IN"))) {
      return 1;
    }
    int values = test.operands().size() - 1;
    return Math.min(1, values * shareOfOneValue(columns.get(0).ungrouped().name()));
  }

  private double shareOfOneValue(String column) {
    return samples().shareOfOneValue(name, column).orElse(1);
  }

  private double sampled(String condition) {
    return samples().shareOf(name, alias(), condition).orElse(1);
  }

  TableSamples samples() {
    return context.site().catalog().samples();
  }
}
