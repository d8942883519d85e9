package dev.lockstep.sql.connection;

import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.SqlTokens;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An LRU cache of one connection's prepared statements, keyed by SQL text.
 *
 * <p>No statement is kept across a change of the schema or the statistics. SQLite would recompile
 * the statement automatically, but versions before 3.54 then overlook parameters that decide the
 * plan, and return wrong rows from a partial index. The cache detects DDL and its rollback on its
 * own connection. After DDL on another connection, the owner must call {@link #clear}.
 */
final class StatementCache implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(StatementCache.class);

  /**
   * The first keywords of the statements that are cached. PRAGMA is excluded because some PRAGMAs
   * take effect when prepared, and DDL because it runs only once.
   */
  private static final Set<String> KEPT =
      Set.of(
          "SELECT",
          "VALUES",
          "WITH",
          "INSERT",
          "REPLACE",
          "UPDATE",
          "DELETE",
          "SAVEPOINT",
          "RELEASE",
          "BEGIN",
          "COMMIT",
          "END",
          "ROLLBACK");

  /** The first keywords of statements that may change the schema or the planner's statistics. */
  private static final Set<String> DEFINING = Set.of("CREATE", "DROP", "ALTER", "ANALYZE");

  private final Connection connection;
  private final int countMax;
  private final LinkedHashMap<String, PreparedStatement> kept =
      new LinkedHashMap<>(64, 0.75f, true);
  private PreparedStatement passing;

  /**
   * Whether DDL or ANALYZE was prepared since the last {@link #clear}. If so, a ROLLBACK may change
   * the schema back, and must empty the cache.
   */
  private boolean defined;

  private boolean analyzed;

  StatementCache(Connection connection, int countMax) {
    this.connection = connection;
    this.countMax = countMax;
  }

  PreparedStatement prepare(String sql) throws SQLException {
    closePassing();
    if (defined && firstWord(sql).equals("ROLLBACK")) {
      closeKept();
    }
    PreparedStatement statement = kept.get(sql);
    if (statement == null || ReusableStatement.isFinalized(statement)) {
      return prepareNew(sql);
    }
    statement.clearParameters();
    return statement;
  }

  private PreparedStatement prepareNew(String sql) throws SQLException {
    String word = firstWord(sql);
    if (DEFINING.contains(word)) {
      expectDefinition();
      analyzed |= word.equals("ANALYZE");
    }
    PreparedStatement statement = connection.prepareStatement(sql);
    if (!KEPT.contains(word)) {
      passing = statement;
      return statement;
    }
    kept.put(sql, statement);
    if (kept.size() > countMax) {
      closeEldest();
    }
    return statement;
  }

  /**
   * Prepares for a DDL statement by emptying the cache. Until the next {@link #clear}, each
   * ROLLBACK empties the cache again, because it may undo the DDL.
   */
  void expectDefinition() {
    closeKept();
    defined = true;
  }

  private static String firstWord(String sql) {
    SqlToken first = new SqlTokens(sql).next();
    return first == null ? "" : SqlNames.upper(sql.substring(first.start(), first.end()));
  }

  private void closeKept() {
    while (!kept.isEmpty()) {
      closeEldest();
    }
  }

  private void closeEldest() {
    var eldest = kept.values().iterator();
    PreparedStatement statement = eldest.next();
    eldest.remove();
    close(statement);
  }

  private void closePassing() {
    PreparedStatement statement = passing;
    passing = null;
    if (statement != null) {
      close(statement);
    }
  }

  /**
   * Closes the statement and only logs any exception. SQLite always frees the statement; the
   * exception merely repeats the statement's last error.
   */
  private static void close(PreparedStatement statement) {
    try {
      statement.close();
    } catch (SQLException lastError) {
      LOG.debug("Closing a statement that had failed", lastError);
    }
  }

  int size() {
    return kept.size();
  }

  /** Whether ANALYZE was prepared since the last {@link #clear}. */
  boolean hasAnalyzed() {
    return analyzed;
  }

  /** Closes all cached statements. Call only when this connection has no uncommitted DDL. */
  void clear() {
    closePassing();
    closeKept();
    defined = false;
    analyzed = false;
  }

  @Override
  public void close() {
    clear();
  }
}
