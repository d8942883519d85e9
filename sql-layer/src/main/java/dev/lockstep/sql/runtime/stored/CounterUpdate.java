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

  /** Whether a statement carries a counter over to a table's rebuilt form. */
  public static boolean isOfRebuild(String sql) {
    return sql.startsWith("UPDATE " + TABLE + " SET name = ")
        || sql.startsWith("UPDATE " + TABLE + " SET seq = (SELECT max(seq) FROM " + TABLE);
  }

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

  /**
   * Returns a statement that reserves {@code ?2} keys above {@code ?1}, and returns the last of
   * them. It reserves none near the greatest integer.
   */
  public static String ofReservation(String table) {
    return reservation(table, last(table));
  }

  /** Like {@link #ofReservation}, but counts on from the counter, whatever keys the table has. */
  public static String ofReservationAfterSet(String table) {
    return reservation(table, "ifnull(" + stored(table) + ", 0)");
  }

  private static String reservation(String table, String counted) {
    String last = "max(?1, CAST(" + counted + " AS INTEGER))";
    return "%s WHERE %s < %s - ?2 RETURNING seq"
        .formatted(set(table, last + " + ?2"), last, Long.MAX_VALUE);
  }

  /** Returns a statement that sets the counter to {@code ?1}. */
  public static String ofSet(String table) {
    return set(table, "?1") + " RETURNING seq";
  }

  /** Returns a query for the counter of a table, whose name is in lower case. */
  public static String ofState(String table) {
    return "SELECT max(seq) FROM %s WHERE lower(name) = %s".formatted(TABLE, Words.string(table));
  }

  /**
   * Returns a statement that sets the counter back to {@code ?1} if it still stands at {@code ?2}.
   */
  public static String ofReturn(String table) {
    return set(table, "?1") + " WHERE " + stored(table) + " = ?2 RETURNING seq";
  }

  /** Returns the table if the beginning of a {@link #set} stands at a token, or else null. */
  public static String tableOfSet(Words words, int at) {
    String table = words.size() <= at + NAME_TOKEN ? null : words.unquoted(at + NAME_TOKEN);
    return table != null && words.sql().startsWith(set(table, ""), words.tokens().get(at).start())
        ? table
        : null;
  }

  /** Returns the table of a statement that reserves or returns keys, or else null. */
  public static String reservedTable(String sql) {
    Words words = sql.startsWith(HEAD) ? Words.of(sql) : null;
    String table = words == null || words.size() <= NAME_TOKEN ? null : words.unquoted(NAME_TOKEN);
    return table != null
            && (sql.equals(ofReservation(table))
                || sql.equals(ofReturn(table))
                || sql.equals(ofReservationAfterSet(table))
                || sql.equals(ofSet(table)))
        ? table
        : null;
  }

  /**
   * Returns a query for the table's greatest key, which has NULL unless the counter is at {@code
   * ?1}.
   */
  public static String ofGreatestKeyIfAt(String table) {
    return "SELECT iif(%s = ?1, ifnull(max(_rowid_), 0), NULL) FROM %s"
        .formatted(stored(table), Words.name(table));
  }

  private static String stored(String table) {
    return "(SELECT max(seq) FROM %s WHERE name = %s)".formatted(TABLE, Words.string(table));
  }

  /** Like {@link #last}, for use inside an INSERT into the table, whose key column is given. */
  public static String lastInside(String table, String key) {
    return ("max((SELECT ifnull(max(%s), 0) FROM main.%s), (SELECT ifnull(max(CAST(seq AS"
            + " INTEGER)), 0) FROM main.sqlite_sequence WHERE name = %s))")
        .formatted(Words.name(key), Words.name(table), Words.string(table));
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
