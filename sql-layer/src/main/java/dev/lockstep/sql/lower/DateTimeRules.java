package dev.lockstep.sql.lower;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.lower.OperandType.Kind;
import dev.lockstep.sql.lower.OperandType.Trait;
import dev.lockstep.sql.runtime.compute.CalendarInterval;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.ParameterCoercion;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.text.SqlNames;
import java.math.BigDecimal;
import java.util.Map;

/** Rewrites the operators and functions of dates, times and intervals. */
final class DateTimeRules {
  /**
   * Maps year, month and day to the {@code substr} arguments (position and length) that extract the
   * field from a date stored as YYYY-MM-DD.
   */
  private static final Map<String, String> DATE_FIELDS =
      Map.of("year", "1, 4", "month", "6, 2", "day", "9, 2");

  /** Maps each EXTRACT field that can have a fraction to the length of its unit in microseconds. */
  private static final Map<String, Long> FRACTIONAL_FIELDS =
      Map.of("epoch", 1_000_000L, "second", 1_000_000L, "millisecond", 1_000L);

  /**
   * For each EXTRACT field, the SQL to append to a duration in microseconds to get that field. For
   * example, appending {@code / 60000000 % 60} gives the minutes.
   */
  private static final Map<String, String> DURATION_FIELDS =
      Map.of(
          "epoch", "",
          "day", " / 86400000000",
          "hour", " / 3600000000 % 24",
          "minute", " / 60000000 % 60",
          "microsecond", " % 60000000");

  /** The type of the difference of two timestamps or times: whole days plus less than 24 hours. */
  private static final OperandType DIFFERENCE = OperandType.DURATION.withScale(0);

  /** The type of {@code age()}: months, whole days, and less than 24 hours. */
  static final OperandType AGE = OperandType.PERIOD.withScale(0);

  private static final OperandType FIELD = OperandType.decimal(0, OperandType.largest(8, 0));

  private final RewriteContext context;
  private final CastRules casts;

  DateTimeRules(RewriteContext context, CastRules casts) {
    this.context = context;
    this.casts = casts;
  }

  static boolean isTemporal(Operand operand) {
    return operand.type().isMoment() || operand.type().isInterval();
  }

  /**
   * Returns the operand wrapped in SQL that converts it to a DATE at run time; for operands whose
   * type is unknown. A timestamp causes an error, because the enclosing expression was rewritten on
   * the assumption that its result is a DATE.
   */
  static Operand requireDate(Operand operand) {
    return operand.marked(call("m+n", operand.sql(), "0"), OperandType.DATE);
  }

  /** Rewrites a cast to INTERVAL. */
  Operand interval(Expression node, Operand operand) throws StatementException {
    Operand result = operand.at(node, "(" + operand.sql() + ")");
    if (operand.type().isInterval()) {
      return result;
    } else if (operand.literal() instanceof String text) {
      try {
        CalendarInterval interval = CalendarInterval.parse(text);
        if (interval.months() == 0) {
          return result.marked(Long.toString(interval.micros()), OperandType.DURATION);
        }
      } catch (InvalidValueException e) {
        throw TypeErrors.invalid(e);
      }
    }
    return result.marked(operand.sql(), OperandType.PERIOD);
  }

  Operand negate(Expression node, Operand interval) {
    String sql = call(letter(interval.type()) + "*n", interval.sql(), "-1");
    return interval.at(node, sql).marked(sql, interval.type());
  }

  /** Rewrites an arithmetic operation in which at least one operand is a date, time or interval. */
  Operand arithmetic(Expression node, Operand first, Operand second) throws StatementException {
    String operator = node.name();
    if (first.is(Kind.NULL) || second.is(Kind.NULL)) {
      return context.keep(node, OperandType.NULL);
    }
    Operand left = inferred(first, operator, second.type());
    Operand right = inferred(second, operator, first.type());
    OperandType type = resultType(left.type(), operator, right.type());
    if (type == null && !operator.equals("-")) {
      type = resultType(right.type(), operator, left.type());
    }
    if (type == null) {
      throw TypeErrors.noOperator(first, operator, second);
    }
    String sql = context.isPortable() ? inPlainSqlite(left, operator, right) : null;
    if (sql == null) {
      sql = call(letter(left.type()) + operator + letter(right.type()), left.sql(), right.sql());
    }
    return new Operand(node, TypeMarker.around(sql, type), type);
  }

  /**
   * Infers the type of an untyped operand in date arithmetic from the operator and the other
   * operand. For example, the parameter in {@code due_date + ?} is an integer number of days.
   */
  private Operand inferred(Operand operand, String operator, OperandType other)
      throws StatementException {
    if (!operand.type().isUntyped()) {
      return operand;
    } else if (operator.equals("*")) {
      return operand.with(operand.sql(), OperandType.NUMERIC);
    } else if (other.is(Kind.TIME) && operator.equals("+") && !operand.is(Form.STRING)) {
      // In "time + ?", the parameter could be a date (giving a timestamp) or an interval (giving a
      // time), so its type cannot be inferred.
      return operand;
    } else if (other.isMoment() && operator.equals("+")) {
      return operand.with(
          operand.sql(), other.is(Kind.DATE) ? OperandType.INTEGER : OperandType.PERIOD);
    } else if (other.is(Kind.DATE) && !operand.is(Form.STRING)) {
      // In "due - ?", the parameter may be a date or a number of days.
      return operand.with(operand.sql(), OperandType.ANY);
    }
    OperandType type =
        other.is(Kind.DATE)
            ? OperandType.DATE
            : other.is(Kind.TIME) ? OperandType.TIME : OperandType.TIMESTAMP;
    // A parameter may be a string with a UTC offset, which is how jOOQ binds an OffsetDateTime.
    // Convert it to a type with a time zone, so that the offset is respected.
    OperandType target = type.with(Trait.ZONED, other.hasZone() || !operand.is(Form.STRING));
    return operand.with(
        casts.convert(operand, target.toConversionTarget(), ParameterCoercion.Use.CAST, null),
        type);
  }

