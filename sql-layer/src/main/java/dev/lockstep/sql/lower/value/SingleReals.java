package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.Decimals;
import dev.lockstep.sql.runtime.value.FloatForms;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.Site;
import dev.lockstep.sql.type.SqlType.Kind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes a bound {@code Float} and its literal one value in a REAL column. The Float is stored as
 * the literal is. Keys and older rows hold it widened, so a constant that is compared with such a
 * column matches both {@link FloatForms}.
 */
public record SingleReals(Context context) {
  /** The SQL of a compared value, and of its lower and higher form if the client has given it. */
  private record Forms(String value, String low, String high) implements Operand.OtherForms {}

  /** The result of a subquery, which has no node. */
  private record Queried(Relation.Column column) implements Operand.OtherForms {}

  private boolean apply() {
    Site site = context.site();
    return site.destination() == Site.Destination.STATEMENT && !site.isStored();
  }

  /**
   * Has a bound Float stored as its literal, if that is the value for a REAL column. A key keeps
   * the widened form, or it would miss its duplicates and parents among the stored rows.
   */
  public void noteAssignment(Operand value, CatalogTable table, String name) {
    if (apply()
        && isBound(value)
        && ValueOrigin.isSingle(table.column(name))
        && !mayBeKey(table, name)) {
      context.parameters().storeFloatsAsLiterals(value.bound());
    }
  }

  /** A view may pass the value on to a key. */
  private boolean mayBeKey(CatalogTable table, String column) {
    return !context.indexes().isOrdinary(table.name())
        || context.indexes().of(table.name()).stream()
            .anyMatch(index -> index.unique() && index.reads(SqlNames.lower(column)))
        || table.model().clause(TableModel.Kind.FOREIGN_KEY, column) != null;
  }

  /**
   * Turns widened floats into their literals on all sides, if a REAL meets a constant that may have
   * two forms. This is right for any operator, but no index serves it.
   *
   * @param written the sides of a comparison
   * @param converted the same after their conversion
   */
  public List<Operand> compare(List<Operand> written, List<Operand> converted) {
    if (written.stream().noneMatch(this::hasBothForms)) {
      return converted;
    }
    List<Operand> sides = new ArrayList<>();
    for (int i = 0; i < converted.size(); i++) {
      Operand side = converted.get(i);
      sides.add(
          side.with("lockstep_real_literal(" + side.sql() + ")", side.type())
              .with(formsOf(written.get(i), side.sql())));
    }
    return sides.stream().anyMatch(SingleReals::hasTwoForms) ? sides : converted;
  }

  private static Forms formsOf(Operand operand, String sql) {
    if (operand.literal() instanceof BigDecimal decimal) {
      double number = Decimals.nearestReal(decimal);
      return new Forms(
          sql, Coercion.literal(FloatForms.low(number)), Coercion.literal(FloatForms.high(number)));
    }
    return isBound(operand)
            || operand.literal() instanceof String
            || originOf(operand).hasParameter()
        ? new Forms(sql, "lockstep_real_low(" + sql + ")", "lockstep_real_high(" + sql + ")")
        : new Forms(sql, sql, sql);
  }

  private static boolean hasTwoForms(Operand side) {
    return side.otherForms() instanceof Forms forms && !forms.low.equals(forms.high);
  }

  /** Whether the operand is a parameter, or the cast of a parameter or literal. */
  private static boolean isBound(Operand operand) {
    return operand.node() != null && (operand.is(Form.PARAMETER) || operand.constant() != null);
  }

  /** Notes where a column of a compared subquery comes from. */
  public static Operand ofQuery(Operand value, Relation.Column column) {
    return value.is(Kind.REAL) || value.is(Kind.DYNAMIC) ? value.with(new Queried(column)) : value;
  }

  /** Whether a value comes from a REAL column, and must match both forms of a constant. */
  public boolean hasBothForms(Operand value) {
    return apply() && value.is(Kind.REAL) && originOf(value).hasSingleColumn();
  }

