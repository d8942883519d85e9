package dev.lockstep.server.execute;

import dev.lockstep.protocol.NumberRange;
import dev.lockstep.sql.function.ReservedNumbers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Hands out the sequence values that were reserved for one client request within a transaction, and
 * counts how many more values its statements ask for.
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

  /** Returns the number of values requested beyond the reservation, by sequence. */
  Map<String, Long> lacking() {
    return lacking;
  }
}
