package dev.lockstep.sql.facts.inlining;

import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Connector;
import dev.lockstep.sql.syntax.QueryTree.Select;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Where SQLite may copy the expressions of a subquery's columns. The numbers in this file are those
 * of the rules for flattening at sqlite.org/optoverview.html.
 */
enum Inlining {
  /** To each reference, by subquery flattening. */
  EVERYWHERE,
  /** To the references in WHERE and ON, by predicate push-down. */
  IN_CONDITIONS,
  NOWHERE;

  /**
   * The place where a query reads a subquery. Only properties count that the reading query keeps if
   * it is flattened itself. ORDER BY is not among them, because SQLite may drop it.
   *
   * @param blocksLimit whether a subquery with LIMIT stays separate here (8, 9, 13, 15, 19, 21)
   * @param blocksCompound whether a compound subquery does (17d)
   * @param isOuterJoined whether it is sure to stay on the optional side of an outer join (3, 26)
   */
  record Use(boolean blocksLimit, boolean blocksCompound, boolean isOuterJoined) {
    static final Use ANYWHERE = new Use(false, false, false);

    static Use in(Select select, QueryTree query) {
      boolean merges = merges(select);
      return new Use(
          merges
              || select.from().size() > 1
              || select.where() != null
              || query.selects().size() > 1
              || !query.limits().isEmpty(),
          merges,
          false);
    }

    Use outerJoined() {
      return new Use(blocksLimit, true, true);
    }
  }

  /** Assumes flattening unless one of SQLite's rules is sure to prevent it. */
  static Inlining of(QueryTree query, Use use) {
    List<Select> selects = query.selects();
    boolean hasWindow = selects.stream().anyMatch(each -> has(each, Inlining::isWindowCall));
    boolean hasLimit = !query.limits().isEmpty();
    boolean isSeparate =
        hasWindow
            || query.limit().offset() != null
            || (hasLimit && use.blocksLimit())
            || selects.stream().anyMatch(each -> merges(each) || each.from().isEmpty())
            || (selects.size() > 1 && (use.blocksCompound() || !mayFlattenCompound(query)))
            || (use.isOuterJoined() && selects.get(0).from().size() > 1);
    if (!isSeparate) {
      return EVERYWHERE;
    }
    return hasLimit || (hasWindow && selects.size() > 1) ? NOWHERE : IN_CONDITIONS;
  }

  private static boolean merges(Select select) {
    return select.mergesRows()
        || has(select, each -> each.isAggregateCall() && !isWindowCall(each));
  }

  /** Rules 17a and 17h: only UNION ALL, and only if each column has one affinity in all terms. */
  private static boolean mayFlattenCompound(QueryTree query) {
    List<Select> selects = query.selects();
    int columns =
        selects.stream().anyMatch(each -> has(each, part -> part.form() == Form.STAR))
            ? 0
            : selects.stream().mapToInt(each -> each.outputs().size()).min().orElse(0);
    return query.connectors().stream().allMatch(Connector.UNION_ALL::equals)
        && IntStream.range(0, columns)
            .noneMatch(
                i -> any(selects, i, Inlining::isColumn) && any(selects, i, Inlining::isComputed));
  }

  private static boolean any(List<Select> selects, int column, Predicate<Expression> test) {
    return selects.stream()
        .anyMatch(each -> test.test(each.outputs().get(column).expression().bare()));
  }

  private static boolean isColumn(Expression value) {
    return value.form() == Form.COLUMN && !value.isWord("TRUE") && !value.isWord("FALSE");
  }

  /** Whether a value is sure to have no affinity. */
  private static boolean isComputed(Expression value) {
    return switch (value.form()) {
      case NULL, NUMBER, STRING, SIGN, ARITHMETIC, CONCATENATION, SEARCHED_CASE, SIMPLE_CASE ->
          true;
      case CALL -> !List.of("likely", "unlikely", "likelihood").contains(value.name());
      default -> false;
    };
  }

  static boolean isWindowCall(Expression call) {
    return call.clauses().stream().anyMatch(clause -> clause.form() == Form.WINDOW);
  }

  static boolean has(Select select, Predicate<Expression> test) {
    return select.outputs().stream().anyMatch(output -> output.expression().contains(test));
  }
}
