package dev.lockstep.sql.type;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.runtime.value.TypeCast;
import dev.lockstep.sql.runtime.value.TypeCast.Context;
import dev.lockstep.sql.runtime.value.TypeDefinition;
import dev.lockstep.sql.type.SqlType.Kind;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The rules by which the values of a custom type convert and compare. They follow from the casts of
 * its {@link TypeDefinition}. A subclass adds what casts cannot express, such as the elements of
 * arrays, or the unchecked values of older releases.
 */
public class TypeFamily {
  private static final Set<String> ORDERING = Set.of("<", "<=", ">", ">=");

  TypeFamily() {}

  /** Returns the family of a custom type. */
  public static TypeFamily of(SqlType type) {
    for (TypeFamily family : Families.SPECIAL) {
      if (family.owns(type)) {
        return family;
      }
    }
    return Families.DEFAULT;
  }

  private static final class Families {
    static final TypeFamily DEFAULT = new TypeFamily();
    static final List<TypeFamily> SPECIAL =
        List.of(new JsonTypes(), new ArrayTypes(), new CitextTypes(), new IntervalTypes());
  }

  public static boolean isOrdering(String operator) {
    return ORDERING.contains(operator) || operator.contains("BETWEEN");
  }

  /** Whether a type is one of those for which a subclass exists. */
  boolean owns(SqlType type) {
    return false;
  }

  private static boolean widens(SqlType source, SqlType target) {
    return TypeCast.exists(source.toColumnType(), target.toColumnType(), Context.IMPLICIT);
  }

  /** Returns how a value of this family fits a parameter of any type. */
  Casts.Fit fit(SqlType given, SqlType wanted) {
    if (given.matches(wanted)) {
      return Casts.Fit.EXACT;
    }
    return widens(given, wanted) ? Casts.Fit.WIDENED : Casts.Fit.NONE;
  }

  /**
   * Refuses a value that cannot become one of this family.
   *
   * @param column the column that receives the value, for the message
   */
  public void checkConversion(Typed value, ColumnType target, Use use, @Nullable String column)
      throws StatementException {
    TypeErrors.refuseInterval(value.type());
    Context context = use == Use.CAST ? Context.EXPLICIT : Context.ASSIGNMENT;
    if (!value.type().isUntyped()
        && !value.type().matches(SqlType.of(target))
        && !TypeCast.exists(value.type().toColumnType(), target, context)) {
      throw TypeErrors.mismatch(
          value,
          "a value of "
              + (column == null ? "" : "column " + column + " of ")
              + "type "
              + target.name());
    }
  }

  /** Refuses a comparison in which {@code type} is the first custom type. */
  void checkComparison(String operator, List<? extends Typed> operands, SqlType type)
      throws StatementException {
    for (Typed operand : operands) {
      SqlType other = operand.type();
      if (!other.isUntyped()
          && !other.matches(type)
          && !owns(other)
          && !widens(other, type)
          && !widens(type, other)) {
        throw TypeErrors.noOperator(operands.get(0), operator, operands.get(1));
      }
    }
  }

  /** Returns the type of a choice in which {@code first} is the first custom type. */
  SqlType commonType(List<? extends Typed> alternatives, SqlType first) throws StatementException {
    SqlType common = first;
    for (Typed value : alternatives) {
      common = value.is(Kind.CUSTOM) && widens(common, value.type()) ? value.type() : common;
    }
    for (Typed value : alternatives) {
      checkConversion(value, common.toColumnType(), Use.ASSIGN, null);
    }
    return common;
  }
}
