package dev.lockstep.sql.lower;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.lower.OperandType.Kind;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.Decimals;
import dev.lockstep.sql.runtime.value.ParameterCheck.Rule;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Expression.Form;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Converts operands to a common type without rounding them. Applies to the sides of a comparison,
 * the branches of a CASE or UNION, and the arguments of {@code coalesce}.
 */
final class ComparisonRules {
  private final RewriteContext context;
  private final CastRules casts;

  ComparisonRules(RewriteContext context, CastRules casts) {
    this.context = context;
    this.casts = casts;
  }

  /**
   * Converts the operands of a comparison to a common type, and updates the SQL. The first operand
   * is compared with each of the others. Columns stay unconverted where possible, so that SQLite
   * can use their indexes.
   */
  List<Operand> compare(String operator, List<Operand> operands) throws StatementException {
    OperandType custom = CustomRules.typeAmong(operands);
    if (custom != null) {
      return casts.customs.of(custom).compare(operator, operands, custom).stream()
          .map(context::put)
          .toList();
    }
    operands =
        PaddingRules.forComparison(
            withUnroundedQuotient(casts.customs.json.arrows.compared(operands)));
    operands.forEach(context::put);
    context.requireOneDateType(operands);
    noteTimestampsThatMeetDates(operands);
    Operand anchor = anchor(operands);
    if (anchor.is(Kind.PERIOD)) {
      TypeErrors.refuseInterval(anchor.type());
    } else if (anchor.adapts() || anchor.is(Kind.ANY) || anchor.is(Kind.NULL)) {
      if (operands.stream().filter(operand -> !operand.is(Kind.NULL)).count() > 1) {
        restrictUntyped(operands);
      }
      return operands;
    }
    List<Operand> converted = new ArrayList<>();
    for (Operand operand : operands) {
      if (!isCompatible(operand, anchor.type())) {
        throw TypeErrors.noOperator(anchor, operator, operand);
      }
      if (anchor.is(Kind.TEXT)) {
        context.restrictParameters(operand, Rule.NO_NUMBER);
      } else if (!operand.adapts() && operand.calculation() == null && operand.is(Kind.ANY)) {
        context.restrictParameters(operand, Rule.NO_LONG_DECIMAL);
      }
      // Leave the column unconverted in comparisons like text_column > datetime('now'). Wrapping
      // the column in a conversion function would prevent SQLite from using its index.
      boolean stays = operand.is(Kind.TEXT) && operand.column() != null && anchor.column() == null;
      converted.add(stays ? operand : context.put(adapt(operand, anchor.type(), anchor.column())));
    }
    return converted;
  }

  private void noteTimestampsThatMeetDates(List<Operand> operands) {
    Operand first = operands.get(0);
    List<Operand> others = operands.subList(1, operands.size());
    if (first.is(Kind.DATE)) {
      others.forEach(other -> context.useAsDate(other.node()));
    } else if (others.stream().allMatch(other -> other.is(Kind.DATE))) {
      context.useAsDate(first.node());
    }
  }

  /** Keeps a bound number from meeting a text among operands that are not converted. */
  private void restrictUntyped(List<Operand> operands) {
    boolean hasText = operands.stream().anyMatch(operand -> operand.is(Kind.TEXT));
    for (Operand operand : operands) {
      context.restrictParameters(operand, hasText ? Rule.NO_NUMBER : Rule.NO_LONG_DECIMAL);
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
      unrounded.add(
          operand.isQuotient()
              ? context.put(
                  operand.marked(operand.calculation().unrounded("comparand"), operand.type()))
              : operand);
    }
    return unrounded;
  }

  /** Returns the operand to whose type the other operands are converted. */
  private static Operand anchor(List<Operand> operands) {
    Operand first = operands.get(0);
    if (!first.type().isUntyped() && (first.column() != null || operands.size() > 2)) {
      return first;
    }
    return Collections.max(
        operands,
        Comparator.comparing((Operand operand) -> !operand.adapts())
            .thenComparing(operand -> !operand.type().isUntyped())
            .thenComparing(operand -> operand.column() != null && operands.size() == 2)
            .thenComparing(operand -> operand.type().kind()));
  }

