package dev.lockstep.sql.feed;

import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.function.FeedFunctions;
import dev.lockstep.sql.standard.Words;
import dev.lockstep.sql.text.SqlNames;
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
 * The internal table that holds one feed's changes. Its rowid is the position. Its first row is
 * always {@code start}, so the table is never empty and SQLite assigns consecutive positions.
 */
public final class FeedStorage {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** An SQL expression for the size of a change's two rows. */
  private static final String JSON_BYTES =
      "ifnull(octet_length(old_row), 0) + ifnull(octet_length(new_row), 0)";

  /** The size limit of one change, which lets every change fit into an answer. */
  private static final int CHANGE_BYTES_MAX = 16 << 20;

  /** The approximate size of a change without its JSON. */
  private static final int OVERHEAD_BYTES = 70;

  private static final int SIZE_SAMPLES = 64;

  // These two limits keep the log entry that trims a feed short to apply.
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

  /** Applies {@link #restart} to every feed of a database. */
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

  /**
   * Drops the table under another name, because SQLite does not drop tables with reserved names.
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
   * Replaces all changes by a {@code start} row at the clock in microseconds. No feed gets a change
   * per microsecond, so that position is beyond all that consumers of an earlier history have.
   */
  void restart(long clockMillis) throws SQLException {
    long position = Math.max(number("max(position)") + 1, clockMillis * 1_000);
    execute("DELETE FROM " + table);
    execute(
        "INSERT INTO %s(position, tx, time, op) VALUES (%s, 0, '%s', 'start')"
            .formatted(table, position, TIME.format(Instant.ofEpochMilli(clockMillis))));
  }

  /** Returns the INSERT of one change for a trigger. The rows are SQL expressions. */
  String insertion(String changedTable, String operation, String oldRow, String newRow) {
    return "INSERT INTO %s VALUES (%s)"
        .formatted(table, values(changedTable, operation, oldRow, newRow));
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

  void appendTruncate(FedTable gone) throws SQLException {
    execute(insertion(gone.name(), "truncate", "NULL", "NULL"));
  }

  void appendSchema(FedTable defined) throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement(insertion(defined.name(), "schema", "NULL", "?"))) {
      insert.setString(1, RowJson.schema(defined, defined.columns(connection)));
      insert.execute();
    }
  }

  /** Appends an {@code insert} for each row of a table, in the order of its key. */
  void appendRows(FedTable source) throws SQLException {
    long end = number("max(position)");
    List<FedTable.Field> columns = source.columns(connection);
    List<String> key = source.locator(connection, columns);
    execute(
        "INSERT INTO %s SELECT %s FROM main.%s AS copied NOT INDEXED%s"
            .formatted(
                table,
                values(source.name(), "insert", "NULL", RowJson.expression("copied", columns)),
                SqlNames.quoted(source.name()),
                key.isEmpty() ? "" : " ORDER BY " + String.join(", ", key)));
    execute(sizeCheck(source.name(), "position > " + end));
  }

  /**
   * Returns the position up to which the feed should be trimmed next, or 0 if its oldest change is
   * within the retention.
   */
  public long expiredPosition(long clockMillis) throws SQLException {
    String limit = TIME.format(Instant.ofEpochMilli(clockMillis).minus(feed.retention()));
    String sql =
        "SELECT position, time < '%s', %s FROM %s ORDER BY position LIMIT %s OFFSET 1"
            .formatted(limit, JSON_BYTES, table, TRIMMED_ROWS_MAX);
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

  /** Makes the change at this position the {@code start} row. Does nothing if there is none. */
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

  /** Measures the feed with a fixed number of lookups. The connection must be in a snapshot. */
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
    // With min(), SQLite takes the time from the row that has the lowest position.
    String sql =
        "SELECT avg(%s), time, min(position) FROM %s WHERE position IN (%s)"
            .formatted(JSON_BYTES, table, sample);
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      row.next();
      long bytes = (row.getLong(1) + OVERHEAD_BYTES) * (end - start);
      return new Extent(start, end, bytes, TIME.parse(row.getString(2), Instant::from));
    }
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
