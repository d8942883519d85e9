package dev.lockstep.jdbc;

import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.metadata.TableName;
import dev.lockstep.jdbc.text.SqlText;
import dev.lockstep.jdbc.value.Moment;
import dev.lockstep.jdbc.value.MomentFormat;
import dev.lockstep.protocol.RowBatch;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Reads the changes of a feed in commit order, without gaps or duplicates, across failovers. A
 * consumer that stores a change's position atomically with its effect handles each change exactly
 * once.
 *
 * <pre>{@code
 * ChangeFeed feed = ChangeFeed.open(connection, "order_feed", storedPosition);
 * for (Change change : feed.poll(Duration.ofSeconds(30))) {
 *   handle(change);
 * }
 * }</pre>
 *
 * <p>The connection is busy while {@link #poll} waits. An interrupt ends the wait with SQLSTATE
 * 57014. Not thread-safe, except for {@link #close}.
 */
public final class ChangeFeed implements AutoCloseable {
  private static final int PAGE_SIZE_DEFAULT = 1_000;

  /**
   * The size limit for the changes that one poll returns, in characters of JSON. No further change
   * is added once the limit is reached.
   */
  private static final long PAGE_CHARACTERS_MAX = 8 << 20;

  private static final long END_CHECK_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Connection connection;
  private final String name;
  private final LongPoll poll;
  private final MomentFormat moments;
  private int pageSize = PAGE_SIZE_DEFAULT;
  private long position;
  private boolean hasMore;

  /** Whether the last query found no changes. */
  private boolean idle;

  private long nextEndCheckNanos = System.nanoTime();

  private ChangeFeed(
      Connection connection, String name, LongPoll poll, MomentFormat moments, long position) {
    this.connection = connection;
    this.name = name;
    this.poll = poll;
    this.moments = moments;
    this.position = position;
  }

  /** Returns the position from which to read all changes that the feed still has. */
  public static long startPosition(Connection connection, String feed) throws SQLException {
    return firstPosition(connection, feed, "ASC");
  }

  /**
   * Returns the feed's current end. A consumer that starts there receives only future changes. A
   * consumer that first copies the tables should read the tables and call this method in the same
   * read-only, serializable transaction.
   */
  public static long endPosition(Connection connection, String feed) throws SQLException {
    return firstPosition(connection, feed, "DESC");
  }

  /**
   * Returns the names of the tables whose changes a feed captures, or an empty list if {@code
   * lockstep.feeds} does not list the feed.
   */
  public static List<String> tables(Connection connection, String feed) throws SQLException {
    try (PreparedStatement statement =
        connection.prepareStatement(
            "SELECT t.value FROM lockstep.feeds f, json_each(f.tables) t"
                + " WHERE f.name = ? COLLATE NOCASE")) {
      statement.setString(1, stored(connection, feed));
      List<String> tables = new ArrayList<>();
      try (ResultSet names = statement.executeQuery()) {
        while (names.next()) {
          tables.add(names.getString(1));
        }
      }
      return tables;
    }
  }

  private static long firstPosition(Connection connection, String feed, String order)
      throws SQLException {
    // Only the position is needed. Selecting the other feed columns makes the query fail on an
    // ordinary table that happens to have a column named "position".
    String sql =
        "SELECT position, tx, table_name, op FROM "
            + quoted(connection, feed)
            + " ORDER BY position "
            + order;
    try (PreparedStatement statement = connection.prepareStatement(sql + " LIMIT 1");
        ResultSet row = statement.executeQuery()) {
      if (!row.next()) {
        throw notAFeed(feed, null);
      }
      return row.getLong(1);
    } catch (SQLException e) {
      throw DriverSqlState.UNKNOWN_COLUMN.code().equals(e.getSQLState()) ? notAFeed(feed, e) : e;
    }
  }

  private static SQLException notAFeed(String name, SQLException cause) {
    return DriverSqlState.WRONG_OBJECT_TYPE.exception(
        name + " is not a feed: name one from lockstep.feeds, or use CREATE FEED", cause);
  }

  /** Returns the feed's name for SQL, which does not depend on the search path. */
  private static String quoted(Connection connection, String feed) throws SQLException {
    return "main." + SqlText.quotedName(stored(connection, feed));
  }

  /** Returns the stored name for {@code schema.feed}, unless a feed has the dot in its own name. */
  private static String stored(Connection connection, String feed) throws SQLException {
    if (feed == null) {
      throw DriverSqlState.INVALID_ARGUMENT.exception("the feed's name is null");
    }
    int dot = feed.indexOf('.');
    if (dot <= 0) {
      return feed;
    }
    String qualified = new TableName(feed.substring(0, dot), feed.substring(dot + 1)).stored();
    try (PreparedStatement query =
        connection.prepareStatement("SELECT 1 FROM lockstep.feeds WHERE name = ? COLLATE NOCASE")) {
      query.setString(1, feed);
      try (ResultSet row = query.executeQuery()) {
        return row.next() ? feed : qualified;
      }
    }
  }

  /**
   * Opens a feed to read the changes after a position.
   *
   * @param connection a connection in autocommit mode, which may come from a pool
   * @param feed the feed's name, without quotes
   * @param position the position of the last handled change, {@link #startPosition} or {@link
   *     #endPosition}
   * @throws ChangesMissedException if the position is before the feed's start or beyond its end
   */
  public static ChangeFeed open(Connection connection, String feed, long position)
      throws SQLException {
    LockstepConnection unwrapped = connection.unwrap(LockstepConnection.class);
    LongPoll poll =
        new LongPoll(
            connection,
            "SELECT * FROM "
                + quoted(connection, feed)
                + " WHERE position > ? ORDER BY position LIMIT ? WAIT ? MILLISECONDS");
    try {
      long start = startPosition(connection, feed);
      if (position < start) {
        throw missed(feed, position, start);
      }
      checkNotBeyondEnd(connection, feed, position);
      return new ChangeFeed(connection, feed, poll, unwrapped.moments(), position);
    } catch (SQLException | RuntimeException e) {
      poll.close();
      throw e;
    }
  }

  /**
   * Throws if the position is beyond the end of the feed on the leader. The leader must be asked,
   * because a lagging follower may not have reached a valid position yet.
   */
  private static void checkNotBeyondEnd(Connection connection, String feed, long position)
      throws SQLException {
    if (position <= endPosition(connection, feed)) {
      return;
    }
    String sql =
        "SELECT 1 FROM " + quoted(connection, feed) + " WHERE position >= " + position + " LIMIT 1";
    RowBatch found = connection.unwrap(LockstepConnection.class).client().queryLeader(sql);
    if (found.rowCount() == 0) {
      throw new ChangesMissedException(
          "position "
              + position
              + " is beyond the end of the feed "
              + feed
              + ": it belongs to another feed or database; copy the tables again");
    }
  }

  private static ChangesMissedException missed(String feed, long position, long start) {
    return new ChangesMissedException(
        "the feed "
            + feed
            + " starts at position "
            + start
            + ", after "
            + position
            + ": changes have expired, the database was restored, or the feed was created again;"
            + " copy the tables again");
  }

  /**
   * Returns the next changes, up to the page size. If there are none yet, blocks until a change
   * arrives, and returns an empty list if {@code wait} elapses first.
   *
   * <p>The changes of one transaction may be spread over several calls. A call that throws does not
   * advance the read position.
   *
   * @throws ChangesMissedException if the feed no longer has the next change
   */
  public List<Change> poll(Duration wait) throws SQLException {
    List<Change> page = poll.run(wait, this::readPage);
    if (page == null) {
      return List.of();
    }
    position = page.get(page.size() - 1).position();
    return page;
  }

  /**
   * Reads the next page of changes after the current position, waiting up to {@code waitMillis}.
   * Returns null if there are no changes.
   */
  private List<Change> readPage(long waitMillis) throws SQLException {
    checkEndIfIdle();
    PreparedStatement statement = poll.statement();
    statement.setLong(1, position);
    // Fetch one extra row. Its transaction ID shows whether the last change of the page is also the
    // last change of its transaction.
    statement.setLong(2, pageSize + 1L);
    statement.setLong(3, waitMillis);
    List<Change> page = new ArrayList<>();
    try (ResultSet rows = statement.executeQuery()) {
      boolean marksCopies = marksCopies(rows.getMetaData());
      long characters = 0;
      hasMore = rows.next();
      while (hasMore && page.size() < pageSize && characters < PAGE_CHARACTERS_MAX) {
        Change change = readAndAdvance(rows, marksCopies);
        characters += length(change.oldRow()) + length(change.newRow());
        page.add(change);
      }
    }
    idle = page.isEmpty();
    return idle ? null : page;
  }

  /**
   * Tells a quiet feed from one that was created again at a lower position, as after the database's
   * clock was set back. Call before the query for changes: a local replica takes the log index of a
   * poll's last query as the index that it has reached.
   */
  private void checkEndIfIdle() throws SQLException {
    if (idle && System.nanoTime() - nextEndCheckNanos >= 0) {
      checkNotBeyondEnd(connection, name, position);
      nextEndCheckNanos = System.nanoTime() + END_CHECK_NANOS;
    }
  }

  /** Whether the feed has the column {@code copied}, which feeds of 0.2.0 lack. */
  private static boolean marksCopies(ResultSetMetaData columns) throws SQLException {
    for (int i = 1; i <= columns.getColumnCount(); i++) {
      if (columns.getColumnLabel(i).equals("copied")) {
        return true;
      }
    }
    return false;
  }

  private Change readAndAdvance(ResultSet rows, boolean marksCopies) throws SQLException {
    long at = rows.getLong("position");
    Change.Operation operation = operation(rows.getString("op"), at);
    long transaction = rows.getLong("tx");
    // The node writes this time in UTC, whatever format the connection uses for its own values.
    Instant time = Moment.of(rows.getString("time")).instant(ZoneOffset.UTC);
    String table = rows.getString("table_name");
    ChangedRow oldRow = row(rows.getString("old_row"));
    ChangedRow newRow = row(rows.getString("new_row"));
    boolean copied = marksCopies && rows.getBoolean("copied");
    hasMore = rows.next();
    boolean ends = !hasMore || rows.getLong("tx") != transaction;
    return new Change(at, transaction, time, table, operation, oldRow, newRow, ends, copied);
  }

  private Change.Operation operation(String op, long at) throws SQLException {
    return switch (op) {
      case "insert" -> Change.Operation.INSERT;
      case "update" -> Change.Operation.UPDATE;
      case "delete" -> Change.Operation.DELETE;
      case "truncate" -> Change.Operation.TRUNCATE;
      case "schema" -> Change.Operation.SCHEMA;
      case "start" -> throw missed(name, position, at);
      default ->
          throw DriverSqlState.NOT_SUPPORTED.exception(
              "the feed " + name + " has the unknown operation " + op + ": use a newer driver");
    };
  }

  private ChangedRow row(String json) {
    return json == null ? null : new ChangedRow(json, moments);
  }

  private static long length(ChangedRow row) {
    return row == null ? 0 : row.json().length();
  }

  /**
   * Returns whether more changes were available than the last {@link #poll} could return in one
   * call.
   */
  public boolean hasMore() {
    return hasMore;
  }

  /** Returns the position of the last change returned, or the one given to {@link #open}. */
  public long position() {
    return position;
  }

  /** Sets the maximum number of changes that {@link #poll} returns. The default is 1,000. */
  public void setPageSize(int changes) throws SQLException {
    if (changes < 1) {
      throw DriverSqlState.INVALID_ARGUMENT.exception("a page cannot have " + changes + " changes");
    }
    pageSize = changes;
  }

  /**
   * Closes the feed, but not its connection. A running {@link #poll} fails with SQLSTATE 57014
   * (cancelled).
   */
  @Override
  public void close() throws SQLException {
    poll.close();
  }
}
