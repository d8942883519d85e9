package dev.lockstep.sql.facts.rows;

import java.util.Map;

/**
 * The generated keys and sequence values that an INSERT … VALUES needs. Valid for one schema
 * version.
 *
 * @param keyedInsert the INSERT, rewritten to take its generated key as a parameter; null if that
 *     is not possible
 * @param numbers how many values one execution takes from each sequence. Only calls visible in the
 *     SQL and in column defaults are counted, so an execution may take more
 */
public record RowAccess(KeyedInsert keyedInsert, Map<String, Long> numbers) {
  /** The placeholder for a statement whose use of generated keys and sequences was not analysed. */
  public static final RowAccess UNKNOWN = new RowAccess(null, Map.of());

  public RowAccess {
    numbers = Map.copyOf(numbers);
  }
}
