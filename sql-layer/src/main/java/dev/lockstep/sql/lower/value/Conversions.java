package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ColumnType.Variant;
import dev.lockstep.sql.runtime.value.Decimals;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.ParameterCheck.Rule;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.TypeErrors;
import java.math.BigDecimal;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes the conversions that {@code Casts} permits: assignments, casts, conditions and texts. */
public final class Conversions {
  private final Context context;

  Conversions(Context context) {
    this.context = context;
  }

  /**
   * Returns SQL for the operand converted to a type. A literal is converted now, a parameter when
   * it is bound, and any other expression by an SQL function. Wrapping literals and parameters in a
   * function would change the query plan and the locked key ranges.
   */
  public String convert(Operand operand, ColumnType target, Use use, @Nullable String column)
      throws StatementException {
    ColumnType type = context.site().catalog().types().withLabels(target);
    Zones zones = context.zones();
    Object literal = operand.literal();
    if (literal != null) {
      try {
        Object given =
            zones.withoutIgnoredOffset(
                DateLiterals.inIsoForm(orInfinity(literal, type), type), type);
        Object value = use.convert(given, type, column);
        String instant = zones.ofLiteral(given, value, type);
        if (instant != null) {
          return instant;
        }
        return isSame(value, literal) ? operand.sql() : Coercion.literal(value);
      } catch (InvalidValueException e) {
        throw TypeErrors.invalid(e);
      }
    } else if (operand.is(Form.PARAMETER)
        && context.parameters().convert(operand, type, use, column)) {
      return operand.sql();
    }
    String sql = zones.forConversion(type.isWide() ? operand.exact() : operand, type);
    if (type.custom() != null) {
      return Coercion.call(sql, type.custom(), use, column);
    } else if (type.isWide()) {
      return Coercion.call(sql, type, use, column);
    }
    restrictParameters(operand, type, use);
    String arguments = sql + ", '" + type.sql() + "'";
    return switch (use) {
      case ASSIGN -> "lockstep_as(" + arguments + ", " + Coercion.literal(column) + ")";
      case ADD, COMPUTE, CONCAT, LIMIT, OFFSET ->
          throw new IllegalArgumentException(use + " needs a bound value");
      case CAST, CAST_FOR_DATE -> "lockstep_cast(" + arguments + ")";
      case COMPARE -> "lockstep_comparand(" + arguments + ")";
    };
  }

  /** Like {@link #convert}, for a wide decimal type. The result has its wide form. */
  Operand toWide(Operand operand, ColumnType target, Use use, @Nullable String column)
      throws StatementException {
    String sql = convert(operand, target, use, column);
    Operand value = operand.with(sql, SqlType.of(target));
    if (operand.literal() != null && !sql.startsWith("'")) {
      return value;
    }
    return Parameters.numberOf(sql) > 0
        ? LongDecimals.ofWide(value, true)
        : LongDecimals.ofComputed(value, sql);
  }

  /** Has the cast of a parameter give a number, so that it can be a key of a narrow column. */
  Operand narrowedConstant(Operand cast) {
    String constant = cast.constant();
    if (constant == null || Parameters.numberOf(constant) == 0) {
      return cast;
    }
    context.parameters().narrow(cast.bound());
    return cast.marked(constant, cast.type().shortened()).withConstant(constant);
  }

  /**
   * Refuses the bound values that the SQL would convert wrongly, because it cannot see their types.
   */
  private void restrictParameters(Operand operand, ColumnType target, Use use) {
    if (target.kind() == ColumnType.Kind.TEXT) {
      context.parameters().restrict(operand, Rule.NO_TYPED_VALUE);
    } else if (target.kind() == ColumnType.Kind.INTEGER && use != Use.COMPARE) {
      context.parameters().restrict(operand, Rule.NO_FLOATING_POINT);
    }
  }