  private static ValueOrigin originOf(Operand value) {
    if (value.otherForms() instanceof Queried queried) {
      return ValueOrigin.of(queried.column);
    }
    return ValueOrigin.of(value.node());
  }

  /**
   * Returns a comparison of single values in a form that an index serves, if it has such a form.
   *
   * @param sides the results of {@link #compare}
   */
  public Operand searchable(Operand comparison, List<Operand> sides) {
    Bound node = comparison.bound();
    if (sides.stream().noneMatch(side -> side.otherForms() instanceof Forms)
        || !sides.stream().allMatch(SingleReals::mayRepeat)
        || node.operands().stream()
            .anyMatch(side -> side.is(Form.QUANTIFIED) || side.is(Form.SUBQUERY))
        || context.hasAnalyticalForm()) {
      return comparison;
    }
    Operand first = sides.get(0);
    Operand second = sides.get(1);
    boolean isConstantFirst = hasTwoForms(first);
    if (isConstantFirst && sides.stream().skip(1).anyMatch(SingleReals::hasTwoForms)) {
      return comparison;
    }
    String sql =
        switch (node.name()) {
          case "<", "<=", ">", ">=" -> ordering(first, node.name(), second);
          case "BETWEEN" ->
              ordering(first, ">=", second) + " AND " + ordering(first, "<=", sides.get(2));
          case "=", "==" -> isConstantFirst ? in(List.of(second, first)) : in(sides);
          case "IN" -> isConstantFirst ? null : in(sides);
          default -> null;
        };
    return sql == null ? comparison : comparison.with("(" + sql + ")", comparison.type());
  }

  /**
   * Adds the bound that {@code (a, b) > (?, ?)} implies for a REAL, so that a search can start in
   * the index.
   *
   * @param sides the first value of each row
   */
  public Operand withBound(Operand comparison, List<Operand> sides) {
    String operator = comparison.bound().name();
    if (sides.size() != 2
        || !comparison.bound().operands().stream().allMatch(side -> side.is(Form.ROW))
        || !hasTwoForms(sides.get(1))
        || !mayRepeat(sides.get(1))
        || StoredColumn.of(comparison.bound().operand(0).ungrouped().operand(0)) == null
        || !Set.of("<", "<=", ">", ">=").contains(operator)
        || context.hasAnalyticalForm()) {
      return comparison;
    }
    String bound = ordering(sides.get(0), operator.charAt(0) + "=", sides.get(1));
    return comparison.with("(%s AND %s)".formatted(bound, comparison.sql()), comparison.type());
  }

  private static boolean mayRepeat(Operand side) {
    return !side.isVolatile() && side.sql().length() <= Operand.REPEATED_CHARACTERS_MAX;
  }

  private static String in(List<Operand> sides) {
    return sides.stream()
        .skip(1)
        .flatMap(side -> Stream.of(form(side, true), form(side, false)).distinct())
        .collect(Collectors.joining(", ", "(" + form(sides.get(0), true) + ") IN (", ")"));
  }

  private static String ordering(Operand left, String operator, Operand right) {
    boolean isRightLow = isAgainstLow(operator);
    return "(%s) %s (%s)".formatted(form(left, !isRightLow), operator, form(right, isRightLow));
  }

  /** Returns the SQL of a side as an index can serve it after an operator. */
  public static String afterOperator(String operator, Operand side) {
    return operator.equals("=") && side.otherForms() instanceof Forms forms
        ? forms.value
        : form(side, isAgainstLow(operator));
  }

  private static boolean isAgainstLow(String operator) {
    return operator.equals("<") || operator.equals(">=");
  }

  private static String form(Operand side, boolean isLow) {
    return side.otherForms() instanceof Forms forms ? (isLow ? forms.low : forms.high) : side.sql();
  }
}
