package dev.lockstep.server.step;

import dev.lockstep.protocol.NumberRange;
import java.util.ArrayList;
import java.util.List;

/**
 * The numbers and serial keys that the steps of one call have reserved. The call's receipt carries
 * them, so that the next leader gives each step the same ones. There, the name of a sequence begins
 * with the position of its step.
 */
final class CallNumbers {
  private final List<NumberRange> earlier;
  private final List<NumberRange> reserved = new ArrayList<>();
  private int position;

  /** Begins a call, given the numbers of its receipt if it is a replay. */
  CallNumbers(List<NumberRange> earlier) {
    this.earlier = earlier;
  }

  /** Moves on to the next step, and returns what an earlier leader has reserved for it. */
  List<NumberRange> next() {
    String prefix = ++position + " ";
    return earlier.stream()
        .filter(range -> range.sequence().startsWith(prefix))
        .map(range -> renamed(range, range.sequence().substring(prefix.length())))
        .toList();
  }

  /** Notes the numbers of the current step. Those that no receipt can hold are drawn anew. */
  void add(List<NumberRange> ranges) {
    ranges.stream()
        .limit(NumberRange.RANGES_MAX - reserved.size())
        .forEach(range -> reserved.add(renamed(range, position + " " + range.sequence())));
  }

  List<NumberRange> forReceipt() {
    return reserved;
  }

  private static NumberRange renamed(NumberRange range, String name) {
    return new NumberRange(name, range.first(), range.increment(), range.count());
  }
}
