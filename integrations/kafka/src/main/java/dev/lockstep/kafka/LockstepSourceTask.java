package dev.lockstep.kafka;

import dev.lockstep.jdbc.ChangesMissedException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.apache.kafka.connect.source.TransactionContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies a feed's tables once, and then follows the feed. After a transient failure the task
 * reconnects and continues from its last offset, as after a restart. Workers call {@link #start},
 * {@link #poll} and {@link #stop} on one thread.
 */
public final class LockstepSourceTask extends SourceTask {
  private static final Logger LOG = LoggerFactory.getLogger(LockstepSourceTask.class);
  private static final long BACKOFF_MILLIS = 1_000;

  /**
   * Matches the SQLSTATEs after which the task retries: a lost connection, cursor or snapshot, or a
   * busy or stopping node.
   */
  private static final Pattern TRANSIENT = Pattern.compile("(08|24|25P03|40|53|57P).*");

  private SourceConfig config;

  /**
   * The offset of the last record returned to Kafka Connect; null if the connector has never
   * produced a record.
   */
  private SourceOffset offset;

  private Connection connection;
  private RecordReader reader;

  /** The records after the last page's commit point, which the next poll returns. */
  private List<SourceRecord> heldBack = List.of();

  @Override
  public String version() {
    return LockstepSourceConnector.VERSION;
  }

  @Override
  public void start(Map<String, String> settings) {
    start(
        settings,
        context.offsetStorageReader().offset(new SourceConfig(settings).sourcePartition()));
  }

  void start(Map<String, String> settings, Map<String, ?> storedOffset) {
    config = new SourceConfig(settings);
    offset = storedOffset == null ? null : SourceOffset.of(storedOffset);
    if (offset != null) {
      offset = offset.with(config.recordFormat(offset.records()));
    }
    heldBack = List.of();
  }

  @Override
  public List<SourceRecord> poll() throws InterruptedException {
    if (!heldBack.isEmpty()) {
      List<SourceRecord> records = heldBack;
      heldBack = List.of();
      return records;
    }
    RecordReader.RecordPage page = nextPage();
    TransactionContext transactions = context.transactionContext();
    if (transactions != null && page.commitPoint() != null) {
      // The batch ends at the commit point. A worker would not recognise that record itself after a
      // transformation has added a header to it.
      int end = page.records().lastIndexOf(page.commitPoint()) + 1;
      heldBack = List.copyOf(page.records().subList(end, page.records().size()));
      transactions.commitTransaction();
      return page.records().subList(0, end);
    }
    return page.records().isEmpty() ? null : page.records();
  }

  RecordReader.RecordPage nextPage() throws InterruptedException {
    try {
      return read();
    } catch (SQLException e) {
      disconnect();
      String reason = e.getMessage() + " (SQLSTATE " + e.getSQLState() + ")";
      if (e instanceof ChangesMissedException) {
        throw new ConnectException(reason + "; to do so, reset the connector's offsets", e);
      }
      if (!TRANSIENT.matcher(String.valueOf(e.getSQLState())).matches()) {
        throw new ConnectException(reason, e);
      }
      LOG.warn("cannot read the feed {}, and will try again: {}", config.feed(), reason);
      Thread.sleep(BACKOFF_MILLIS);
      return new RecordReader.RecordPage(List.of(), null, offset);
    }
  }

  private RecordReader.RecordPage read() throws SQLException {
    boolean copying = offset == null || offset.copying();
    if (reader == null) {
      connection = config.connect();
      reader =
          copying
              ? new InitialCopyReader(config, connection, offset)
              : new ChangeRecordReader(config, connection, offset);
    }
    RecordReader.RecordPage page = reader.read();
    offset = page.offset();
    if (copying && !offset.copying()) {
      disconnect();
    }
    return page;
  }

  @Override
  public void stop() {
    disconnect();
  }

  private void disconnect() {
    try (Connection closing = connection) {
      connection = null;
      reader = null;
    } catch (SQLException e) {
      LOG.debug("the connection was not closed cleanly", e);
    }
  }
}
