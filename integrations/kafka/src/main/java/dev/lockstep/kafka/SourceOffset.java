package dev.lockstep.kafka;

import java.util.Map;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Everything that a task needs to continue after a record. Kafka Connect stores it.
 *
 * @param position the last change whose records have all been sent
 * @param sent how many records of the following change have been sent
 * @param copying whether the initial copy is unfinished
 * @param tables the tables as they were at the position
 */
record SourceOffset(long position, int sent, boolean copying, SourceTables tables) {
  private static final int FORMAT = 1;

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
        tables.encoded());
  }

  static SourceOffset of(Map<String, ?> stored) {
    if (stored.get("format") instanceof Number format
        && format.intValue() == FORMAT
        && stored.get("position") instanceof Number position
        && stored.get("sent") instanceof Number sent
        && stored.get("copying") instanceof Boolean copying
        && stored.get("tables") instanceof String tables) {
      return new SourceOffset(
          position.longValue(), sent.intValue(), copying, SourceTables.decode(tables));
    }
    throw new ConnectException("the stored offset is incomplete or of a newer format: " + stored);
  }
}
