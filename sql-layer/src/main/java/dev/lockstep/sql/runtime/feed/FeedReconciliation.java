package dev.lockstep.sql.runtime.feed;

import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Updates the change feeds after a DDL statement. Compares the covered tables before and after the
 * statement, recreates their capture triggers, and records the differences in the feeds. If the
 * statement fails, the caller must roll back to a savepoint.
 *
 * <p>Lockstep implements some forms of ALTER TABLE as several statements that edit {@code
 * sqlite_schema} while {@code writable_schema} is on. Such a sequence counts as one DDL statement,
 * because SQLite loads the new schema only at its end.
 */
public final class FeedReconciliation {
  private static final String WRITABLE_SCHEMA = "PRAGMA writable_schema = ";
  private static final String BEGIN_EDIT = WRITABLE_SCHEMA + "ON";

  private final SqliteWriter writer;
  private final Connection connection;
  private final FeedCapture capture;
  private final List<Feed> feedsBefore;
  private final Map<String, CapturedTable> tablesBefore;
  private final boolean editsSchema;

  /**
   * Learns of the tables that leave a feed. Null before {@link FirstFormat#FEED_MIGRATIONS}, where
   * a rebuilt table also counts as a new one.
   */
  private final ReplacedTables replaced;

  /**
   * The name of the table that the current ALTER TABLE changes, or null. Its change capture
   * triggers are dropped while the statement runs.
   */
  private String altered;

  /** The tables that this statement has rebuilt with all their rows, by name. */
  private final Map<String, RebuiltRows> rebuilt = new HashMap<>();

  private FeedReconciliation(
      SqliteWriter writer, FeedCapture capture, boolean editsSchema, ReplacedTables replaced)
      throws SQLException {
    this.replaced = replaced;
    this.writer = writer;
    this.connection = writer.connection();
    this.capture = capture;
    this.editsSchema = editsSchema;
    this.feedsBefore = capture.feeds();
    this.tablesBefore = CapturedTable.read(connection, feedsBefore);
  }

  /**
   * Records the state of the feeds and their tables before a DDL statement runs. Returns null if
   * the statement does not change the schema, as with ANALYZE.
   */
  static FeedReconciliation begin(
      SqliteWriter writer, FeedCapture capture, String sql, ReplacedTables replaced)
      throws SQLException {
    StatementShape shape = StatementShape.of(sql);
    boolean editsSchema = sql.equals(BEGIN_EDIT);
    boolean rewrites = replaced != null && onlyRewritesRows(shape);
    if (shape.kind() != StatementKind.DDL && !editsSchema && !rewrites) {
      return null;
    }
    FeedReconciliation reconciliation =
        new FeedReconciliation(writer, capture, editsSchema, replaced);
    writer.checkTransaction();
    writer.expectDefinition();
    if (shape.word(0).equals("ALTER") && shape.word(1).equals("TABLE")) {
      // Drop the table's capture triggers until the ALTER TABLE is done. They would make DROP
      // COLUMN fail, and would stay attached to the table after a RENAME.
      reconciliation.altered = shape.text(shape.isSymbol(3, '.') ? 4 : 2);
      CaptureTriggers.remove(writer.connection(), reconciliation.altered);
    } else if (rewrites) {
      reconciliation.altered = shape.text(1);
      CaptureTriggers.remove(writer.connection(), reconciliation.altered);
    }
    return reconciliation;
  }

  /**
   * Recognises {@code UPDATE t SET c = c}, with which SET DEFAULT stores the old default in all
   * rows.
   */
  private static boolean onlyRewritesRows(StatementShape shape) {
    return shape.word(0).equals("UPDATE")
        && shape.tokens().size() == 6
        && shape.tokens().get(5).type() == shape.tokens().get(3).type()
        && shape.text(3).equals(shape.text(5));
  }

  /**
   * Prepares for the next statement of a sequence that edits {@code sqlite_schema} directly. Call
   * before each statement except the first.
   */
  public void continueWith(String sql) throws SQLException {
    if (endsWith(sql)) {
      // Drop the capture triggers of renamed tables before the schema is reloaded. SQLite does not
      // load a trigger whose table no longer exists, so the triggers could not be dropped later.
      Set<String> remaining = Set.copyOf(Feeds.ordinaryTables(connection));
      for (String table : tablesBefore.keySet()) {
        if (!remaining.contains(table)) {
          CaptureTriggers.remove(connection, table);
        }
      }
    }
  }

