package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.Decimals;
import dev.lockstep.sql.runtime.value.ParameterCheck.Rule;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.CommonTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.TypeErrors;
import dev.lockstep.sql.type.TypeFamily;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts operands to a common type without rounding them. Applies to the sides of a comparison,
 * the branches of a CASE or UNION, and the arguments of {@code coalesce}.
 */
public final class Comparisons {
  private final Context context;

  Comparisons(Context context) {
    this.context = context;
  }

  /**
   * Converts the operands of a comparison, in which the first is compared with each of the others.
   * Columns stay unconverted where possible, so that SQLite can use their indexes.
   */
  public List<Operand> compare(String operator, List<Operand> written) throws StatementException {
    return compare(operator, written, false);
  }

  /** Like the other method. If it takes rows, each side may become a list of values. */
  public List<Operand> compare(String operator, List<Operand> written, boolean takesRows)
      throws StatementException {
    List<Operand> sides =
        TypeFamily.isOrdering(operator) ? written : TextCasts.undoBesideColumn(written, context);
    context.parameters().noteCastsBesideText(sides);
    SqlType custom = CommonTypes.customAmong(sides);
    if (custom != null) {
      return context.representation(custom).compare(operator, sides, custom);
    }
    List<Operand> numbers = new ArrayList<>(sides);
    List<Operand> decimals = context.decimalOrder().compare(operator, numbers, takesRows);
    if (decimals != null) {
      return decimals;
    }
    List<Operand> compared = context.singleReals().compare(numbers, compareBuiltIn(numbers));
    return TypeFamily.isOrdering(operator)
        ? CollationKeys.keys(compared, CollationKeys.among(sides, context.site()))
        : compared;
  }

  private List<Operand> compareBuiltIn(List<Operand> sides) throws StatementException {
    List<Operand> operands =
        Padding.forComparison(
            withUnroundedQuotient(JsonValues.compared(context, context.zones().compared(sides))));
    context.parameters().requireOneDateType(operands);
    noteTimestampsThatMeetDates(operands);
    Operand anchor = CommonTypes.anchor(operands);
    if (CommonTypes.isOpen(anchor)) {
      if (operands.stream().filter(operand -> !operand.is(Kind.NULL)).count() > 1) {
        restrictUntyped(operands);
      }
      return operands;
    }
    List<Operand> converted = new ArrayList<>();
    for (Operand operand : operands) {
      if (anchor.is(Kind.TEXT)) {
        context.parameters().restrict(operand, Rule.NO_NUMBER);
      } else if (!operand.adapts() && operand.calculation() == null && operand.is(Kind.DYNAMIC)) {
        context.parameters().restrict(operand, Rule.NO_LONG_DECIMAL);
      }
      // In text_column > datetime('now'), a conversion would keep SQLite from the column's index.
      boolean stays = operand.is(Kind.TEXT) && operand.column() != null && anchor.column() == null;
      converted.add(stays ? operand : adapt(operand, anchor.type(), anchor.column()));
    }
    return converted;
  }

  private void noteTimestampsThatMeetDates(List<Operand> operands) {
    Operand first = operands.get(0);
    List<Operand> others = operands.subList(1, operands.size());
    if (first.is(Kind.DATE)) {
      others.forEach(context.conversions()::useAsDate);
    } else if (others.stream().allMatch(other -> other.is(Kind.DATE))) {
      context.conversions().useAsDate(first);
    }
  }

  /** Keeps a bound number from meeting a text among operands that are not converted. */
  private void restrictUntyped(List<Operand> operands) {
    boolean hasText = operands.stream().anyMatch(operand -> operand.is(Kind.TEXT));
    for (Operand operand : operands) {
      context.parameters().restrict(operand, hasText ? Rule.NO_NUMBER : Rule.NO_LONG_DECIMAL);
    }
  }

  /**
   * Makes a comparison such as {@code a / b = 0.5} use the exact quotient, instead of rounding it
   * to 15 digits as usual. Returns the operands unchanged if another operand has an unknown number
   * of decimal places. In {@code a / b = ?}, for example, the parameter may be the rounded quotient
   * from an earlier query, and must still compare equal.
   */
  private List<Operand> withUnroundedQuotient(List<Operand> operands) {
    if (operands.stream().filter(operand -> operand.type().scale() < 0).count() != 1) {
      return operands;
    }
    List<Operand> unrounded = new ArrayList<>();
    for (Operand operand : operands) {
      Calculation calculation = operand.calculation();
      unrounded.add(
          calculation != null && operand.isQuotient()
              ? operand.marked(calculation.unrounded("comparand"), operand.type())
              : operand);
    }
    return unrounded;
  }

