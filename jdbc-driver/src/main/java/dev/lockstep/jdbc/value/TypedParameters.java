package dev.lockstep.jdbc.value;

import dev.lockstep.protocol.BoundInstant;
import dev.lockstep.protocol.DoublePrecision;
import dev.lockstep.protocol.ParameterCodec;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;

/**
 * Converts parameters for the standard SQL mode. Unlike {@link Parameters}, it keeps the types of
 * booleans, decimals and floating-point numbers, because results depend on them: the decimal 1.50
 * becomes the text "1.50", and the double 1.50 becomes "1.5". An instant keeps its {@linkplain
 * PostgresMoments local time}.
 */
public final class TypedParameters {
  private TypedParameters() {}

  public static Object of(Object value, MomentFormat moments) throws SQLException {
    BoundInstant instant = PostgresMoments.of(value, moments);
    if (instant != null) {
      return instant;
    } else if (value instanceof Double real) {
      return new DoublePrecision(real);
    } else if (value instanceof BigInteger integer) {
      return of(new BigDecimal(integer), moments);
    } else if (ArrayLiteral.isArray(value)) {
      return ArrayLiteral.format(value, moments);
    }
    boolean typed =
        value instanceof Boolean
            || value instanceof Float
            || value instanceof DoublePrecision
            || (value instanceof BigDecimal decimal && ParameterCodec.canEncode(decimal));
    return typed ? value : Parameters.of(value, moments);
  }

  /**
   * Converts a value to the JDBC type that the application has asked for.
   *
   * @param scale digits after the point for a decimal, or negative
   */
  public static Object of(Object value, int jdbcType, int scale, MomentFormat moments)
      throws SQLException {
    BoundInstant instant = PostgresMoments.of(value, jdbcType, moments);
    if (instant != null) {
      return instant;
    } else if (ArrayLiteral.isArray(value)) {
      return ArrayLiteral.format(value, moments);
    }
    Object plain = Parameters.of(value, jdbcType, scale, moments);
    return switch (jdbcType) {
      case Types.DECIMAL, Types.NUMERIC ->
          Parameters.toDecimal(value, jdbcType, scale) instanceof BigDecimal decimal
              ? of(padded(decimal, scale), moments)
              : plain;
      case Types.BIT, Types.BOOLEAN -> plain instanceof Long flag ? (Object) (flag != 0) : plain;
      case Types.REAL, Types.FLOAT, Types.DOUBLE ->
          plain instanceof Double
              ? of(value instanceof Float && jdbcType == Types.REAL ? value : plain, moments)
              : plain;
      case Types.OTHER, Types.JAVA_OBJECT ->
          value instanceof Number || value instanceof Boolean ? of(value, moments) : plain;

      case Types.DATE -> value instanceof Instant ? of(Instants.asDay(value), moments) : plain;
      default -> plain;
    };
  }

  /** Adds trailing zeros up to the requested scale, unless the decimal or the scale is extreme. */
  private static BigDecimal padded(BigDecimal decimal, int scale) {
    return scale > Math.max(0, decimal.scale())
            && scale <= ParameterCodec.SCALE_MAX
            && ParameterCodec.canEncode(decimal)
        ? decimal.setScale(scale)
        : decimal;
  }
}