  private static boolean isSame(Object value, Object literal) {
    return value.equals(literal)
        || (value instanceof Double real
            && literal instanceof BigDecimal decimal
            && decimal.precision() <= Decimals.DIGITS_MAX
            && Decimals.nearestReal(decimal) == real);
  }

  /**
   * Converts a value to the type of the column that it is assigned to.
   *
   * @param checked whether the column's CHECK constraint will reject a number that is too large, so
   *     that no separate range check is needed
   */
  public Operand assign(Operand given, ColumnType target, String column, boolean checked)
      throws StatementException {
    SqlType type = SqlType.of(target);
    Operand operand = type.isUntyped() ? TextCasts.undo(given, context) : given;
    if (type.is(Kind.DYNAMIC) || operand.is(Kind.NULL)) {
      return operand;
    } else if (type.is(Kind.CUSTOM)) {
      return context.representation(type).convert(operand, target, Use.ASSIGN, column);

    } else if (operand.literal() != null || operand.is(Form.PARAMETER)) {
      return operand.with(convert(operand, target, Use.ASSIGN, column), type);
    }
    boolean cutsClock = type.is(Kind.TEXT) && !context.zones().apply();
    if (operand.isLong() && type.isNumber() && !target.isWide()) {
      operand = narrowedConstant(operand);
    }
    Operand value = approach(cutsClock ? Clocks.forTextColumn(operand) : operand, type);
    if (target.isWide()) {
      value = context.longDecimals().forWideColumn(value);
    } else if (type.is(Kind.DECIMAL) && !target.hasWholeUnits() && target.scale() > 0) {
      value = context.longDecimals().forNarrowColumn(operand, value);
    }
    // Expressions in a table definition, such as generated columns, cannot call Lockstep's
    // conversion functions. Where possible, skip the conversion and let the column's CHECK
    // constraint reject invalid values.
    boolean inTable = context.site().isTable();
    if (inTable && type.isFixedLength() && !isUnpadded(value, type)) {
      return unpadded(value, target, column);
    } else if (fits(value.type(), type, type.isNumber() ? checked : inTable)
        || (inTable && type.isNumber() && !target.isWide() && value.type().isUntyped())) {
      return value.with(
          value.isLong() ? value.sql() : Objects.requireNonNullElse(value.constant(), value.sql()),
          type);
    }
    return value.with(convert(value, target, Use.ASSIGN, column), type);
  }

  private static boolean isUnpadded(Operand value, SqlType target) {
    String constant = value.constant();
    return value.type().equals(target)
        || (constant != null && !constant.endsWith(" '") && !constant.equals("''"));
  }

  /**
   * Returns an expression that removes the trailing spaces from a value assigned to a CHAR column.
   * Uses only SQLite's built-in functions where possible.
   */
  private Operand unpadded(Operand value, ColumnType target, @Nullable String column)
      throws StatementException {
    String sql = "rtrim(" + value.sql() + ")";
    if (target.size() == 1) {
      // Trimming a blank CHAR(1) value would leave an empty string. Store one space instead.
      sql =
          value.isRepeatable()
              ? "CASE %1$s WHEN '' THEN ' ' ELSE %1$s END".formatted(sql)
              : convert(value, target, Use.ASSIGN, column);
    }
    return value.marked(sql, SqlType.of(target));
  }

  /** Casts to a built-in type. The result has no node. */
  public Operand cast(Operand operand, String typeName) throws StatementException {
    return cast(operand, typeName, ColumnType.of(typeName));
  }

