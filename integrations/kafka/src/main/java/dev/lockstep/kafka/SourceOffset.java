package dev.lockstep.kafka;

import java.util.Map;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * The offset that Kafka Connect stores for a record, from which a restarted task resumes.
 *
 * @param position the feed position of the last change whose records have all been sent
 * @param sent how many records of the next change have been sent; one change can produce several
 *     records
 * @param copying whether the initial copy of the tables is unfinished
 * @param tables the columns of each table as of {@code position}
 */
record SourceOffset(
    long position, int sent, boolean copying, SourceTables tables, RecordFormat records) {
  private static final int FORMAT = 2;

  /** Returns an offset within the feed's changes. */
  SourceOffset at(long newPosition, int newSent, SourceTables newTables) {
    return new SourceOffset(newPosition, newSent, false, newTables, records);
  }

  SourceOffset with(RecordFormat format) {
    return new SourceOffset(position, sent, copying, tables, format);
  }

  Map<String, ?> toMap() {
    return Map.of(
        "format",
        FORMAT,
        "position",
        position,
        "sent",
        sent,
        "copying",
        copying,
        "tables",
        tables.encoded(),
        "records",
        records.number());
  }

  static SourceOffset of(Map<String, ?> stored) {
    if (stored.get("format") instanceof Number format
        && format.intValue() <= FORMAT
        && stored.get("position") instanceof Number position
        && stored.get("sent") instanceof Number sent
        && stored.get("copying") instanceof Boolean copying
        && stored.get("tables") instanceof String tables) {
      return new SourceOffset(
          position.longValue(),
          sent.intValue(),
          copying,
          SourceTables.decode(tables, format.intValue() > 1),
          RecordFormat.of(
              stored.get("records") instanceof Number records ? records.intValue() : 1));
    }
    throw new ConnectException("the stored offset is incomplete or of a newer format: " + stored);
  }
}
