package dev.lockstep.server.sequence;

import dev.lockstep.protocol.NumberRange;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The numbers and keys that a transaction has reserved for its later steps, by the committed names
 * of their sequences. Thread-safe, because any thread may end the transaction.
 */
final class SpareNumbers {
  private final Map<String, NumberRange> left = new HashMap<>(0);
  private final Map<String, Long> used = new HashMap<>(0);

  /** The sequences that the commit may change, so that nothing can be returned to them. */
  private final Set<String> changed = new HashSet<>(0);

  /** Adds newly reserved numbers, in place of any that are left. */
  synchronized void add(NumberRange reserved) {
    left.put(reserved.sequence(), reserved);
  }

  /** Takes up to {@code countMax} numbers, or returns null if none is left. */
  synchronized NumberRange take(String sequence, long countMax) {
    NumberRange range = left.remove(sequence);
    if (range == null) {
      return null;
    }
    long count = Math.min(countMax, range.count());
    if (count < range.count()) {
      add(new NumberRange(sequence, range.number(count), range.increment(), range.count() - count));
    }
    used.merge(sequence, count, Long::sum);
    return new NumberRange(sequence, range.first(), range.increment(), count);
  }

  /** Takes so many consecutive keys above a floor, or returns null if too few are left. */
  synchronized NumberRange takeAbove(String counter, long floor, long count) {
    NumberRange range = left.get(counter);
    if (range == null || range.number(range.count() - 1) - count < floor) {
      return null;
    }
    long first = Math.max(range.first(), floor + 1);
    long available = range.number(range.count()) - first;
    if (available < count) {
      return null;
    }
    add(new NumberRange(counter, first, 1, available));
    return take(counter, count);
  }

  /** Returns how many numbers of a sequence the transaction has taken. */
  synchronized long used(String sequence) {
    return used.getOrDefault(sequence, 0L);
  }

  synchronized void noteChanged(String sequence) {
    changed.add(sequence);
  }

  /** Gives up all numbers, and returns those that their sequences can take back. */
  synchronized List<NumberRange> removeAll() {
    left.keySet().removeAll(changed);
    List<NumberRange> unused = List.copyOf(left.values());
    left.clear();
    return unused;
  }
}
