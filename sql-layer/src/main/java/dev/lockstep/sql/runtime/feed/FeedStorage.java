package dev.lockstep.sql.runtime.feed;

import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.function.FeedFunctions;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The internal table that stores one feed's changes. A change's position in the feed is its rowid.
 * The first row is always a marker with the operation {@code start}. The marker keeps the table
 * from becoming empty, which would make SQLite restart the rowids.
 */
public final class FeedStorage {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

  /**
   * An SQL expression for the combined size in bytes of a change's old and new row, both stored as
   * JSON.
   */
  private static final String JSON_BYTES =
      "ifnull(octet_length(old_row), 0) + ifnull(octet_length(new_row), 0)";

  /**
   * The maximum size of one change, chosen so that any change fits into a single response to a
   * client.
   */
  private static final int CHANGE_BYTES_MAX = 16 << 20;

  /** The approximate size of a change without its JSON. */
  private static final int OVERHEAD_BYTES = 70;

  private static final int SIZE_SAMPLES = 256;

  private static final String COLUMNS = "position, tx, time, table_name, op, old_row, new_row";
  private static final String COPIED = ", copied BOOLEAN NOT NULL DEFAULT 0)";

  // The maximum number of expired changes that one Raft log entry deletes. Together with the byte
  // limit below, this ensures that the entry is applied quickly.
  private static final int TRIMMED_ROWS_MAX = 10_000;
  private static final int TRIMMED_BYTES_MAX = 32 << 20;

  /**
   * The range and size of a feed's changes.
   *
   * @param start the position of the {@code start} row
   * @param end the last position
   * @param bytes the size, estimated from a sample of the changes
   * @param oldest the time of the first change, or null if there is none
   */
  public record Extent(long start, long end, long bytes, Instant oldest) {
    public long changes() {
      return end - start;
    }
  }

  private final Connection connection;
  private final Feed feed;
  private final String table;

  public FeedStorage(Connection connection, Feed feed) {
    this.connection = connection;
    this.feed = feed;
    this.table = SqlNames.quoted(feed.storage());
  }

  /** Discards the stored changes of every feed in the database; see {@link #restart}. */
  public static void restartAll(Connection connection, long clockMillis) throws SQLException {
    for (Feed feed : Feeds.read(connection)) {
      new FeedStorage(connection, feed).restart(clockMillis);
    }
  }

  void create() throws SQLException {
    withWritableSchema(
        "CREATE TABLE IF NOT EXISTS "
            + table
            + "(position INTEGER PRIMARY KEY, tx BIGINT, time TIMESTAMP, table_name TEXT, op TEXT,"
            + " old_row TEXT, new_row TEXT)");
  }

  /** Adds the column {@code copied}, if it is missing. ALTER TABLE refuses internal tables. */
  void addCopiedColumn() throws SQLException {
    if (!marksCopies()) {
      withWritableSchema(
          "UPDATE sqlite_schema SET sql = rtrim(sql, ')') || '%s' WHERE name = %s"
              .formatted(COPIED, Words.string(feed.storage())));
      execute("PRAGMA writable_schema = RESET");
    }
  }

  boolean marksCopies() throws SQLException {
    String sql = "SELECT 1 FROM temp.pragma_table_info(?, 'main') WHERE name = 'copied'";
    return !Feeds.texts(connection, sql, feed.storage()).isEmpty();
  }

  long endPosition() throws SQLException {
    return number("max(position)");
  }

  /** Whether the change at a position is the truncation of this table. */
  boolean isTruncation(long position, String truncated) throws SQLException {
    String sql = "SELECT 1 FROM %s WHERE position = %s AND op = 'truncate' AND table_name = ?";
    return !Feeds.texts(connection, sql.formatted(table, position), truncated).isEmpty();
  }

  /** Marks the inserts into a table that follow a position as copied rows. */
  void markCopied(String target, long after) throws SQLException {
    if (marksCopies()) {
      // The call keeps the updated rows out of total_changes().
      execute(
          "UPDATE %s SET copied = 1, tx = %s() WHERE position > %s AND op = 'insert' AND table_name = %s COLLATE NOCASE"
              .formatted(table, FeedFunctions.TRANSACTION, after, Words.string(target)));
    }
  }

