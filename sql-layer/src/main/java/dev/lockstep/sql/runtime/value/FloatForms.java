package dev.lockstep.sql.runtime.value;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/**
 * The two doubles that stand for a float in a REAL column: the widened float, such as
 * 4.199999809265137, and the value of its literal, 4.2.
 */
public final class FloatForms {
  /** The type of a parameter whose bound {@link Float} becomes the value of its literal. */
  public static final ColumnType AS_LITERAL =
      new ColumnType(ColumnType.Kind.REAL, Float.SIZE, ColumnType.UNLIMITED);

  private FloatForms() {}

  /** Returns the value of the shortest literal. {@link Float#toString} differs between JDKs. */
  public static double literal(float value) {
    if (value == 0 || !Float.isFinite(value)) {
      return value;
    }
    for (int digits = 1; ; digits++) {
      BigDecimal decimal = new BigDecimal(value, new MathContext(digits, RoundingMode.HALF_EVEN));
      double literal = Decimals.nearestReal(decimal);
      if ((float) literal == value) {
        return literal;
      }
    }
  }

  /** Returns the lower form of a float, and a number that is no form of a float as it is. */
  public static double low(double number) {
    return Math.min(number, other(number));
  }

  /** Like {@link #low}, for the higher form. */
  public static double high(double number) {
    return Math.max(number, other(number));
  }

  /** Returns the literal of a widened float, and any other number as it is. */
  public static double unwidened(double number) {
    return number == (float) number ? literal((float) number) : number;
  }

  private static double other(double number) {
    float nearest = (float) number;
    double literal = literal(nearest);
    return number == nearest ? literal : number == literal ? nearest : number;
  }
}
