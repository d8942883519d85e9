package dev.lockstep.jdbc.cache;

import dev.lockstep.jdbc.metadata.DriverSqlToken;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;

/**
 * The properties of an SQL text that decide how the driver executes it. Each is computed on first
 * use. Thread-safe: threads that race compute the same value.
 */
public final class SqlTraits {
  /** The words that end a WITH clause. INTO stands for REPLACE, which can also be a name. */
  private static final Set<String> VERBS = Set.of("SELECT", "VALUES", "INTO", "UPDATE", "DELETE");

  /** The words after the FOR of a locking clause. */
  private static final Set<String> LOCKS = Set.of("UPDATE", "SHARE", "KEY", "NO");

  private static final Set<String> DEFINITIONS = Set.of("CREATE", "ALTER", "DROP", "RENAME");

  private static final Set<String> TIME_UNITS =
      Set.of(
          "MILLISECOND", "MILLISECONDS", "SECOND", "SECONDS", "MINUTE", "MINUTES", "HOUR", "HOURS");

  private static final Set<String> SESSION_VERBS =
      Set.of("SET", "RESET", "DISCARD", "BEGIN", "COMMIT", "END", "ROLLBACK", "ABORT");
  private static final Set<String> SAVEPOINT_VERBS = Set.of("SAVEPOINT", "RELEASE", "ROLLBACK");
  private static final Set<String> CHANGE_VERBS = Set.of("INSERT", "UPDATE", "DELETE");
  private static final Set<String> ENDING_VERBS = Set.of("COMMIT", "END", "ROLLBACK", "ABORT");

  /** The number of tokens in an amount such as {@code 1.5e-3}. */
  private static final int AMOUNT_TOKENS_MAX = 5;

  /** Finds a second statement or SELECT … INTO, which usually avoids tokenizing. */
  private static final Pattern MAY_WRITE = Pattern.compile("(?i);|INTO");

  private static final SqlCache<SqlTraits> CACHE = new SqlCache<>();

  private final String sql;
  private volatile Boolean select;
  private volatile Boolean needsWriter;
  private volatile Boolean namesLocks;
  private volatile Boolean namesForeignKeys;
  private volatile Boolean mayChangeSession;
  private volatile Boolean concernsSavepoint;
  private volatile Boolean namesReadOnly;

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