  /**
   * Returns the type of {@code left operator right} in date arithmetic; for example, a date plus an
   * integer is a date. Returns null if there is no rule for these types. Does not try swapping the
   * operands.
   */
  private static OperandType resultType(OperandType left, String operator, OperandType right) {
    int scale = Math.max(OperandType.TIMESTAMP.scale(), Math.max(left.scale(), right.scale()));
    OperandType timestamp =
        OperandType.TIMESTAMP.withScale(scale).with(Trait.ZONED, left.hasZone());
    return switch (letter(left) + operator + letter(right)) {
      case "m+n", "m-n" -> left.is(Kind.DATE) && right.scale() == 0 ? OperandType.DATE : null;
      case "m+u", "m-u", "m+p", "m-p" -> left.hasDate() ? timestamp : left.withScale(scale);
      case "m+m" -> left.is(Kind.DATE) && right.is(Kind.TIME) ? timestamp : null;
      case "m-m" -> {
        if (left.is(Kind.DATE) && right.is(Kind.DATE)) {
          yield OperandType.INTEGER;
        }
        yield left.matches(right) ? DIFFERENCE : null;
      }
      case "m-x" -> OperandType.ANY;
      case "x-m" -> OperandType.INTEGER;
      case "u+u", "u-u", "u*n" -> OperandType.DURATION;
      case "p+p", "p-p", "p+u", "p-u", "u-p", "p*n" -> OperandType.PERIOD;
      default -> null;
    };
  }

  private static String letter(OperandType type) {
    return switch (type.kind()) {
      case DATE, TIME, TIMESTAMP -> "m";
      case INTEGER, DECIMAL, REAL -> "n";
      case DURATION -> "u";
      case PERIOD -> "p";
      case ANY -> "x";
      default -> "?";
    };
  }

  private static String call(String operation, String left, String right) {
    return "lockstep_datetime('" + operation + "', " + left + ", " + right + ")";
  }

  /**
   * Returns SQL for date - date or date ± days that uses only SQLite's built-in functions, or null
   * for other operations. This form is slower, but other programs can evaluate it.
   */
  private static String inPlainSqlite(Operand left, String operator, Operand right) {
    if (left.is(Kind.DATE) && right.is(Kind.DATE)) {
      return "julianday(" + left.sql() + ") - julianday(" + right.sql() + ")";
    } else if (left.is(Kind.DATE)
        && right.is(Kind.INTEGER)
        && left.isRepeatable()
        && right.isRepeatable()) {
      // The bounds are the Julian days of 0001-01-01 and 9999-12-31.
      return ("CASE WHEN %1$s NOT BETWEEN 1721425.5 AND 5373483.5 OR typeof(%2$s) IN ('real',"
              + " 'text') THEN %3$s ELSE date(%1$s) END")
          .formatted(
              "julianday(" + left.sql() + ") " + operator + " (" + right.sql() + ")",
              right.sql(),
              Calculation.OVERFLOW);
    }
    return null;
  }

  /** Rewrites EXTRACT. The result is a decimal, as in PostgreSQL. */
  Operand extract(Expression node, Operand name, Operand source) throws StatementException {
    if (!(name.literal() instanceof String written)) {
      throw Refusal.unsupported("the field of date_part must be a literal");
    }
    String field = SqlNames.lower(written).replaceFirst("s$", "");
    Long unitMicros = FRACTIONAL_FIELDS.get(field);
    if (unitMicros == null) {
      return new Operand(node, TypeMarker.around(wholeField(field, source), FIELD), FIELD);
    }
    String micros = wholeField(field.equals("epoch") ? field : "microsecond", source);
    // Use a division to convert microseconds to the field's unit, because a quotient is allowed to
    // be rounded. The value may need rounding: epoch seconds with six decimal places have 16
    // digits, and a decimal holds only 15.
    return Calculation.of(new Operand(node, micros, OperandType.BIGINT))
        .apply("/", Calculation.constant(BigDecimal.valueOf(unitMicros).setScale(6)))
        .write(node, context.isPortable());
  }

  private static String wholeField(String field, Operand source) throws StatementException {
    OperandType type = source.type();
    if (type.is(Kind.DURATION)
        && DURATION_FIELDS.containsKey(field)
        && (field.equals("epoch") || type.equals(DIFFERENCE))) {
      return "(" + source.sql() + ")" + DURATION_FIELDS.get(field);
    } else if (type.equals(AGE)) {
      return "lockstep_period_field(" + Coercion.literal(field) + ", " + source.sql() + ")";
    }
    TypeErrors.refuseInterval(type);
    if (!type.isMoment() && !type.isUntyped()) {
      throw TypeErrors.noFunction("EXTRACT", source);
    }
    return type.hasDate() && DATE_FIELDS.containsKey(field)
        ? "substr(" + source.sql() + ", " + DATE_FIELDS.get(field) + ")"
        : "lockstep_field(" + Coercion.literal(field) + ", " + source.sql() + ")";
  }
}
