package dev.lockstep.sql.lower;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.lower.OperandType.Kind;
import dev.lockstep.sql.lower.RewriteContext.Destination;
import dev.lockstep.sql.runtime.compute.ValueRange;
import dev.lockstep.sql.runtime.value.Decimals;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.text.SqlNames;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;

/** Rewrites the operators, functions and aggregates of numbers. */
final class NumberRules {
  private final RewriteContext context;
  private final FloatRules floats = new FloatRules();

  NumberRules(RewriteContext context) {
    this.context = context;
  }

  Operand literal(Expression node) {
    if (Operand.parseNumber(node.name()) instanceof Number number) {
      // SQLite rounds a literal of more than 15 digits, so give such a literal the type NUMERIC,
      // which has no fixed number of decimal places. Lockstep's exact arithmetic still gets all
      // digits, because it parses the literal's text itself.
      boolean rounded =
          number instanceof BigDecimal decimal && decimal.precision() > Decimals.DIGITS_MAX;
      return context.keep(
          node, rounded ? OperandType.NUMERIC : Calculation.constant(number).type());
    }
    boolean hexadecimal = SqlNames.lower(node.name()).contains("x");
    return context.keep(node, hexadecimal ? OperandType.BIGINT : OperandType.REAL);
  }

  Operand arithmetic(Expression node, String operator, Operand left, Operand right)
      throws StatementException {
    if (!mayBeNumber(left) || !mayBeNumber(right)) {
      throw TypeErrors.noOperator(left, operator, right);
    } else if (left.is(Kind.NULL) || right.is(Kind.NULL)) {
      return context.keep(node, OperandType.NULL);
    }
    if (operator.equals("%")) {
      TypeErrors.refuseRandomAsInteger(left);
    }
    Calculation second = Calculation.of(right);
    Calculation result = Calculation.of(left).apply(operator, second);
    OperandType type = result.type();
    if (operator.equals("/") && type.is(Kind.ANY) && (hidesType(left) || hidesType(right))) {
      context.requireIntegerAlternatives(node);
    }
    boolean divides = operator.equals("/") || operator.equals("%");
    boolean cannotFail = !divides || second.isNonZeroConstant() || isNullIfZero(right);
    if (cannotFail && node.form() == Expression.Form.ARITHMETIC) {
      if (type.is(Kind.INTEGER) || staysDynamic(type)) {
        return context.keep(node, type);
      } else if (type.is(Kind.REAL) && !operator.equals("%")) {
        return floats.arithmetic(node, left, right);
      }
    }
    return write(node, result);
  }

  /**
   * Returns whether an arithmetic expression must be left unchanged for SQLite to evaluate. That is
   * the case if its result type is unknown and it is part of a table definition, such as a CHECK
   * constraint. A table definition cannot call Lockstep's arithmetic functions. It also has no bind
   * parameters, for which those functions would be needed.
   */
  private boolean staysDynamic(OperandType type) {
    return type.is(Kind.ANY) && context.destination == Destination.TABLE;
  }

  /**
   * Returns whether the operand is an expression whose type is unknown until run time. A bare
   * parameter or string literal does not count, because it adapts to its context. An example is
   * {@code coalesce(qty, ?)} with a decimal parameter: it is always a decimal in PostgreSQL, but
   * may yield an integer in SQLite.
   */
  private static boolean hidesType(Operand operand) {
    return operand.is(Kind.ANY) && !operand.adapts();
  }

  private static boolean isNullIfZero(Operand divisor) {
    Expression node = divisor.node().ungrouped();
    return node.isCallOf("nullif")
        && node.operands().size() == 2
        && node.operand(1).form() == Expression.Form.NUMBER
        && node.operand(1).name().equals("0");
  }

  /**
   * Rewrites unary minus or {@code abs}.
   *
   * @param step {@code negate} or {@code abs}
   */
  Operand changeSign(Expression node, String step, Operand operand) throws StatementException {
    requireNumber(node, operand);
    OperandType type = operand.type();
    boolean negates = step.equals("negate");
    if (operand.calculation() == null && type.isInteger()) {
      BigDecimal magnitude = type.magnitude().add(negates ? BigDecimal.ONE : BigDecimal.ZERO);
      return context.keep(node, OperandType.integer(type.size(), magnitude));
    } else if (operand.calculation() == null && (type.isNumber() || staysDynamic(type))) {
      return context.keep(node, type);
    }
    Calculation value = Calculation.of(operand);
    String units = value.units() == null ? null : (negates ? "(- " : "abs(") + value.units() + ")";
    return write(node, value.then(step, value.type(), units));
  }

