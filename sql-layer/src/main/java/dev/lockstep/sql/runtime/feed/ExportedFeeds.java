package dev.lockstep.sql.runtime.feed;

import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Carries feeds through a plain SQLite file, which has no internal tables. There, each feed is an
 * empty view with the feed's columns and definition, so views on it stay valid.
 */
public final class ExportedFeeds {
  private static final String QUERY =
      " AS SELECT 0 AS position, 0 AS tx, '' AS time, '' AS table_name, '' AS op, '' AS old_row, ''"
          + " AS new_row%s WHERE 0 AND ";
  private static final String COPIED = ", 0 AS copied";

  private ExportedFeeds() {}

  /** Replaces each feed's view. The caller drops the internal tables. */
  public static void export(Connection file) throws SQLException {
    for (Feed feed : Feeds.read(file)) {
      String view = SqlNames.quoted(feed.name());
      String query = QUERY.formatted(new FeedStorage(file, feed).marksCopies() ? COPIED : "");
      Feeds.execute(file, "DROP VIEW " + view);
      Feeds.execute(
          file, "CREATE VIEW " + view + query + Words.string(feed.definition()) + " IS NOT NULL");
    }
  }

  /** Turns the exported views into empty feeds, which start at the given time. */
  public static void restore(Connection file, long clockMillis) throws SQLException {
    for (StoredDefinition view : StoredDefinition.ofTypes(file, "view")) {
      if (isExported(view.sql())) {
        Feed feed = Feed.ofView(view.sql());
        Feeds.execute(file, view.drop());
        FeedStatement.store(file, feed, view.sql().contains(QUERY.formatted(COPIED)));
        new FeedStorage(file, feed).restart(clockMillis);
      }
    }
  }

  /**
   * Returns the statement that creates an object of a plain file in a running database. For an
   * exported feed, that is CREATE FEED without the tables that no longer exist.
   */
  public static String creation(Connection file, String sql) throws SQLException {
    if (!isExported(sql)) {
      return sql;
    }
    Feed feed = Feed.ofView(sql);
    Map<Boolean, List<String>> covered =
        Feeds.ordinaryTables(file).stream().collect(Collectors.partitioningBy(feed::covers));
    if (feed.coversAllTables()) {
      return new Feed(feed.name(), List.of(), covered.get(false), feed.retention()).definition();
    }
    return covered.get(true).isEmpty()
        ? sql
        : new Feed(feed.name(), covered.get(true), List.of(), feed.retention()).definition();
  }

  private static boolean isExported(String sql) {
    return sql.endsWith("' IS NOT NULL")
        && Stream.of("", COPIED)
            .anyMatch(column -> sql.contains(QUERY.formatted(column) + "'CREATE FEED "));
  }
}
