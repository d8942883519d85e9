package dev.lockstep.calcite.standard;

import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.Timestamps;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.regex.Pattern;
import org.apache.calcite.avatica.util.TimeUnit;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIntervalQualifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlUnknownLiteral;

/**
 * Translates date and time expressions. SQLite stores these values as text: {@code 2024-01-31},
 * {@code 10:11:12} and {@code 2024-01-31 10:11:12}, with optional fractional seconds.
 */
final class DateTimes {
  static final String INVALID_FORMAT = SqlState.INVALID_DATETIME_FORMAT.code();

  private static final Pattern ZONE = Pattern.compile(":[\\d.]++ ?([+-]\\d|[Zz]|UTC)");

  private static final SqlNode LOCAL_TIME = Nodes.text("localtime");

  private DateTimes() {}

  /**
   * Translates {@code DATE '…'}, {@code TIME '…'} and {@code TIMESTAMP '…'} literals to strings.
   */
  static SqlNode literal(SqlLiteral literal) throws UntranslatableException {
    if (!(literal instanceof SqlUnknownLiteral typed)) {
      return literal;
    }
    String value = typed.getValue().trim();
    try {
      return switch (typed.tag) {
        case "DATE" -> Nodes.text(LocalDate.parse(value).toString());
        case "TIME" -> Nodes.text(Timestamps.text(LocalTime.parse(value)));
        case "DATETIME", "TIMESTAMP", "TIMESTAMP WITH TIME ZONE" -> timestamp(typed.tag, value);
        default -> throw new UntranslatableException("literals of type " + typed.tag);
      };
    } catch (DateTimeException e) {
      throw invalid(typed.tag, value);
    }
  }

  static boolean hasZone(String timestamp) {
    return ZONE.matcher(timestamp).find();
  }

  /**
   * Translates a timestamp literal to the format that the driver stores. A literal with a zone is
   * converted to the connection's time zone.
   */
  static SqlNode timestamp(String type, String value) throws InvalidStatementException {
    try {
      LocalDateTime moment = Timestamps.parse(value);
      String text = Timestamps.text(moment);
      if (!hasZone(value)) {
        return Nodes.text(text);
      }
      String seconds = Timestamps.text(moment.withNano(0));
      String format = "%Y-%m-%d %H:%M:%S" + text.substring(seconds.length());
      return Nodes.call("strftime", Nodes.text(format), Nodes.text(seconds + "Z"), LOCAL_TIME);
    } catch (InvalidValueException e) {
      throw invalid(type, value);
    }
  }

  /**
   * Undoes the conversion to local time that is wrapped around a timestamp literal with a time
   * zone, and returns the literal in UTC. Returns any other expression unchanged.
   */
  @SuppressWarnings("ReferenceEquality")
  private static SqlNode inUtc(SqlNode node) {
    return node instanceof SqlCall call && call.operandCount() == 3 && call.operand(2) == LOCAL_TIME
        ? call.operand(1)
        : node;
  }

  /**
   * Translates {@code EXTRACT(EPOCH FROM a - b)} to a difference of two Unix times. Returns null
   * for other calls.
   */
  static SqlNode asTwoEpochs(SqlCall call) throws UntranslatableException {
    if (call.getKind() != SqlKind.EXTRACT
        || !(call.operand(1) instanceof SqlCall minus)
        || minus.getKind() != SqlKind.MINUS
        || Intervals.in(minus.operand(1)) != null) {
      return null;
    }
    if (((SqlIntervalQualifier) call.operand(0)).getStartUnit() != TimeUnit.EPOCH) {
      throw new UntranslatableException(
          "a field of a difference; use EXTRACT(EPOCH FROM a - b) or TIMESTAMPDIFF");
    }
    return Template.fill(
        "round(unixepoch(?1, 'subsec') - unixepoch(?2, 'subsec'), 3)",
        moment(minus.operand(0)),
        moment(minus.operand(1)));
  }

  /**
   * Rejects date arithmetic such as {@code x::date + 7}, in which SQLite would read the date string
   * as a number and use only its year.
   */
  static void checkArithmetic(SqlCall call) throws UntranslatableException {
    if ((call.getKind() == SqlKind.PLUS || call.getKind() == SqlKind.MINUS)
        && call.operandCount() == 2
        && (isMoment(call.operand(0)) || isMoment(call.operand(1)))
        && Intervals.in(call.operand(0)) == null
        && Intervals.in(call.operand(1)) == null) {
      throw new InvalidStatementException(
          SqlState.NOT_SUPPORTED.code(),
          "this date arithmetic needs the standard mode; or add an INTERVAL, or use TIMESTAMPDIFF");
    }
  }