  /**
   * Rewrites {@code floor} or {@code ceil}. As in PostgreSQL, an integer argument gives a
   * floating-point result.
   */
  Operand toWhole(Expression node, String step, Operand operand) throws StatementException {
    requireNumber(node, operand);
    OperandType type =
        operand.is(Kind.DECIMAL) || (operand.is(Kind.ANY) && !staysDynamic(operand.type()))
            ? OperandType.decimal(0, operand.type().magnitude().setScale(0, RoundingMode.UP))
            : OperandType.REAL;
    Calculation value = operand.calculation();
    return value == null || value.units() != null
        ? context.keep(node, type)
        : write(node, value.then(step, type, null));
  }

  /** Rewrites {@code round} or {@code trunc} with one or two arguments. */
  Operand toScale(Expression node, String step, List<Operand> arguments) throws StatementException {
    Operand operand = arguments.get(0);
    requireNumber(node, operand);
    Calculation value = Calculation.of(operand);
    boolean rounds = step.equals("round");
    boolean toWhole = arguments.size() == 1;
    if (operand.is(Kind.REAL) && rounds && toWhole) {
      return write(node, value.then("nearest", OperandType.REAL, null));
    } else if ((operand.type().isInteger() && toWhole)
        || ((operand.is(Kind.REAL) || staysDynamic(operand.type())) && (rounds || toWhole))) {
      return new Operand(node, context.renamed(node, step), OperandType.REAL);
    } else if (toWhole) {
      return write(node, value.toScale(step, 0));
    } else if (arguments.get(1).literal() instanceof Long digits) {
      return write(node, value.toScale(step, digits));
    }
    return write(
        node, value.then(Calculation.of(arguments.get(1)), step, OperandType.NUMERIC, null));
  }

  /** Rewrites a power, root or logarithm. Decimal arguments give a decimal result of 15 digits. */
  Operand transcendental(Expression node, List<Operand> arguments) throws StatementException {
    for (Operand argument : arguments) {
      requireNumber(node, argument);
    }
    boolean decimal =
        arguments.stream().anyMatch(argument -> argument.is(Kind.DECIMAL))
            && arguments.stream().noneMatch(argument -> argument.is(Kind.REAL));
    Operand call = DomainRules.finite(context.keep(node, OperandType.REAL), arguments);
    return decimal ? write(node, Calculation.of(call.with(call.sql(), OperandType.NUMERIC))) : call;
  }

  Operand sum(Expression node, Operand term) throws StatementException {
    OperandType type = term.type();
    if (type.is(Kind.REAL)) {
      return RuntimeCheck.within(context.keep(node, OperandType.REAL), ValueRange.FINITE);
    } else if (type.is(Kind.DURATION)) {
      return context.keep(node, OperandType.DURATION);
    } else if (type.isInteger()) {
      // SQLite's sum() already raises an error on overflow, so it can usually be kept. The result
      // type follows PostgreSQL: a decimal for BIGINT arguments, and BIGINT for smaller integers.
      OperandType sum =
          type.size() == Long.SIZE
              ? OperandType.decimal(0, OperandType.LONG_MAGNITUDE)
              : OperandType.BIGINT;
      if (!type.mayOverflow()) {
        return context.keep(node, sum);
      } else if (sum.isInteger()) {
        return context.keep(node, sum.withMagnitude(type.magnitude()));
      }
    }
    requireNumber(node, term);
    Operand units = overUnits(node, term);
    if (units == null) {
      keepAllDigits(term);
      OperandType sum =
          type.is(Kind.DECIMAL) ? type.withMagnitude(OperandType.UNBOUNDED) : OperandType.ANY;
      return new Operand(node, TypeMarker.around(context.renamed(node, "lockstep_sum"), sum), sum);
    }
    // The flag decides how write() handles overflow. If true, it may use plain SQL that repeats the
    // sum. Views and table definitions prefer that form, because other programs can evaluate it. If
    // false, it calls lockstep_number(), which gives shorter SQL and runs only once per group.
    boolean repeatable = context.isPortable() && units.isRepeatable();
    return write(node, Calculation.ofUnits(units.sql(), type, repeatable));
  }

