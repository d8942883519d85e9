package dev.lockstep.sql.rows;

import java.util.Map;

/**
 * The keys and sequence numbers that an INSERT … VALUES takes. A fact about one schema.
 *
 * @param keyedInsert the statement with its key as a parameter; null if it allows none
 * @param numbers how many numbers an execution takes of each sequence, as far as its text and the
 *     defaults of its table tell; it may take more
 */
public record RowAccess(KeyedInsert keyedInsert, Map<String, Long> numbers, boolean returnsRows) {
  /** Of a statement that was not looked at. */
  public static final RowAccess UNKNOWN = new RowAccess(null, Map.of(), true);

  public RowAccess {
    numbers = Map.copyOf(numbers);
  }

  /** The statement for a transaction, which needs exactly the key that was drawn; or null. */
  public KeyedInsert exactInsert() {
    return keyedInsert != null && keyedInsert.allowsExact() ? keyedInsert : null;
  }
}
