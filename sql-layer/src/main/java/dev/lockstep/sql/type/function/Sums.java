package dev.lockstep.sql.type.function;

import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.lower.value.Calculation;
import dev.lockstep.sql.lower.value.LongDecimals;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.RuntimeCheck;
import dev.lockstep.sql.runtime.compute.ValueRange;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Types and lowers {@code sum} and {@code avg}. Decimals are added exactly. */
final class Sums {
  /** The most places of a {@link LongDecimals.PlainSum}, which then reaches 9 × 10^14. */
  private static final int SMALL_SCALE_MAX = 4;

  private Sums() {}

  /** As in PostgreSQL, the sum of BIGINTs is a decimal, and that of smaller integers a BIGINT. */
  static SqlType typeOfSum(Application call) throws StatementException {
    Arithmetic.refuseBooleans(call);
    SqlType term = call.type(0);
    SqlType sum =
        switch (term.kind()) {
          case REAL -> SqlType.REAL;
          case DECIMAL -> term.withMagnitude(SqlType.UNBOUNDED);
          case INTEGER ->
              term.size() == Long.SIZE
                  ? SqlType.decimal(
                      0,
                      LongDecimals.areKeptAt(call.site())
                          ? SqlType.UNBOUNDED
                          : SqlType.LONG_MAGNITUDE)
                  : SqlType.BIGINT.withMagnitude(term.magnitude().max(SqlType.LONG_MAGNITUDE));
          default -> SqlType.DYNAMIC;
        };
    return sum.dependingOn(call.arguments());
  }

  static Operand sum(Call call) throws StatementException {
    Operand term = call.argument(0);
    Operand plain = plainSum(call);
    Calculation total = exactTotal(call);
    if (total == null) {
      return plain;
    }
    Calculation inUnits = plain.calculation();
    if (term.type().scale() < 0 || term.is(Kind.INTEGER)) {
      return (term.isLong() ? Arithmetic.write(call, total) : plain).with(total);
    } else if (inUnits == null || term.type().scale() > SMALL_SCALE_MAX || hasWideTerms(call)) {
      return Arithmetic.write(call, total);
    }
    return plain.with(new LongDecimals.PlainSum(inUnits)).with(total);
  }

  /** Returns null if the plain sum will do. */
  private static @Nullable Calculation exactTotal(Call call) throws StatementException {
    Operand term = call.argument(0);
    boolean isExact =
        call.type().is(Kind.DECIMAL)
            && LongDecimals.areKeptAt(call.site(), call.node())
            && (term.isLong() || !term.isQuotient())
            && !WideSums.fitOneSum(Calculation.of(term));
    return isExact ? new WideSums(call).total() : null;
  }

  /** Whether the units of a term are no help for some of the values that a column may hold. */
  private static boolean hasWideTerms(Call call) {
    return call.node()
        .operand(0)
        .contains(part ->
            part.type().isWide()
                && !part.is(Form.ARITHMETIC)
                && !part.is(Form.SEARCHED_CASE)
                && !part.is(Form.SIMPLE_CASE));
  }

  private static Operand plainSum(Call call) throws StatementException {
    Operand term = call.argument(0);
    if (term.is(Kind.REAL)) {
      return RuntimeCheck.within(call.keep(), ValueRange.FINITE);
    } else if (term.is(Kind.INTEGER) && call.type().isInteger()) {
      // SQLite's sum() fails on overflow.
      return call.keep().withType(typeOfSum(call.application()));
    } else if (term.is(Kind.INTEGER) && !term.type().mayOverflow()) {
      return call.keep().withType(SqlType.decimal(0, SqlType.LONG_MAGNITUDE));
    }
    Operand units = overUnits(call);
    if (units == null) {
      return call.renamed("lockstep_sum", List.of(term.withAllDigits())).marked();
    }
    // The form that repeats the sum needs no Java, so other programs can evaluate it too.
    boolean repeatable =
        units.isRepeatable()
            && (call.site().isPortable() || call.context().applies(RewriteRule.INTEGER_ARITHMETIC));
    return Arithmetic.write(call, Calculation.ofUnits(units.sql(), term.type(), repeatable));
  }

  static SqlType typeOfAverage(Application call) throws StatementException {
    Arithmetic.refuseBooleans(call);
    return call.type(0).is(Kind.REAL)
        ? SqlType.REAL
        : SqlType.NUMERIC.dependingOn(call.arguments());
  }

  static Operand average(Call call) throws StatementException {
    Operand term = call.argument(0);
    if (term.is(Kind.REAL)) {
      return RuntimeCheck.within(call.keep(), ValueRange.FINITE);
    } else if (isAverageExact(call)) {
      WideSums terms = new WideSums(call);
      return Arithmetic.write(call, terms.total().apply("/", terms.count()));
    } else if (term.is(Kind.INTEGER)) {
      return call.keep();
    }
    Operand units = hasWideTerms(call) ? null : overUnits(call);
    if (units == null) {
      return call.renamed("lockstep_avg", List.of(term.withAllDigits()));
    }
    Calculation unit = Calculation.constant(BigDecimal.ONE.movePointLeft(term.type().scale()));
    return Arithmetic.write(call, Calculation.of(units).apply("*", unit));
  }

  /** Whether an average is the quotient of the exact sum and the count. */
  private static boolean isAverageExact(Call call) throws StatementException {
    Operand term = call.argument(0);
    return (term.is(Kind.INTEGER) || term.is(Kind.DECIMAL))
        && LongDecimals.areKeptAt(call.site(), call.node())
        && !call.keep().isVolatile();
  }

  /** Returns the aggregate of its argument's units, such as cents, or null if there are none. */
  private static @Nullable Operand overUnits(Call call) throws StatementException {
    Operand term = call.argument(0);
    String units = term.type().scale() < 0 ? null : Calculation.of(term).units();
    return units == null
        ? null
        : call.keep(List.of(term.with(units, SqlType.BIGINT))).withType(SqlType.NUMERIC);
  }
}