  /**
   * Returns whether the operand can be compared with values of the type. A string expression is
   * compatible with dates, because SQLite's date functions return strings.
   */
  private static boolean isCompatible(Operand operand, OperandType type) {
    if (type.isInterval()) {
      return operand.is(type.kind()) || operand.is(Kind.NULL);
    }
    return operand.adapts()
        || (operand.type().matches(type) && !BooleanRules.clash(operand.type(), type))
        || (operand.type().isUntyped() && !(operand.is(Kind.TEXT) && type.isNumber()));
  }

  private Operand adapt(Operand operand, OperandType type, String column)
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
    boolean longLiteral =
        operand.literal() instanceof BigDecimal decimal
            && decimal.precision() > Decimals.DIGITS_MAX
            && column != null;
    if (operand.adapts()
        || longLiteral
        || (spelled && !operand.is(type.kind()) && !operand.is(Kind.NULL))) {
      // As in PostgreSQL, a string literal that is compared with a date is cast to DATE, which
      // drops any time of day.
      Use use = type.is(Kind.DATE) && operand.is(Form.STRING) ? Use.CAST : Use.COMPARE;
      return operand.with(casts.convert(operand, type.toConversionTarget(), use, column), type);
    }
    return operand;
  }

  /**
   * Converts alternatives, such as the branches of a CASE, to their common type, updates the SQL,
   * and returns that type.
   */
  OperandType unify(List<Operand> alternatives) throws StatementException {
    OperandType custom = CustomRules.typeAmong(alternatives);
    if (custom != null) {
      return casts.customs.unify(alternatives, custom);
    }
    OperandType common = commonType(alternatives);
    if (common.isUntyped()) {
      restrictUntyped(alternatives);
      return ParameterRules.dependingOn(
          alternatives,
          CollectionRules.inherit(PaddingRules.unify(context, alternatives, common), alternatives));
    }
    OperandType result = common;
    for (Operand operand : alternatives) {
      if (!isCompatible(operand, common)) {
        throw TypeErrors.mismatch(operand, "an alternative to " + common.description());
      }
      boolean mayHaveTime = common.is(Kind.DATE) && isOpen(operand) && !operand.is(Form.STRING);
      if (mayHaveTime && operand.is(Kind.ANY) && !operand.adapts()) {
        context.checkParameters(operand, Rule.NO_TIMESTAMP);
      }
      if (mayHaveTime && operand.is(Form.PARAMETER)) {
        // A bound instant stands for its day here.
        context.convertParameter(operand.node().ungrouped(), ColumnType.DATE, Use.COMPARE, null);
      }
      Operand converted =
          context.put(
              mayHaveTime ? DateTimeRules.requireDate(operand) : adapt(operand, common, null));
      if (operand.node() == null && !converted.sql().equals(operand.sql())) {
        throw TypeErrors.mismatch(
            operand, common.description() + " here; name and cast the column");
      }
      if (isOpen(operand)) {
        if (common.is(Kind.INTEGER)) {
          context.noteAlternativeToInteger(operand);
        }
        result = withUnknownValue(result, operand);
      }
    }
    return ParameterRules.dependingOn(alternatives, result);
  }

  /** Returns whether the operand's actual type is known only at run time, from its value. */
  private static boolean isOpen(Operand operand) {
    return operand.is(Kind.ANY) || operand.is(Kind.TEXT);
  }

  private static OperandType commonType(List<Operand> alternatives) {
    OperandType common = OperandType.NULL;
    for (Operand operand : alternatives) {
      OperandType type = operand.type();
      if (common.matches(type)) {
        common = common.or(type);
      } else if (common.is(Kind.NULL) || (common.isUntyped() && !type.isUntyped())) {
        common = type;
      } else if (common.isUntyped() && !type.is(Kind.NULL)) {
        common = OperandType.ANY;
      }
    }
    return common;
  }

  /**
   * Widens the result type of a CASE, UNION or {@code coalesce} to allow for a branch whose type is
   * known only at run time. For example, {@code coalesce(price, ?)} may have more decimal places
   * than {@code price}.
   */
  private static OperandType withUnknownValue(OperandType type, Operand value) {
    return switch (type.kind()) {
      case BOOLEAN -> value.adapts() ? type : OperandType.ANY;
      case INTEGER -> OperandType.ANY;
      case DECIMAL -> OperandType.NUMERIC;

      case TIME, TIMESTAMP -> type.withScale(Math.max(type.scale(), OperandType.TIMESTAMP.scale()));
      default -> type;
    };
  }
}
