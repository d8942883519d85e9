package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.catalog.TableIndex;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ParameterCheck.Rule;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.runtime.value.WideDecimal;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.TypeFamily;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Compares and sorts decimals that may be long. Equal values have the same wide form. The order is
 * that of the pair of {@link WideDecimal#head} and {@link WideDecimal#tail}, which needs no Java
 * for a short value. A place that takes no pair gets {@link WideDecimal#key}.
 */
public final class DecimalOrder {
  /**
   * Marks a side of a comparison that has become a list of values.
   *
   * @param isIndexable whether the first is the head of a table's column
   */
  private record Several(String first, boolean isIndexable) implements Operand.OtherForms {}

  private final Context context;

  DecimalOrder(Context context) {
    this.context = context;
  }

  /** Returns the head and the tail of a wide column, as its companion index has them. */
  public static List<String> keysOfColumn(String column) {
    String test = "CASE WHEN %1$s >= '' THEN lockstep_exact('d %2$s', %1$s) ELSE %3$s END";
    return marked(test.formatted(column, "head", column), test.formatted(column, "tail", "''"));
  }

  private static List<String> marked(String head, String tail) {
    return List.of(TypeMarker.around(head, SqlType.NUMERIC), TypeMarker.around(tail, SqlType.TEXT));
  }

  /** Returns the SQL of a compared value that is no part of a row. */
  public static String alone(Operand side) {
    return isList(side) ? "(" + side.sql() + ")" : side.sql();
  }

  /** Whether a compared value has become several. */
  public static boolean isList(Operand side) {
    return side.otherForms() instanceof Several;
  }

  /**
   * Adds the bound on the heads that a comparison implies. SQLite searches an index on expressions
   * for that, but not for a row value.
   *
   * @param sides the first value of each side
   */
  public Operand withBoundOnHeads(Operand comparison, List<Operand> sides) {
    List<Several> rows = new ArrayList<>();
    sides.forEach(side -> {
      if (side.otherForms() instanceof Several several) {
        rows.add(several);
      }
    });
    Bound node = comparison.bound();
    String operator = node.name();
    if (rows.size() < sides.size()
        || rows.stream().noneMatch(Several::isIndexable)
        || !(operator.equals("BETWEEN") || operator.matches("[<>]=?"))
        || node.operands().stream().anyMatch(side -> side.is(Form.SUBQUERY))
        || context.isCheck()
        || context.computesResults()) {
      return comparison;
    }
    String bound =
        operator.equals("BETWEEN")
            ? "BETWEEN " + rows.get(1).first() + " AND " + rows.get(2).first()
            : operator.charAt(0) + "= " + rows.get(1).first();
    return comparison.with(
        "(%s %s AND %s)".formatted(rows.get(0).first(), bound, comparison.sql()),
        comparison.type());
  }

  /** Returns the keys by which a long value sorts. */
  public List<String> sortKeys(Operand value) {
    boolean isSlow = !LongDecimals.isPlain(value) && !LongDecimals.faster(value).canRepeatUnits();
    return isSlow || value.isVolatile()
        ? List.of(key(value))
        : pair(value, LongDecimals.faster(value));
  }

  private List<String> pair(Operand value, Calculation exact) {
    if (LongDecimals.isPlain(value)) {
      return keysOfColumn(value.exact().sql());
    }
    ShortQuotient quotient = ShortQuotient.of(value, context);
    if (quotient != null) {
      return marked(
          quotient.either(quotient.value(), exact.callFor("head")),
          quotient.either("''", exact.callFor("tail")));
    }
    return marked(exact.ifLong(exact.callFor("head")), exact.ifLong(exact.callFor("tail"), "''"));
  }

  /** Returns the one key by which a number sorts. */
  public String key(Operand value) {
    return TypeMarker.around(Calculation.of(value).callFor("key"), SqlType.TEXT);
  }

  /**
   * Prepares the sides of a comparison of the first with each of the others. Returns null if all
   * are numbers, or have become numbers in the list.
   *
   * @param takesRows whether a side may become several values, with commas between them
   */
  @Nullable List<Operand> compare(String operator, List<Operand> sides, boolean takesRows)
      throws StatementException {
    for (int i = 0; i < sides.size(); i++) {
      sides.set(i, asNumberIfEnough(sides.get(i), sides));
    }
    if (sides.stream().noneMatch(Operand::isLong)) {
      return null;
    }
    if (context.isCheck()
        && sides.size() == 2
        && LongDecimals.isPlain(sides.get(0))
        && isZero(sides.get(1))) {
      // Other programs can evaluate this most common check.
      Operand value = sides.get(0);
      String sql = value.exact().sql();
      String sign = LongDecimals.ifText(value, "1 - 2 * (" + sql + " GLOB '-*')", sql);
      return List.of(value.marked(sign, SqlType.NUMERIC.shortened()), sides.get(1));
    }
    List<Operand> values = new ArrayList<>();
    for (Operand side : sides) {
      values.add(adapted(side));
    }
    boolean hasRows = takesRows && values.stream().noneMatch(Operand::isVolatile);
    List<Operand> compared = new ArrayList<>();
    for (Operand value : values) {
      List<String> keys =
          TypeFamily.isOrdering(operator)
              ? ordered(value, hasRows)
              : equated(operator, value, values, hasRows);
      compared.add(
          keys.size() == 1
              ? value.with(keys.get(0), value.type())
              : value
                  .with(String.join(", ", keys), value.type())
                  .with(
                      new Several(
                          keys.get(0), value.isLong() && LongDecimals.isTableColumn(value))));
    }
    return compared;
  }

  /** Takes the wide form from a side that the others, or their indexes, need as a number. */
  private Operand asNumberIfEnough(Operand side, List<Operand> all) {
    if (!side.isLong()) {
      return side;
    } else if (all.stream().anyMatch(other -> other.is(Kind.REAL))) {
      return context.longDecimals().nearestReal(side).withWide(null);
    }
    if (side.constant() != null && all.stream().anyMatch(this::mayBeIndexedExpression)) {
      return context.conversions().narrowedConstant(side);
    }
    Operand column = all.stream().filter(DecimalOrder::isNarrowColumn).findFirst().orElse(null);
    if (column == null
        || all.stream().anyMatch(other -> other.isLong() && other.column() != null)) {
      return side;
    } else if (side.constant() != null) {
      return context.conversions().narrowedConstant(side);
    }
    // Such a column holds the rounded quotient, and must still be found by it.
    boolean isRounded = side.isQuotient() && column.is(Kind.DECIMAL) && column.type().scale() < 0;
    return isRounded || side.literal() != null ? side.withWide(null) : side;
  }

  private boolean mayBeIndexedExpression(Operand value) {
    return !value.isLong()
        && value.column() == null
        && value.node() != null
        && StoredColumn.isIndexedIn(value.bound(), context, TableIndex::hasExpression);
  }

  private static boolean isZero(Operand value) {
    return value.literal() instanceof Number number
        && new BigDecimal(number.toString()).signum() == 0;
  }

  private static boolean isNarrowColumn(Operand value) {
    return value.column() != null && !value.isLong() && value.type().isNumber();
  }

  private Operand adapted(Operand side) throws StatementException {
    if (!side.adapts()) {
      if (side.is(Kind.DYNAMIC) && side.calculation() == null) {
        context.parameters().restrict(side, Rule.NO_LONG_DECIMAL);
      }
      return LongDecimals.ofLiteral(side);
    }
    return context.conversions().toWide(side, ColumnType.NUMERIC.widened(), Use.COMPARE, null);
  }

  private List<String> ordered(Operand value, boolean hasRows) {
    if (!hasRows) {
      return List.of(value.is(Kind.NULL) ? value.sql() : key(value));
    } else if (value.isLong()) {
      return pair(value, Calculation.of(value));
    }
    return List.of(value.sql(), "''");
  }

  /**
   * Beside a numeric column or cast, SQLite would round a long value's text. A plus sign prevents
   * that, but also the search of an index. So a column is compared both with and without one.
   */
  private static List<String> equated(
      String operator, Operand value, List<Operand> all, boolean hasRows) {
    String sql = value.exact().sql();
    boolean isFirstSearched = isNarrowColumn(all.get(0)) && operator.equals("IN");
    if (isFirstSearched
        && all.stream().allMatch(each -> !each.isLong() || LongDecimals.isPlain(each))) {
      return List.of(
          value.isLong()
              ? TypeMarker.aroundWide(LongDecimals.ifText(value, "'long'", sql), value.type())
              : sql);
    }
    boolean staysText = value.isLong() || value.literal() != null || value.is(Kind.NULL);
    String exact = staysText ? sql : "+(" + sql + ")";
    return hasRows && operator.equals("=") && all.stream().anyMatch(DecimalOrder::isNarrowColumn)
        ? List.of(sql, exact)
        : List.of(exact);
  }
}
