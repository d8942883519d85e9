package dev.lockstep.sql.value;

/**
 * How a node converts a bound value before the statement runs. A function around the parameter
 * would do the same, but would hide from the lock manager which rows the statement uses.
 *
 * @param number the parameter's number, from 1
 * @param column the name of the column that the value meets, for messages; may be null
 */
public record ParameterCoercion(int number, ColumnType type, Use use, String column) {
  /** What a statement does with a value. */
  public enum Use {
    ASSIGN,
    CAST,
    COMPARE;

    /** Converts a value for this use; see {@link Coercion}. */
    public Object convert(Object value, ColumnType type, String column)
        throws InvalidValueException {
      return switch (this) {
        case ASSIGN -> Coercion.assign(value, type, column);
        case CAST -> Coercion.cast(value, type);
        case COMPARE -> Coercion.comparand(value, type, column);
      };
    }
  }

  public Object convert(Object value) throws InvalidValueException {
    return use.convert(value, type, column);
  }
}