  /** Returns whether the SQL is a single query, which may still call a function that writes. */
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
      namesLocks = mentions("lockstep_lock") && hasPair(sql, SqlTraits::isLockCall);
    }
    return namesLocks;
  }

  /** Returns whether the SQL may call the function {@code lockstep_unlock}. */
  public boolean namesUnlock() {
    return mentions("lockstep_unlock");
  }

  /** Returns whether the SQL may contain {@code PRAGMA foreign_keys}. */
  public boolean namesForeignKeys() {
    if (namesForeignKeys == null) {
      namesForeignKeys = mentions("foreign_keys");
    }
    return namesForeignKeys;
  }

  /** Returns whether the SQL may change a setting or an advisory lock, or control transactions. */
  public boolean mayChangeSession() {
    if (mayChangeSession == null) {
      mayChangeSession =
          beginsWith(SESSION_VERBS)
              || mentions("set_config")
              || mentions("advisory_")
              || (sql.indexOf(';') >= 0
                  && hasPair(
                      sql,
                      (token, next) -> token.is(";") && SESSION_VERBS.contains(next.keyword())));
    }
    return mayChangeSession;
  }

  /** Returns whether the SQL may set or release a savepoint, or roll back to one. */
  public boolean concernsSavepoint() {
    if (concernsSavepoint == null) {
      concernsSavepoint = beginsWith(SAVEPOINT_VERBS);
    }
    return concernsSavepoint;
  }

  /** Returns whether the SQL begins with INSERT, UPDATE or DELETE. */
  public boolean beginsWithChange() {
    return beginsWith(CHANGE_VERBS);
  }

  /** Returns whether the SQL begins with a commit or a rollback, also one to a savepoint. */
  public boolean commitsOrRollsBack() {
    return beginsWith(ENDING_VERBS);
  }

  /** Returns whether the SQL may read the setting {@code transaction_read_only}. */
  public boolean namesReadOnly() {
    if (namesReadOnly == null) {
      namesReadOnly = mentions("transaction_read_only");
    }
    return namesReadOnly;
  }

  private boolean beginsWith(Set<String> verbs) {
    DriverSqlToken first = DriverSqlToken.next(sql, 0);
    while (first != null && first.is(";")) {
      first = DriverSqlToken.next(sql, first.end());
    }
    return first != null && verbs.contains(first.keyword());
  }

  /** Returns whether the SQL may change a table or view. */
  public boolean changesSchema() {
    return hasPair(sql, (token, next) -> DEFINITIONS.contains(token.keyword()));
  }

  public boolean dropsTable() {
    return hasPair(sql, (token, next) -> token.is("DROP") && next.is("TABLE"));
  }

  /** Returns whether the SQL has {@code IF [NOT] EXISTS}. */
  public boolean isConditional() {
    return hasPair(sql, (token, next) -> token.is("IF") && (next.is("NOT") || next.is("EXISTS")));
  }

  /**
   * Returns whether the SQL has {@code WAIT n unit}. Keep it in line with the node's {@code
   * WaitClause}.
   */
  public boolean hasWaitClause() {
    return hasPair(sql, (token, next) -> token.is("WAIT") && isDuration(next));
  }

  private boolean isDuration(DriverSqlToken amount) {
    if ("0123456789.?:@$".indexOf(sql.charAt(amount.start())) < 0
        || sql.startsWith("::", amount.start())) {
      return false;
    }
    // An amount such as 0.5 or :name is several tokens without a space between them.
    int end = amount.end();
    DriverSqlToken unit = DriverSqlToken.next(sql, end);
    for (int i = 1; i < AMOUNT_TOKENS_MAX && unit != null && unit.start() == end; i++) {
      end = unit.end();
      unit = DriverSqlToken.next(sql, end);
    }
    return unit != null && TIME_UNITS.contains(unit.keyword());
  }

  /**
   * Returns whether the SQL contains the name, ignoring case, which usually avoids tokenizing. The
   * name must have an underscore.
   */
  private boolean mentions(String name) {
    int underscore = name.indexOf('_');
    for (int i = sql.indexOf('_'); i >= 0; i = sql.indexOf('_', i + 1)) {
      if (isAt(sql, i - underscore, name)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isSingleQuery(String sql) {
    DriverSqlToken first = DriverSqlToken.next(sql, 0);
    boolean isQuery =
        first != null && (first.is("SELECT") || (first.is("WITH") && hasQueryAfterWith(sql)));
    return isQuery
        && (!MAY_WRITE.matcher(sql).find()
            || !hasPair(sql, (token, next) -> token.is(";") || token.is("INTO")));
  }

  private static boolean hasQueryAfterWith(String sql) {
    int depth = 0;
    for (DriverSqlToken token : DriverSqlToken.of(sql)) {
      depth += token.is("(") ? 1 : token.is(")") ? -1 : 0;
      if (depth == 0 && VERBS.contains(token.keyword())) {
        return token.is("SELECT") || token.is("VALUES");
      }
    }
    // The query itself stands in parentheses.
    return true;
  }

  /** Returns whether two consecutive tokens pass a test. */
  private static boolean hasPair(String sql, BiPredicate<DriverSqlToken, DriverSqlToken> test) {
    DriverSqlToken token = DriverSqlToken.next(sql, 0);
    while (token != null) {
      DriverSqlToken next = DriverSqlToken.next(sql, token.end());
      if (next != null && test.test(token, next)) {
        return true;
      }
      token = next;
    }
    return false;
  }

  private static boolean isLockCall(DriverSqlToken token, DriverSqlToken next) {
    return token.text().equalsIgnoreCase("lockstep_lock") && next.is("(");
  }

  private static boolean isLockOrSequence(DriverSqlToken token, DriverSqlToken next) {
    return (token.is("FOR") && LOCKS.contains(next.keyword()))
        || (token.is("NEXT") && next.is("VALUE"))
        || (next.isName()
            && (next.text().equalsIgnoreCase("nextval") || next.text().equalsIgnoreCase("setval")));
  }

  private static boolean isAt(String sql, int index, String word) {
    return sql.regionMatches(true, index, word, 0, word.length());
  }

  /**
   * Returns whether the SQL locks rows or uses a sequence. A substring check comes first, which
   * usually avoids tokenizing.
   */
  private static boolean locksRowsOrUsesSequence(String sql) {
    for (int i = 0; i < sql.length(); i++) {
      char c = sql.charAt(i);
      if (((c == 'F' || c == 'f') && isAt(sql, i, "FOR"))
          || ((c == 'V' || c == 'v') && isAt(sql, i, "VAL"))) {
        return hasPair(sql, SqlTraits::isLockOrSequence);
      }
    }
    return false;
  }
}
