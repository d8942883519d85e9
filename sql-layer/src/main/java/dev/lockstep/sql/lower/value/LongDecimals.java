package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.runtime.value.Decimals;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.Site;
import dev.lockstep.sql.type.Site.Destination;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Hands on decimals that may have more digits than SQLite can hold. The SQL of such an operand
 * fails for a long value, but its {@link Calculation} has all digits. Stored expressions never use
 * the forms of this class, so that their SQL stays the same.
 */
public final class LongDecimals {
  private static final Set<String> BY_SIGN = Set.of("=", "==", "<>", "!=", "<", "<=", ">", ">=");
  private static final BigDecimal HUGE = BigDecimal.TEN.pow(Decimals.DIGITS_MAX);
  private static final Calculation FLOAT_ONE = Calculation.of(Operand.of("1", SqlType.REAL));
  private static final Calculation DECIMAL_ONE = Calculation.constant(BigDecimal.ONE);

  /**
   * A total of few decimal places as one sum of units, which is faster than the exact one. It
   * overflows only if its digits before the point leave no room for a fraction.
   *
   * @param ofLimbs the exact total, with a units form if the rule of integer arithmetic applies
   */
  public record PlainSum(Calculation calculation, Calculation ofLimbs)
      implements Operand.OtherForms {}

  private final Context context;

  LongDecimals(Context context) {
    this.context = context;
  }

  public static boolean areKeptAt(Site site) {
    return site.destination() == Destination.STATEMENT;
  }

  /** Whether a value may be too long, and other SQL may take its place. */
  public boolean isLong(Operand value) {
    Calculation calculation = value.calculation();
    return calculation != null
        && areKeptAt(context.site())
        && Calculation.mayBeLong(calculation.type())
        && !value.isQuotient()
        && !mayBeIndexed(value, calculation);
  }

  /**
   * Whether an index may hold the value, which SQLite only searches for the same SQL. The values in
   * an index are short. Units have other SQL there in any case.
   */
  private boolean mayBeIndexed(Operand value, Calculation calculation) {
    Bound node = value.node();
    if (node == null
        || calculation.units() != null
        || !Operand.isRepeatable(node)
        || node.contains(part -> part.meaning().isAggregate())) {
      return false;
    }
    try {
      return context.site().catalog().indexesWith("'" + calculation.formula()).stream()
          .map(SqlNames::lower)
          .anyMatch(
              index ->
                  !node.contains(
                      part ->
                          part.form() == Form.COLUMN
                              && !index.contains(SqlNames.lower(part.name()))));
    } catch (SQLException e) {
      throw new IllegalStateException("cannot read the indexes", e);
    }
  }

  /** Returns a long value as a text, which only Lockstep's functions of decimals can read. */
  public Operand digits(Operand value) {
    if (!isLong(value)) {
      return value;
    }
    Calculation exact = Calculation.of(value);
    return value.with(exact.ifLong(exact.unrounded("digits")), value.type());
  }

  /** Returns a long value of a fixed scale as the result of a subquery. */
  public Operand digitsOfColumn(Operand value) {
    Calculation exact = faster(value);
    return value.with(exact.ifLong(exact.unrounded("digits")), value.type());
  }

  /** Returns the value of a column that holds {@link #digitsOfColumn}. */
  public static Operand ofColumn(Operand column) {
    String sql =
        "CASE WHEN typeof(%1$s) = 'text' THEN lockstep_number('d', %1$s) ELSE %1$s END"
            .formatted(column.sql());
    return column
        .at(column.node(), TypeMarker.around(sql, column.type()))
        .with(Calculation.ofDigitColumn(column.sql(), column.type()));
  }

  private static Calculation faster(Operand value) {
    return value.otherForms() instanceof PlainSum sum ? sum.calculation() : Calculation.of(value);
  }

  /** Returns the exact calculation, in the form that is fastest to compare. */
  private static Calculation compared(Operand value) {
    return value.otherForms() instanceof PlainSum sum ? sum.ofLimbs() : Calculation.of(value);
  }

  /** Returns a long value as the nearest floating-point number. */
  public Operand nearestReal(Operand value) {
    return isLong(value) ? value.marked(nearestReal(Calculation.of(value)), SqlType.REAL) : value;
  }

  private static String nearestReal(Calculation exact) {
    return exact.ifLong(asReal(exact));
  }

  private static String asReal(Calculation exact) {
    return exact.then(FLOAT_ONE, "*", SqlType.REAL, null).call();
  }

