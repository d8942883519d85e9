package dev.lockstep.kafka;

import dev.lockstep.jdbc.Change;
import dev.lockstep.jdbc.ChangeFeed;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.source.SourceRecord;

/**
 * Reads a change feed from a given offset, and converts the changes to Kafka records. Each record
 * carries the offset from which to resume after that record.
 */
final class ChangeRecordReader implements RecordReader {
  /**
   * How long one poll waits for changes. It is short because Kafka Connect can stop a task only
   * between polls.
   */
  private static final Duration WAIT = Duration.ofSeconds(1);

  private final SourceConfig config;
  private final Connection connection;
  private final ChangeFeed feed;
  private final Map<String, TableTopic> topics = new HashMap<>();
  private SourceOffset offset;
  private long heartbeatPosition;
  private long heartbeatNanoTime = System.nanoTime();

  ChangeRecordReader(SourceConfig config, Connection connection, SourceOffset offset)
      throws SQLException {
    this.config = config;
    this.connection = connection;
    this.offset = offset;
    this.feed = ChangeFeed.open(connection, config.feed(), offset.position());
    feed.setPageSize(config.batchSize());
  }

  @Override
  public RecordPage read() throws SQLException {
    List<SourceRecord> records = new ArrayList<>();
    SourceRecord commitPoint = null;
    for (Change change : feed.poll(WAIT)) {
      addRecords(change, records);
      if (change.endsTransaction()) {
        commitPoint = records.get(records.size() - 1);
      }
    }
    if (!feed.hasMore() && isHeartbeatDue()) {
      commitPoint = heartbeat();
      records.add(commitPoint);
    }
    return new RecordPage(records, commitPoint, offset);
  }

  private void addRecords(Change change, List<SourceRecord> records) throws SQLException {
    String table = change.table();
    SourceTables tables = offset.tables();
    if (change.operation() == Change.Operation.SCHEMA) {
      tables = tables.with(table, SourceColumn.ofChange(connection, change));
      topics.remove(table);
    }
    if (!topics.containsKey(table)) {
      topics.put(
          table,
          new TableTopic(config, offset.records(), connection, table, tables.columns(table)));
    }
    List<TopicMessage> messages =
        change.operation() == Change.Operation.TRUNCATE && !sendsTruncation(change)
            ? List.of(TopicMessage.notice(config, change))
            : topics.get(table).changed(change);
    if (change.operation() == Change.Operation.TRUNCATE) {
      tables = tables.without(table);
      topics.remove(table);
    }
    for (int i = offset.sent(); i < messages.size(); i++) {
      offset =
          i == messages.size() - 1
              ? offset.at(change.position(), 0, tables)
              : offset.at(offset.position(), i + 1, offset.tables());
      records.add(messages.get(i).toRecord(config, offset));
    }
  }

  /**
   * Whether a truncation goes to its table's topic. It reaches only one partition, so a sink may
   * apply it after later rows from the others.
   */
  private boolean sendsTruncation(Change truncation) throws SQLException {
    return switch (config.skippedOperations()) {
      case "none" -> true;
      case "t" -> false;
      default -> offset.records() == RecordFormat.V1 && !tableReturns(truncation);
    };
  }

  private boolean tableReturns(Change truncation) throws SQLException {
    String sql = "SELECT 1 FROM \"%s\" WHERE position > ? AND table_name = ? LIMIT 1";
    try (PreparedStatement query =
        connection.prepareStatement(sql.formatted(config.feed().replace("\"", "\"\"")))) {
      query.setLong(1, truncation.position());
      query.setString(2, truncation.table());
      try (ResultSet row = query.executeQuery()) {
        return row.next();
      }
    }
  }

  private boolean isHeartbeatDue() {
    return offset.position() != heartbeatPosition
        && System.nanoTime() - heartbeatNanoTime >= config.heartbeatInterval().toNanos();
  }

  /**
   * Returns a heartbeat record that carries the current offset. Kafka Connect does not store the
   * offsets of records that a transformation filters out. Heartbeats keep the stored offset
   * advancing in that case.
   */
  private SourceRecord heartbeat() {
    heartbeatPosition = offset.position();
    heartbeatNanoTime = System.nanoTime();
    return TopicMessage.notice(config, "heartbeat", heartbeatPosition).toRecord(config, offset);
  }
}
