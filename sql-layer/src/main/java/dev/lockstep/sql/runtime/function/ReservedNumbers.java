package dev.lockstep.sql.runtime.function;

/**
 * Sequence values reserved in advance. {@code nextval()} uses up these values before it updates the
 * sequence's table.
 */
public interface ReservedNumbers {
  ReservedNumbers NONE = sequence -> null;

  /**
   * Consumes the next reserved value.
   *
   * @param sequence the sequence name in lower case
   * @return null if no value is left
   */
  Long next(String sequence);

  /**
   * Consumes the next reserved serial key of a table.
   *
   * @return null if no key is left
   */
  default Long nextKey(String table) {
    return null;
  }

  /** Makes a table's further keys exceed one that a row has brought, as SQLite's counter does. */
  default void skipKeysThrough(String table, long key) {}
}
