package dev.lockstep.sql.runtime.value;

/**
 * A type that brings its own conversions, such as JSONB, an array or an enum. Its columns are
 * declared with a {@link StoredTypeName}. Replicas run these methods, so they are log format.
 */
public interface CustomType {
  /** Returns the name in stored definitions, which identifies the type. */
  String storedName();

  /** Returns the name that users write. */
  String name();

  /** Converts a value other than NULL to the stored form, which must itself stay unchanged. */
  Object convert(Object value) throws InvalidValueException;

  default Object cast(Object value) throws InvalidValueException {
    return convert(value);
  }

  /** Converts a value that is compared with stored values. */
  default Object comparand(Object value) throws InvalidValueException {
    return convert(value);
  }

  /** Returns the condition of the {@link TypeCheck}, with {@code $} for the column, or null. */
  default String condition() {
    return null;
  }

  /** Returns the text from which {@link ColumnType#of(String)} rebuilds this type on a replica. */
  default String specification() {
    return storedName();
  }

  /**
   * Returns the key by which values compare, or null if SQLite compares the stored forms rightly.
   */
  default TypeKey key() {
    return null;
  }
}
