package dev.lockstep.kafka;

import java.sql.SQLException;
import java.util.List;
import org.apache.kafka.connect.source.SourceRecord;

/**
 * Produces the Kafka records for one phase of the connector: either the initial copy of the tables,
 * or the changes that follow. Closing the reader's JDBC connection releases all its resources.
 */
interface RecordReader {
  /**
   * The records of one poll.
   *
   * @param commitPoint the last record after which a Kafka transaction can commit without splitting
   *     a database transaction, or null if there is no such record
   * @param offset the offset from which to resume after these records
   */
  record RecordPage(List<SourceRecord> records, SourceRecord commitPoint, SourceOffset offset) {}

  /** Returns the next records, which may be none. After an exception the reader is unusable. */
  RecordPage read() throws SQLException;
}
