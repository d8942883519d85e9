package dev.lockstep.sql.runtime.feed;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A parsed CREATE FEED, ALTER FEED or DROP FEED statement. The Raft log stores the statement as the
 * user wrote it, and each replica validates it against the schema when applying the log entry.
 */
public final class FeedStatement {
  private static final long DAYS_MAX = 3_650;
  private static final int NAME_CHARACTERS_MAX = 63;
  private static final int TABLES_MAX = 1_000;

  private final StatementShape shape;
  private final String verb;
  private int next = 2;

  /** Whether the statement has IF EXISTS or IF NOT EXISTS. */
  private boolean conditional;

  private String name;

  /** The tables of the ON clause: empty for ALL TABLES, and null without the clause. */
  private List<String> tables;

  private List<String> excluded = List.of();

  /**
   * How long the feed keeps changes, as in KEEP 3 DAYS. Null if the statement has no KEEP clause.
   */
  private Duration retention;

  private FeedStatement(String sql) {
    this.shape = StatementShape.of(sql);
    this.verb = shape.word(0);
  }

  /** Whether the statement begins with CREATE FEED, ALTER FEED or DROP FEED. */
  public static boolean isMeantBy(String sql) {
    SqlTokens tokens = new SqlTokens(sql);
    SqlToken first = tokens.next();
    SqlToken second = first == null ? null : tokens.next();
    return second != null
        && second.isWord(sql, "FEED")
        && (first.isWord(sql, "CREATE") || first.isWord(sql, "ALTER") || first.isWord(sql, "DROP"));
  }

  /**
   * Whether the statement is an ALTER FEED without an ON clause. Such a statement changes only the
   * retention period, and copies no rows into the feed.
   */
  public static boolean altersOnlyRetention(String sql) {
    if (!isMeantBy(sql)) {
      return false;
    }
    List<SqlToken> tokens = SqlTokens.of(sql);
    return tokens.get(0).isWord(sql, "ALTER")
        && tokens.stream().noneMatch(token -> token.isWord(sql, "ON"));
  }

  /**
   * Parses a CREATE FEED, ALTER FEED or DROP FEED statement. The caller must first check the SQL
   * with {@link #isMeantBy}.
   */
  public static FeedStatement parse(String sql) throws StatementException {
    FeedStatement statement = new FeedStatement(sql);
    statement.parseClauses();
    return statement;
  }

  Feed createdFeed() {
    return new Feed(name, tables, excluded, retention);
  }

  /**
   * Makes this statement's schema changes: creates, replaces or drops the feed's view, and creates
   * the internal table of a new feed. {@link FeedCapture} handles the feed's triggers and rows
   * separately, because this method also serves schema-only copies of the database, which need
   * neither.
   *
   * @param marksCopies whether a created or altered feed gets the column {@code copied}
   */
  public void define(Connection connection, boolean marksCopies)
      throws StatementException, SQLException {
    Feed present = Feeds.find(connection, name);
    if (verb.equals("CREATE")) {
      if (present == null || !conditional) {
        checkNameIsFree(connection);
        checkTables(connection);
        store(connection, createdFeed(), marksCopies);
      }
    } else if (present != null) {
      checkTables(connection);
      Feeds.execute(connection, "DROP VIEW main." + SqlNames.quoted(name));
      if (verb.equals("ALTER")) {
        store(connection, altered(present), marksCopies);
      }
    } else if (exists(connection, name)) {
      throw Refusal.of(SqlState.WRONG_OBJECT_TYPE, name + " is not a feed");
    } else if (!conditional) {
      throw Refusal.of(SqlState.UNDEFINED_TABLE, "no such feed: " + name);
    }
  }

  private void checkNameIsFree(Connection connection) throws StatementException, SQLException {
    if (exists(connection, name)) {
      throw Refusal.of(SqlState.DUPLICATE_TABLE, name + " already exists");
    }
  }

  /** Creates a feed's view, and its internal table unless that exists. */
  static void store(Connection connection, Feed feed, boolean marksCopies) throws SQLException {
    Feeds.execute(connection, feed.createView());
    FeedStorage storage = new FeedStorage(connection, feed);
    storage.create();
    if (marksCopies) {
      storage.addCopiedColumn();
    }
  }

  private Feed altered(Feed present) {
    return new Feed(
        present.name(),
        tables == null ? present.tables() : tables,
        tables == null ? present.excluded() : excluded,
        retention == null ? present.retention() : retention);
  }

