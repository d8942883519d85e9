package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.runtime.failure.NoHeapException;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.sql.SQLException;
import java.util.Objects;
import org.sqlite.Function;
import org.sqlite.core.Codes;

/**
 * Base class of SQL functions written in Java. Running out of heap is reported as a node fault
 * rather than a statement error, because other nodes may succeed.
 */
abstract class JavaFunction extends Function {
  /** Referenced here so that it exists before the heap is full. */
  private static final SQLException NO_HEAP = NoHeapException.INSTANCE;

  /** Computes the function's result, like {@link Function#xFunc}. */
  abstract void call() throws SQLException;

  @Override
  protected final void xFunc() throws SQLException {
    try {
      call();
    } catch (OutOfMemoryError e) {
      throw NO_HEAP;
    } catch (SQLException e) {
      throw SqlErrors.isNoMemory(e) ? NO_HEAP : e;
    }
  }

  /** Returns the argument at the given index as a Long, Double, String, byte[] or null. */
  final Object valueAt(int index) throws SQLException {
    return switch (value_type(index)) {
      case Codes.SQLITE_INTEGER -> value_long(index);
      case Codes.SQLITE_FLOAT -> value_double(index);
      case Codes.SQLITE_TEXT -> value_text(index);
      // sqlite-jdbc returns null for an empty blob.
      case Codes.SQLITE_BLOB -> Objects.requireNonNullElse(value_blob(index), new byte[0]);
      default -> null;
    };
  }

  final void returnValue(Object value) throws SQLException {
    if (value instanceof Long integer) {
      result(integer.longValue());
    } else if (value instanceof Double real) {
      result(real.doubleValue());
    } else if (value instanceof String text) {
      result(text);
    } else if (value instanceof byte[] bytes) {
      result(bytes);
    } else {
      result();
    }
  }
}
