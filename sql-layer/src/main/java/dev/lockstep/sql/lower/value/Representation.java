package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.TypeFamily;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How SQLite holds the values of one {@link TypeFamily}, and the SQL that converts, sorts and
 * compares them. The binder has already refused what the family does not permit.
 */
public abstract class Representation {
  final Context context;

  Representation(Context context) {
    this.context = context;
  }

  abstract boolean owns(SqlType type);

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
    return operand.with(context.conversions().convert(operand, target, use, column), type);
  }

  /** Converts a value of this family to the text that PostgreSQL shows. */
  public Operand toText(Operand operand) throws StatementException {
    return operand.with(operand.sql(), SqlType.TEXT);
  }

  /** Begins the cast to a built-in type other than a text. {@link Conversions} then finishes it. */
  Operand castTo(Operand operand, ColumnType target) throws StatementException {
    return toText(operand);
  }

  /** Returns SQL that SQLite sorts in the type's order, or null if the stored values sort so. */
  public @Nullable String sortKey(Operand operand) throws StatementException {
    return null;
  }

  /** Returns the operands of a comparison in the form in which SQLite can compare them. */
  public List<Operand> compare(String operator, List<Operand> operands, SqlType type)
      throws StatementException {
    List<Operand> converted = new ArrayList<>();
    for (Operand operand : operands) {
      Operand value = convert(operand, type.toColumnType(), Use.COMPARE, null);
      String key = TypeFamily.isOrdering(operator) && !value.is(Kind.NULL) ? sortKey(value) : null;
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
