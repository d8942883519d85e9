package dev.lockstep.calcite.standard;

import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.avatica.util.TimeUnit;
import org.apache.calcite.rel.type.RelDataTypeSystem;
import org.apache.calcite.runtime.CalciteContextException;
import org.apache.calcite.sql.SqlBasicCall;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlIntervalLiteral;
import org.apache.calcite.sql.SqlIntervalQualifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNumericLiteral;

/**
 * An SQL interval, represented as modifiers of SQLite's date functions.
 *
 * @param amounts the components of the interval, such as 2 days and 3 hours
 */
record Intervals(List<Amount> amounts) {
  private static final String REMEDY = "write datetime(x, n || ' days')";
  private static final int YEAR = 1;
  private static final int MONTH = 2;
  private static final int MILLISECOND = 5;

  /**
   * One component of an interval.
   *
   * @param unit months, days, hours, minutes or seconds
   * @param count a numeric literal or expression
   * @param parts whether the amount may include fractional seconds
   */
  record Amount(String unit, SqlNode count, boolean parts) {
    Amount(String unit, SqlNode count) {
      this(unit, count, count instanceof SqlNumericLiteral literal && !literal.isInteger());
    }
  }

  /** Returns the interval that the expression denotes, or null if it is not an interval. */
  static Intervals in(SqlNode node) throws UntranslatableException {
    if (node instanceof SqlIntervalLiteral literal) {
      return of(literal);
    }
    if ("INTERVAL".equals(Casts.typeOf(node))) {
      String text = Casts.textOf(((SqlCall) node).operand(0));
      if (text == null) {
        throw new UntranslatableException("a computed interval; " + REMEDY);
      }
      return IntervalText.parse(text);
    }
    if (node.getKind() == SqlKind.INTERVAL) {
      SqlCall call = (SqlCall) node;
      return of(call.operand(0), call.operand(1));
    }
    if (node.getKind() == SqlKind.TIMES) {
      SqlBasicCall times = (SqlBasicCall) node;
      Intervals right = in(times.operand(1));
      if (right != null) {
        return right.times(times.operand(0));
      }
      Intervals left = in(times.operand(0));
      return left == null ? null : left.times(times.operand(1));
    }
    return null;
  }

  /**
   * Returns an interval that adds first the months, then the days, then the time, as PostgreSQL
   * does.
   */
  static Intervals of(long months, long days, long millis) {
    List<Amount> amounts = new ArrayList<>();
    add(amounts, "months", months);
    add(amounts, "days", days);
    if (millis != 0) {
      amounts.add(partsOfSecond(Nodes.number(millis), 1));
    }
    return new Intervals(amounts);
  }

  private static Intervals of(SqlIntervalLiteral literal) throws UntranslatableException {
    SqlIntervalLiteral.IntervalValue value = (SqlIntervalLiteral.IntervalValue) literal.getValue();
    SqlIntervalQualifier qualifier = value.getIntervalQualifier();
    TimeUnit unit = qualifier.getStartUnit();
    if (Set.of(TimeUnit.WEEK, TimeUnit.QUARTER, TimeUnit.MILLISECOND, TimeUnit.MICROSECOND)
        .contains(unit)) {
      try {
        long count = Long.parseLong(value.getIntervalLiteral().trim()) * value.getSign();
        return of(Nodes.number(count), qualifier);
      } catch (NumberFormatException e) {
        throw invalid(value);
      }
    }
    int[] fields;
    try {
      fields =
          qualifier.evaluateIntervalLiteral(
              value.getIntervalLiteral(), literal.getParserPosition(), RelDataTypeSystem.DEFAULT);
    } catch (CalciteContextException e) {
      throw invalid(value);
    }
    long sign = (long) fields[0] * value.getSign();
    List<Amount> amounts = new ArrayList<>();
    if (qualifier.isYearMonth()) {
      add(amounts, "months", sign * (fields[YEAR] * 12L + fields[MONTH]));
    } else {
      add(amounts, "days", sign * fields[1]);
      add(amounts, "hours", sign * fields[2]);
      add(amounts, "minutes", sign * fields[3]);
      long millis = fields[4] * 1_000L + fields[MILLISECOND];
      if (millis % 1_000 == 0) {
        add(amounts, "seconds", sign * millis / 1_000);
      } else {
        amounts.add(new Amount("seconds", decimal(sign * millis)));
      }
    }
    if (amounts.isEmpty()) {
      amounts.add(new Amount(qualifier.isYearMonth() ? "months" : "days", Nodes.number(0)));
    }
    return new Intervals(amounts);
  }

  private static InvalidStatementException invalid(SqlIntervalLiteral.IntervalValue value) {
    return new InvalidStatementException(
        DateTimes.INVALID_FORMAT,
        "invalid INTERVAL literal: '"
            + value.getIntervalLiteral()
            + "' "
            + value.getIntervalQualifier());
  }

  private static void add(List<Amount> amounts, String unit, long count) {
    if (count != 0) {
      amounts.add(new Amount(unit, Nodes.number(count)));
    }
  }

  /** Returns the interval for {@code INTERVAL count UNIT}. */
  static Intervals of(SqlNode count, SqlNode qualifier) throws UntranslatableException {
    TimeUnit unit = ((SqlIntervalQualifier) qualifier).getUnit();
    return switch (unit) {
      case YEAR -> new Intervals(List.of(new Amount("months", times(count, 12))));
      case QUARTER -> new Intervals(List.of(new Amount("months", times(count, 3))));
      case MONTH -> new Intervals(List.of(new Amount("months", count)));
      case WEEK -> new Intervals(List.of(new Amount("days", times(count, 7))));
      case DAY -> new Intervals(List.of(new Amount("days", count)));
      case HOUR -> new Intervals(List.of(new Amount("hours", count)));
      case MINUTE -> new Intervals(List.of(new Amount("minutes", count)));
      case SECOND -> new Intervals(List.of(new Amount("seconds", count)));
      case MILLISECOND -> new Intervals(List.of(partsOfSecond(count, 1)));
      case MICROSECOND -> new Intervals(List.of(partsOfSecond(count, 1_000)));
      default -> throw new UntranslatableException("intervals of " + unit);
    };
  }

