package dev.lockstep.sql.type;

import java.math.BigDecimal;
import dev.lockstep.sql.runtime.value.Decimals;
import dev.lockstep.sql.type.SqlType.Kind;
import org.jspecify.annotations.Nullable;
import java.util.regex.Pattern;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.type.SqlType.Trait;
/** The types of numeric literals and of arithmetic. */
public final class NumberTypes {
  public static final int SCALE_MAX = 300;

  private static final Pattern DECIMAL =
      Pattern.compile("-?(?=\\.?\\d)\\d{0,100}+\\.?\\d{0,100}+(?:[eE][+-]?\\d{1,2})?");

  private NumberTypes() {}

  /**
   * Parses a numeric literal to a Long or BigDecimal. Returns null for hexadecimal and extreme
   * numbers, which are left to SQLite.
   */
  public static @Nullable Number parse(String written) {
    String digits = written.replace("_", "");
    if (!DECIMAL.matcher(digits).matches()) {
      return null;
    }
    BigDecimal number = new BigDecimal(digits);
    if (digits.chars().noneMatch(c -> c == '.' || c > '9')
        && number.toBigInteger().bitLength() < Long.SIZE) {
      return number.longValue();
    }
    return number.setScale(Math.max(0, number.scale()));
  }

  public static SqlType ofLiteral(String written) {
    Number number = parse(written);
    if (number == null) {
      return SqlNames.lower(written).contains("x") ? SqlType.BIGINT : SqlType.REAL;
    }
    // SQLite rounds a longer literal, so its scale is not fixed. Exact arithmetic reads its text.
    return number instanceof BigDecimal decimal && decimal.precision() > Decimals.DIGITS_MAX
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
