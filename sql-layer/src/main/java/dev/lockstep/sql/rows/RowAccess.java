package dev.lockstep.sql.rows;

import java.util.Map;

/**
 * The generated keys and sequence values that an INSERT … VALUES needs. Valid for one schema
 * version.
 *
 * @param keyedInsert the statement with its key as a parameter, or null if that is not possible
 * @param numbers the values used per execution, by sequence, as far as the text and column defaults
 *     show; an execution may use more
 */
public record RowAccess(KeyedInsert keyedInsert, Map<String, Long> numbers, boolean returnsRows) {
  /** The value for a statement that was not analysed. */
  public static final RowAccess UNKNOWN = new RowAccess(null, Map.of(), true);

  public RowAccess {
    numbers = Map.copyOf(numbers);
  }

  /**
   * Returns the {@link KeyedInsert} if it can store the row under exactly a key that was assigned
   * in advance, which transactions require. Returns null otherwise.
   */
  public KeyedInsert exactInsert() {
    return keyedInsert != null && keyedInsert.allowsExact() ? keyedInsert : null;
  }
}
