package dev.lockstep.sql.type.function;

import dev.lockstep.sql.lower.value.Calculation;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Trait;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;

/**
 * Adds decimals of any length with SQLite's {@code sum}, which is fast but has only 64 bits. Each
 * term is cut into limbs of ten digits, and each limb has its own sum. This serves during an
 * upgrade, when some replicas lack the aggregate that {@link WideSums} needs.
 */
final class Limbs {
  private static final int DIGITS = 10;
  private static final long BASE = 10_000_000_000L;

  /** The last limb takes all further digits, so a total can have at least 26 before the point. */
  private static final int WHOLE_DIGITS_MAX = 18;

  private Limbs() {}

  /** Whether the units of a term fit one limb. */
  static boolean fitsOne(Calculation term) {
    return term.units() != null && !term.mayOverflow() && term.type().precision() <= DIGITS;
  }

  /** Returns the exact sum that a call asks for. It evaluates the term several times. */
  static Calculation sum(Call call, Calculation term) throws StatementException {
    SqlType type = term.type();
    if (type.scale() >= 0) {
      int digits = Math.min(type.precision(), type.scale() + WHOLE_DIGITS_MAX);
      return sum(call, term, type.scale(), (digits + DIGITS - 1) / DIGITS);
    }
    // Most terms have no further places than the limbs take.
    Calculation rest = term.asDecimal().apply("%", power(-DIGITS));
    Operand rests =
        call.renamed("lockstep_sum", List.of(Operand.of(rest.unrounded("digits"), type)));
    Calculation total = sum(call, term, DIGITS, 2).apply("+", Calculation.ofDigits(rests.sql()));
    return Calculation.of(new Operand(call.node(), total.unrounded("digits"), SqlType.NUMERIC));
  }

  private static Calculation sum(Call call, Calculation term, int scale, int count)
      throws StatementException {
    SqlType type =
        SqlType.decimal(scale, SqlType.UNBOUNDED)
            .with(Trait.MIXED_SCALE, term.type().hasMixedScale());
    Calculation total = null;
    for (int i = 0; i < count; i++) {
      Operand limbs =
          call.keep(List.of(Operand.of(limb(term, scale, i, i == count - 1), SqlType.BIGINT)));
      Calculation part =
          Calculation.of(limbs.withType(SqlType.BIGINT))
              .then(power(i * DIGITS - scale), "*", type, null);
      total = total == null ? part : total.then(part, "+", type, null);
    }
    return Objects.requireNonNull(total);
  }

  /** SQLite computes the limb, unless the term's units overflow. */
  private static String limb(Calculation term, int scale, int index, boolean isLast) {
    Calculation whole =
        term.asDecimal().apply("*", power(scale - index * DIGITS)).toScale("trunc", 0);
    String slow = (isLast ? whole : whole.apply("%", Calculation.constant(BASE))).call();
    String units = term.units();
    if (units == null) {
      return slow;
    }
    String fast =
        switch (index) {
          case 0 -> isLast ? units : units + " % " + BASE;
          case 1 -> units + " / " + BASE;
          default -> "0";
        };
    return term.mayOverflow()
        ? "CASE WHEN typeof(%s) = 'real' THEN %s ELSE %s END".formatted(units, slow, fast)
        : fast;
  }

  private static Calculation power(int exponent) {
    return Calculation.constant(BigDecimal.ONE.movePointRight(exponent));
  }
}
