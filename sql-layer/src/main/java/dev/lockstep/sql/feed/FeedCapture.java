package dev.lockstep.sql.feed;

import dev.lockstep.sql.connection.SqliteWriter;
import dev.lockstep.sql.connection.Stepping;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.text.SqlNames;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Captures changes on the writing connection; see {@code docs/design/FEEDS.md}. The changes and the
 * triggers are part of SQLite's transaction, so a rollback needs only {@link #forgetSchema}.
 * Confined to the writer's thread.
 */
public final class FeedCapture {
  private final SqliteWriter writer;
  private final Connection connection;

  /** The rules for REPLACE, by whether foreign keys are enforced. */
  private final Map<Boolean, ReplaceRule> replaceRules = new HashMap<>();

  /** The feeds in the current schema; null if they have not been read. */
  private List<Feed> feeds;

  /** Whether recursive triggers may be on. Turning them off can fail for lack of memory. */
  private boolean recursive;

  private FeedCapture(SqliteWriter writer) {
    this.writer = writer;
    this.connection = writer.connection();
  }

  /** Installs the triggers for the database's feeds on a newly opened connection. */
  public static FeedCapture install(SqliteWriter writer) throws SQLException {
    FeedCapture capture = new FeedCapture(writer);
    writer.offerFeedFunctions();
    for (FedTable table : FedTable.read(capture.connection, capture.feeds()).values()) {
      CaptureTriggers.install(capture.connection, table);
    }
    return capture;
  }

  /** Clears the caches. Call after DDL and after its rollback. */
  public void forgetSchema() {
    feeds = null;
    replaceRules.clear();
  }

  /** Returns the feeds, including those that the open transaction has defined. */
  public List<Feed> feeds() throws SQLException {
    if (feeds == null) {
      feeds = Feeds.read(connection);
    }
    return feeds;
  }

  /** Returns the last position of each feed, by the feed's lower-case name. */
  public Map<String, Long> endPositions() throws SQLException {
    if (feeds().isEmpty()) {
      return Map.of();
    }
    Map<String, Long> positions = new HashMap<>();
    for (Feed feed : feeds()) {
      String sql = "SELECT max(position) FROM " + SqlNames.quoted(feed.storage());
      positions.put(SqlNames.lower(feed.name()), Stepping.queryLong(writer.prepare(sql)));
    }
    return positions;
  }

  /**
   * Prepares the capture of rows that a write deletes by REPLACE.
   *
   * @return whether {@link #endReplace} must follow the write
   * @throws StatementException if those rows cannot be captured
   */
  public boolean beginReplace(String sql) throws SQLException, StatementException {
    if (recursive) {
      endReplace();
    }
    if (feeds().isEmpty()) {
      return false;
    }
    ReplaceRule rule = replaceRules.get(writer.enforcesForeignKeys());
    if (rule == null) {
      rule = new ReplaceRule(connection);
      replaceRules.put(writer.enforcesForeignKeys(), rule);
    }
    // The rule turns recursion on for a moment, and may throw.
    recursive = true;
    recursive = rule.needsRecursion(sql);
    if (recursive) {
      ReplaceRule.setRecursion(connection, true);
    }
    return recursive;
  }

  public void endReplace() throws SQLException {
    ReplaceRule.setRecursion(connection, false);
    recursive = false;
  }

  /** Removes a feed's changes up to a position. Does nothing if the feed or position is gone. */
  public void trim(String name, long position) throws SQLException {
    for (Feed feed : feeds()) {
      if (SqlNames.same(feed.name(), name)) {
        new FeedStorage(connection, feed).trim(position);
      }
    }
  }

  /**
   * Records the fed tables before a definition runs.
   *
   * @return null if the definition cannot concern a feed
   */
  public FeedReconciliation beforeDefinition(String sql) throws SQLException {
    return feeds().isEmpty() && !FeedStatement.isMeantBy(sql)
        ? null
        : FeedReconciliation.begin(writer, this, sql);
  }
}
