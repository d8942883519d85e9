package dev.lockstep.testkit.history;

import java.util.List;

/** One step of a {@link ListTransaction}: each key holds a list that only grows. */
public sealed interface Micro {
  int key();

  /** Puts a value, unique in the history, at the end of the key's list. */
  record Append(int key, int value) implements Micro {}

  /**
   * Sees the whole list of the key.
   *
   * @param sameQuery whether one query has read this list and that of the step before
   */
  record Read(int key, List<Integer> values, boolean sameQuery) implements Micro {
    public Read(int key, List<Integer> values) {
      this(key, values, false);
    }

    public Read {
      values = List.copyOf(values);
    }
  }
}
