package dev.lockstep.sql.value;

/**
 * A conversion that a node applies to a bound value before the statement runs. Wrapping the
 * parameter in an SQL function would give the same value, but would hide from the lock manager
 * which rows the statement uses.
 *
 * @param number the parameter's number, from 1
 * @param column the column that the value is assigned to or compared with, for messages; may be
 *     null
 */
public record ParameterCoercion(int number, ColumnType type, Use use, String column) {
  /** What a statement does with a value. */
  public enum Use {
    ASSIGN,
    CAST,
    COMPARE,
    /** The value is added to a decimal column or subtracted from it. */
    ADD;

    /** Converts a value for this use; see {@link Coercion}. */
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
