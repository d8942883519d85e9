package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import org.sqlite.Function;

/**
 * Values that one part of a statement keeps for another, where SQLite has no way to name them.
 * {@code lockstep_hold(name, row, value)} stores a value and returns 1, and {@code
 * lockstep_held(name, row)} reads it. Each statement begins without values.
 */
public final class HeldValues {
  public static final String HOLD = "lockstep_hold";
  public static final String HELD = "lockstep_held";

  /** Bounds the heap of one statement. It is part of the data format. */
  private static final long BYTES_MAX = 128 << 20;

  /** What a value costs besides its content. */
  private static final int ENTRY_BYTES = 96;

  private record Key(String name, long row) {}

  private Map<Key, Object> values = new HashMap<>();
  private long bytes;

  public static void register(Connection connection, StatementContext context) throws SQLException {
    Function.create(connection, HOLD, new Hold(context.held()), 3, 0);
    Function.create(connection, HELD, new Held(context.held()), 2, 0);
  }

  void clear() {
    if (!values.isEmpty()) {
      values = new HashMap<>();
    }
    bytes = 0;
  }

  private void put(Key key, Object value) throws InvalidValueException {
    long replaced = values.containsKey(key) ? bytesOf(key, values.get(key)) : 0;
    long total = bytes - replaced + bytesOf(key, value);
    if (total > BYTES_MAX) {
      throw new InvalidValueException(
          SqlState.PROGRAM_LIMIT_EXCEEDED.code(),
          "the statement would keep over 128 MiB of joined rows; change fewer rows at a time");
    }
    values.put(key, value);
    bytes = total;
  }

  private static long bytesOf(Key key, Object value) {
    long content =
        value instanceof String text ? text.length() : value instanceof byte[] b ? b.length : 0;
    return ENTRY_BYTES + key.name().length() + content;
  }

  private Object get(Key key) throws InvalidValueException {
    if (!values.containsKey(key)) {
      throw new InvalidValueException(
          SqlState.NOT_SUPPORTED.code(),
          "a value of a joined table is not known here; read it with a SELECT of its own");
    }
    return values.get(key);
  }

  private static final class Hold extends JavaFunction {
    private final HeldValues held;

    Hold(HeldValues held) {
      this.held = held;
    }

    @Override
    void call() throws SQLException {
      try {
        held.put(new Key(String.valueOf(value_text(0)), value_long(1)), valueAt(2));
        result(1);
      } catch (InvalidValueException e) {
        error(e.encoded());
      }
    }
  }

  private static final class Held extends JavaFunction {
    private final HeldValues held;

    Held(HeldValues held) {
      this.held = held;
    }

    @Override
    void call() throws SQLException {
      try {
        returnValue(held.get(new Key(String.valueOf(value_text(0)), value_long(1))));
      } catch (InvalidValueException e) {
        error(e.encoded());
      }
    }
  }
}
