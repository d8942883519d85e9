package dev.lockstep.kafka;

import java.sql.SQLException;
import java.util.List;
import org.apache.kafka.connect.source.SourceRecord;

/** One phase of a task. Closing the reader's connection releases all that the reader holds. */
interface RecordReader {
  /**
   * The records of one poll.
   *
   * @param commitPoint the last record after which no database transaction is incomplete, or null
   * @param offset where to continue after the records
   */
  record RecordPage(List<SourceRecord> records, SourceRecord commitPoint, SourceOffset offset) {}

  /** Returns the next records, which may be none. After an exception the reader is unusable. */
  RecordPage read() throws SQLException;
}
