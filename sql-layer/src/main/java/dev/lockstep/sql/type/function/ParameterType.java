package dev.lockstep.sql.type.function;

import dev.lockstep.sql.type.Casts;
import dev.lockstep.sql.type.Casts.Fit;
import dev.lockstep.sql.type.CommonTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.Typed;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * What an overload takes in one place: a type, or a family of types.
 *
 * @param type what a literal or a parameter in that place is described as
 */
public record ParameterType(String name, SqlType type, Function<Typed, Fit> fit) {
  public static final ParameterType BOOLEAN = of(SqlType.BOOLEAN);
  public static final ParameterType INTEGER = of(SqlType.INTEGER);
  public static final ParameterType BIGINT = of(SqlType.BIGINT);
  public static final ParameterType NUMERIC = of(SqlType.NUMERIC);
  public static final ParameterType REAL = of(SqlType.REAL);
  public static final ParameterType TEXT = of(SqlType.TEXT);
  public static final ParameterType DATE = of(SqlType.DATE);
  public static final ParameterType TIME = of(SqlType.TIME);
  public static final ParameterType TIMESTAMP = of(SqlType.TIMESTAMP);

  /** Any value. It fits less well than a type of its own, so that special overloads win. */
  public static final ParameterType ANY =
      new ParameterType(
          "any", SqlType.DYNAMIC, value -> value.is(Kind.ROW) ? Fit.NONE : Fit.DYNAMIC);

  /** Fits every value exactly, so that the overload's condition alone decides. */
  static final ParameterType EVERYTHING =
      new ParameterType("any", SqlType.DYNAMIC, value -> Fit.EXACT);

  public static ParameterType of(SqlType type) {
    return new ParameterType(type.description(), type, value -> Casts.fit(value, type));
  }

  /** Takes the members of a family of types, and the values that have no type yet. */
  public static ParameterType family(String name, SqlType typical, Predicate<SqlType> isMember) {
    return new ParameterType(
        name,
        typical,
        value -> {
          if (!value.adapts() && isMember.test(value.type())) {
            return Fit.EXACT;
          }
          return CommonTypes.isOpen(value) ? Casts.fit(value, typical) : Fit.NONE;
        });
  }

  /** Takes the same values, but tells clients that a parameter has another type. */
  public ParameterType describedAs(SqlType other) {
    return new ParameterType(name, other, fit);
  }

  /** Also takes these values, although PostgreSQL would not. */
  public ParameterType or(Predicate<Typed> isTolerated) {
    return new ParameterType(
        name,
        type,
        value -> {
          Fit own = fit.apply(value);
          return own == Fit.NONE && isTolerated.test(value) ? Fit.LENIENT : own;
        });
  }

  /** Also takes every value that SQLite can hold, and leaves its conversion to SQLite. */
  public ParameterType unchecked() {
    return or(value -> !value.type().isInterval() && !value.is(Kind.ROW));
  }
}
