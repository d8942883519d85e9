package dev.lockstep.sql.runtime.connection;

import dev.lockstep.sql.runtime.inverted.Candidates;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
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
 *
 * <p>Clearing a statement's parameters makes SQLite recompile it if any parameter could influence
 * the plan. That is true of most joins, and compiling takes many times longer than a lookup by key.
 * The cache therefore leaves the parameters bound where {@link PlanReuse} allows it.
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

  private static final class Entry {
    final PreparedStatement statement;

    /**
     * Whether the statement can safely keep its query plan when its parameters change. Null until
     * the statement's second use.
     */
    Boolean reusesPlan;

    Entry(PreparedStatement statement) {
      this.statement = statement;
    }
  }

  private final Connection connection;
  private final int countMax;
  private final LinkedHashMap<String, Entry> kept = new LinkedHashMap<>(64, 0.75f, true);
  private PreparedStatement passing;

  /**
   * Whether DDL or ANALYZE was prepared since the last {@link #clear}. If so, a ROLLBACK may change
   * the schema back, and must empty the cache.
   */
  private boolean defined;

  private boolean analyzed;
  private boolean reusesPlans;
  private PlanReuse plans;

  StatementCache(Connection connection, int countMax) {
    this.connection = connection;
    this.countMax = countMax;
    this.plans = new PlanReuse(connection);
  }

  /**
   * Stops clearing the parameters of cached statements between uses, where that is safe. Clearing
   * them can make SQLite discard the query plan and recompile the statement.
   */
  void reusePlans() {
    reusesPlans = true;
  }

  PreparedStatement prepare(String sql) throws SQLException {
    closePassing();
    if (defined && firstWord(sql).equals("ROLLBACK")) {
      closeKept();
    }
    Entry entry = kept.get(sql);
    if (entry == null || ReusableStatement.isFinalized(entry.statement)) {
      return prepareNew(sql);
    }
    if (entry.statement.getParameterMetaData().getParameterCount() > 0 && !reusesPlan(entry, sql)) {
      entry.statement.clearParameters();
    }
    return entry.statement;
  }

  private boolean reusesPlan(Entry entry, String sql) throws SQLException {
    if (!reusesPlans || defined) {
      return false;
    }
    if (entry.reusesPlan == null) {
      entry.reusesPlan = plans.isSafeFor(sql);
    }
    return entry.reusesPlan;
  }

  private PreparedStatement prepareNew(String sql) throws SQLException {
    String word = firstWord(sql);
    if (DEFINING.contains(word)) {
      expectDefinition();
      analyzed |= word.equals("ANALYZE");
    }
    PreparedStatement statement = Candidates.prepare(connection, sql);
    if (!KEPT.contains(word)) {
      passing = statement;
      return statement;
    }
    kept.put(sql, new Entry(statement));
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

  /** Closes the cached statements; unlike {@link #clear}, still remembers uncommitted DDL. */
  void closeKept() {
    while (!kept.isEmpty()) {
      closeEldest();
    }
  }

  private void closeEldest() {
    var eldest = kept.values().iterator();
    PreparedStatement statement = eldest.next().statement;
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
    plans = new PlanReuse(connection);
  }

  @Override
  public void close() {
    clear();
  }
}
