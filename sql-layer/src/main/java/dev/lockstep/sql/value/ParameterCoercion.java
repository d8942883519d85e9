package dev.lockstep.sql.value;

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
    COMPARE,
    /** The value is added to a decimal column or subtracted from it. */
    ADD;

    /**
     * Converts a value to the form that this use (an assignment, cast, comparison or addition)
     * requires for the given type.
     */
    public Object convert(Object value, ColumnType type, String column)
        throws InvalidValueException {
      return switch (this) {
        case ASSIGN -> Coercion.assign(value, type, column);
        case ADD -> Coercion.addend(value, type, column);
        case CAST -> Coercion.cast(value, type);
        case COMPARE -> Coercion.comparand(value, type, column);
      };
    }
  }

  public Object convert(Object value) throws InvalidValueException {
    return use.convert(value, type, column);
  }
}
