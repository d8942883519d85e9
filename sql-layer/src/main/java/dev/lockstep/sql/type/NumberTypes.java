package dev.lockstep.sql.type;

import dev.lockstep.sql.runtime.value.Decimals;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.SqlType.Trait;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The types of numeric literals and of arithmetic. */
public final class NumberTypes {
  public static final int SCALE_MAX = 300;

  private static final Pattern DECIMAL =
      Pattern.compile("-?(?=\\.?\\d)\\d{0,1000}+\\.?\\d{0,1000}+(?:[eE][+-]?\\d{1,2})?");

  private static final Pattern LARGE_EXPONENT =
      Pattern.compile("-?((?=\\.?\\d)\\d{0,1000}+\\.?\\d{0,1000}+)[eE]([+-]?\\d{3})");

  /** The most characters that the digits of a floating-point number need, with their point. */
  private static final int REAL_CHARACTERS_MAX = 18;

  private NumberTypes() {}

  /**
   * Parses a numeric literal to a Long or BigDecimal. Returns null for hexadecimal and extreme
   * numbers, which are left to SQLite.
   */
  public static @Nullable Number parse(String written) {
    String digits = written.replace("_", "");
    if (!DECIMAL.matcher(digits).matches() && !exceedsReal(digits)) {
      return null;
    }
    BigDecimal number = new BigDecimal(digits);
    if (digits.chars().noneMatch(c -> c == '.' || c > '9')
        && number.toBigInteger().bitLength() < Long.SIZE) {
      return number.longValue();
    }
    return number.setScale(Math.max(0, number.scale()));
  }

  /**
   * Whether a literal has an exponent of three digits, and no floating-point number can hold it.
   * The exponent 999 is SQLite's way to write infinity.
   */
  private static boolean exceedsReal(String literal) {
    Matcher parts = LARGE_EXPONENT.matcher(literal);
    if (!parts.matches()) {
      return false;
    }
    double real = Double.parseDouble(literal);
    return parts.group(1).length() > REAL_CHARACTERS_MAX
        || (real == 0 && new BigDecimal(parts.group(1)).signum() != 0)
        || (Double.isInfinite(real) && Integer.parseInt(parts.group(2)) != 999);
  }

  public static SqlType ofLiteral(String written) {
    Number number = parse(written);
    if (number == null) {
      return SqlNames.lower(written).contains("x") ? SqlType.BIGINT : SqlType.REAL;
    }
    // SQLite rounds a longer literal, so its scale is not fixed. Exact arithmetic reads its text.
    return number instanceof BigDecimal decimal
            && (decimal.precision() > Decimals.DIGITS_MAX || decimal.scale() > SCALE_MAX)
        ? SqlType.NUMERIC
        : of(number);
  }

  /** Returns the narrowest type of a Long or a BigDecimal. */
  public static SqlType of(Number number) {
    if (number instanceof BigDecimal decimal) {
      return SqlType.decimal(decimal.scale(), decimal.abs());
    }
    return SqlType.integer(
        number.longValue() == number.intValue() ? Integer.SIZE : Long.SIZE,
        BigDecimal.valueOf(number.longValue()).abs());
  }

  /** Returns the type of a value in exact arithmetic, which reads all digits of a literal. */
  public static SqlType ofTerm(Typed value) {
    if (value.literal() instanceof Number number) {
      return of(number);
    }
    return value.type().isNumber() ? value.type() : SqlType.DYNAMIC;
  }

  /** Returns the type of a number that is rounded or truncated to so many decimal places. */
  public static SqlType rounded(SqlType type, long digits) {
    return digits < 0 || digits > SCALE_MAX
        ? SqlType.NUMERIC
        : SqlType.decimal((int) digits, type.magnitude().setScale((int) digits, RoundingMode.UP));
  }

  /** Returns the type of {@code + - * / %} on numbers and dynamic values. */
  public static SqlType arithmetic(String operator, SqlType left, SqlType right) {
    if (left.is(Kind.REAL) || right.is(Kind.REAL)) {
      return SqlType.REAL;
    }
    BigDecimal magnitude =
        switch (operator) {
          case "*" -> left.magnitude().multiply(right.magnitude());
          case "+", "-" -> left.magnitude().add(right.magnitude());
          default -> left.magnitude().max(right.magnitude());
        };
    if (left.isInteger() && right.isInteger()) {
      return SqlType.integer(Math.max(left.size(), right.size()), magnitude);
    } else if (!left.is(Kind.DECIMAL) && !right.is(Kind.DECIMAL)) {
      return SqlType.DYNAMIC;
    }
    int scale =
        operator.equals("*") ? left.scale() + right.scale() : Math.max(left.scale(), right.scale());
    return operator.equals("/") || left.scale() < 0 || right.scale() < 0 || scale > SCALE_MAX
        ? SqlType.NUMERIC
        : SqlType.decimal(scale, magnitude)
            .with(Trait.MIXED_SCALE, left.hasMixedScale() || right.hasMixedScale());
  }
}
