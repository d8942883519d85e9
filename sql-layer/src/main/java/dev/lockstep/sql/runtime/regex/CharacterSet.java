package dev.lockstep.sql.runtime.regex;

import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/** The members of a bracket expression. A test takes logarithmic time. */
final class CharacterSet implements IntPredicate {
  /** Maps the first code point of a range to its last. No range lies within another. */
  private final NavigableMap<Integer, Integer> ranges = new TreeMap<>(Map.of(-1, -1));

  private final Set<IntPredicate> classes = new HashSet<>();

  void add(int first, int last) {
    if (ranges.floorEntry(first).getValue() < last) {
      ranges.subMap(first, last + 1).values().removeIf(end -> end <= last);
      ranges.put(first, last);
    }
  }

  void add(IntPredicate characterClass) {
    classes.add(characterClass);
  }

  @Override
  public boolean test(int c) {
    for (IntPredicate characterClass : classes) {
      if (characterClass.test(c)) {
        return true;
      }
    }
    return c <= ranges.floorEntry(c).getValue();
  }
}