  /**
   * Converts a count of sub-second units to seconds, truncated to SQLite's millisecond precision.
   */
  private static Amount partsOfSecond(SqlNode count, int ofMillisecond) {
    Long whole = number(count);
    if (whole == null) {
      return new Amount(
          "seconds", Template.fill("(?1) / ?2 / 1000.0", count, Nodes.number(ofMillisecond)), true);
    }
    long millis = whole / ofMillisecond;
    return millis % 1_000 == 0
        ? new Amount("seconds", Nodes.number(millis / 1_000))
        : new Amount("seconds", decimal(millis));
  }

  /** Converts milliseconds to a decimal literal in seconds. */
  private static SqlNode decimal(long millis) {
    return SqlNumericLiteral.createExactNumeric(
        java.math.BigDecimal.valueOf(millis, 3).toPlainString(), Nodes.POS);
  }

  private static SqlNode times(SqlNode count, int factor) {
    return number(count) != null
        ? Nodes.number(number(count) * factor)
        : Template.fill("(?1) * ?2", count, Nodes.number(factor));
  }

  /** SQLite's modifiers would drop the fraction of a month, a day or a second. */
  private Intervals times(SqlNode factor) throws UntranslatableException {
    if (number(factor) == null) {
      throw new UntranslatableException(
          "an interval times a computed or fractional number; " + REMEDY);
    }
    return new Intervals(
        amounts.stream()
            .map(amount ->
                new Amount(
                    amount.unit, Template.fill("(?1) * (?2)", amount.count, factor), amount.parts))
            .toList());
  }

  /** Returns the value of an integer literal, or null for any other node. */
  private static Long number(SqlNode node) {
    return node instanceof SqlNumericLiteral literal && literal.isInteger()
        ? Long.valueOf(literal.longValue(true))
        : null;
  }

  /**
   * Returns an expression that adds this interval to a date, time or timestamp, or subtracts it.
   */
  SqlNode addTo(SqlNode start, boolean negative) {
    return VolatileCases.perBranch(DateTimes.moment(start), moment -> shift(moment, negative));
  }

  private SqlNode shift(SqlNode moment, boolean negative) {
    List<SqlNode> arguments = new ArrayList<>();
    arguments.add(format(Volatility.repeatable(moment)));
    arguments.add(moment);
    for (Amount amount : amounts) {
      arguments.add(modifier(amount, negative));
      if (amount.unit.equals("months")) {
        // Without 'floor', 31 January plus one month would overflow into March.
        arguments.add(Nodes.text("floor"));
      }
    }
    return Nodes.call("strftime", arguments);
  }

  private static SqlNode modifier(Amount amount, boolean negative) {
    SqlNode count = amount.count;
    if (count instanceof SqlNumericLiteral literal) {
      java.math.BigDecimal value = literal.bigDecimalValue();
      java.math.BigDecimal signed = negative ? value.negate() : value;
      return Nodes.text(
          (signed.signum() < 0 ? "" : "+") + signed.toPlainString() + " " + amount.unit);
    }
    if (Volatility.isVolatile(count)) {
      String signed = negative ? "-(?1)" : "?1";
      String number = isOfTheCalendar(amount.unit) ? "trunc(" + signed + ")" : signed;
      return Nodes.concat(
          Template.fill("CAST(" + number + " AS text)", count), Nodes.text(" " + amount.unit));
    }
    String conversion =
        amount.unit.equals("seconds") ? "%+.3f " : isOfTheCalendar(amount.unit) ? "%+d " : "%+.9f ";
    // Test for NULL explicitly, because printf() would format a NULL amount as 0.
    return Template.fill(
        "CASE WHEN (?1) IS NOT NULL THEN printf('"
            + conversion
            + amount.unit
            + "', "
            + (negative ? "-" : "")
            + "(?1)) END",
        count);
  }

  private SqlNode format(SqlNode moment) {
    boolean clock = amounts.stream().anyMatch(amount -> !isOfTheCalendar(amount.unit));
    boolean fraction = amounts.stream().anyMatch(Amount::parts);
    String seconds = fraction ? "%f" : "%S";
    String date = clock ? "%Y-%m-%d %H:%M:" + seconds : "%Y-%m-%d";
    if (moment instanceof SqlCharStringLiteral literal) {
      String value = literal.getValueAs(String.class);
      if (value.length() == 10) {
        return Nodes.text(date);
      }
    }
    return Template.fill(
        "CASE WHEN ?1 LIKE '____-__-__' THEN ?2 WHEN ?1 LIKE '__:__:__.%' THEN '%H:%M:%f'"
            + " WHEN ?1 LIKE '__:__%' THEN ?3"
            + " WHEN ?1 LIKE '%.%' THEN '%Y-%m-%d %H:%M:%f' ELSE ?4 END",
        moment,
        Nodes.text(date),
        Nodes.text("%H:%M:" + seconds),
        Nodes.text("%Y-%m-%d %H:%M:" + seconds));
  }

  private static boolean isOfTheCalendar(String unit) {
    return unit.equals("months") || unit.equals("days");
  }
}
