package dev.lockstep.sql.runtime.value;

/**
 * Describes how a node converts a bind parameter's value to a column type before it runs the
 * statement. The conversion could also be a function call in the SQL, but the lock manager could
 * then no longer tell which rows a condition such as {@code id = ?} selects.
 *
 * @param number the parameter's number, from 1
 * @param column the column that the value is assigned to or compared with, for messages; may be
 *     null
 */
public record ParameterCoercion(int number, ColumnType type, Use use, String column) {
  /** How a statement uses a value, which determines how the value is converted. */
  public enum Use {
    ASSIGN,
    CAST,
    /**
     * The value is cast to a timestamp, which then becomes a date or is compared with one. A bound
     * instant stands for its local time here.
     */
    CAST_FOR_DATE,
    COMPARE,
    /** The value is added to a decimal column or subtracted from it. */
    ADD,
    /** The value is an operand of {@code lockstep_number()}. */
    COMPUTE,
    /** The value is an argument of {@code concat}, which writes booleans as t and f. */
    CONCAT,
    /** The value limits the number of rows. NULL means no limit. */
    LIMIT,
    /** The value is a number of rows to skip. NULL means none. */
    OFFSET;

    /** Converts a value to the form that this use requires for the given type. */
    public Object convert(Object value, ColumnType type, String column)
        throws InvalidValueException {
      // Only a user's own call of lockstep_as() names no column. That call repairs old values, and
      // applies their offsets.
      if (this == COMPARE || (this == ASSIGN && column != null)) {
        Coercion.refuseIgnoredOffset(value, type, column);
      }
      return switch (this) {
        case ASSIGN -> Coercion.assign(value, type, column);
        case ADD -> Coercion.addend(value, type, column);
        case CAST, CAST_FOR_DATE -> Coercion.cast(value, type);
        case COMPUTE -> value;
        case LIMIT -> value == null ? (Object) (-1L) : Coercion.cast(value, type);
        case OFFSET -> value == null ? (Object) 0L : Coercion.cast(value, type);
        case COMPARE, CONCAT -> Coercion.comparand(value, type, column);
      };
    }
  }

  public Object convert(Object value) throws InvalidValueException {
    return use.convert(TypedValues.prepare(value, this), type, column);
  }
}
