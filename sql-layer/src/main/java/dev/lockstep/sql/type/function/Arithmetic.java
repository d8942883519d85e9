package dev.lockstep.sql.type.function;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.lower.value.Calculation;
import dev.lockstep.sql.lower.value.LongDecimals;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.Parameters;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ParameterCheck.Rule;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.NumberTypes;
import dev.lockstep.sql.type.Site;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.TypeErrors;
import dev.lockstep.sql.type.Typed;
import java.math.BigDecimal;
import java.util.List;

/** Types and lowers {@code + - * / %}, the minus sign and {@code abs}. */
final class Arithmetic {
  private Arithmetic() {}

  static SqlType typeOfOperator(Application call) throws StatementException {
    refuseBooleans(call);
    return typeOf(call.name(), call).dependingOn(call.arguments());
  }

  static SqlType typeOf(String operator, Application call) {
    return call.has(value -> value.is(Kind.NULL))
        ? SqlType.NULL
        : NumberTypes.arithmetic(
            operator, NumberTypes.ofTerm(call.argument(0)), NumberTypes.ofTerm(call.argument(1)));
  }

  /** Refuses {@code paid + 1} and {@code sum(paid)}, as PostgreSQL does. */
  static void refuseBooleans(Application call) throws StatementException {
    for (Typed operand : call.arguments()) {
      if (operand.is(Kind.BOOLEAN)) {
        throw TypeErrors.mismatch(operand, "a number; cast it to INTEGER");
      }
    }
  }

  static Operand operator(Call call) throws StatementException {
    List<Operand> sides = call.arguments();
    if (sides.stream().anyMatch(side -> side.is(Kind.REAL))) {
      // An integer that overflows becomes a REAL, which a result of that type would hide.
      sides = sides.stream().map(call.conversions()::withoutOverflow).toList();
      convertParameters(call, sides);
    }
    return followingParameters(call, apply(call, call.name(), sides.get(0), sides.get(1)));
  }

  /** Refuses a bound text that is no number, of which SQLite would read the first digits. */
  private static void convertParameters(Call call, List<Operand> sides) {
    for (Operand side : sides) {
      if (side.is(Form.PARAMETER)) {
        call.context().parameters().convert(side, ColumnType.REAL, Use.CAST, null);
      }
    }
  }

  static Operand remainder(Call call) throws StatementException {
    return apply(call, "%", call.argument(0), call.argument(1));
  }

  private static Operand apply(Call call, String operator, Operand left, Operand right)
      throws StatementException {
    if (left.is(Kind.NULL) || right.is(Kind.NULL)) {
      return call.keep(List.of(left, right));
    } else if (operator.equals("%")) {
      left.refuseRandomAsInteger();
    }
    Calculation first = Calculation.of(left);
    Calculation second = Calculation.of(right);
    Calculation result = first.apply(operator, second);
    SqlType type = result.type();
    if (operator.equals("/") && type.is(Kind.DYNAMIC) && (hidesType(left) || hidesType(right))) {
      call.context().parameters().requireIntegerAlternatives(call.node());
    }
    boolean divides = operator.equals("/") || operator.equals("%");
    boolean cannotFail = !divides || second.isNonZeroConstant() || isNullIfZero(right);
    if (cannotFail && call.node().form() == Form.ARITHMETIC) {
      if (type.is(Kind.INTEGER) || staysDynamic(type, call.site())) {
        return call.keep(List.of(left, right)).withType(type);
      } else if (type.is(Kind.REAL) && !operator.equals("%")) {
        LongDecimals decimals = call.context().longDecimals();
        return Floats.arithmetic(
            call.node(), decimals.nearestReal(left), decimals.nearestReal(right));
      }
    }
    Operand value = write(call, result);
    return operator.equals("/") && type.is(Kind.DECIMAL)
        ? value.with(new Quotient(first, second))
        : value;
  }

  /**
   * Whether SQLite must compute with a value of unknown type. A table's definition cannot call
   * Lockstep's arithmetic, and has no parameters that would need it.
   */
  static boolean staysDynamic(SqlType type, Site site) {
    return type.is(Kind.DYNAMIC) && site.isTable();
  }

  /**
   * Whether the type is unknown although the operand does not adapt. With a decimal parameter,
   * {@code coalesce(qty, ?)} is always a decimal in PostgreSQL, but may be an integer in SQLite.
   */
  private static boolean hidesType(Operand operand) {
    return operand.is(Kind.DYNAMIC) && !operand.adapts();
  }

  private static boolean isNullIfZero(Operand divisor) {
    Bound node = divisor.bound().ungrouped();
    return node.isCallOf("nullif")
        && node.operand(1).form() == Form.NUMBER
        && node.operand(1).name().equals("0");
  }

  /** Returns the type of a minus sign or of {@code abs}. */
  static SqlType typeOfSign(Application call) {
    SqlType type = call.type(0);
    if (type.isInteger()) {
      boolean negates = call.syntax().form() == Form.SIGN;
      return SqlType.integer(
          type.size(), type.magnitude().add(negates ? BigDecimal.ONE : BigDecimal.ZERO));
    }
    return type.isNumber() || staysDynamic(type, call.site())
        ? type
        : SqlType.DYNAMIC.dependingOn(call.arguments());
  }

  static Operand negate(Call call) throws StatementException {
    return changeSign(call, "negate", "(- ");
  }

  static Operand absolute(Call call) throws StatementException {
    call.argument(0).refuseRandomAsInteger();
    return changeSign(call, "abs", "abs(");
  }

  private static Operand changeSign(Call call, String step, String opening)
      throws StatementException {
    Operand operand = call.argument(0);
    if (operand.calculation() == null
        && (operand.type().isNumber() || staysDynamic(operand.type(), call.site()))) {
      return call.keep().withType(typeOfSign(call.application()));
    }
    Calculation value = Calculation.of(operand);
    String units = value.units() == null ? null : opening + value.units() + ")";
    return followingParameters(call, write(call, value.then(step, value.type(), units)));
  }

  static Operand write(Call call, Calculation calculation) {
    return calculation.write(call.node(), call.site().isPortable());
  }

  /**
   * Lets {@code lockstep_number()} know whether an operand is a bound floating-point number. That
   * works for a bare parameter, and within one formula. Elsewhere such a number is refused.
   */
  private static Operand followingParameters(Call call, Operand result) throws StatementException {
    if (result.calculation() == null || result.is(Kind.REAL)) {
      return result;
    }
    Parameters parameters = call.context().parameters();
    for (Operand operand : call.arguments()) {
      boolean keepsType =
          operand.is(Form.PARAMETER)
              ? parameters.convert(operand, ColumnType.NUMERIC, Use.COMPUTE, null)
              : isOperator(operand.bound().ungrouped())
                  && Calculation.of(operand).equals(operand.calculation());
      if (!keepsType) {
        parameters.restrict(operand, Rule.NO_FLOATING_POINT);
      }
    }
    return result;
  }

  private static boolean isOperator(Bound node) {
    return node.form() == Form.ARITHMETIC || node.form() == Form.SIGN || node.isCallOf("abs");
  }
}
