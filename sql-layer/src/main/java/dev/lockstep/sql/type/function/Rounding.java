package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.NumberOperators.NUMBER;
import static dev.lockstep.sql.type.function.Overload.takes;
import static dev.lockstep.sql.type.function.ParameterType.ANY;

import dev.lockstep.sql.lower.value.Calculation;
import dev.lockstep.sql.lower.value.LongDecimals;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ParameterCheck.Rule;
import dev.lockstep.sql.type.NumberTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.Typed;
import java.math.RoundingMode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The overloads that round a number. */
final class Rounding {
  private Rounding() {}

  /** Returns {@code floor} or {@code ceil}. As in PostgreSQL, an integer gives a REAL. */
  static Overload toWhole(String step) {
    return takes(NUMBER).returns(Rounding::typeOfWhole).loweredBy(call -> whole(call, step));
  }

  private static Operand whole(Call call, String step) throws StatementException {
    Operand operand = call.argument(0);
    Calculation value = operand.calculation();
    if (value == null) {
      return call.keep();
    }
    Calculation whole = value.then(step, call.node().type(), null);
    if (value.units() == null) {
      return Arithmetic.write(call, whole);
    }
    return operand.isLong()
        ? Arithmetic.write(call, value.toWhole(step, call.node().type()))
        : call.keep();
  }

  private static SqlType typeOfWhole(Application call) {
    SqlType type = call.type(0);
    return type.is(Kind.DECIMAL) || (type.is(Kind.DYNAMIC) && !call.site().isTable())
        ? SqlType.decimal(0, type.magnitude().setScale(0, RoundingMode.UP))
        : SqlType.REAL;
  }

  /** Returns {@code round} or {@code trunc}. */
  static Overload toScale(String step) {
    return takes(NUMBER, ANY.describedAs(SqlType.INTEGER))
        .optional(1)
        .returns(call -> typeAtScale(call, step))
        .loweredBy(call -> atScale(call, step));
  }

  private static SqlType typeAtScale(Application call, String step) {
    SqlType type = call.type(0);
    boolean toWhole = call.size() == 1;
    boolean isInexact = type.is(Kind.REAL) || Arithmetic.staysDynamic(type, call.site());
    if (toWhole ? isInexact || type.isInteger() : isInexact && step.equals("round")) {
      return SqlType.REAL;
    }
    Long digits = digitsOf(call.arguments());
    return digits == null
        ? SqlType.NUMERIC
        : NumberTypes.rounded(NumberTypes.ofTerm(call.argument(0)), digits);
  }

  private static Operand atScale(Call call, String step) throws StatementException {
    Operand operand = call.argument(0);
    Calculation value = Calculation.of(operand);
    if (step.equals("round") && call.size() == 1) {
      // PostgreSQL rounds a floating-point half to the even neighbour.
      call.context().parameters().restrict(operand, Rule.NO_FLOATING_POINT);
      if (operand.is(Kind.REAL)) {
        return Arithmetic.write(call, value.then("nearest", SqlType.REAL, null));
      }
    }
    if (call.type().is(Kind.REAL)) {
      return call.renamed(step, call.arguments());
    }
    Long digits = digitsOf(call.arguments());
    if (digits == null) {
      return Arithmetic.write(
          call, value.then(Calculation.of(call.argument(1)), step, SqlType.NUMERIC, null));
    }
    Calculation rounded = value.toScale(step, digits);
    if (step.equals("round") && operand.otherForms() instanceof Quotient quotient) {
      return quotient.round(call, rounded);
    }
    return digits > 0 && operand.otherForms() instanceof LongDecimals.PlainSum sum
        ? Arithmetic.write(call, sum.calculation().toScale(step, digits)).with(rounded)
        : Arithmetic.write(call, rounded);
  }

  /** Returns the number of decimal places, or null if it is no literal. */
  private static @Nullable Long digitsOf(List<? extends Typed> arguments) {
    if (arguments.size() == 1) {
      return 0L;
    }
    return arguments.get(1).literal() instanceof Long digits ? digits : null;
  }
}