  /**
   * Returns whether this statement completes the schema change. Ordinary DDL is a single statement,
   * whereas a direct edit of {@code sqlite_schema} lasts until {@code writable_schema} is turned
   * off.
   */
  public boolean endsWith(String sql) {
    return !editsSchema || (sql.startsWith(WRITABLE_SCHEMA) && !sql.equals(BEGIN_EDIT));
  }

  /**
   * Updates the capture triggers and the feeds to match the new schema.
   *
   * @param clockMillis the timestamp of the replicated command, which determines the start position
   *     of a new feed
   */
  public void finish(long clockMillis) throws SQLException {
    capture.forgetSchema();
    List<Feed> feeds = capture.feeds();
    Map<String, CapturedTable> tables = CapturedTable.read(connection, feeds);
    writer.checkTransaction();
    renewTriggers(tables);
    for (Feed feed : feedsBefore) {
      if (!hasNamesake(feeds, feed)) {
        new FeedStorage(connection, feed).drop();
      }
    }
    writer.countOperations(true);
    try {
      if (replaced != null) {
        pairRebuiltRows(tables);
      }
      for (Feed feed : feeds) {
        if (hasNamesake(feedsBefore, feed)) {
          appendDifferences(feed, tables);
        } else {
          new FeedStorage(connection, feed).restart(clockMillis);
        }
      }
    } finally {
      writer.countOperations(false);
    }
  }

  private static boolean hasNamesake(List<Feed> feeds, Feed feed) {
    return feeds.stream().anyMatch(each -> each.name().equals(feed.name()));
  }

  private void renewTriggers(Map<String, CapturedTable> tables) throws SQLException {
    for (CapturedTable before : tablesBefore.values()) {
      if (!before.equals(tables.get(before.name()))) {
        CaptureTriggers.remove(connection, before.name());
      }
    }
    for (CapturedTable table : tables.values()) {
      if (!table.equals(tablesBefore.get(table.name())) || SqlNames.same(table.name(), altered)) {
        CaptureTriggers.install(connection, table);
      }
    }
  }

  private void pairRebuiltRows(Map<String, CapturedTable> tables) throws SQLException {
    for (CapturedTable after : tables.values()) {
      CapturedTable before = tablesBefore.get(after.name());
      CapturedTable old =
          before != null && isRebuilt(before, after) ? before.setAside(connection) : null;
      RebuiltRows rows = old == null ? null : new RebuiltRows(connection, old, after);
      if (rows != null && rows.arePaired()) {
        rebuilt.put(after.name(), rows);
      }
    }
  }

  private boolean isRebuilt(CapturedTable before, CapturedTable after) {
    return editsSchema && before.rootPage() != after.rootPage();
  }

  private void appendDifferences(Feed feed, Map<String, CapturedTable> tables) throws SQLException {
    FeedStorage storage = new FeedStorage(connection, feed);
    for (CapturedTable before : tablesBefore.values()) {
      if (before.isIn(feed) && !keepsRows(feed, before, tables.get(before.name()))) {
        storage.appendTruncate(before);
        if (replaced != null) {
          replaced.truncated(feed, before.name(), storage.endPosition());
        }
      }
    }
    for (CapturedTable table : tables.values()) {
      if (!table.isIn(feed)) {
        continue;
      }
      CapturedTable before = tablesBefore.get(table.name());
      if (!keepsRows(feed, before, table)) {
        storage.appendSchema(table, replaced != null);
        storage.appendRows(table);
      } else if (rebuilt.containsKey(table.name())) {
        storage.appendSchema(table, replaced != null);
        rebuilt.get(table.name()).appendTo(storage);
      } else if (!table.isDefinedLike(before)) {
        storage.appendSchema(table, replaced != null);
      }
    }
  }

  /**
   * Returns whether the feed's consumers can keep their copy of a table's rows after a schema
   * change. That requires that the feed covers the table both before and after the change, and that
   * a rebuild can be described by updates.
   */
  private boolean keepsRows(Feed feed, CapturedTable before, CapturedTable after) {
    return before != null
        && after != null
        && before.isIn(feed)
        && after.isIn(feed)
        && (!isRebuilt(before, after) || rebuilt.containsKey(after.name()));
  }
}
