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
final class StepNumbers implements ReservedNumbers {
  private final List<NumberRange> ranges;
  private final Map<String, Long> calls = new HashMap<>(0);
  private final Map<String, Long> lacking = new HashMap<>(0);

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

  /**
   * Returns, for each sequence name, how many more values the statements asked for than had been
   * reserved for the request.
   */
  Map<String, Long> lacking() {
    return lacking;
  }
}
