package dev.lockstep.sql.runtime.feed;

import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.connection.Stepping;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Records row changes in the change feeds, by means of triggers on the database's write connection;
 * see {@code docs/internals/FEEDS.md}. SQLite rolls back both the recorded changes and the triggers
 * with the transaction, so after a rollback the caller only needs to call {@link #forgetSchema}.
 * Confined to the writer's thread.
 */
public final class FeedCapture {
  private final SqliteWriter writer;
  private final Connection connection;

  /**
   * Caches the objects that decide whether a statement needs recursive triggers in order to record
   * the rows that REPLACE deletes. There is one for foreign keys turned on (key {@code true}) and
   * one for off.
   */
  private final Map<Boolean, ReplaceRule> replaceRules = new HashMap<>();

  /** The feeds in the current schema; null if they have not been read. */
  private List<Feed> feeds;

  /**
   * Whether {@code PRAGMA recursive_triggers} may be on. Stays true if turning the pragma off
   * fails, as it can when memory runs out, so that the next write tries again.
   */
  private boolean recursive;

  private FeedCapture(SqliteWriter writer) {
    this.writer = writer;
    this.connection = writer.connection();
  }

  /** Installs the triggers for the database's feeds on a newly opened connection. */
  public static FeedCapture install(SqliteWriter writer) throws SQLException {
    FeedCapture capture = new FeedCapture(writer);
    writer.offerFeedFunctions();
    for (CapturedTable table : CapturedTable.read(capture.connection, capture.feeds()).values()) {
      CaptureTriggers.install(capture.connection, table);
    }
    return capture;
  }

  /**
   * Discards all cached schema information. Call after executing DDL, and after rolling DDL back.
   */
  public void forgetSchema() {
    feeds = null;
    forgetTriggers();
  }

  /** Discards what is known about the triggers that statements fire, TEMP triggers included. */
  public void forgetTriggers() {
    replaceRules.clear();
  }

  /** Returns the feeds, including those that the open transaction has defined. */
  public List<Feed> feeds() throws SQLException {
    if (feeds == null) {
      feeds = Feeds.read(connection);
    }
    return feeds;
  }

  /**
   * Returns the position of the newest entry in each change feed, keyed by the feed's lower-case
   * name.
   */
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
   * Turns on recursive triggers if the statement may delete rows through REPLACE. Without that
   * setting, SQLite would not fire the triggers that record those deletions in the feeds.
   *
   * @return whether the caller must call {@link #endReplace} after the statement
   * @throws StatementException if the deletions cannot be recorded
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
    // If needsRecursion() throws, it may leave recursive triggers enabled. Set the flag beforehand,
    // so that the next call of this method turns them off.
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

  /**
   * Rejects a schema in which a change feed would miss deleted rows. That happens if a sequence's
   * table has a trigger, and the trigger runs REPLACE on a table with a feed. Rows deleted by
   * REPLACE are recorded only after a call of {@link #beginReplace}, and {@code nextval()} updates
   * the sequence's table without that call.
   */
  public void checkSequenceTriggers() throws SQLException, StatementException {
    for (String sequence : Feeds.texts(connection, SequenceUpdate.WITH_TRIGGERS)) {
      if (beginReplace(SequenceUpdate.ofOne(sequence))) {
        endReplace();
      }
    }
  }

  /**
   * Deletes the old changes of the named change feed, up to {@code position}. Does nothing if the
   * feed no longer exists or no longer contains that position.
   */
  public void trim(String name, long position) throws SQLException {
    for (Feed feed : feeds()) {
      if (SqlNames.same(feed.name(), name)) {
        new FeedStorage(connection, feed).trim(position);
      }
    }
  }

  /**
   * Records the schema of the tables that feeds cover, before a DDL statement runs.
   *
   * @param replaced the transaction's replaced tables; null before {@link
   *     FirstFormat#FEED_MIGRATIONS}
   * @return an object that updates the feeds after the statement, or null if the statement cannot
   *     affect any feed
   */
  public FeedReconciliation beforeDefinition(String sql, ReplacedTables replaced)
      throws SQLException {
    return feeds().isEmpty() && !FeedStatement.isMeantBy(sql)
        ? null
        : FeedReconciliation.begin(writer, this, sql, replaced);
  }
}
