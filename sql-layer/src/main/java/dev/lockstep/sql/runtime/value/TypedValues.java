package dev.lockstep.sql.runtime.value;

import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.LocalDateTime;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.time.temporal.TemporalUnit;
import java.util.ArrayList;
import java.util.List;

/**
 * Converts bound values to SQLite's values. Besides those, a client can bind <em>typed values</em>,
 * which follow PostgreSQL's rules for their types: a Boolean, a BigDecimal, or a floating-point
 * number. Any Number other than a Long, Double or BigDecimal is a floating-point number. A plain
 * Double is a number of unknown type, and counts as a decimal. An instant is a TemporalAccessor.
 */
public final class TypedValues {
  /** PostgreSQL keeps six digits when it converts a number of 32 bits to a decimal. */
  private static final MathContext FLOAT_DIGITS = new MathContext(6, RoundingMode.HALF_EVEN);

  private TypedValues() {}

  /** Like the other method, for a client whose session has no time zone. */
  public static Object[] convertRow(
      Object[] row, List<ParameterCheck> checks, List<ParameterCoercion> coercions)
      throws InvalidValueException {
    return convertRow(row, checks, coercions, null);
  }

  /**
   * Checks a row of bound values, and returns a converted copy that has only SQLite's values.
   *
   * @param zone null if the session has no time zone
   */
  public static Object[] convertRow(
      Object[] row,
      List<ParameterCheck> checks,
      List<ParameterCoercion> coercions,
      SessionZone zone)
      throws InvalidValueException {
    Object[] converted =
        zone == null
            ? withInstantsAsTexts(row, coercions)
            : BoundMoments.asTexts(row, coercions, zone);
    for (ParameterCheck check : checks) {
      check.check(converted);
    }
    for (ParameterCoercion coercion : coercions) {
      converted[coercion.number() - 1] = coercion.convert(converted[coercion.number() - 1]);
    }
    for (int i = 0; i < converted.length; i++) {
      converted[i] = plain(converted[i]);
    }
    return converted;
  }

  /**
   * Returns a copy of a row in which each instant has become a text. Where a DATE is concerned,
   * that is the client's local time, which the instant's fields give. Elsewhere it is the instant's
   * own text.
   */
  private static Object[] withInstantsAsTexts(Object[] row, List<ParameterCoercion> coercions)
      throws InvalidValueException {
    Object[] texts = row.clone();
    for (ParameterCoercion coercion : coercions) {
      int index = coercion.number() - 1;
      if (row[index] instanceof TemporalAccessor instant) {
        if (coercion.use() == Use.CAST_FOR_DATE) {
          texts[index] = Timestamps.text(LocalDateTime.from(instant));
        } else if (coercion.type().kind() == ColumnType.Kind.DATE) {
          TemporalUnit precision = instant.query(TemporalQueries.precision());
          texts[index] =
              Coercion.comparableDate(LocalDateTime.from(instant).truncatedTo(precision));
        }
      }
    }
    for (int i = 0; i < texts.length; i++) {
      if (texts[i] instanceof TemporalAccessor instant) {
        texts[i] = instant.toString();
      }
    }
    return texts;
  }

  static boolean isLongDecimal(Object value) {
    return value instanceof BigDecimal decimal && plainDecimal(decimal) instanceof String;
  }

  static boolean isFloatingPoint(Object value) {
    return value instanceof Number
        && !(value instanceof Long || value instanceof Double || value instanceof BigDecimal);
  }

  /**
   * Applies the part of a conversion that depends on the type of the bound value. The result is an
   * input for {@link Coercion}.
   */
  static Object prepare(Object value, ParameterCoercion target) throws InvalidValueException {
    if (value instanceof Boolean truth) {
      return prepareBoolean(truth, target);
    } else if (isFloatingPoint(value)) {
      return prepareFloatingPoint((Number) value, target);
    } else if (target.type().custom() instanceof ArrayType array
        && value instanceof String text
        && text.startsWith("[")
        && text.endsWith("]")) {
      return fromJson((List<?>) Json.parse(text), array);
    }
    boolean needsAllDigits =
        target.type().kind() == ColumnType.Kind.TEXT
            || (target.use() != Use.COMPUTE && target.use() != Use.COMPARE);
    return needsAllDigits ? value : plain(value);
  }

