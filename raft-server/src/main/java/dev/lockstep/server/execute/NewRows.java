package dev.lockstep.server.execute;

import dev.lockstep.protocol.NumberRange;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The rowids that SQLite has chosen for listed rows. They differ between the first run and the
 * commit, so a transaction numbers such rows, and later statements name them by their numbers.
 */
public final class NewRows {
  /** Runs of consecutive rowids, by the number of the first row. */
  private final NavigableMap<Long, NumberRange> runs = new TreeMap<>();

  /** Records that rows with consecutive numbers have consecutive rowids. */
  public void add(long firstNumber, long firstRowid, long count) {
    runs.put(firstNumber, new NumberRange("", firstRowid, 1, count));
  }

  /** Returns null if no such row was inserted. */
  public Long rowidOf(long number) {
    Map.Entry<Long, NumberRange> run = runs.floorEntry(number);
    return run == null || number - run.getKey() >= run.getValue().count()
        ? null
        : run.getValue().number(number - run.getKey());
  }
}
