package dev.lockstep.server.execute;

import dev.lockstep.protocol.NumberRange;
import dev.lockstep.sql.runtime.function.ReservedNumbers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Supplies the values of SQL sequences while one request of a transaction runs. The values come
 * from ranges that were reserved for the request in advance. If the ranges run out, this class
 * counts how many values were missing.
 */
public final class StepNumbers implements ReservedNumbers {
  /** Ends the name of a range of serial keys. No sequence has this character in its name. */
  private static final String OF_KEYS = "\0";

  private final List<NumberRange> ranges;
  private final Map<String, Long> calls = new HashMap<>(0);
  private final Map<String, Long> lacking = new HashMap<>(0);

  /** For each table, the greatest serial key that a row has drawn or brought. */
  private final Map<String, Long> greatestKeys = new HashMap<>(0);

  StepNumbers(List<NumberRange> ranges) {
    this.ranges = ranges;
  }

  @Override
  public Long next(String sequence) {
    long index = calls.merge(sequence, 1L, Long::sum) - 1;
    for (NumberRange range : ranges) {
      if (range.sequence().equals(sequence)) {
        if (index < range.count()) {
          return range.number(index);
        }
        index -= range.count();
      }
    }
    lacking.merge(sequence, 1L, Long::sum);
    return null;
  }

  /** Returns the name under which a step carries the serial keys of a table. */
  public static String keysOf(String table) {
    return table + OF_KEYS;
  }

  /** Returns the table of a name that {@link #keysOf} has made, or null for a sequence's name. */
  public static String tableOf(String name) {
    return name.endsWith(OF_KEYS) ? name.substring(0, name.length() - OF_KEYS.length()) : null;
  }

  @Override
  public Long nextKey(String table) {
    String name = keysOf(table);
    long greatest = greatestKeys.getOrDefault(table, 0L);
    for (NumberRange range : ranges) {
      if (range.sequence().equals(name) && greatest < range.number(range.count() - 1)) {
        long key = Math.max(range.first(), greatest + 1);
        greatestKeys.put(table, key);
        return key;
      }
    }
    lacking.merge(name, 1L, Long::sum);
    return null;
  }

  @Override
  public void skipKeysThrough(String table, long key) {
    greatestKeys.merge(table, key, Math::max);
  }

  Map<String, Long> greatestKeys() {
    return greatestKeys;
  }

  /**
   * Returns, for each sequence name, how many more values the statements asked for than had been
   * reserved for the request.
   */
  Map<String, Long> lacking() {
    return lacking;
  }
}
