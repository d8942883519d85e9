package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.runtime.compute.StandardFunctions;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.sql.SQLException;

/**
 * Implements the SQL function {@code lockstep_math(name, x[, y])}, which evaluates the named math
 * function. It raises an error if SQLite's own function would return NULL or infinity, as for
 * {@code lockstep_math('ln', 0)}.
 */
final class CheckedMath {
  private CheckedMath() {}

  static void register(StandardFunctions.Registry scalars) throws SQLException {
    for (int count = 2; count <= 3; count++) {
      scalars.add("lockstep_math", count, StandardFunctions.nullOnNull(CheckedMath::evaluate));
    }
  }

  private static Object evaluate(Object[] arguments) throws InvalidValueException {
    int count = arguments.length - 1;
    double x = (Double) Coercion.cast(arguments[1], ColumnType.REAL);
    double y = (Double) Coercion.cast(arguments[count], ColumnType.REAL);
    if (arguments[0].equals("sqrt") && count == 1) {
      return finite("sqrt", StrictMath.sqrt(x));
    }
    for (MathFunction function : MathFunction.values()) {
      if (arguments[0].equals(function.sqlName()) && function.argumentCount() == count) {
        return finite(function.sqlName(), function.apply(x, y));
      }
    }
    throw new InvalidValueException(
        SqlState.INVALID_PARAMETER_VALUE.code(), "the first argument must name a function");
  }

  private static double finite(String function, double result) throws InvalidValueException {
    if (!Double.isFinite(result)) {
      throw StandardFunctions.outsideDomain(function);
    }
    return result;
  }
}
