package dev.lockstep.sql.feed;

import dev.lockstep.sql.connection.SqliteWriter;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.StatementKind;
import dev.lockstep.sql.text.StatementShape;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Compares the fed tables before and after one definition, renews their triggers, and writes the
 * differences into the feeds. A definition that fails must be rolled back to a savepoint.
 *
 * <p>Lockstep's translations of ALTER TABLE edit {@code sqlite_schema} between two settings of
 * {@code writable_schema}. Such an edit counts as one definition, because SQLite loads the new
 * schema only at its end.
 */
public final class FeedReconciliation {
  private static final String WRITABLE_SCHEMA = "PRAGMA writable_schema = ";
  private static final String BEGIN_EDIT = WRITABLE_SCHEMA + "ON";

  private final SqliteWriter writer;
  private final Connection connection;
  private final FeedCapture capture;
  private final List<Feed> feedsBefore;
  private final Map<String, FedTable> tablesBefore;
  private final boolean editsSchema;

  /** The table whose triggers were removed for an ALTER TABLE, or null. */
  private String altered;

  private FeedReconciliation(SqliteWriter writer, FeedCapture capture, boolean editsSchema)
      throws SQLException {
    this.writer = writer;
    this.connection = writer.connection();
    this.capture = capture;
    this.editsSchema = editsSchema;
    this.feedsBefore = capture.feeds();
    this.tablesBefore = FedTable.read(connection, feedsBefore);
  }

  /** Returns null for a statement that changes no definition, such as ANALYZE. */
  static FeedReconciliation begin(SqliteWriter writer, FeedCapture capture, String sql)
      throws SQLException {
    StatementShape shape = StatementShape.of(sql);
    boolean editsSchema = sql.equals(BEGIN_EDIT);
    if (shape.kind() != StatementKind.DDL && !editsSchema) {
      return null;
    }
    FeedReconciliation reconciliation = new FeedReconciliation(writer, capture, editsSchema);
    writer.expectDefinition();
    if (shape.word(0).equals("ALTER") && shape.word(1).equals("TABLE")) {
      // The triggers would prevent DROP COLUMN, and would follow a renamed table.
      reconciliation.altered = shape.text(shape.isSymbol(3, '.') ? 4 : 2);
      CaptureTriggers.remove(writer.connection(), reconciliation.altered);
    }
    return reconciliation;
  }

  /** Call before each further statement of an edit of {@code sqlite_schema}. */
  public void continueWith(String sql) throws SQLException {
    if (endsWith(sql)) {
      // SQLite would not load the triggers of a table that the edit has renamed, and so could
      // never drop them.
      Set<String> remaining = Set.copyOf(Feeds.ordinaryTables(connection));
      for (String table : tablesBefore.keySet()) {
        if (!remaining.contains(table)) {
          CaptureTriggers.remove(connection, table);
        }
      }
    }
  }

  /** Whether the definition is complete once this statement has run. */
  public boolean endsWith(String sql) {
    return !editsSchema || (sql.startsWith(WRITABLE_SCHEMA) && !sql.equals(BEGIN_EDIT));
  }

  /**
   * Brings triggers and feeds up to date with the new schema.
   *
   * @param clockMillis the command's clock, at which a new feed starts
   */
  public void finish(long clockMillis) throws SQLException {
    capture.forgetSchema();
    List<Feed> feeds = capture.feeds();
    Map<String, FedTable> tables = FedTable.read(connection, feeds);
    renewTriggers(tables);
    for (Feed feed : feedsBefore) {
      if (!hasNamesake(feeds, feed)) {
        new FeedStorage(connection, feed).drop();
      }
    }
    writer.countOperations(true);
    try {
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

  private void renewTriggers(Map<String, FedTable> tables) throws SQLException {
    for (FedTable before : tablesBefore.values()) {
      if (!before.equals(tables.get(before.name()))) {
        CaptureTriggers.remove(connection, before.name());
      }
    }
    for (FedTable table : tables.values()) {
      if (!table.equals(tablesBefore.get(table.name())) || SqlNames.same(table.name(), altered)) {
        CaptureTriggers.install(connection, table);
      }
    }
  }

  private void appendDifferences(Feed feed, Map<String, FedTable> tables) throws SQLException {
    FeedStorage storage = new FeedStorage(connection, feed);
    for (FedTable before : tablesBefore.values()) {
      if (before.isIn(feed) && !keepsRows(feed, before, tables.get(before.name()))) {
        storage.appendTruncate(before);
      }
    }
    for (FedTable table : tables.values()) {
      if (!table.isIn(feed)) {
        continue;
      }
      FedTable before = tablesBefore.get(table.name());
      if (!keepsRows(feed, before, table)) {
        storage.appendSchema(table);
        storage.appendRows(table);
      } else if (!table.isDefinedLike(before)) {
        storage.appendSchema(table);
      }
    }
  }

  /** Whether a name stands for the same rows in the feed before and after the definition. */
  private boolean keepsRows(Feed feed, FedTable before, FedTable after) {
    return before != null
        && after != null
        && before.isIn(feed)
        && after.isIn(feed)
        && (!editsSchema || before.rootPage() == after.rootPage());
  }
}
