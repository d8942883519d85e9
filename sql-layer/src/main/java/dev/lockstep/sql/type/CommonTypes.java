package dev.lockstep.sql.type;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.SqlType.Trait;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the type in which values are compared, or among which an expression chooses. */
public final class CommonTypes {
  /** A text that is neither a column nor a literal. */
  private record ComputedText() implements Typed {
    @Override
    public SqlType type() {
      return SqlType.TEXT;
    }

    @Override
    public @Nullable String column() {
      return null;
    }
  }

  private CommonTypes() {}

  /** Refuses to compare the first operand with the others if their types do not allow it. */
  public static void checkComparison(String operator, List<? extends Typed> operands)
      throws StatementException {
    SqlType custom = customAmong(operands);
    if (custom != null) {
      TypeFamily.of(custom).checkComparison(operator, operands, custom);
      return;
    }
    Typed anchor = anchor(operands);
    if (anchor.is(Kind.PERIOD)) {
      TypeErrors.refuseInterval(anchor.type());
    }
    for (Typed operand : operands) {
      if (!isOpen(anchor) && !isCompatible(operand, anchor.type())) {
        throw TypeErrors.noOperator(anchor, operator, operand);
      }
    }
  }

  /** Returns the operand of a comparison to whose type the others are converted. */
  public static <T extends Typed> T anchor(List<T> operands) {
    T first = operands.get(0);
    if (!first.type().isUntyped() && (first.column() != null || operands.size() > 2)) {
      return first;
    }
    return Collections.max(
        operands,
        Comparator.comparing((Typed operand) -> !operand.adapts())
            .thenComparing(operand -> !operand.type().isUntyped())
            .thenComparing(operand -> operand.column() != null && operands.size() == 2)
            .thenComparing(operand -> operand.type().kind()));
  }

  /** Whether a value has no type of its own while the statement is bound. */
  public static boolean isOpen(Typed value) {
    return value.adapts() || value.is(Kind.DYNAMIC) || value.is(Kind.NULL);
  }

  /** Returns the first custom type among the operands, or null. */
  public static @Nullable SqlType customAmong(List<? extends Typed> operands) {
    for (Typed operand : operands) {
      if (operand.is(Kind.CUSTOM)) {
        return operand.type();
      }
    }
    return null;
  }

  /**
   * Whether a column of texts is among the values, and only {@linkplain Typed#isTextCast casts of
   * texts} have a custom type. The column may be older than that type, so its values stay as they
   * are.
   */
  public static boolean stayTexts(List<? extends Typed> values) {
    return values.stream().anyMatch(value -> value.column() != null && value.type().isUntyped())
        && values.stream().allMatch(value -> !value.is(Kind.CUSTOM) || value.isTextCast());
  }

  /** Returns the type of a choice among alternatives: a CASE, a UNION or {@code coalesce}. */
  public static SqlType of(List<? extends Typed> alternatives) throws StatementException {
    SqlType custom = customAmong(alternatives);
    if (custom != null && stayTexts(alternatives)) {
      return of(
          alternatives.stream()
              .<Typed>map(value -> value.isTextCast() ? new ComputedText() : value)
              .toList());
    } else if (custom != null) {
      return TypeFamily.of(custom).commonType(alternatives, custom);
    }
    SqlType common = widest(alternatives);
    if (common.isUntyped()) {
      return withUncheckedTraits(ofTexts(alternatives, common), alternatives)
          .with(collationOf(alternatives, common))
          .dependingOn(alternatives);
    }
    SqlType result = common;
    for (Typed operand : alternatives) {
      if (!isCompatible(operand, common)) {
        throw TypeErrors.mismatch(operand, "an alternative to " + common.description());
      } else if (operand.is(Kind.DYNAMIC) || operand.is(Kind.TEXT)) {
        result = withUnknownValue(result, operand);
      }
    }
    return result.dependingOn(alternatives);
  }

  private static @Nullable DerivedCollation collationOf(
      List<? extends Typed> alternatives, SqlType common) throws StatementException {
    DerivedCollation collation = DerivedCollation.among(alternatives);
    return collation == null
            && common.is(Kind.DYNAMIC)
            && alternatives.stream().anyMatch(value -> value.is(Kind.TEXT))
        ? DerivedCollation.DEFAULT
        : collation;
  }