  /** Returns two keys that sort by the first 30 digits, or none if the value will do. */
  public List<String> sortKeys(Operand value) {
    // A window's RANGE takes only one key, which must be a whole number.
    if (!isLong(value) || value.type().scale() == 0 || value.isVolatile()) {
      return List.of();
    }
    Calculation exact = faster(value);
    Calculation head = Calculation.ofDigits(asReal(exact));
    String rest = "CAST(" + exact.apply("-", head).unrounded("digits") + " AS REAL)";
    return List.of(nearestReal(exact), exact.ifLong(rest, "0"));
  }

  /**
   * Returns the difference of two computed sides and 0, which compare alike. Returns null if the
   * comparison has another form. A column must stay alone, so that its index is searched.
   */
  @Nullable List<Operand> asDifference(String operator, List<Operand> sides) {
    if (sides.size() != 2
        || !BY_SIGN.contains(operator)
        || !sides.stream().allMatch(LongDecimals::isComputedExactly)
        || sides.stream().allMatch(side -> side.type().scale() < 0)
        || sides.stream().noneMatch(this::isLong)) {
      return null;
    }
    Calculation difference = compared(sides.get(0)).apply("-", compared(sides.get(1)));
    String sign = difference.ifOverflowing("CAST(" + difference.unrounded("digits") + " AS REAL)");
    return List.of(sides.get(0).with(sign, SqlType.REAL), sides.get(1).with("0", SqlType.REAL));
  }

  private static boolean isComputedExactly(Operand side) {
    return (side.is(Kind.DECIMAL) || side.is(Kind.INTEGER))
        && (side.calculation() != null || side.literal() != null);
  }

  /** Prepares the converted operands of a comparison of the first with each of the others. */
  List<Operand> comparable(List<Operand> sides) {
    List<Operand> prepared = new ArrayList<>();
    for (int i = 0; i < sides.size(); i++) {
      Operand side = sides.get(i);
      prepared.add(
          isLong(side)
              ? comparable(side, i == 0 ? sides.subList(1, sides.size()) : sides.subList(0, 1))
              : side);
    }
    return prepared;
  }

  /**
   * A long value gives a number between the two nearest short ones. That cannot be told from
   * another long value, nor be found by its own rounding. So such a tie takes the usual SQL, which
   * fails or rounds.
   */
  private Operand comparable(Operand value, List<Operand> others) {
    if (others.stream().allMatch(other -> other.is(Kind.REAL))) {
      return nearestReal(value);
    }
    Calculation exact = Calculation.of(value);
    boolean mayBeRounded = value.type().scale() < 0;
    List<Operand> rivals =
        others.stream()
            .filter(other -> other.type().scale() < 0 || other.adapts() || isLong(other))
            .filter(other -> mayBeRounded || other.column() == null)
            .toList();
    if (!rivals.isEmpty()
        && (value.isVolatile() || !rivals.stream().allMatch(LongDecimals::canRepeat))) {
      return value;
    }
    String between = exact.unrounded("comparand");
    if (!rivals.isEmpty()) {
      String list =
          rivals.stream()
              .map(
                  other ->
                      isLong(other) ? Calculation.of(other).unrounded("comparand") : other.sql())
              .collect(Collectors.joining(", ", " IN (", ")"));
      String tie =
          between
              + list
              + (mayBeRounded ? " OR " + exact.apply("/", DECIMAL_ONE).call() + list : "");
      between = "CASE WHEN %s THEN %s ELSE %s END".formatted(tie, exact.call(), between);
    }
    return value.marked(compared(value).ifLong(unlessHuge(value, others, between)), value.type());
  }

  /**
   * No number lies between two huge integers. But a huge value that is far from the others may as
   * well be a floating-point number.
   */
  private String unlessHuge(Operand value, List<Operand> others, String between) {
    Calculation exact = Calculation.of(value);
    List<Operand> huge = others.stream().filter(other -> mayBeHuge(other.type())).toList();
    if (!mayBeHuge(exact.type())
        || value.isVolatile()
        || !huge.stream().allMatch(LongDecimals::canRepeat)) {
      return between;
    }
    String real = asReal(exact);
    StringBuilder test = new StringBuilder("abs(" + real + ") >= " + HUGE);
    for (Operand other : huge) {
      test.append(
          " AND coalesce(abs((%s) / %s - 1) > 1e-13, 1)".formatted(nearestReal(other).sql(), real));
    }
    return "CASE WHEN %s THEN %s ELSE %s END".formatted(test, real, between);
  }

  private static boolean mayBeHuge(SqlType type) {
    return type.magnitude().compareTo(HUGE) >= 0;
  }

  /** Whether a side can be tested in the other one, exactly and without the loss of an index. */
  private static boolean canRepeat(Operand side) {
    boolean isRoundedBySqlite = side.literal() instanceof BigDecimal && side.type().scale() < 0;
    return side.node() != null && side.column() == null && !side.isVolatile() && !isRoundedBySqlite;
  }
}
