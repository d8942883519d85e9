package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.RowRules;
import dev.lockstep.sql.lower.value.StoredColumn;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.Interval;
import dev.lockstep.sql.runtime.value.IntervalText;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.TypeErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The rule for a comparison of a column's day, month or year, as in {@code CAST(created AS date) =
 * ?}, or of a column plus an interval. It puts a range of the column itself in front. An index can
 * serve that range, and the rows outside it need no conversion to local time.
 *
 * <p>The range is wide enough for all time zones, and the comparison decides within it. It is left
 * out if an index begins with the period itself, because SQLite might prefer the wider range.
 */
record DateRange(Context context, ExpressionLowering expressions) {
  /** Exceeds the offset of the session and that of a named zone together. */
  private static final int MARGIN_DAYS = 2;

  private static final int YEAR_DAYS = 366;

  /** SQLite's date() takes this many days as a modifier. */
  private static final int SHIFT_DAYS_MAX = 1000 * YEAR_DAYS;

  /** The literal of an interval is a string, perhaps with a cast and parentheses. */
  private static final int LITERAL_NODES_MAX = 4;

  /** The longest duration of each unit of {@code date_trunc}. */
  private static final Map<String, Integer> DAYS =
      Map.of("day", 1, "week", 7, "month", 31, "quarter", 92, "year", YEAR_DAYS);

  private static final Set<String> OPERATORS = Set.of("=", "<", "<=", ">", ">=", "BETWEEN");

  /**
   * A value near that of a column, such as the start of its month. A year is given by its number.
   *
   * @param daysMin the least number of days from the value to the column
   * @param daysMax the greatest
   */
  private record Period(Bound column, long daysMin, long daysMax) {}

  /**
   * Returns a comparison with the range that it implies, or unchanged.
   *
   * @param sides its operands as they are compared
   */
  Operand around(Operand comparison, List<Operand> sides) throws StatementException {
    Bound node = comparison.bound();
    if (!context.searches(RewriteRule.DATE_RANGE)
        || context.hasAnalyticalForm()
        || !OPERATORS.contains(node.name())
        || node.operands().stream().anyMatch(DateRange::isSeveralValues)) {
      return comparison;
    }
    boolean isMirrored = Conditions.isBinary(node) && periodOf(node.operand(0)) == null;
    Bound subject = node.operand(isMirrored ? 1 : 0);
    Period period = periodOf(subject);
    List<Operand> limits = isMirrored ? sides.subList(0, 1) : sides.subList(1, sides.size());
    if (period == null
        || !limits.stream().allMatch(limit -> isLimitOf(subject, limit))
        || !(period.column().type().hasZone() || StoredColumn.isIndexedIn(period.column(), context))
        || new IndexedExpression(context, expressions)
            .isFirstKey(subject, sides.get(isMirrored ? 1 : 0).sql())
        || !context.applies(RewriteRule.DATE_RANGE)) {
      return comparison;
    }
    String column = expressions.lower(period.column()).sql();
    List<String> conditions = new ArrayList<>();
    // Where date() gives NULL, as after the year 9999, the bound excludes no row.
    if (!node.name().startsWith(isMirrored ? ">" : "<")) {
      conditions.add(
          "%s >= ifnull(%s, '')"
              .formatted(column, day(limits.get(0), period.daysMin() - MARGIN_DAYS)));
    }
    if (!node.name().startsWith(isMirrored ? "<" : ">")) {
      String end = day(limits.get(limits.size() - 1), 1 + period.daysMax() + MARGIN_DAYS);
      conditions.add("%s < ifnull(%s, '~')".formatted(column, end));
    }
    conditions.add("(" + comparison.sql() + ")");
    return comparison.with("(" + String.join(" AND ", conditions) + ")", comparison.type());
  }

  private static boolean isSeveralValues(Bound side) {
    return side.is(Form.ROW) || side.is(Form.QUANTIFIED) || side.ungrouped().isSubquery();
  }

  private static boolean isLimitOf(Bound subject, Operand limit) {
    return RowRules.isConstant(limit)
        && (subject.type().hasDate() ? limit.type().hasDate() : limit.type().isNumber());
  }

  /** Returns the SQL for the date that lies some days after a limit. */
  private static String day(Operand limit, long days) {
    String start =
        limit.type().hasDate() ? limit.sql() : "CAST(" + limit.sql() + " AS INTEGER) || '-01-01'";
    return "date(%s, '%s days')".formatted(start, days);
  }

  private @Nullable Period periodOf(Bound value) throws StatementException {
    Bound node = value.ungrouped();
    if (node.form() == Form.ARITHMETIC && node.is(Kind.TIMESTAMP)) {
      return shifted(node);
    }
    List<Bound> operands = node.operands();
    Integer days = null;
    if (operands.size() == 1 && node.is(Kind.DATE) && operands.get(0).is(Kind.TIMESTAMP)) {
      days = node.is(Form.CAST) || node.is(Form.POSTFIX_CAST) || node.isCallOf("date") ? 1 : null;
    } else if (operands.size() == 2 && node.isCallOf("date_trunc")) {
      days =
          operands.get(0).literal() instanceof String unit ? DAYS.get(SqlNames.lower(unit)) : null;
    } else if (operands.size() == 2 && (node.isCallOf("extract") || node.isCallOf("date_part"))) {
      days = SqlNames.same("year", operands.get(0).ungrouped().name()) ? YEAR_DAYS : null;
    }
    if (days == null) {
      return null;
    }
    Bound column = withoutNamedZone(operands.get(operands.size() - 1).ungrouped());
    return column.type().hasDate() && StoredColumn.of(column) != null
        ? new Period(column, 0, days)
        : null;
  }

  /** Returns null unless the node is a column plus or minus the literal of an interval. */
  private @Nullable Period shifted(Bound node) throws StatementException {
    Bound column = node.operand(0).ungrouped();
    Bound added = node.operand(1);
    if (!column.type().hasDate()
        || StoredColumn.of(column) == null
        || !added.type().isInterval()
        || added.size() > LITERAL_NODES_MAX
        || !Operand.isRepeatable(added)) {
      return null;
    }
    String literal = expressions.lower(added).constant();
    if (literal == null || !literal.startsWith("'")) {
      return null;
    }
    Interval interval;
    try {
      interval = IntervalText.parse(literal.substring(1, literal.length() - 1));
    } catch (InvalidValueException e) {
      throw TypeErrors.invalid(e);
    }
    long sign = node.name().equals("+") ? -1 : 1;
    long days = sign * (interval.days() + TimeUnit.MICROSECONDS.toDays(interval.micros()));
    long months = sign * interval.months();
    // The division drops up to a day, and the end of a short month up to three more.
    int slack = months == 0 ? 1 : 4;
    long least = days + Math.min(28 * months, 31 * months) - slack;
    long greatest = days + Math.max(28 * months, 31 * months) + slack;
    return Math.max(-least, greatest) > SHIFT_DAYS_MAX ? null : new Period(column, least, greatest);
  }

  /** A zone that is given by a number may be days away from UTC. */
  private static Bound withoutNamedZone(Bound value) {
    return value.form() == Form.OPERATOR
            && value.name().equals("AT TIME ZONE")
            && value.operand(1).literal() instanceof String zone
            && zone.chars().noneMatch(Character::isDigit)
        ? value.operand(0)
        : value;
  }
}
