package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.SqlType;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The rule for a quotient of decimals that ends after a few places, as most prices for one unit do.
 * It has at most 15 digits, so PostgreSQL does not round it, and integers give it exactly. Other
 * rows take the usual SQL.
 *
 * <p>A whole quotient becomes a REAL. So this form only suits a place that compares or adds it.
 *
 * @param test whether the division leaves no remainder; NULL for a divisor of 0
 * @param value the quotient if the test holds
 */
public record ShortQuotient(String test, String value) {
  /** The places that the quotient may have beyond those of the dividend. */
  private static final int PLACES_MAX = 4;

  /** The sides of a division. */
  public interface Division extends Operand.OtherForms {
    Calculation dividend();

    Calculation divisor();
  }

  /** Returns null if the rule does not apply to a value. */
  public static @Nullable ShortQuotient of(Operand quotient, Context context) {
    if (!quotient.isLong()
        || !(quotient.otherForms() instanceof Division division)
        || !quotient.is(Form.ARITHMETIC)
        || !division.dividend().apply("/", division.divisor()).equals(quotient.calculation())
        || !hasPlainUnits(division.dividend())
        || !hasPlainUnits(division.divisor())) {
      return null;
    }
    Calculation dividend = division.dividend();
    int scale = dividend.type().scale() + PLACES_MAX;
    while (scale >= dividend.type().scale()
        && dividend.type().magnitude().compareTo(SqlType.shortMagnitude(scale)) > 0) {
      scale--;
    }
    int places = scale - division.divisor().type().scale();
    if (scale < dividend.type().scale()
        || places < 0
        || RowRules.readsComputed(quotient.bound())
        || !RowRules.apply(
            context, RewriteRule.INTEGER_ARITHMETIC, quotient.bound(), "lockstep_exact")) {
      return null;
    }
    String above = dividend.unitsAt(scale);
    String below = Objects.requireNonNull(division.divisor().units());
    return new ShortQuotient(
        above + " % " + below + " = 0", above + " / " + below + " / 1e" + places);
  }

  private static boolean hasPlainUnits(Calculation side) {
    return side.canRepeatUnits() && !side.mayOverflow();
  }

  /** Returns the SQL that chooses by the test. */
  public String either(String ifShort, String otherwise) {
    return "CASE WHEN " + test + " THEN " + ifShort + " ELSE " + otherwise + " END";
  }
}
