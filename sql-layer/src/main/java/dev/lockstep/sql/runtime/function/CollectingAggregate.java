package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.runtime.compute.FunctionFamily;
import dev.lockstep.sql.runtime.compute.JavaAggregate;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Objects;
import org.sqlite.core.Codes;

/** Collects the rows of a group or window frame for an aggregate of a {@link FunctionFamily}. */
final class CollectingAggregate extends JavaAggregate {
  /** What a value takes on the heap besides its content, roughly. */
  private static final int OVERHEAD_BYTES = 32;

  private final FunctionFamily.GroupBody body;

  /** Created with the first row, because each group gets a shallow clone of this object. */
  private Deque<Object[]> rows;

  private long bytes;

  /** Raised with the result, because sqlite-jdbc cannot fail in the middle of a group. */
  private InvalidValueException failure;

  CollectingAggregate(FunctionFamily.GroupBody body) {
    this.body = body;
  }

  @Override
  protected void addRow() throws SQLException {
    if (failure != null) {
      return;
    } else if (rows == null) {
      rows = new ArrayDeque<>();
    }
    Object[] row = new Object[args()];
    for (int i = 0; i < row.length; i++) {
      row[i] =
          switch (value_type(i)) {
            case Codes.SQLITE_INTEGER -> value_long(i);
            case Codes.SQLITE_FLOAT -> value_double(i);
            case Codes.SQLITE_TEXT -> value_text(i);
            case Codes.SQLITE_BLOB -> Objects.requireNonNullElse(value_blob(i), new byte[0]);
            default -> null;
          };
    }
    rows.add(row);
    bytes += size(row);
    try {
      FunctionFamily.checkLength(bytes);
    } catch (InvalidValueException e) {
      failure = e;
      rows = null;
    }
  }

  @Override
  protected void removeRow() {
    if (rows != null && !rows.isEmpty()) {
      bytes -= size(rows.remove());
    }
  }

  private static long size(Object[] row) {
    long size = (long) OVERHEAD_BYTES * row.length;
    for (Object value : row) {
      if (value instanceof String text) {
        size += text.length();
      } else if (value instanceof byte[] blob) {
        size += blob.length;
      }
    }
    return size;
  }

  @Override
  protected void returnValue() throws SQLException {
    try {
      if (failure != null) {
        throw failure;
      }
      Object value = body.apply(rows == null ? new ArrayList<>() : new ArrayList<>(rows));
      if (value instanceof Long integer) {
        result(integer.longValue());
      } else if (value instanceof Double real) {
        result(real.doubleValue());
      } else if (value instanceof String text) {
        result(text);
      } else if (value instanceof byte[] blob) {
        result(blob);
      } else {
        result();
      }
    } catch (InvalidValueException e) {
      error(e.encoded());
    }
  }
}
