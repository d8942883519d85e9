package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.stream.IntStream;

/**
 * The numbers that a transaction has taken from sequences, for {@code currval()}. A table's counter
 * goes by the table's name. This is a persistent list, so undoing a statement needs no copy.
 */
public final class TakenNumbers {
  public static final TakenNumbers NONE = new TakenNumbers(null, -1, "", null, 0, false);

  /** How far a statement's earlier number is searched, which only saves memory. */
  private static final int SEQUENCES_MAX = 32;

  private final TakenNumbers earlier;

  /** Twice the statement's number, plus one unless the number was taken before that statement. */
  private final long time;

  /** The write that has inserted a row, or null. It is only read if {@code currval()} is called. */
  private final String insert;

  private final long number;

  /** Whether the write has left {@code last_insert_rowid()} as it was. */
  private final boolean repeatsRowid;

  /** The name in lower case. Null until it is read from {@link #insert}. */
  private String sequence;

  private TakenNumbers(
      TakenNumbers earlier,
      long time,
      String sequence,
      String insert,
      long number,
      boolean repeatsRowid) {
    this.earlier = earlier;
    this.time = time;
    this.sequence = sequence;
    this.insert = insert;
    this.number = number;
    this.repeatsRowid = repeatsRowid;
  }

  /** Adds a number that a statement has taken, in place of its earlier one of that sequence. */
  public TakenNumbers with(int statement, String name, long value) {
    long now = 2L * statement + 1;
    return new TakenNumbers(without(name, now, SEQUENCES_MAX), now, name, null, value, false);
  }

  /** Leaves out a statement's number of a sequence, or of an INSERT that a program repeats. */
  private TakenNumbers without(String name, long now, int depth) {
    if (depth == 0 || time != now) {
      return this;
    }
    return name.equals(insert == null ? sequence : insert)
        ? earlier
        : new TakenNumbers(
            earlier.without(name, now, depth - 1), time, sequence, insert, number, repeatsRowid);
  }

  /** Adds a number that was taken between a statement and its predecessor. */
  public TakenNumbers withBefore(long statement, String name, long value) {
    return new TakenNumbers(this, 2 * statement, name, null, value, false);
  }

  /** Adds the last rowid after a write that has changed rows and may be an INSERT. */
  public TakenNumbers withRowid(int statement, String sql, long rowid, boolean isRepeated) {
    long now = 2L * statement + 1;
    return new TakenNumbers(without(sql, now, SEQUENCES_MAX), now, null, sql, rowid, isRepeated);
  }

  /** Adds the numbers that {@code later} has gained since it was {@code former}. */
  @SuppressWarnings("ReferenceEquality")
  public TakenNumbers withGain(TakenNumbers former, TakenNumbers later) {
    Deque<TakenNumbers> gained = new ArrayDeque<>();
    for (TakenNumbers each = later; each != former && each != NONE; each = each.earlier) {
      gained.push(each);
    }
    TakenNumbers all = this;
    for (TakenNumbers each : gained) {
      all =
          new TakenNumbers(
              all, each.time, each.sequence, each.insert, each.number, each.repeatsRowid);
    }
    return all;
  }

  /** Returns the latest number of any of the sequences, or null if that is unknown. */
  Long latestOf(Collection<String> sequences) {
    TakenNumbers latest = NONE;
    for (TakenNumbers each = this; each != null; each = each.earlier) {
      if (each.time > latest.time && sequences.contains(each.sequence())) {
        latest = each;
      }
    }
    return latest.time < 0 || latest.mayHaveOnlyUpdated() ? null : latest.number;
  }

  private boolean mayHaveOnlyUpdated() {
    Words words = Words.of(repeatsRowid ? insert : "");
    return words.contains(new Words.Range(0, words.size()), "DO", "UPDATE");
  }

  private String sequence() {
    if (sequence == null) {
      Words words = Words.of(insert);
      sequence =
          IntStream.range(0, words.size())
              .filter(i -> words.are(i, "INTO"))
              .mapToObj(i -> SqlNames.lower(words.unquoted(words.afterName(i + 1) - 1)))
              .findFirst()
              .orElse("");
    }
    return sequence;
  }
}