  /** Like the other method, with the narrow or the wide type of a name. */
  public Operand cast(Operand operand, String typeName, ColumnType target)
      throws StatementException {
    SqlType type = SqlType.of(target).declaredAs(typeName);
    if (operand.is(Kind.CUSTOM) && !type.is(Kind.TEXT)) {
      return cast(context.representation(operand.type()).castTo(operand, target), typeName, target);
    } else if (target.isWide() && (operand.literal() != null || operand.is(Form.PARAMETER))) {
      Operand wide = toWide(operand, target, Use.CAST, null);
      return wide.at(null, wide.sql()).withConstant(wide.exact().sql());
    } else if (operand.literal() != null || operand.is(Form.PARAMETER)) {
      String constant = convert(operand, target, Use.CAST, null);
      return Operand.of(constant, type).marked().withConstant(constant);
    } else if (target.narrowed().equals(ColumnType.NUMERIC) && operand.is(Kind.DECIMAL)) {
      context.parameters().restrict(operand, Rule.NO_FLOATING_POINT);
      return operand.at(null, "(" + operand.sql() + ")");
    } else if (target.narrowed().equals(ColumnType.NUMERIC) && operand.type().isInteger()) {
      return Calculation.of(operand).toScale("round", 0).write(null, context.site().isPortable());
    }
    Operand value = approach(operand, type);
    boolean fits = value.is(Kind.NULL) || fits(value.type(), type, false);
    if (target.isWide()) {
      Operand exact = context.longDecimals().withAllDigits(value).exact();
      return LongDecimals.ofComputed(
          Operand.of("", type), fits ? exact.sql() : convert(exact, target, Use.CAST, null));
    }
    return Operand.of(fits ? value.sql() : convert(value, target, Use.CAST, null), type).marked();
  }

  /**
   * Converts an operand toward the target type, as far as the two types alone determine how. For
   * example, rounds a decimal to the target's scale, or cuts the time off a timestamp. The caller
   * must still check that the value fits the target type.
   */
  private Operand approach(Operand original, SqlType target) throws StatementException {
    Operand operand =
        target.is(Kind.TEXT) && context.zones().applyTo(original)
            ? original
            : context.zones().toward(Clocks.convert(original, target), target);
    SqlType type = operand.type();
    restrictParameters(operand, target.toColumnType(), Use.CAST);
    boolean rounds = target.is(Kind.INTEGER) || (target.is(Kind.DECIMAL) && target.scale() >= 0);
    if (target.is(Kind.TEXT)) {
      return toText(target.isFixedLength() ? operand : Padding.withoutPadding(operand));
    } else if (type.is(Kind.DECIMAL) && target.is(Kind.REAL)) {
      return context.longDecimals().nearestReal(operand);
    } else if (type.is(Kind.REAL) && target.is(Kind.INTEGER)) {
      operand.refuseRandomAsInteger();
      return Calculation.of(operand).then("nearest", type, null).write(operand.node(), false);
    } else if (rounds
        && (type.is(Kind.DECIMAL) || operand.calculation() != null)
        && (type.scale() < 0 || type.scale() > target.scale())) {
      return Calculation.of(operand)
          .toScale("round", target.scale())
          .write(operand.node(), context.site().isPortable());
    } else if (type.is(Kind.DATE) && target.is(Kind.TIMESTAMP)) {
      return operand.marked("(" + operand.sql() + ") || ' 00:00:00'", target.withScale(0));
    } else if (type.is(Kind.TIMESTAMP) && target.is(Kind.DATE)) {
      useAsDate(operand);
      return operand.marked("substr(" + LocalDay.of(operand, context) + ", 1, 10)", target);
    }
    return target.is(Kind.INTEGER) && isIncrement(operand) ? operand : withoutOverflow(operand);
  }

  /**
   * Returns whether the operand is a column plus an integer literal, as in {@code version + 1}.
   * Such a sum needs no separate overflow check: if it overflows, the result is too large for any
   * integer type, and the type's range check rejects it. In contrast, {@code a + b - c} could
   * overflow, lose digits, and still end up in range.
   */
  private static boolean isIncrement(Operand operand) {
    if (!operand.is(Form.ARITHMETIC)) {
      return false;
    }
    Bound sum = operand.bound().ungrouped();
    return sum.name().equals("+")
        && sum.operand(0).form() == Form.COLUMN
        && sum.operand(1).form() == Form.NUMBER
        && sum.operand(1).name().chars().allMatch(Character::isDigit);
  }

