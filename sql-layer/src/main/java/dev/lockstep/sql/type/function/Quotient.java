package dev.lockstep.sql.type.function;

import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.lower.value.Calculation;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.RowRules;
import dev.lockstep.sql.lower.value.ShortQuotient;

/**
 * The sides of a division of decimals, for the rule that rounds it with integers.
 *
 * <p>PostgreSQL rounds twice: first to at least 17 digits, and then to the wanted places. With a
 * dividend of at most 15 digits, the first rounding cannot reach a tie, so one division is enough.
 */
record Quotient(Calculation dividend, Calculation divisor) implements ShortQuotient.Division {
  /** Both sides get this many further zeros, so that a dividend of over 15 digits overflows. */
  private static final int GUARD_DIGITS = 4;

  private static final int SCALE_MAX = 6;

  /**
   * A rounded quotient with a units form that is a REAL wherever it is not certain. So only SQL
   * that falls back to the formula may use it.
   */
  record Rounded(Calculation calculation) implements Operand.OtherForms {}

  /** Returns the call of {@code round}, whose calculation is otherwise {@code usual}. */
  Operand round(Call call, Calculation usual) {
    int scale = usual.type().scale();
    if (scale < 0
        || Math.max(scale, Math.max(dividend.type().scale(), divisor.type().scale())) > SCALE_MAX
        || dividend.units() == null
        || divisor.units() == null
        || !usual.repeatable()
        || call.node().contains(part -> part.meaning().isAggregate())
        || RowRules.readsComputed(call.node())
        || !RowRules.apply(
            call.context(), RewriteRule.INTEGER_ARITHMETIC, call.node(), "lockstep_number")) {
      return Arithmetic.write(call, usual);
    }
    Calculation fast =
        new Calculation(usual.type(), usual.formula(), usual.arguments(), units(scale), true, true);
    return Arithmetic.write(call, fast).with(usual).with(new Rounded(fast));
  }

  /** Adds half of the divisor before it divides. A divisor of 0 becomes a REAL. */
  private String units(int scale) {
    int common = Math.max(dividend.type().scale() - scale, divisor.type().scale());
    String below = divisor.unitsAt(common + GUARD_DIGITS);
    String nonZero = divisor.isNonZeroConstant() ? below : "ifnull(nullif(" + below + ", 0), 1.0)";
    String above = dividend.unitsAt(common + scale + GUARD_DIGITS);
    // Unlike abs(), the product does not fail for the least integer.
    String half = "sign(%1$s) * sign(%2$s) * %2$s / 2".formatted(dividend.units(), below);
    return "((" + above + " + " + half + ") / " + nonZero + ")";
  }
}
