package dev.lockstep.kafka;

import dev.lockstep.jdbc.Change;
import dev.lockstep.jdbc.ChangeFeed;
import java.sql.Connection;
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
    List<SourceColumn> columns = tables.columns(table);
    List<TopicMessage> messages =
        topics
            .computeIfAbsent(table, name -> new TableTopic(config, name, columns))
            .changed(change);
    if (change.operation() == Change.Operation.TRUNCATE) {
      tables = tables.without(table);
      topics.remove(table);
    }
    for (int i = offset.sent(); i < messages.size(); i++) {
      offset =
          i == messages.size() - 1
              ? new SourceOffset(change.position(), 0, false, tables)
              : new SourceOffset(offset.position(), i + 1, false, offset.tables());
      records.add(messages.get(i).toRecord(config, offset));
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
