package dev.lockstep.sql.type;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.runtime.value.TypeCast;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.SqlType.Kind;

/** The table of casts: which values can stand for which types, and how readily. */
public final class Casts {
  /** How a value becomes a function's argument. Of several overloads, the closest fit wins. */
  public enum Fit {
    EXACT,
    /** PostgreSQL converts the value implicitly, as an integer to a decimal. */
    WIDENED,
    /** A string literal or NULL stands for a text, as it does if nothing else decides. */
    AS_TEXT,
    /** A literal, a parameter or NULL takes the wanted type. */
    ADAPTED,
    /** The value's type is known only when the statement runs. */
    DYNAMIC,
    /** PostgreSQL would refuse the value, but programs written for SQLite rely on it. */
    LENIENT,
    NONE
  }

  private Casts() {}

  /** Returns how a value fits a parameter of a type. */
  public static Fit fit(Typed value, SqlType wanted) {
    SqlType given = value.type();
    if (value.adapts() || given.is(Kind.NULL)) {
      return wanted.is(Kind.TEXT) ? Fit.AS_TEXT : Fit.ADAPTED;
    } else if (given.is(Kind.DYNAMIC)) {
      return Fit.DYNAMIC;
    } else if (given.is(Kind.CUSTOM)) {
      return TypeFamily.of(given).fit(given, wanted);
    } else if (given.is(wanted.kind())) {
      return given.isInteger() && given.size() != wanted.size() ? Fit.WIDENED : Fit.EXACT;
    }
    return switch (given.kind()) {
      case BOOLEAN -> wanted.is(Kind.REAL) ? Fit.LENIENT : Fit.NONE;
      case INTEGER -> wanted.is(Kind.DECIMAL) || wanted.is(Kind.REAL) ? Fit.WIDENED : Fit.NONE;
      case DECIMAL -> wanted.is(Kind.REAL) ? Fit.WIDENED : Fit.NONE;
      case DATE -> wanted.is(Kind.TIMESTAMP) ? Fit.WIDENED : Fit.NONE;
      default -> Fit.NONE;
    };
  }

  /** Refuses a value that cannot be assigned to a column. */
  public static void checkAssignment(Typed value, ColumnType target, String column)
      throws StatementException {
    SqlType type = SqlType.of(target);
    if (type.is(Kind.CUSTOM)) {
      TypeFamily.of(type).checkConversion(value, target, Use.ASSIGN, column);
      return;
    }
    TypeErrors.refuseInterval(value.type());
    if (!type.is(Kind.DYNAMIC)
        && (!isConvertible(value.type(), type) || value.type().clashesWith(type))) {
      throw TypeErrors.mismatch(value, "a value of column " + column + " of type " + target.sql());
    }
  }

  /** Returns the type of a cast to a built-in type, or refuses the cast. */
  public static SqlType cast(Typed value, String typeName) throws StatementException {
    return cast(value, typeName, ColumnType.of(typeName));
  }

  /** Like the other method, with the narrow or the wide type of a name. */
  public static SqlType cast(Typed value, String typeName, ColumnType target)
      throws StatementException {
    SqlType type = SqlType.of(target).declaredAs(typeName);
    SqlType source = value.type();
    if (SqlNames.same("CHAR", typeName) || SqlNames.same("CHARACTER", typeName)) {
      throw Refusal.unsupported(
          "a cast to CHAR keeps one character in PostgreSQL, and all in SQLite; write CHAR(1) or"
              + " TEXT");
    } else if (source.is(Kind.CUSTOM)) {
      if (!type.is(Kind.TEXT) && TypeCast.between(source.toColumnType(), target) == null) {
        throw TypeErrors.mismatch(value, target.name());
      }
      return type;
    }
    TypeErrors.refuseInterval(source);
    if (!isConvertible(source, type)) {
      throw TypeErrors.mismatch(value, target.sql());
    } else if (!target.narrowed().equals(ColumnType.NUMERIC) || value.literal() != null) {
      return type;
    }
    return source.is(Kind.DECIMAL)
        ? source
        : source.isInteger() ? SqlType.decimal(0, source.magnitude()) : type;
  }

  /** Refuses a value that cannot be a condition, as after WHERE or AND. */
  public static void checkCondition(Typed value) throws StatementException {
    if (!value.type().isTruthValue() && !CommonTypes.isOpen(value)) {
      throw TypeErrors.mismatch(value, "a condition; compare it with a value");
    }
  }

  private static boolean isConvertible(SqlType from, SqlType to) {
    return from.isUntyped()
        || to.is(Kind.TEXT)
        || from.matches(to)
        || (from.is(Kind.TIMESTAMP) && to.is(Kind.TIME));
  }
}