  /** Returns the widest among the built-in types of the alternatives, without checking them. */
  public static SqlType widest(List<? extends Typed> alternatives) {
    SqlType common = SqlType.NULL;
    for (Typed operand : alternatives) {
      SqlType type = operand.type();
      if (common.matches(type)) {
        common = common.or(type);
      } else if (common.is(Kind.NULL) || (common.isUntyped() && !type.isUntyped())) {
        common = type;
      } else if (common.isUntyped() && !type.is(Kind.NULL)) {
        common = SqlType.DYNAMIC;
      }
    }
    return common;
  }

  /** Returns the alternative that decides between CHAR, VARCHAR and TEXT, or null. */
  public static @Nullable Typed firstText(List<? extends Typed> alternatives) {
    for (Typed value : alternatives) {
      if (!value.is(Kind.NULL) && !value.is(Form.STRING)) {
        return value;
      }
    }
    return null;
  }

  public static boolean areSingleChars(List<? extends Typed> alternatives) {
    return firstText(alternatives) != null && haveLength(alternatives, 1);
  }

  /** A text is compatible with dates, because SQLite's date functions return texts. */
  private static boolean isCompatible(Typed operand, SqlType type) {
    if (type.isInterval()) {
      return operand.is(type.kind()) || operand.is(Kind.NULL);
    }
    return operand.adapts()
        || (operand.type().matches(type) && !operand.type().clashesWith(type))
        || (operand.type().isUntyped() && !(operand.is(Kind.TEXT) && type.isNumber()));
  }

  /** Allows for a value of unknown type: {@code coalesce(price, ?)} may have any scale. */
  private static SqlType withUnknownValue(SqlType type, Typed value) {
    return switch (type.kind()) {
      case BOOLEAN -> value.adapts() ? type : SqlType.DYNAMIC;
      case INTEGER -> SqlType.DYNAMIC;
      case DECIMAL -> SqlType.NUMERIC;
      case TIME, TIMESTAMP -> type.withScale(Math.max(type.scale(), SqlType.TIMESTAMP.scale()));
      default -> type;
    };
  }

  private static SqlType ofTexts(List<? extends Typed> values, SqlType common) {
    Typed first = firstText(values);
    if (first == null) {
      return common;
    }
    SqlType type = first.type();
    if (areSingleChars(values)) {
      return type;
    } else if (type.isFixedLength()) {
      return (haveLength(values, type.size()) ? type : SqlType.ANY_CHAR)
          .with(Trait.IGNORES_CASE, common.ignoresCase());
    } else if (common.is(Kind.DYNAMIC)
        && type.is(Kind.TEXT)
        && !type.countsAsVarchar()
        && values.stream()
            .allMatch(value -> value.is(Kind.TEXT) || value.is(Kind.NULL) || value.adapts())) {
      return SqlType.TEXT;
    }
    return common.with(Trait.VARYING, common.is(Kind.TEXT) && type.countsAsVarchar());
  }

  private static boolean haveLength(List<? extends Typed> values, int length) {
    return values.stream()
        .allMatch(value ->
            value.is(Kind.NULL)
                || (value.type().isFixedLength() && value.type().size() == length)
                || (value.literal() instanceof String text
                    && text.codePointCount(0, text.length()) == length));
  }

  /** Marks a choice as unchecked JSON or as an array if one of its alternatives is one. */
  private static SqlType withUncheckedTraits(SqlType result, List<? extends Typed> sources) {
    boolean mayBeJson =
        sources.stream()
            .allMatch(each -> each.type().has(Trait.JSON) || each.adapts() || each.is(Kind.NULL));
    SqlType type = result;
    for (Typed source : sources) {
      type = source.type().has(Trait.JSONB) ? type.with(Trait.JSONB, true) : type;
      type = source.type().has(Trait.JSON) && mayBeJson ? type.with(Trait.JSON, true) : type;
      type = type.withArray(source.type().custom() instanceof ArrayType array ? array : null);
    }
    return type;
  }
}
