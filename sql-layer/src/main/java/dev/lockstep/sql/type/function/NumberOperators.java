package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.ParameterType.ANY;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.RuntimeCheck;
import dev.lockstep.sql.runtime.compute.ValueRange;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.type.Casts.Fit;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.TypeErrors;
import java.util.List;

/** The operators of numbers. */
final class NumberOperators {
  /**
   * A number, or a value that may hold one. It fits no better than {@link ParameterType#ANY}, so
   * that the overloads of other types win.
   */
  static final ParameterType NUMBER =
      new ParameterType(
          "number",
          SqlType.NUMERIC,
          value -> value.type().isNumber() || value.type().isUntyped() ? Fit.DYNAMIC : Fit.NONE);

  /** A value that SQLite converts to a floating-point number. */
  static final ParameterType FLOAT = ParameterType.REAL.unchecked();

  static final List<Overload> ALL =
      List.of(
          Overload.takes(NUMBER, NUMBER)
              .named("+", "-", "*", "/", "%")
              .returns(Arithmetic::typeOfOperator)
              .loweredBy(Arithmetic::operator),
          Overload.of("^", ANY, ANY).definedAs("power(?1, ?2)"),
          Overload.of("+", ANY)
              .returns(call -> call.type(0))
              .loweredBy(call ->
                  call.argument(0).isLong()
                      ? call.argument(0)
                      : call.keep().withType(call.argument(0).type())),
          Overload.of("-", NUMBER).returns(Arithmetic::typeOfSign).loweredBy(Arithmetic::negate),
          Overload.of("~", NUMBER)
              .returns(NumberOperators::typeOfBits)
              .loweredBy(NumberOperators::bitwise),
          Overload.takes(NUMBER, NUMBER)
              .named("&", "|", "<<", ">>")
              .returns(NumberOperators::typeOfBits)
              .loweredBy(NumberOperators::bitwise));

  private NumberOperators() {}

  private static SqlType typeOfBits(Application call) throws StatementException {
    for (Bound operand : call.operands()) {
      new Operand(operand, "", operand.type()).refuseRandomAsInteger();
      boolean isWhole = operand.type().isNumber() && operand.type().scale() == 0;
      if (!isWhole && !operand.is(Kind.DYNAMIC) && !operand.is(Kind.NULL)) {
        throw TypeErrors.noFunction(call.name(), operand);
      }
    }
    int bits = bitsOf(call.type(0));
    return SqlType.integer(
        isShift(call.name()) ? bits : Math.max(bits, bitsOf(call.type(call.size() - 1))),
        SqlType.LONG_MAGNITUDE);
  }

  /** Refuses a shift that would wrap around in PostgreSQL. */
  private static Operand bitwise(Call call) throws StatementException {
    if (!isShift(call.name())) {
      return call.keep();
    }
    int bits = call.type().size();
    Operand distance =
        RuntimeCheck.within(
            call.argument(1), bits == Long.SIZE ? ValueRange.SHIFT_64 : ValueRange.SHIFT_32);
    Operand shifted = call.keep(List.of(call.argument(0), distance));
    return bits == Long.SIZE || call.name().equals(">>")
        ? shifted.marked()
        : RuntimeCheck.within(
            shifted, bits == Short.SIZE ? ValueRange.SHIFTED_16 : ValueRange.SHIFTED_32);
  }

  private static boolean isShift(String operator) {
    return operator.equals("<<") || operator.equals(">>");
  }

  private static int bitsOf(SqlType type) {
    return type.isInteger() ? type.size() : Long.SIZE;
  }
}