  private static boolean isMoment(SqlNode node) throws UntranslatableException {
    if (node.getKind() == SqlKind.PLUS || node.getKind() == SqlKind.MINUS) {
      return Intervals.in(((SqlCall) node).operand(1)) != null;
    }
    String type = node instanceof SqlUnknownLiteral literal ? literal.tag : Casts.typeOf(node);
    return type != null
        ? type.startsWith("DATE") || type.startsWith("TIME")
        : node instanceof SqlCall call
            && (call.getKind() == SqlKind.TIMESTAMP_ADD
                || SqlNames.same("now", call.getOperator().getName()));
  }

  private static InvalidStatementException invalid(String type, String value) {
    return new InvalidStatementException(
        INVALID_FORMAT, "invalid " + type + " literal: '" + value + "'");
  }

  /**
   * Translates a date or time operation whose operands are already rewritten. Returns other calls
   * unchanged.
   */
  static SqlNode call(SqlCall call) throws UntranslatableException {
    return switch (call.getKind()) {
      case PLUS -> plus(call);
      case MINUS -> minus(call);
      case TIMESTAMP_ADD ->
          Intervals.of(call.operand(1), call.operand(0)).addTo(call.operand(2), false);
      case TIMESTAMP_DIFF -> difference(call.operand(2), call.operand(1), call.operand(0));
      case EXTRACT -> extract(((SqlIntervalQualifier) call.operand(0)), call.operand(1));
      case FLOOR ->
          call.operandCount() == 2
              ? floor(call.operand(0), (SqlIntervalQualifier) call.operand(1))
              : call;
      case CEIL -> {
        if (call.operandCount() == 2) {
          throw new UntranslatableException("CEIL of a date");
        }
        yield call;
      }
      default -> call;
    };
  }

  private static SqlNode plus(SqlCall call) throws UntranslatableException {
    Intervals right = Intervals.in(call.operand(1));
    if (right != null) {
      return right.addTo(call.operand(0), false);
    }
    Intervals left = Intervals.in(call.operand(0));
    return left == null ? call : left.addTo(call.operand(1), false);
  }

  private static SqlNode minus(SqlCall call) throws UntranslatableException {

    Intervals right = Intervals.in(call.operand(1));
    return right == null ? call : right.addTo(call.operand(0), true);
  }

  /**
   * Replaces a cast to a date or time type with the equivalent SQLite function, for example {@code
   * CAST(x AS DATE)} with {@code date(x)}. Returns other expressions unchanged. Used only for
   * operands of date arithmetic; elsewhere the cast is left to SQLite, which converts the value to
   * a number.
   */
  static SqlNode moment(SqlNode node) {
    if (node.getKind() != SqlKind.CAST
        || !(((SqlCall) node).operand(1) instanceof SqlDataTypeSpec type)) {
      return node;
    }
    SqlNode operand = ((SqlCall) node).operand(0);
    return switch (SqlNames.upper(type.getTypeName().getSimple().replaceFirst(" ?\\(.*\\)$", ""))) {
      case "DATE" -> Template.fill("date(?1)", operand);
      case "TIME" -> Template.fill("time(?1)", operand);
      case "TIMESTAMP", "DATETIME" ->
          VolatileCases.perBranch(
              operand,
              value ->
                  Template.fill(
                      "strftime(CASE WHEN ?2 LIKE '%.%' THEN '%Y-%m-%d %H:%M:%f' ELSE '%Y-%m-%d"
                          + " %H:%M:%S' END, ?1)",
                      value, Volatility.repeatable(value)));
      default -> node;
    };
  }

  /** Returns an expression for the number of whole units from {@code earlier} to {@code later}. */
  private static SqlNode difference(SqlNode later, SqlNode earlier, SqlNode qualifier)
      throws UntranslatableException {
    SqlNode first = moment(later);
    SqlNode second = moment(earlier);
    TimeUnit unit = ((SqlIntervalQualifier) qualifier).getStartUnit();
    return switch (unit) {
      case SECOND, MINUTE, HOUR, DAY, WEEK ->
          Template.fill(
              "CAST(trunc(round(unixepoch(?1, 'subsec') - unixepoch(?2, 'subsec'), 3)) AS BIGINT)"
                  + " / ?3",
              first,
              second,
              Nodes.number(unit.multiplier.longValue() / 1_000));
      case MONTH -> months(first, second);
      case QUARTER -> Template.fill("?1 / 3", months(first, second));
      case YEAR -> Template.fill("?1 / 12", months(first, second));
      default -> throw new UntranslatableException("differences in " + unit);
    };
  }

