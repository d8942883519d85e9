package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.ParameterType.INTEGER;
import static dev.lockstep.sql.type.function.ParameterType.TEXT;

import dev.lockstep.sql.type.BytesTypes;
import dev.lockstep.sql.type.Casts;
import dev.lockstep.sql.type.CitextTypes;
import dev.lockstep.sql.type.SqlType;
import java.util.function.Predicate;

/** The parameter types that the functions of texts and bytes share. */
final class TextParameters {
  /** A text for one of SQLite's own functions, which take any value for one. */
  static final ParameterType STRING = TEXT.unchecked();

  /** An integer for one of SQLite's own functions. */
  static final ParameterType WHOLE = INTEGER.unchecked();

  static final ParameterType BYTES = ParameterType.of(BytesTypes.BYTEA).unchecked();

  /** Any value that SQLite can hold. */
  static final ParameterType VALUE =
      new ParameterType("any", SqlType.DYNAMIC, value -> Casts.Fit.NONE).unchecked();

  static final ParameterType BYTEA = only(BytesTypes.BYTEA, BytesTypes.BYTEA::matches);
  static final ParameterType CITEXT = only(CitextTypes.CITEXT, CitextTypes.CITEXT::matches);

  private TextParameters() {}

  /** Takes the types that pass a test. A literal or a parameter does not adapt to them. */
  static ParameterType only(SqlType typical, Predicate<SqlType> test) {
    return new ParameterType(
        typical.description(),
        typical,
        value -> test.test(value.type()) ? Casts.Fit.EXACT : Casts.Fit.NONE);
  }
}