  /** Reads a JSON array, since clients of the HTTP port have no other arrays. */
  private static String fromJson(List<?> elements, ArrayType type) throws InvalidValueException {
    boolean holdsJson = type.element().custom() instanceof JsonType;
    List<String> items = new ArrayList<>();
    for (Object element : elements) {
      if (Json.NULL.equals(element)) {
        items.add(null);
      } else if (element instanceof List && !holdsJson) {
        throw ArrayText.severalDimensions();
      } else {
        items.add(element instanceof String text && !holdsJson ? text : Json.text(element));
      }
    }
    return ArrayText.format(items);
  }

  private static Object prepareBoolean(boolean truth, ParameterCoercion target)
      throws InvalidValueException {
    ColumnType.Kind kind = target.type().kind();
    if (kind == ColumnType.Kind.TEXT) {
      String word = String.valueOf(truth);
      return target.use() == Use.CONCAT ? word.substring(0, 1) : word;
    } else if (target.use() == Use.COMPUTE
        || (kind != ColumnType.Kind.BOOLEAN && target.column() != null)) {
      throw mismatch(target, "a boolean", "write CAST(? AS INTEGER) for 0 or 1");
    }
    return plain(truth);
  }

  private static Object prepareFloatingPoint(Number number, ParameterCoercion target)
      throws InvalidValueException {
    double real = number.doubleValue();
    if (target.type().kind() == ColumnType.Kind.TEXT) {
      if (number instanceof Float) {
        throw mismatch(target, "a float", "bind a string or a double");
      }
      return Double.isNaN(real) ? "NaN" : Decimals.realText(real);
    } else if (!Double.isFinite(real) || target.use() == Use.COMPARE) {
      return plain(number);
    } else if (target.use() == Use.COMPUTE) {
      return FloatArgument.encode(real);
    } else if (target.use() == Use.ADD) {
      // Floating-point errors decide in which direction PostgreSQL rounds a sum with half a cent.
      if ((Double) Coercion.addend(real, target.type(), target.column()) % 1 != 0) {
        throw mismatch(target, "a double halfway between two values", "bind a BigDecimal");
      }
      return real;
    } else if (number instanceof Float single && target.type().equals(FloatForms.AS_LITERAL)) {
      return FloatForms.literal(single);
    } else if (number instanceof Float && target.type().kind() == ColumnType.Kind.DECIMAL) {
      return new BigDecimal(real).round(FLOAT_DIGITS);
    }
    return target.type().kind() == ColumnType.Kind.INTEGER ? Math.rint(real) : real;
  }

  /** Returns the SQLite value for a bound value whose place in the statement has no type. */
  private static Object plain(Object value) throws InvalidValueException {
    if (value instanceof Boolean truth) {
      return truth ? 1L : 0L;
    } else if (value instanceof BigDecimal decimal) {
      return plainDecimal(decimal);
    } else if (!isFloatingPoint(value)) {
      return value;
    }
    double real = ((Number) value).doubleValue();
    if (Double.isNaN(real)) {
      throw new InvalidValueException(
          InvalidValueException.OUT_OF_RANGE,
          "a parameter is NaN, which SQLite would turn into NULL");
    }
    return real;
  }

  /**
   * Prefers a REAL even for a whole decimal such as 2.0, so that {@code 1 / ?} is no integer
   * division. A decimal that no SQLite number can hold becomes a text with all its digits.
   */
  private static Object plainDecimal(BigDecimal decimal) {
    BigDecimal stripped = decimal.stripTrailingZeros();
    int integerDigits = Decimals.integerDigits(stripped);
    if (integerDigits > Decimals.DIGITS_MAX && Decimals.isLong(stripped)) {
      return stripped.longValue();
    } else if (stripped.precision() > Decimals.DIGITS_MAX
        || Math.abs(integerDigits) > Decimals.EXPONENT_MAX) {
      return decimal.toString();
    }
    return Decimals.nearestReal(decimal);
  }

  private static InvalidValueException mismatch(
      ParameterCoercion target, String value, String advice) {
    String column = target.column() == null ? "" : "column " + target.column() + " of ";
    return new InvalidValueException(
        SqlState.DATATYPE_MISMATCH.code(),
        "parameter %s is %s, which does not fit %stype %s; %s"
            .formatted(target.number(), value, column, target.type().name(), advice));
  }
}
