package dev.lockstep.sql.function;

import dev.lockstep.sql.compute.JavaAggregate;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.sqlite.core.Codes;

/** Implements {@code mode}: the most frequent value other than NULL, or NULL if there is a tie. */
final class ModeFunction extends JavaAggregate {

  /** How often each value occurs. Created at a group's first row, so that groups share no map. */
  private Map<Object, Long> counts;

  private boolean hasIntegers;

  @Override
  protected void addRow() throws SQLException {
    counts = counts == null ? new HashMap<>() : counts;
    hasIntegers |= value_type(0) == Codes.SQLITE_INTEGER;
    if (value_type(0) != Codes.SQLITE_NULL) {
      counts.merge(argument(), 1L, Long::sum);
    }
  }

  @Override
  protected void removeRow() throws SQLException {
    if (value_type(0) != Codes.SQLITE_NULL) {
      counts.computeIfPresent(argument(), (value, count) -> count == 1 ? null : count - 1);
    }
  }

  @Override
  protected void returnValue() throws SQLException {
    Object mode = counts == null ? null : mostFrequent();
    if (mode instanceof Long integer && hasIntegers) {
      result(integer.longValue());
    } else if (mode instanceof Number real) {
      result(real.doubleValue());
    } else if (mode instanceof String text) {
      result(text);
    } else if (mode instanceof ByteBuffer blob) {
      result(blob.array());
    } else {
      result();
    }
  }

  private Object mostFrequent() {
    Object mode = null;
    long greatest = 0;
    for (Map.Entry<Object, Long> entry : counts.entrySet()) {
      if (entry.getValue() >= greatest) {
        mode = entry.getValue() == greatest ? null : entry.getKey();
        greatest = entry.getValue();
      }
    }
    return mode;
  }

  /** Returns the argument as a key of the map, in which 1.0 equals 1. */
  private Object argument() throws SQLException {
    return switch (value_type(0)) {
      case Codes.SQLITE_TEXT -> value_text(0);
      case Codes.SQLITE_BLOB ->
          ByteBuffer.wrap(Objects.requireNonNullElse(value_blob(0), new byte[0]));
      default -> value_long(0) == value_double(0) ? (Object) value_long(0) : value_double(0);
    };
  }
}
