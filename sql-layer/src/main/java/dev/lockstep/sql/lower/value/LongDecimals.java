package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Meaning;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.WideDecimal;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.Site;
import dev.lockstep.sql.type.Site.Destination;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.TypeErrors;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.List;

/**
 * Gives each decimal that may be long its {@linkplain Operand#wide wide form}. A place that can
 * take all digits asks for that form. Any other gets a number or an error, and so never misreads a
 * text.
 */
public final class LongDecimals {
  private static final Calculation FLOAT_ONE = Calculation.of(Operand.of("1", SqlType.REAL));

  /**
   * A total of few decimal places as one sum of units, which is faster than the exact one. It
   * overflows only if its digits before the point leave no room for a fraction.
   */
  public record PlainSum(Calculation calculation) implements Operand.OtherForms {}

  private final Context context;

  LongDecimals(Context context) {
    this.context = context;
  }

  /** Whether all computed decimals keep their digits at a site. */
  public static boolean areKeptAt(Site site) {
    return !site.isStored() && site.destination() != Destination.TABLE;
  }

  /**
   * Whether the value of a node keeps its digits. Without a wide column, an index or a constraint
   * has the SQL of earlier releases, which other programs can evaluate.
   */
  public static boolean areKeptAt(Site site, Bound node) {
    return areKeptAt(site) || readsWideColumn(node);
  }

  /** Whether an expression has a column, or a lowered part, that may hold long values. */
  public static boolean readsWideColumn(Bound node) {
    return node.contains(part ->
        part.type().isWide()
            && (part.meaning() instanceof Reference || part.meaning() instanceof Meaning.Lowered));
  }

  /** Takes SQL that gives a value as columns of its type hold it. */
  public Operand ofStored(Operand stored) {
    if (!stored.type().isWide()) {
      return stored;
    }
    Bound node = stored.node();
    return ofWide(stored, node == null || (node.is(Form.COLUMN) && !isComputedTwice(node)));
  }

  /** Takes SQL that computes a {@link WideDecimal}, and marks its type. */
  public static Operand ofComputed(Operand value, String sql) {
    return ofWide(value.with(TypeMarker.aroundWide(sql, value.type()), value.type()), false);
  }

  /** Takes SQL that gives a {@link WideDecimal}. Only cheap SQL is written several times. */
  static Operand ofWide(Operand value, boolean isCheap) {
    String sql = value.sql();
    // A quotient may be rounded, but not what a table holds or a client has given.
    boolean isGiven = isTableColumn(value) || Parameters.numberOf(sql) > 0;
    String number =
        "lockstep_number('%s', %s)"
            .formatted(value.type().scale() < 0 && !isGiven ? "q" : "d", sql);
    Operand wide = value.withWide(sql).with(Calculation.ofWide(sql, value.type(), isCheap));
    return wide.at(
        value.node(),
        TypeMarker.around(isCheap ? ifText(wide, number, sql) : number, value.type()));
  }

  /** SQLite copies a subquery's expression into each use, so a chain would grow exponentially. */
  private static boolean isComputedTwice(Bound column) {
    return column.ungrouped().meaning() instanceof Reference name
        && name.column().lineage().values().stream().anyMatch(RowRules::readsComputed);
  }

  /** Whether a value is a column of a table, perhaps through views and subqueries. */
  static boolean isTableColumn(Operand value) {
    return value.node() == null ? value.column() != null : StoredColumn.of(value.bound()) != null;
  }

  /** Adds the wide form to the value of a node, if it is a long literal or may become long. */
  public Operand complete(Operand value) throws StatementException {
    Calculation calculation = value.calculation();
    if (value.isLong() || value.node() == null) {
      return value;
    } else if (value.is(Form.NUMBER)
        && value.is(Kind.REAL)
        && value.sql().length() > WideDecimal.DIGITS_MAX) {
      throw TypeErrors.invalid(WideDecimal.tooLong());
    } else if (value.literal() != null) {
      return areKeptAt(context.site()) ? ofLiteral(value) : value;
    }
    boolean isKept =
        calculation != null
            && calculation.type().hasManyDigits()
            && areKeptAt(context.site(), value.bound())
            && !mayBeIndexed(value.bound(), calculation);
    return isKept ? withAllDigits(value) : value;
  }

  /** Adds the wide form to a long literal, which SQLite would round. */
  static Operand ofLiteral(Operand value) throws StatementException {
    if (!(value.literal() instanceof BigDecimal literal) || WideDecimal.isShort(literal)) {
      return value;
    }
    try {
      return withWide(value, Coercion.literal(WideDecimal.stored(literal)));
    } catch (InvalidValueException e) {
      throw TypeErrors.invalid(e);
    }
  }

