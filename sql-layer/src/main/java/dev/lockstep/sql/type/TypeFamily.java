package dev.lockstep.sql.type;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The rules by which the values of one family of {@code CustomType} convert and compare. */
public abstract class TypeFamily {
  private static final Set<String> ORDERING = Set.of("<", "<=", ">", ">=");

  /** Returns the family of a custom type. */
  public static TypeFamily of(SqlType type) {
    for (TypeFamily family : Families.ALL) {
      if (family.owns(type)) {
        return family;
      }
    }
    throw new IllegalArgumentException(type.description() + " has no family");
  }

  private static final class Families {
    static final List<TypeFamily> ALL =
        List.of(
            new JsonTypes(),
            new ArrayTypes(),
            new EnumTypes(),
            new BytesTypes(),
            new CitextTypes(),
            new IntervalTypes());
  }

  public static boolean isOrdering(String operator) {
    return ORDERING.contains(operator) || operator.contains("BETWEEN");
  }

  abstract boolean owns(SqlType type);

  /** Returns how a value of this family fits a parameter of any type. */
  Casts.Fit fit(SqlType given, SqlType wanted) {
    return given.matches(wanted) ? Casts.Fit.EXACT : Casts.Fit.NONE;
  }

  /**
   * Refuses a value that cannot become one of this family.
   *
   * @param column the column that receives the value, for the message
   */
  public void checkConversion(Typed value, ColumnType target, Use use, @Nullable String column)
      throws StatementException {
    TypeErrors.refuseInterval(value.type());
    if (!value.type().isUntyped() && !value.type().matches(SqlType.of(target))) {
      throw TypeErrors.mismatch(
          value,
          "a value of "
              + (column == null ? "" : "column " + column + " of ")
              + "type "
              + target.name());
    }
  }

  /** Whether a value of this family can be cast to a built-in type other than a text. */
  boolean castsTo(SqlType source, ColumnType target) {
    return false;
  }

  /** Refuses a comparison in which {@code type} is the first custom type. */
  void checkComparison(String operator, List<? extends Typed> operands, SqlType type)
      throws StatementException {
    for (Typed operand : operands) {
      if (!operand.type().isUntyped() && !owns(operand.type())) {
        throw TypeErrors.noOperator(operands.get(0), operator, operands.get(1));
      }
    }
  }

  /** Returns the type of a choice in which {@code first} is the first custom type. */
  SqlType commonType(List<? extends Typed> alternatives, SqlType first) throws StatementException {
    for (Typed value : alternatives) {
      checkConversion(value, first.toColumnType(), Use.ASSIGN, null);
    }
    return first;
  }
}