  private static SqlNode months(SqlNode first, SqlNode second) {
    SqlNode months =
        Template.fill(
            "CAST((strftime('%Y', ?1) - strftime('%Y', ?2)) * 12 + strftime('%m', ?1)"
                + " - strftime('%m', ?2) AS INTEGER)",
            first, second);
    return Template.fill(
        "(?3 - CASE WHEN ?3 > 0 AND strftime('%d %H:%M:%f', ?1) < strftime('%d %H:%M:%f', ?2) THEN"
            + " 1 WHEN ?3 < 0 AND strftime('%d %H:%M:%f', ?1) > strftime('%d %H:%M:%f', ?2) THEN -1"
            + " ELSE 0 END)",
        first, second, months);
  }

  /** Translates {@code EXTRACT(field FROM from)}. */
  static SqlNode extract(SqlIntervalQualifier field, SqlNode from) throws UntranslatableException {
    return extract(field.getStartUnit().name(), from);
  }

  /** Translates EXTRACT, given the field's name in upper case. */
  static SqlNode extract(String field, SqlNode from) throws UntranslatableException {
    if (from.getKind() == SqlKind.INTERVAL || Intervals.in(from) != null) {
      throw new UntranslatableException("EXTRACT from an interval");
    } else if (field.equals("EPOCH")) {
      return epoch(inUtc(moment(from)));
    }
    String expression =
        switch (field) {
          case "YEAR" -> integer("%Y");
          case "MONTH" -> integer("%m");
          case "DAY" -> integer("%d");
          case "HOUR" -> integer("%H");
          case "MINUTE" -> integer("%M");
          case "SECOND" -> "CAST(strftime('%f', ?1) AS REAL)";
          case "MILLISECOND" -> "CAST(round(strftime('%f', ?1) * 1000) AS INTEGER)";
          case "MICROSECOND" -> "CAST(round(strftime('%f', ?1) * 1000) AS INTEGER) * 1000";

          case "DOW" -> integer("%w");
          case "ISODOW" -> integer("%u");
          case "DOY" -> integer("%j");
          case "WEEK" -> integer("%V");
          case "ISOYEAR" -> integer("%G");
          case "QUARTER" -> "(strftime('%m', ?1) + 2) / 3";
          case "DECADE" -> "strftime('%Y', ?1) / 10";
          case "CENTURY" -> "(strftime('%Y', ?1) + 99) / 100";
          case "MILLENNIUM" -> "(strftime('%Y', ?1) + 999) / 1000";
          default -> throw new UntranslatableException("EXTRACT of " + field);
        };
    return Template.fill(expression, moment(from));
  }

  /** SQLite puts a time of day on 1 January 2000, but its epoch counts from midnight. */
  private static SqlNode epoch(SqlNode moment) {
    return Template.fill(
        "unixepoch(?1) - iif(?2 LIKE '__:__%', unixepoch('00:00'), 0)",
        moment, Volatility.repeatable(moment));
  }

  private static String integer(String format) {
    return "CAST(strftime('" + format + "', ?1) AS INTEGER)";
  }

  private static SqlNode floor(SqlNode from, SqlIntervalQualifier unit)
      throws UntranslatableException {
    return truncate(from, unit.getStartUnit().name());
  }

  /** Returns an expression that truncates a date or timestamp to the given unit. */
  static SqlNode truncate(SqlNode from, String unit) throws UntranslatableException {
    String beginning =
        switch (unit) {
          case "YEAR" -> "%Y-01-01 00:00:00";
          case "MONTH" -> "%Y-%m-01 00:00:00";
          case "DAY" -> "%Y-%m-%d 00:00:00";
          case "HOUR" -> "%Y-%m-%d %H:00:00";
          case "MINUTE" -> "%Y-%m-%d %H:%M:00";
          case "SECOND" -> "%Y-%m-%d %H:%M:%S";
          default -> throw new UntranslatableException("the beginning of a " + unit);
        };
    return VolatileCases.perBranch(
        moment(from),
        value ->
            Template.fill(
                "substr(strftime('"
                    + beginning
                    + "', ?1), 1, CASE WHEN length(?2) <= 10 THEN 10 ELSE 19 END)",
                value,
                Volatility.repeatable(value)));
  }
}