  private void checkTables(Connection connection) throws StatementException, SQLException {
    if (tables == null) {
      return;
    }
    Set<String> ordinary = new TreeSet<>(SqlNames.ORDER);
    ordinary.addAll(Feeds.ordinaryTables(connection));
    for (String table : tables.isEmpty() ? excluded : tables) {
      if (!ordinary.contains(table)) {
        throw exists(connection, table)
            ? Refusal.of(
                SqlState.WRONG_OBJECT_TYPE,
                "a feed cannot cover " + table + ", which is not an ordinary table")
            : Refusal.of(SqlState.UNDEFINED_TABLE, "no such table: " + table);
      }
    }
  }

  private static boolean exists(Connection connection, String name) throws SQLException {
    String sql =
        "SELECT 1 FROM main.sqlite_schema WHERE type <> 'trigger' AND name = ? COLLATE NOCASE";
    return !Feeds.texts(connection, sql, name).isEmpty();
  }

  private void parseClauses() throws StatementException {
    boolean creates = verb.equals("CREATE");
    conditional = creates ? takes("IF", "NOT", "EXISTS") : takes("IF", "EXISTS");
    name = name("the name of a feed");
    checkName();
    if (!verb.equals("DROP")) {
      if (takes("ON")) {
        tables = takes("ALL", "TABLES") ? List.of() : tableList();
        excluded = tables.isEmpty() && takes("EXCEPT") ? tableList() : List.of();
      } else if (creates) {
        throw expected("ON with a list of tables, or ON ALL TABLES,");
      }
      if (takes("KEEP")) {
        retention = duration();
      } else if (creates || tables == null) {
        throw expected(creates ? "a retention such as KEEP 3 DAYS" : "ON or KEEP");
      }
    }
    if (next < shape.tokens().size()) {
      throw expected("the end of the statement");
    }
  }

  private void checkName() throws StatementException {
    if (name.isEmpty() || name.length() > NAME_CHARACTERS_MAX) {
      throw Refusal.of(
          SqlState.INVALID_NAME,
          "the name of a feed has 1 to " + NAME_CHARACTERS_MAX + " characters");
    }
    String lower = SqlNames.lower(name);
    if (Stream.of("sqlite_", "pragma_").anyMatch(lower::startsWith)) {
      throw Refusal.of(SqlState.RESERVED_NAME, "the name " + name + " is reserved for SQLite");
    }
  }

  private List<String> tableList() throws StatementException {
    Set<String> names = new TreeSet<>(SqlNames.ORDER);
    names.add(name("a table"));
    while (shape.isSymbol(next, ',')) {
      next++;
      names.add(name("a table"));
    }
    if (names.size() > TABLES_MAX) {
      throw Refusal.of(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "a feed lists at most " + TABLES_MAX + " tables; use ON ALL TABLES");
    }
    return List.copyOf(names);
  }

  private Duration duration() throws StatementException {
    String digits = shape.text(next);
    if (!digits.matches("[0-9]+")) {
      throw expected("a whole number of HOURS or DAYS");
    }
    next++;
    boolean days = takes("DAYS") || takes("DAY");
    if (!days && !takes("HOURS") && !takes("HOUR")) {
      throw expected("HOURS or DAYS");
    }
    long hours = digits.length() > 9 ? Long.MAX_VALUE : Long.parseLong(digits) * (days ? 24 : 1);
    if (hours < 1 || hours > DAYS_MAX * 24) {
      throw Refusal.of(
          SqlState.INVALID_PARAMETER_VALUE, "KEEP takes 1 hour to " + DAYS_MAX + " days");
    }
    return Duration.ofHours(hours);
  }

  private String name(String what) throws StatementException {
    if (shape.isSymbol(next + 1, '.') && SqlNames.same("main", shape.text(next))) {
      next += 2;
    }
    if (next >= shape.tokens().size() || !shape.tokens().get(next).isName()) {
      throw expected(what);
    }
    // Detect an unclosed quote by appending a word to the name. If the result is still one token,
    // the quote was not closed.
    SqlToken token = shape.tokens().get(next);
    if (SqlTokens.of(shape.sql().substring(token.start(), token.end()) + " x").size() == 1) {
      throw Refusal.of(Refusal.SYNTAX, verb + " FEED: a quote is not closed");
    }
    return shape.text(next++);
  }

  private boolean takes(String... words) {
    for (int i = 0; i < words.length; i++) {
      if (!shape.word(next + i).equals(words[i])) {
        return false;
      }
    }
    next += words.length;
    return true;
  }

  private StatementException expected(String what) {
    String place = next < shape.tokens().size() ? '"' + shape.text(next) + '"' : "the end";
    return Refusal.of(Refusal.SYNTAX, verb + " FEED: " + what + " is expected at " + place);
  }
}
