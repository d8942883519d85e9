package dev.lockstep.sql.runtime.compute;

import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.FloatForms;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import java.util.List;

/** The functions behind {@code Coercion.call} and {@link FloatForms}. */
public final class ConversionFamily {
  public static final FunctionFamily FUNCTIONS =
      new FunctionFamily()
          .since(4)
          .scalar("lockstep_convert", 4, ConversionFamily::convert)
          .since(FirstFormat.FLOAT_FORMS)
          .strict(
              "lockstep_real_literal",
              1,
              a -> a[0] instanceof Double real ? FloatForms.unwidened(real) : a[0])
          .strict(
              "lockstep_real_low",
              1,
              a -> a[0] instanceof Double real ? FloatForms.low(real) : a[0])
          .strict(
              "lockstep_real_high",
              1,
              a -> a[0] instanceof Double real ? FloatForms.high(real) : a[0]);

  private ConversionFamily() {}

  private static Object convert(Object[] arguments) throws InvalidValueException {
    for (Use use : List.of(Use.ASSIGN, Use.CAST, Use.COMPARE)) {
      if (use.name().equals(arguments[2]) && arguments[1] instanceof String type) {
        return use.convert(
            arguments[0],
            ColumnType.of(type),
            arguments[3] instanceof String column ? column : null);
      }
    }
    throw new InvalidValueException(
        SqlState.INVALID_PARAMETER_VALUE.code(), "the arguments must name a type and a use");
  }
}