  private Operand adapt(Operand operand, SqlType type, @Nullable String column)
      throws StatementException {
    if (operand.is(Kind.TIMESTAMP) && type.is(Kind.DATE)) {
      // Dates and timestamps are compared as strings. Strip a time of midnight, so that '2026-01-02
      // 00:00:00' equals '2026-01-02'. Any other timestamp already sorts correctly between two
      // dates.
      return operand.marked("replace(" + operand.sql() + ", ' 00:00:00', '')", type);
    } else if (operand.is(Kind.DATE) && type.is(Kind.TIMESTAMP)) {
      return operand.marked("(" + operand.sql() + ") || ' 00:00:00'", type);
    } else if (operand.constant() != null && operand.is(type.kind()) && column != null) {
      return operand.with(operand.constant(), type);
    }
    boolean spelled = type.isMoment() || type.is(Kind.UUID);
    // SQLite reads a huge literal as infinity, which is beyond all values of such a column too.
    boolean longLiteral =
        operand.literal() instanceof BigDecimal decimal
            && decimal.precision() > Decimals.DIGITS_MAX
            && Double.isFinite(decimal.doubleValue())
            && column != null;
    if (operand.adapts()
        || longLiteral
        || (spelled && !operand.is(type.kind()) && !operand.is(Kind.NULL))) {
      // As in PostgreSQL, a string literal that is compared with a date is cast to DATE, which
      // drops any time of day.
      Use use = type.is(Kind.DATE) && operand.is(Form.STRING) ? Use.CAST : Use.COMPARE;
      return operand.with(
          context.conversions().convert(operand, type.toConversionTarget(), use, column), type);
    }
    return operand;
  }

  /**
   * Converts alternatives, such as the branches of a CASE, to their {@link CommonTypes#of type}.
   */
  public List<Operand> unify(List<Operand> written) throws StatementException {
    List<Operand> alternatives = TextCasts.undoBesideColumn(written, context);
    context.parameters().noteCastsBesideText(alternatives);
    SqlType custom = CommonTypes.customAmong(alternatives);
    List<Operand> converted =
        custom == null
            ? toBuiltIn(alternatives, CommonTypes.widest(alternatives))
            : context.representation(custom).unify(alternatives, CommonTypes.of(alternatives));
    for (int i = 0; i < converted.size(); i++) {
      Operand value = alternatives.get(i);
      if (value.node() == null && !converted.get(i).sql().equals(value.sql())) {
        throw TypeErrors.mismatch(
            value, CommonTypes.of(alternatives).description() + " here; name and cast the column");
      }
    }
    return converted;
  }

  private List<Operand> toBuiltIn(List<Operand> alternatives, SqlType common)
      throws StatementException {
    if (common.isUntyped()) {
      restrictUntyped(alternatives);
      return Padding.forChoice(alternatives);
    }
    List<Operand> converted = new ArrayList<>();
    for (Operand operand : alternatives) {
      if (operand.isLong() && common.is(Kind.REAL)) {
        converted.add(context.longDecimals().nearestReal(operand).withWide(null));
        continue;
      } else if (operand.adapts() && common.isWide() && LongDecimals.areKeptAt(context.site())) {
        converted.add(
            context.conversions().toWide(operand, ColumnType.NUMERIC.widened(), Use.COMPARE, null));
        continue;
      }
      boolean isOpen = operand.is(Kind.DYNAMIC) || operand.is(Kind.TEXT);
      boolean mayHaveTime = common.is(Kind.DATE) && isOpen && !operand.is(Form.STRING);
      converted.add(
          mayHaveTime
              ? requireDate(operand)
              : adapt(context.zones().toward(operand, common), common, null));
      if (isOpen && common.is(Kind.INTEGER)) {
        context.parameters().noteAlternativeToInteger(operand);
      }
    }
    return converted;
  }

  /**
   * Converts a value of unknown type to a DATE when the statement runs, and refuses a timestamp.
   */
  private Operand requireDate(Operand operand) {
    if (operand.is(Form.PARAMETER)) {
      // A bound instant stands for its day here.
      context.parameters().convert(operand, ColumnType.DATE, Use.COMPARE, null);
    } else if (operand.is(Kind.DYNAMIC)) {
      context.parameters().check(operand, Rule.NO_TIMESTAMP);
    }
    return operand.marked("lockstep_datetime('m+n', " + operand.sql() + ", 0)", SqlType.DATE);
  }
}