  /**
   * Drops the feed's internal table. The table is renamed first, because SQLite refuses to drop a
   * table whose name begins with {@code sqlite_}.
   */
  void drop() throws SQLException {
    String name = "dropped_" + Feed.STORAGE_PREFIX;
    withWritableSchema(
        "UPDATE sqlite_schema SET name = '%1$s', tbl_name = '%1$s', sql = 'CREATE TABLE %1$s(x)' WHERE name = %2$s"
            .formatted(name, Words.string(feed.storage())));
    execute("PRAGMA writable_schema = RESET");
    execute("DROP TABLE " + name);
  }

  private void withWritableSchema(String sql) throws SQLException {
    execute("PRAGMA writable_schema = ON");
    try {
      execute(sql);
    } finally {
      execute("PRAGMA writable_schema = OFF");
    }
  }

  /**
   * Empties the feed and restarts it at a higher position, so that consumers notice that they have
   * missed changes, for example after a restore. The new {@code start} marker's position is at
   * least the current time in microseconds. A feed grows by less than one change per microsecond,
   * so that exceeds any position that a consumer has saved.
   */
  void restart(long clockMillis) throws SQLException {
    long position = Math.max(number("max(position)") + 1, clockMillis * 1_000);
    execute("DELETE FROM " + table);
    execute(
        "INSERT INTO %s(position, tx, time, op) VALUES (%s, 0, '%s', 'start')"
            .formatted(table, position, TIME.format(Instant.ofEpochMilli(clockMillis))));
  }

  /**
   * Returns an INSERT statement that appends one change to the feed. {@code oldRow} and {@code
   * newRow} are SQL expressions that yield JSON or NULL.
   */
  String insertion(String changedTable, String operation, String oldRow, String newRow) {
    return "INSERT INTO %s(%s) VALUES (%s)"
        .formatted(table, COLUMNS, values(changedTable, operation, oldRow, newRow));
  }

  /** Returns a query that fails if the change that was inserted last is too large. */
  String sizeCheck(String changedTable) {
    return sizeCheck(changedTable, "position = last_insert_rowid()");
  }

  private String sizeCheck(String changedTable, String positions) {
    String error =
        CaptureTriggers.error(
            SqlState.PROGRAM_LIMIT_EXCEEDED,
            "a change of %s takes more than %s MiB in feed %s"
                .formatted(changedTable, CHANGE_BYTES_MAX >> 20, feed.name()));
    return "SELECT %s FROM %s WHERE %s AND %s > %s"
        .formatted(error, table, positions, JSON_BYTES, CHANGE_BYTES_MAX);
  }

  private static String values(
      String changedTable, String operation, String oldRow, String newRow) {
    return "NULL, %s(), %s(), %s, '%s', %s, %s"
        .formatted(
            FeedFunctions.TRANSACTION,
            FeedFunctions.TIME,
            Words.string(changedTable),
            operation,
            oldRow,
            newRow);
  }

  void appendTruncate(CapturedTable gone) throws SQLException {
    execute(insertion(gone.name(), "truncate", "NULL", "NULL"));
  }

