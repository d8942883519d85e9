package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.runtime.value.TypeCast;
import dev.lockstep.sql.runtime.value.TypeDefinition;
import dev.lockstep.sql.runtime.value.TypeKey;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.TypeFamily;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the SQL that converts, sorts and compares the values of a custom type. That SQL follows
 * from the casts and the key of its {@link TypeDefinition}. A subclass writes other SQL, mostly
 * because stored definitions already have it. The binder has refused what the {@link TypeFamily}
 * does not permit.
 */
public class Representation {
  final Context context;

  Representation(Context context) {
    this.context = context;
  }

  /** Whether a type is one of those for which a subclass exists. */
  boolean owns(SqlType type) {
    return false;
  }

  /**
   * Converts an operand of any type to a type of this family.
   *
   * @param column the column that receives the value, for messages
   */
  public Operand convert(Operand operand, ColumnType target, Use use, @Nullable String column)
      throws StatementException {
    SqlType type = SqlType.of(target);
    if (operand.is(Kind.NULL) || operand.type().matches(type)) {
      return use == Use.CAST || operand.constant() == null
          ? operand
          : operand.with(operand.constant(), type);
    }
    // A cast may lose a part of the value, which a comparison needs.
    String cast = use == Use.COMPARE ? null : declaredCast(operand, target);
    return operand.with(
        cast != null ? cast : context.conversions().convert(operand, target, use, column), type);
  }

  /** Returns the call of the function that a definition declares for a cast, or null. */
  private static @Nullable String declaredCast(Operand operand, ColumnType target) {
    TypeCast cast = TypeCast.between(operand.type().toColumnType(), target);
    return cast == null || cast.function() == null
        ? null
        : cast.function() + "(" + operand.sql() + ")";
  }

  /** Casts a value of this family to a text. */
  public Operand toText(Operand operand) throws StatementException {
    String cast = declaredCast(operand, ColumnType.TEXT);
    return cast == null
        ? operand.with(operand.sql(), SqlType.TEXT)
        : operand.marked(cast, SqlType.TEXT);
  }

  /** Returns the text that PostgreSQL shows for a value. A declared cast may give another. */
  public Operand output(Operand operand) throws StatementException {
    return declaredCast(operand, ColumnType.TEXT) == null
        ? toText(operand)
        : operand.with(operand.sql(), SqlType.TEXT);
  }

  /** Begins the cast to a built-in type other than a text. {@link Conversions} then finishes it. */
  Operand castTo(Operand operand, ColumnType target) throws StatementException {
    return toText(operand);
  }

  /** Returns SQL that SQLite sorts in the type's order, or null if the stored values sort so. */
  public @Nullable String sortKey(Operand operand) throws StatementException {
    Operand key = EqualityKeys.keyOf(operand);
    return key == null ? null : key.sql();
  }

  /** Returns the operands of a comparison in the form in which SQLite can compare them. */
  public List<Operand> compare(String operator, List<Operand> operands, SqlType type)
      throws StatementException {
    TypeKey key = type.customType().key();
    boolean byKey = TypeFamily.isOrdering(operator) || (key != null && key.hasSpellings());
    return comparands(operands, type, byKey);
  }

  /** Converts the operands of a comparison to a type, and perhaps to its keys. */
  final List<Operand> comparands(List<Operand> operands, SqlType type, boolean byKey)
      throws StatementException {
    TypeKey wanted = type.customType().key();
    List<Operand> converted = new ArrayList<>();
    for (Operand operand : operands) {
      // A column whose type has the same key stays as it is, so that its companion index serves.
      boolean sharesKey =
          byKey
              && wanted != null
              && operand.is(Kind.CUSTOM)
              && !operand.type().matches(type)
              && wanted.equals(operand.type().customType().key());
      Operand value =
          sharesKey ? operand : convert(operand, type.toColumnType(), Use.COMPARE, null);
      String key = byKey && !value.is(Kind.NULL) ? sortKey(value) : null;
      converted.add(key == null ? value : value.with(key, SqlType.DYNAMIC));
    }
    return converted;
  }

  /** Converts the alternatives of a choice to their common type. */
  List<Operand> unify(List<Operand> alternatives, SqlType type) throws StatementException {
    List<Operand> converted = new ArrayList<>();
    for (Operand operand : alternatives) {
      converted.add(
          operand.type().matches(type)
              ? operand
              : convert(operand, type.toColumnType(), Use.ASSIGN, null));
    }
    return converted;
  }
}