  Operand average(Expression node, Operand term) throws StatementException {
    if (term.is(Kind.DURATION)) {
      Operand micros = context.keep(node, OperandType.REAL);
      return micros.marked(
          "CAST(lockstep_number('f nearest', " + micros.sql() + ") AS INTEGER)",
          OperandType.DURATION);
    } else if (term.is(Kind.REAL)) {
      return RuntimeCheck.within(context.keep(node, OperandType.REAL), ValueRange.FINITE);
    } else if (term.type().isInteger()) {
      return context.keep(node, OperandType.NUMERIC);
    }
    requireNumber(node, term);
    Operand units = overUnits(node, term);
    if (units == null) {
      keepAllDigits(term);
      return new Operand(node, context.renamed(node, "lockstep_avg"), OperandType.NUMERIC);
    }
    Calculation unit = Calculation.constant(BigDecimal.ONE.movePointLeft(term.type().scale()));
    return write(node, Calculation.of(units).apply("*", unit));
  }

  /**
   * Rewrites an aggregate to work on its argument as a scaled integer (such as cents). Returns null
   * if the argument has no such form.
   */
  private Operand overUnits(Expression aggregate, Operand term) {
    String units = Calculation.of(term).units();
    if (units == null) {
      return null;
    }
    context.put(term.with(units, OperandType.BIGINT));
    return context.keep(aggregate, OperandType.NUMERIC);
  }

  /**
   * If the aggregate's argument contains a division, as in {@code sum(a / b)}, rewrites the
   * argument to skip the usual rounding to 15 digits. Otherwise rounding errors would add up.
   */
  private void keepAllDigits(Operand term) {
    if (term.isQuotient()) {
      context.put(term.with(term.calculation().unrounded("digits"), term.type()));
    }
  }

  /**
   * Returns a CASE or {@code coalesce} as an operand. If one of its results is a quotient, an
   * enclosing operation receives all digits of the quotient instead of 15.
   */
  Operand choice(Expression node, List<Operand> results, OperandType type) {
    Operand rounded = context.keep(node, type);
    if (!type.is(Kind.DECIMAL) || results.stream().noneMatch(Operand::isQuotient)) {
      return rounded;
    }
    results.forEach(this::keepAllDigits);
    // Dividing by one marks the calculation as a quotient.
    Calculation exact =
        Calculation.of(context.keep(node, type)).apply("/", Calculation.constant(1L));
    return new Operand(node, rounded.sql(), type, exact, null, null);
  }

  /** Rewrites {@code & | ~ << >>}. Refuses a shift that would wrap around in PostgreSQL. */
  Operand bitwise(Expression node, List<Operand> operands) throws StatementException {
    for (Operand operand : operands) {
      TypeErrors.refuseRandomAsInteger(operand);
      boolean isWhole = operand.type().isNumber() && operand.type().scale() == 0;
      if (!isWhole && !operand.is(Kind.ANY) && !operand.is(Kind.NULL)) {
        throw TypeErrors.noFunction(node.name(), operand);
      }
    }
    int bits = bitsOf(operands.get(0));
    Operand last = operands.get(operands.size() - 1);
    if (!node.name().equals("<<") && !node.name().equals(">>")) {
      return context.keep(
          node, OperandType.integer(Math.max(bits, bitsOf(last)), OperandType.LONG_MAGNITUDE));
    }
    context.put(
        RuntimeCheck.within(last, bits == Long.SIZE ? ValueRange.SHIFT_64 : ValueRange.SHIFT_32));
    Operand shifted = context.keep(node, OperandType.integer(bits, OperandType.LONG_MAGNITUDE));
    return bits == Long.SIZE || node.name().equals(">>")
        ? shifted.marked(shifted.sql(), shifted.type())
        : RuntimeCheck.within(
            shifted, bits == Short.SIZE ? ValueRange.SHIFTED_16 : ValueRange.SHIFTED_32);
  }

  private static int bitsOf(Operand operand) {
    return operand.type().isInteger() ? operand.type().size() : Long.SIZE;
  }

  private Operand write(Expression node, Calculation calculation) {
    return calculation.write(node, context.isPortable());
  }

  private static void requireNumber(Expression node, Operand operand) throws StatementException {
    if (!mayBeNumber(operand)) {
      throw TypeErrors.noFunction(node.name(), operand);
    }
  }

  private static boolean mayBeNumber(Operand operand) {
    return operand.type().isNumber() || operand.type().isUntyped();
  }
}