  void appendSchema(CapturedTable defined, boolean detailed) throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement(insertion(defined.name(), "schema", "NULL", "?"))) {
      insert.setString(1, RowJson.schema(defined, defined.columns(connection), detailed));
      insert.execute();
    }
  }

  /**
   * Copies a table's existing rows into the feed as {@code insert} changes, ordered by rowid or
   * primary key.
   */
  void appendRows(CapturedTable source) throws SQLException {
    long end = number("max(position)");
    List<CapturedTable.Field> columns = source.columns(connection);
    List<String> key = source.locator(connection, columns);
    boolean marks = marksCopies();
    execute(
        "INSERT INTO %s SELECT %s FROM main.%s AS copied NOT INDEXED%s"
            .formatted(
                table,
                values(source.name(), "insert", "NULL", RowJson.expression("copied", columns))
                    + (marks ? ", 1" : ""),
                SqlNames.quoted(source.name()),
                key.isEmpty() ? "" : " ORDER BY " + String.join(", ", key)));
    checkSizesAfter(source.name(), end);
  }

  /**
   * Appends an {@code update} for each row of a query.
   *
   * @param source the query from its FROM clause on
   */
  void appendUpdates(String changedTable, String oldRow, String newRow, String source)
      throws SQLException {
    execute(
        "INSERT INTO %s(%s) SELECT %s %s"
            .formatted(table, COLUMNS, values(changedTable, "update", oldRow, newRow), source));
  }

  void checkSizesAfter(String changedTable, long position) throws SQLException {
    execute(sizeCheck(changedTable, "position > " + position));
  }

  /**
   * Returns the position up to which expired changes should be deleted next, or 0 if there are
   * none. A change expires when it is older than the feed's retention period. If a wrong clock gave
   * it a future timestamp, it expires together with the next change that has a correct one.
   */
  public long expiredPosition(long clockMillis) throws SQLException {
    String limit = TIME.format(Instant.ofEpochMilli(clockMillis).minus(feed.retention()));
    String now = TIME.format(Instant.ofEpochMilli(clockMillis));
    long dated = skipFutureChanges(now);
    long misdatedEnd = dated > 0 && !isDatedAfter(dated, limit) ? dated : 0;
    String sql =
        "SELECT position, time < '%s' OR (time > '%s' AND position < %s), %s FROM %s ORDER BY position LIMIT %s OFFSET 1"
            .formatted(limit, now, misdatedEnd, JSON_BYTES, table, TRIMMED_ROWS_MAX);
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      long position = 0;
      long bytes = 0;
      while (bytes < TRIMMED_BYTES_MAX && rows.next() && rows.getBoolean(2)) {
        position = rows.getLong(1);
        bytes += rows.getLong(3);
      }
      return position;
    }
  }

  /**
   * Finds a correctly dated change in a feed whose first changes have future timestamps. Uses
   * binary search for a change whose timestamp is not after {@code now}.
   *
   * @return that change's position; 0 if none is found, or if the first change is not dated in the
   *     future
   */
  private long skipFutureChanges(String now) throws SQLException {
    long future = number("min(position)") + 1;
    if (!isDatedAfter(future, now)) {
      return 0;
    }
    long end = number("max(position)");
    long past = end + 1;
    while (past - future > 1) {
      long middle = future + (past - future) / 2;
      if (isDatedAfter(middle, now)) {
        future = middle;
      } else {
        past = middle;
      }
    }
    return past > end ? 0 : past;
  }

  private boolean isDatedAfter(long position, String time) throws SQLException {
    String sql = "SELECT 1 FROM " + table + " WHERE position = " + position + " AND time > ?";
    return !Feeds.texts(connection, sql, time).isEmpty();
  }

  /**
   * Deletes all changes up to and including this position, whose row becomes the feed's new {@code
   * start} marker. Does nothing if the position does not exist.
   */
  void trim(long position) throws SQLException {
    if (position <= number("max(position)")) {
      execute("DELETE FROM " + table + " WHERE position < " + position);
      execute(
          "UPDATE "
              + table
              + " SET op = 'start', tx = 0, table_name = NULL, old_row = NULL, new_row = NULL"
              + " WHERE position = "
              + position);
    }
  }

  /**
   * Returns the feed's range of positions and its estimated size, without scanning all changes.
   * Call inside a transaction, so that all queries see the same snapshot.
   */
  public Extent extent() throws SQLException {
    long start = number("min(position)");
    long end = number("max(position)");
    if (start == end) {
      return new Extent(start, end, 0, null);
    }
    String sample =
        IntStream.range(0, SIZE_SAMPLES)
            .mapToObj(i -> Long.toString(start + 1 + (end - start) * i / SIZE_SAMPLES))
            .collect(Collectors.joining(", "));
    // In a query with min(), SQLite takes plain columns from the row that has the minimum.
    // Selecting min(position) thus makes "time" the time of the oldest change.
    String sql =
        "SELECT avg(%s), time, min(position) FROM %s WHERE position IN (%s)"
            .formatted(JSON_BYTES, table, sample);
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      row.next();
      // One huge change in the sample can inflate the estimate beyond the size of the database.
      long bytes =
          Math.min(
              (row.getLong(1) + OVERHEAD_BYTES) * (end - start),
              pragma("page_count") * pragma("page_size"));
      return new Extent(start, end, bytes, TIME.parse(row.getString(2), Instant::from));
    }
  }

  private long pragma(String name) throws SQLException {
    return Long.parseLong(Feeds.texts(connection, "PRAGMA " + name).get(0));
  }

  private long number(String aggregate) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT " + aggregate + " FROM " + table)) {
      return row.next() ? row.getLong(1) : 0;
    }
  }

  private void execute(String sql) throws SQLException {
    Feeds.execute(connection, sql);
  }
}
