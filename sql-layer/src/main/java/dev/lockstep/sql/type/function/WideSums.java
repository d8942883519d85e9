package dev.lockstep.sql.type.function;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.lower.value.Calculation;
import dev.lockstep.sql.lower.value.LongDecimals;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.Product;
import dev.lockstep.sql.lower.value.ShortQuotient;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.SqlType.Trait;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Adds decimals of any length. SQLite's {@code sum} is fast but has only 64 bits, so it takes the
 * units of the small terms. Java adds the others.
 */
final class WideSums {
  /** Terms of up to this many digits need no test that sets large ones aside. */
  private static final int ONE_SUM_DIGITS_MAX = 10;

  /** SQLite can add 90 million terms whose units have this many digits. */
  private static final int SMALL_DIGITS = 11;

  /** The remainder by this number leaves the units of a small term as they are. */
  private static final long SMALL_MODULUS = 100_000_000_001L;

  /** A larger factor may be infinite as a floating-point number, and then zero times it is NULL. */
  private static final BigDecimal FINITE = new BigDecimal("1e300");

  /** With more places, few amounts would be small. Their units are cut in two at this base. */
  private static final int SMALL_SCALE_MAX = 4;

  private static final String BASE = "10000000000";

  private final Call call;
  private final Operand term;
  private final Calculation calculation;

  WideSums(Call call) throws StatementException {
    this.call = call;
    this.term = call.argument(0);
    this.calculation =
        term.otherForms() instanceof Quotient.Rounded rounded
            ? rounded.calculation()
            : Calculation.of(term);
  }

  /** Returns the exact sum, whatever the name of the call is. */
  Calculation total() throws StatementException {
    SqlType type =
        SqlType.decimal(calculation.type().scale(), SqlType.UNBOUNDED)
            .with(Trait.MIXED_SCALE, term.type().hasMixedScale());
    String units = calculation.units();
    if (units == null || call.application().options().distinct() || call.keep().isVolatile()) {
      return Calculation.ofWide(inJava(null), type, false);
    } else if (fitOneSum(calculation)) {
      return joined(type, List.of(call.aggregate("sum", units, null)), null);
    }
    Product product = type.scale() <= SMALL_SCALE_MAX ? product() : null;
    if (product != null) {
      return ofProducts(product, type);
    }
    String fits = calculation.mayOverflow() ? "typeof(" + units + ") <> 'real'" : null;
    List<String> limbs =
        List.of(
            call.aggregate("sum", units + " % " + BASE, fits),
            call.aggregate("sum", units + " / " + BASE, fits));
    return joined(type, limbs, fits == null ? null : inJava("NOT " + fits));
  }

  /**
   * SQLite adds the last digits of every term, which is faster than to choose the small terms. Java
   * adds what that leaves of the large ones.
   */
  private Calculation ofProducts(Product product, SqlType type) throws StatementException {
    String last = product.units() + " % " + SMALL_MODULUS;
    String isLarge = "NOT " + Calculation.hasDigitsAtMost(product.estimate(), type, SMALL_DIGITS);
    String remainder =
        calculation.apply("-", Calculation.ofUnits(last, type, true)).callFor("value");
    return joined(
        type,
        List.of(call.aggregate("sum", last, null)),
        call.aggregate("lockstep_decimal_sum_agg", remainder, isLarge));
  }

  /** Returns null unless the term is a column, or a product of columns and numbers. */
  private @Nullable Product product() {
    boolean isProduct =
        LongDecimals.isPlain(term)
            || (term.is(Kind.DECIMAL) && !term.bound().contains(part -> !isFactor(part)));
    return isProduct ? Product.of(calculation) : null;
  }

  private static boolean isFactor(Bound part) {
    return part.type().magnitude().compareTo(FINITE) < 0
        && (part.is(Form.COLUMN)
            || part.is(Form.NUMBER)
            || (part.is(Form.ARITHMETIC) && part.ungrouped().name().equals("*")));
  }

  /** Returns the number of terms. */
  Calculation count() throws StatementException {
    boolean needsValue = term.column() != null || call.application().options().distinct();
    String value = needsValue ? null : calculation.units();
    String sql =
        call.aggregate("count", Objects.requireNonNullElse(value, term.exact().sql()), null);
    return Calculation.of(Operand.of(sql, SqlType.COUNT));
  }

  /** Whether a term's units are so few that SQLite's {@code sum} has room for their total. */
  static boolean fitOneSum(Calculation term) {
    return term.units() != null
        && !term.mayOverflow()
        && term.type().precision() <= ONE_SUM_DIGITS_MAX;
  }

  private String inJava(@Nullable String condition) throws StatementException {
    String sql = call.conversions().withoutOverflow(term).exact().sql();
    ShortQuotient quotient = ShortQuotient.of(term, call.context());
    return call.aggregate(
        "lockstep_decimal_sum_agg",
        quotient == null ? sql : quotient.either(quotient.value(), sql),
        condition);
  }

  /**
   * Adds the partial sums, each of which is NULL if it has no terms.
   *
   * @param limbs the sum of the units, or the sums of their lower and their upper digits
   */
  private static Calculation joined(SqlType type, List<String> limbs, @Nullable String rest) {
    String units = "(" + String.join(" + " + BASE + " * ", limbs) + ")";
    String formula =
        (limbs.size() == 1 ? "i " : "i i " + BASE + ". * + ")
            + Calculation.constant(BigDecimal.ONE.movePointLeft(type.scale())).formula()
            + " *";
    if (rest == null) {
      return new Calculation(type, formula, limbs, units, true, true);
    }
    List<String> arguments = new ArrayList<>();
    limbs.forEach(
        limb -> arguments.add("ifnull(%s, CASE WHEN %s NOTNULL THEN 0 END)".formatted(limb, rest)));
    arguments.add("ifnull(" + rest + ", 0)");
    String either = "CASE WHEN %s NOTNULL THEN 0.5 ELSE %s END".formatted(rest, units);
    return new Calculation(type, formula + " d +", arguments, either, true, true);
  }
}
