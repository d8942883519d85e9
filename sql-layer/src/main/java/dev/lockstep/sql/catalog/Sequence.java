package dev.lockstep.sql.catalog;

import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;

/**
 * A sequence. Most are tables with one row. The sequence of a serial primary key is instead the
 * AUTOINCREMENT counter of its table, which makes inserts faster.
 *
 * @param table the table of the column that owns the sequence, or null
 * @param column that column, or null
 * @param start the value to which RESTART returns
 */
public record Sequence(
    String name,
    String table,
    String column,
    boolean isCounter,
    long start,
    SequenceLimits limits) {
  /** Creates a sequence that has recorded no limits. */
  public Sequence(String name, String table, String column, boolean isCounter, long start) {
    this(name, table, column, isCounter, start, SequenceLimits.impliedBy(start));
  }

  /** Whether the limits tell more than the start and the increment do. */
  public boolean hasOwnLimits() {
    return !limits.equals(SequenceLimits.impliedBy(start));
  }

  public boolean isOwnedBy(String otherTable) {
    return SqlNames.same(otherTable, table);
  }

  /** Returns the name under which a transaction remembers its number of this sequence. */
  public String key() {
    return SqlNames.lower(isCounter ? table : name);
  }

  /** Returns a call that takes the next value. */
  public String nextValue() {
    return "nextval(" + literal(name) + ")";
  }

  /** Returns a sequence's name as the argument of {@code nextval()}. */
  public static String literal(String name) {
    return Words.string(spelled(name));
  }

  /** Returns a name with quotes if it needs them. */
  public static String spelled(String name) {
    return name.matches("[a-z_][a-z0-9_]*") ? name : SqlNames.quoted(name);
  }
}
