package dev.lockstep.kafka;

import dev.lockstep.jdbc.ChangeFeed;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.source.SourceRecord;

/**
 * Takes the connector's initial snapshot. Reads all existing rows of a feed's tables, and the
 * feed's current end position, in one read-only transaction.
 */
final class InitialCopyReader implements RecordReader {
  /**
   * The total length of strings and BLOBs at which one poll stops adding records, even if the batch
   * size has not been reached.
   */
  private static final long PAGE_LENGTH_MAX = 8 << 20;

  private final SourceConfig config;
  private final Statement statement;
  private final SourceTables tables;
  private final SourceOffset offset;
  private final Iterator<String> remainingTables;
  private final boolean standardMode;
  private TableTopic topic;
  private ResultSet rows;
  private long pageLength;

  /** The current result's columns by exact name. JDBC would take "Ä" and "ä" for one label. */
  private final Map<String, Integer> columnNumbers = new HashMap<>();

  /**
   * Begins copying the existing rows.
   *
   * @param interrupted the offset of an earlier, unfinished copy, or null. That copy may have sent
   *     rows that have since been deleted. The feed is later read from this offset, so that
   *     consumers see those deletions
   */
  InitialCopyReader(SourceConfig config, Connection connection, SourceOffset interrupted)
      throws SQLException {
    // Only a read-only, serializable transaction reads from a single snapshot. The URL may have
    // asked for another kind.
    connection.setReadOnly(true);
    connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
    connection.setAutoCommit(false);
    long end = ChangeFeed.endPosition(connection, config.feed());
    this.config = config;
    this.standardMode = "standard".equals(connection.getClientInfo("sqlMode"));
    this.statement = connection.createStatement();
    this.tables = SourceTables.read(connection, config.feed());
    this.offset =
        interrupted != null
            ? interrupted
            : new SourceOffset(end, 0, true, tables, config.recordFormat(RecordFormat.V2));
    this.remainingTables =
        config.copiesRows() ? tables.names().iterator() : Collections.emptyIterator();
  }

  @Override
  public RecordPage read() throws SQLException {
    List<SourceRecord> records = new ArrayList<>();
    SourceOffset reached = offset;
    pageLength = 0;
    while (reached.copying()
        && records.size() < config.batchSize()
        && pageLength < PAGE_LENGTH_MAX) {
      if (nextRow()) {
        records.add(topic.copied(this::value, offset.position()).toRecord(config, reached));
      } else {
        reached = offset.at(offset.position(), 0, offset.tables());
        records.add(
            TopicMessage.notice(config, "ready", offset.position()).toRecord(config, reached));
      }
    }
    return new RecordPage(records, records.get(records.size() - 1), reached);
  }

  private boolean nextRow() throws SQLException {
    while (rows == null || !rows.next()) {
      if (!remainingTables.hasNext()) {
        return false;
      }
      String table = remainingTables.next();
      topic =
          new TableTopic(
              config, offset.records(), statement.getConnection(), table, tables.columns(table));
      rows = statement.executeQuery("SELECT * FROM main.\"" + table.replace("\"", "\"\"") + "\"");
      columnNumbers.clear();
      for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
        columnNumbers.put(rows.getMetaData().getColumnLabel(i), i);
      }
    }
    return true;
  }

  private <T> T value(String column, Class<T> type) throws SQLException {
    int index =
        columnNumbers.containsKey(column) ? columnNumbers.get(column) : rows.findColumn(column);
    T value = rows.getObject(index, type);
    if (standardMode && rows.getMetaData().getColumnTypeName(index).equals("_timestamptz")) {
      value = type.cast(withoutOffsets(value));
    }
    if (value instanceof String text) {
      pageLength += text.length();
      if (standardMode && text.endsWith(" ") && isPadded(index)) {
        // The feed carries CHAR values without padding, and the copy must have the same keys.
        int end = text.length();
        while (end > 0 && text.charAt(end - 1) == ' ') {
          end--;
        }
        return type.cast(text.substring(0, end));
      }
    } else if (value instanceof byte[] blob) {
      pageLength += blob.length;
    }
    return value;
  }

  /** The feed carries the instants of an array in UTC without an offset, and so must the copy. */
  private static Object withoutOffsets(Object array) {
    if (array instanceof String[] elements) {
      return Arrays.stream(elements).map(InitialCopyReader::withoutOffsets).toArray(String[]::new);
    }
    return array instanceof String text ? text.replace("+00", "") : array;
  }

  private boolean isPadded(int index) throws SQLException {
    ResultSetMetaData columns = rows.getMetaData();
    int type = columns.getColumnType(index);
    return (type == Types.CHAR || type == Types.NCHAR) && columns.getPrecision(index) > 1;
  }
}