  /** Reads PostgreSQL's spellings of an infinite floating-point number. */
  private static Object orInfinity(Object literal, ColumnType target) {
    if (target.kind() != ColumnType.Kind.REAL || !(literal instanceof String text)) {
      return literal;
    }
    return switch (SqlNames.lower(text.strip())) {
      case "infinity", "+infinity", "inf", "+inf" -> Double.POSITIVE_INFINITY;
      case "-infinity", "-inf" -> Double.NEGATIVE_INFINITY;
      default -> literal;
    };
  }

  /**
   * Returns whether every value of type {@code from} is valid for {@code to} without conversion.
   */
  private static boolean fits(SqlType from, SqlType to, boolean sizeChecked) {
    boolean small = sizeChecked || from.magnitude().compareTo(to.magnitude()) <= 0;
    return switch (to.kind()) {
      case INTEGER, DECIMAL ->
          (from.isInteger() || from.is(Kind.DECIMAL))
              && from.scale() >= 0
              && (to.scale() < 0 || (from.scale() <= to.scale() && small));
      case BOOLEAN -> from.is(Kind.BOOLEAN) || (from.is(Kind.INTEGER) && sizeChecked);
      case REAL -> from.isNumber();
      case TEXT ->
          to.size() < 0
              || sizeChecked
              || (to.variant() == Variant.FIXED_LENGTH
                  ? from.equals(to)
                  : from.is(Kind.TEXT) && from.size() >= 0 && from.size() <= to.size());
      default -> from.is(to.kind()) && from.scale() <= to.scale();
    };
  }

  /**
   * Notes that a timestamp becomes a date or is compared with one. Without a session's time zone,
   * only the client knows the day of a bound instant.
   */
  public void useAsDate(Operand timestamp) {
    if (!context.zones().apply()) {
      context.parameters().useAsDate(timestamp.node());
    }
  }

  /** Makes a boolean of a literal or parameter. SQLite would read 'true' as 0, which is false. */
  public Operand toCondition(Operand operand) throws StatementException {
    return operand.adapts()
        ? operand.with(convert(operand, ColumnType.BOOLEAN, Use.CAST, null), SqlType.BOOLEAN)
        : operand;
  }

  /** Returns SQL that SQLite converts to the same string as PostgreSQL would. */
  public Operand toText(Operand original) throws StatementException {
    if (context.zones().applyTo(original)) {
      return original.with(
          context.zones().call("lockstep_local_text", original.sql()), SqlType.TEXT);
    }
    Operand operand = Clocks.convert(original, SqlType.TEXT);
    if (!operand.is(Form.PARAMETER)) {
      restrictParameters(operand, ColumnType.TEXT, Use.CAST);
    }
    TypeErrors.refuseInterval(operand.type());
    int scale = Math.max(0, operand.type().scale());
    String sql = operand.sql();
    return switch (operand.type().kind()) {
      case CUSTOM -> context.representation(operand.type()).toText(operand);
      case DECIMAL -> operand.with(DecimalTexts.of(operand, context), SqlType.TEXT);
      case REAL -> operand.with("lockstep_real_text(" + sql + ")", SqlType.TEXT);
      case DYNAMIC ->
          operand.is(Form.PARAMETER)
              ? operand.with(convert(operand, ColumnType.TEXT, Use.COMPARE, null), operand.type())
              : operand;
      case BOOLEAN ->
          operand.with("CASE " + sql + " WHEN 1 THEN 'true' WHEN 0 THEN 'false' END", SqlType.TEXT);
      case TIME, TIMESTAMP ->
          scale == 0 ? operand : operand.with("lockstep_time_text(" + sql + ")", SqlType.TEXT);
      default -> withoutOverflow(operand);
    };
  }

  /**
   * Makes the overflow of an integer an error. SQLite alone would silently switch to an inexact
   * floating-point value.
   */
  public Operand withoutOverflow(Operand operand) {
    return operand.type().mayOverflow()
        ? Calculation.of(operand).write(operand.node(), true)
        : operand;
  }
}
