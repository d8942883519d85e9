package dev.lockstep.sql.lower.barrier;

import dev.lockstep.sql.lower.AddedQueries;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lets a condition such as {@code id = f(?)} keep its index. SQLite may compute {@code f(?)} only
 * when it reaches a row, so its error would tell that the row exists. A <em>probe</em> is a true
 * condition that computes the same value before.
 *
 * @param inWhere the probes that SQLite tests early enough as a part of WHERE
 * @param atEntry those that need an {@link Entry}
 */
record Probes(Set<String> inWhere, Set<String> atEntry) {
  /** A longer value is not copied, or nested subqueries would grow exponentially. */
  private static final int LENGTH_MAX = 20_000;

  static Probes none() {
    return new Probes(new LinkedHashSet<>(), new LinkedHashSet<>());
  }

  void addAll(Probes other) {
    inWhere.addAll(other.inWhere);
    atEntry.addAll(other.atEntry);
  }

  /**
   * Finds the probes for the conditions of a block.
   *
   * @param earlier the sources whose values may be probed too, in their own loops
   */
  record Finder(Block block, Edits edits, Set<Source> earlier) {
    /** Returns null unless all that is risky in a condition is known before the row is read. */
    @Nullable Probes of(Block.Condition condition) {
      Probes probes = none();
      Expression node = condition.node();
      if (condition.isNested() || block.scope().hasCandidates(node)) {
        return null;
      } else if (condition.join() == null && block.isTestedFirst(node)) {
        return probes;
      }
      return collect(block.scope().isSearch(node) ? node.operand(1) : node, probes) ? probes : null;
    }

    private boolean collect(Expression value, Probes probes) {
      Expression node = value.ungrouped();
      if (effectsOf(node).isLeakproof()) {
        return true;
      } else if (isEarly(node) && widthOf(node) == 1) {
        return add(edits.current(node.span()), List.of(node), probes);
      } else if (Risk.hasPattern(node)) {
        List<Expression> pattern = node.operands().subList(1, node.operands().size());
        Span test = new Span(node.operand(0).span().end(), node.span().end());
        return pattern.stream().allMatch(this::isEarly)
            && collect(node.operand(0), probes)
            && add("'' " + edits.current(test).strip(), pattern, probes);
      } else if (isInSubquery(node)) {
        Expression members = node.operand(1).ungrouped();
        String nulls = String.join(", ", Collections.nCopies(widthOf(node.operand(0)), "NULL"));
        String test = "(" + nulls + ") IN " + edits.current(members.span());
        return collect(node.operand(0), probes)
            && (effectsOf(members).isLeakproof()
                || (isEarly(members) && add(test, List.of(members), probes)));
      }
      return needsAllOperands(node)
          && node.operands().stream().allMatch(operand -> collect(operand, probes));
    }

    private boolean add(String value, List<Expression> parts, Probes probes) {
      if (value.length() > LENGTH_MAX) {
        return false;
      } else if (!block.scope().effectsOf(parts).reads().isEmpty()) {
        // In a subquery, it comes after the other conditions of its loop.
        probes.inWhere.add("(SELECT typeof(%s) AS %s) <> ''".formatted(value, AddedQueries.PROBE));
        return parts.stream().anyMatch(block::readsTable);
      }
      if (parts.stream().allMatch(block::isConstant)) {
        probes.inWhere.add("typeof(" + withClockFunctions(value) + ") <> ''");
      } else {
        probes.atEntry.add("typeof(" + value + ") <> ''");
      }
      return true;
    }

    /** These calls have the same values as the words, and are declared deterministic. */
    private static String withClockFunctions(String value) {
      Words words = Words.of(value);
      return words.replaceEach(i ->
          switch (SqlNames.upper(words.text(i, i + 1))) {
            case "CURRENT_DATE" -> "date('now')";
            case "CURRENT_TIME" -> "time('now')";
            case "CURRENT_TIMESTAMP" -> "datetime('now')";
            default -> null;
          });
    }

    /** A probe must not compute what CASE, or the first half of {@code ? = 0 OR …}, would skip. */
    private boolean needsAllOperands(Expression node) {
      return switch (node.form()) {
        case COMPARISON, ROW, COLLATE, ARITHMETIC, CAST -> true;
        case PREDICATE ->
            Risk.ofNode(node) == Risk.NONE
                && node.operands().stream()
                    .noneMatch(each -> earlier.containsAll(effectsOf(each).reads()));
        default -> false;
      };
    }

    private boolean isEarly(Expression node) {
      Effects effects = effectsOf(node);
      return effects.risk() != Risk.VOLATILE
          && effects.isExact()
          && earlier.containsAll(effects.reads());
    }

    private Effects effectsOf(Expression node) {
      return block.scope().effectsOf(node);
    }

    private static boolean isInSubquery(Expression node) {
      return node.form() == Form.COMPARISON
          && node.name().endsWith("IN")
          && node.operands().size() == 2
          && node.operand(1).ungrouped().form() == Form.SUBQUERY;
    }

    private int widthOf(Expression value) {
      Expression node = value.ungrouped();
      return switch (node.form()) {
        case ROW -> node.operands().size();
        case SUBQUERY -> Math.max(1, block.scope().rowsOf(node.query()).columns().size());
        default -> 1;
      };
    }
  }
}