  /** Adds the wide form to the result of a calculation, wherever it stands. */
  Operand withAllDigits(Operand value) {
    Calculation calculation = value.calculation();
    return calculation == null || value.isLong() || !calculation.type().hasManyDigits()
        ? value
        : value.withWide(wide(calculation));
  }

  /** Gives a value the wide form that some SQL computes. */
  public static Operand withWide(Operand value, String sql) {
    return value.withWide(TypeMarker.aroundWide(sql, value.type()));
  }

  private static String wide(Calculation exact) {
    return TypeMarker.aroundWide(exact.ifLong(exact.callFor("value")), exact.type());
  }

  /**
   * Whether an index may hold the value, which SQLite only searches for the same SQL. The values in
   * such an index are short. Units have other SQL there in any case.
   */
  private boolean mayBeIndexed(Bound node, Calculation calculation) {
    if (calculation.units() != null
        || context.computesResults()
        || !Operand.isRepeatable(node)
        || readsWideColumn(node)
        || node.contains(part -> part.meaning().isAggregate())) {
      return false;
    }
    try {
      return context.site().catalog().indexesWith("'" + calculation.plainFormula()).stream()
          .map(SqlNames::lower)
          .anyMatch(index ->
              !node.contains(part ->
                  part.form() == Form.COLUMN && !index.contains(SqlNames.lower(part.name()))));
    } catch (SQLException e) {
      throw new IllegalStateException("cannot read the indexes", e);
    }
  }

  /** Returns a result of a query as a column of the given type holds it. */
  public Operand asResult(Operand value, SqlType type) {
    if (!value.isLong() || !type.isWide()) {
      return value.withWide(null);
    }
    return value.otherForms() instanceof PlainSum sum
        ? value.withWide(wide(sum.calculation())).exact()
        : value.exact();
  }

  /** Returns the calculation that is fastest for a result or a sort key. */
  static Calculation faster(Operand value) {
    return value.otherForms() instanceof PlainSum sum ? sum.calculation() : Calculation.of(value);
  }

  /** Returns a long value as the nearest floating-point number. */
  public Operand nearestReal(Operand value) {
    if (!value.isLong() || value.literal() != null) {
      return value;
    }
    Calculation exact = Calculation.of(value);
    String real = exact.then(FLOAT_ONE, "*", SqlType.REAL, null).call();
    return value.marked(
        isPlain(value) ? ifText(value, real, value.exact().sql()) : exact.ifLong(real),
        SqlType.REAL);
  }

  /** Whether the wide form is a column or a parameter, which is cheap to test. */
  public static boolean isPlain(Operand value) {
    Calculation calculation = value.calculation();
    return calculation != null
        && calculation.repeatable()
        && value.isLong()
        && calculation.arguments().equals(List.of(value.exact().sql()))
        && !calculation.formula().contains(" ");
  }

  /** Chooses by the form of a value. In SQLite, every text is greater than every number. */
  public static String ifText(Operand value, String ofText, String ofNumber) {
    return "CASE WHEN %s >= '' THEN %s ELSE %s END"
        .formatted(value.exact().sql(), ofText, ofNumber);
  }

  /**
   * Returns a value for a column of 15 digits. Earlier releases have rounded a quotient in an
   * aggregate or a subquery, so that it fitted.
   *
   * @param rounded the value with the column's scale
   */
  Operand forNarrowColumn(Operand original, Operand rounded) {
    Calculation calculation = rounded.calculation();
    boolean wasRounded =
        original.isLong()
            && original.type().scale() < 0
            && !isTableColumn(original)
            && (original.node() == null
                || original
                    .bound()
                    .contains(part ->
                        part.type().scale() < 0
                            && (part.isSubquery()
                                || part.meaning().isAggregate()
                                || (part.meaning() instanceof Reference
                                    && !RowRules.isColumn(part)))));
    return wasRounded && calculation != null && rounded.type().scale() > 0
        ? rounded.marked(
            "lockstep_number('q', %s)".formatted(calculation.callFor("value")), rounded.type())
        : rounded;
  }

  /**
   * Returns a value for a wide column. No affinity turns 5.0 into 5 there, so a value whose form is
   * not certain loses its type, and will be converted.
   */
  Operand forWideColumn(Operand value) {
    Calculation exact = value.calculation();
    if (value.type().isInteger() || !value.is(Kind.DECIMAL)) {
      return value;
    } else if (value.column() != null && isTableColumn(value)) {
      return value.with(value.exact().sql(), value.type());
    } else if (exact == null) {
      return value.with(value.exact().sql(), SqlType.NUMERIC);
    }

    return value.with(
        TypeMarker.aroundWide(exact.ifLongOrWhole(exact.callFor("value")), value.type()),
        exact.type());
  }
}
