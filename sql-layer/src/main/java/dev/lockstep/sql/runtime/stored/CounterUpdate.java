package dev.lockstep.sql.runtime.stored;

import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;

/** Builds and recognizes the SQL that uses a table's AUTOINCREMENT counter as a sequence. */
public final class CounterUpdate {
  /** The table of all counters. It gets a row with a table's first insert. */
  public static final String TABLE = "sqlite_sequence";

  private static final String HEAD = "REPLACE INTO " + TABLE + " (rowid, name, seq) SELECT ";

  /** The position of the table's name among the tokens of {@link #set}. */
  private static final int NAME_TOKEN = 19;

  private CounterUpdate() {}

  /** Returns an expression for the number that precedes the table's next key. */
  public static String last(String table) {
    return ("max((SELECT ifnull(max(seq), 0) FROM %s WHERE name = %s), (SELECT ifnull(max(_rowid_),"
            + " 0) FROM %s))")
        .formatted(TABLE, Words.string(table), Words.name(table));
  }

  /** Returns a statement that sets the last number. A FROM or WHERE clause may be appended. */
  public static String set(String table, String last) {
    return HEAD
        + "(SELECT rowid FROM %s WHERE name = %2$s), %2$s, %3$s"
            .formatted(TABLE, Words.string(table), last);
  }

  /** Returns a statement that takes the next number, at least {@code ?1}, and returns it and 1. */
  public static String ofRange(String table) {
    return set(table, "max(?1, " + next(table) + ")") + " RETURNING seq, 1";
  }

  /** The greatest integer is no valid key, and would make SQLite report a full disk. */
  private static String next(String table) {
    return "iif(%1$s < %2$s, %1$s + 1, lockstep_error('%3$s'))"
        .formatted(last(table), Long.MAX_VALUE - 1, SequenceUpdate.AT_ITS_END);
  }

  /** Returns the statement that replaces a query for the next number. */
  public static String ofQuery(String table, String label) {
    return set(table, next(table)) + " RETURNING seq AS " + Words.name(label);
  }

  /** Parses a statement built by {@link #ofQuery}; returns null for any other statement. */
  static SequenceUpdate.Query queryOf(String sql) {
    Words words = sql.startsWith(HEAD) ? Words.of(sql) : null;
    if (words == null || words.size() <= NAME_TOKEN) {
      return null;
    }
    String table = words.unquoted(NAME_TOKEN);
    String label = words.unquoted(words.size() - 1);
    return sql.equals(ofQuery(table, label))
        ? new SequenceUpdate.Query(SqlNames.lower(table), label, table)
        : null;
  }
}
