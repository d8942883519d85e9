package dev.lockstep.jdbc.cache;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The properties of an SQL text that decide how the driver executes it. Each is computed on first
 * use. Thread-safe: threads that race compute the same value.
 */
public final class SqlTraits {
  /** The keywords that distinguish a write from a query in a statement that starts with WITH. */
  private static final List<String> WRITING = List.of("INSERT", "REPLACE", "UPDATE", "DELETE");

  /**
   * Matches SQL that locks rows (such as FOR UPDATE) or uses a sequence (such as NEXTVAL). A
   * read-only transaction can do neither.
   */
  private static final Pattern NEEDS_WRITER =
      Pattern.compile(
          "\\b(FOR\\s+(NO\\s+KEY\\s+)?(UPDATE|SHARE|KEY)|NEXTVAL|SETVAL|NEXT\\s+VALUE)\\b",
          Pattern.CASE_INSENSITIVE);

  private static final SqlCache<SqlTraits> CACHE = new SqlCache<>();

  private final String sql;
  private volatile Boolean select;
  private volatile Boolean needsWriter;
  private volatile Boolean namesLocks;
  private volatile Boolean namesForeignKeys;

  private SqlTraits(String sql) {
    this.sql = sql;
  }

  /** Returns the traits of the SQL, without adding them to the cache. */
  public static SqlTraits of(String sql) {
    SqlTraits cached = CACHE.get(sql);
    return cached != null ? cached : new SqlTraits(sql);
  }

  /** Caches the traits of SQL that is likely to run again. */
  public static void cache(String sql) {
    if (CACHE.get(sql) == null) {
      CACHE.put(sql, new SqlTraits(sql));
    }
  }

  /** Returns whether the SQL is certainly a single query. */
  public boolean isSelect() {
    if (select == null) {
      select = isSingleQuery(sql);
    }
    return select;
  }

  /** Returns whether the SQL needs a read-write transaction even if it is a query. */
  public boolean needsWriter() {
    if (needsWriter == null) {
      needsWriter = locksRowsOrUsesSequence(sql);
    }
    return needsWriter;
  }

  /** Returns whether the SQL may call the function {@code lockstep_lock}. */
  public boolean namesLocks() {
    if (namesLocks == null) {
      namesLocks = mentions("lockstep_lock");
    }
    return namesLocks;
  }

  /** Returns whether the SQL may contain {@code PRAGMA foreign_keys}. */
  public boolean namesForeignKeys() {
    if (namesForeignKeys == null) {
      namesForeignKeys = mentions("foreign_keys");
    }
    return namesForeignKeys;
  }

  /** Returns whether the SQL contains the name, ignoring case. The name must have an underscore. */
  private boolean mentions(String name) {
    int underscore = name.indexOf('_');
    for (int i = sql.indexOf('_'); i >= 0; i = sql.indexOf('_', i + 1)) {
      if (isAt(sql, i - underscore, name)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether the SQL is certainly a single query. Returns false if a semicolon occurs before
   * the end, since a second statement might follow.
   */
  private static boolean isSingleQuery(String sql) {
    String text = withoutLeadingComments(sql);
    int semicolon = text.indexOf(';');
    boolean single = semicolon < 0 || semicolon == text.length() - 1;
    return single
        && (isAt(text, 0, "SELECT")
            || isAt(text, 0, "WITH")
                && WRITING.stream().noneMatch(text.toUpperCase(Locale.ROOT)::contains));
  }

  private static boolean isAt(String sql, int index, String word) {
    return sql.regionMatches(true, index, word, 0, word.length());
  }

  private static String withoutLeadingComments(String sql) {
    int start = 0;
    while (start < sql.length()) {
      if (Character.isWhitespace(sql.charAt(start))) {
        start++;
      } else if (sql.startsWith("--", start) || sql.startsWith("/*", start)) {
        String closing = sql.charAt(start) == '-' ? "\n" : "*/";
        int end = sql.indexOf(closing, start + 2);
        start = end < 0 ? sql.length() : end + closing.length();
      } else {
        break;
      }
    }
    return sql.substring(start).stripTrailing();
  }

  /**
   * Returns whether the SQL locks rows or uses a sequence. A substring check comes first, which
   * usually avoids the slow regex {@link #NEEDS_WRITER}.
   */
  private static boolean locksRowsOrUsesSequence(String sql) {
    for (int i = 0; i < sql.length(); i++) {
      char c = sql.charAt(i);
      if (((c == 'F' || c == 'f') && isAt(sql, i, "FOR"))
          || ((c == 'V' || c == 'v') && isAt(sql, i, "VAL"))) {
        return NEEDS_WRITER.matcher(sql).find();
      }
    }
    return false;
  }
}
