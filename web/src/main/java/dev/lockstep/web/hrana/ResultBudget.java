package dev.lockstep.web.hrana;

import dev.lockstep.jdbc.RawResult;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.MemoryLease;
import dev.lockstep.web.server.WebLimits;
import java.sql.SQLException;
import java.util.List;

/**
 * Limits the memory used by one pipeline request (an HTTP request with several SQL operations),
 * whose results are buffered until the response is sent. Used only by the request's thread.
 */
final class ResultBudget {
  /** The approximate JSON overhead per value, excluding the value's content. */
  private static final int VALUE_BYTES = 32;

  private static final int HEAP_PER_BYTE = 2;

  /** The length to which an error message is truncated when the memory budget is exhausted. */
  private static final int SHORT_MESSAGE_CHARACTERS = 200;

  private final MemoryLease memory;
  private long usedBytes;

  ResultBudget(MemoryLease memory) {
    this.memory = memory;
  }

  void takeValues(Object... values) throws SQLException {
    long bytes = (long) VALUE_BYTES * values.length;
    for (Object value : values) {
      if (value instanceof String text) {
        bytes += text.length();
      } else if (value instanceof HranaValues.NumberWithText both) {
        bytes += VALUE_BYTES + both.text().length();
      } else if (value instanceof byte[] blob) {
        bytes += blob.length * 4L / 3;
      }
    }
    if (usedBytes + bytes > WebLimits.MESSAGE_BYTES_MAX) {
      throw new SQLException(
          "the results of a request are limited to "
              + (WebLimits.MESSAGE_BYTES_MAX >> 20)
              + " MiB: use LIMIT, or v3/cursor",
          SqlState.PROGRAM_LIMIT_EXCEEDED.code());
    }
    try {
      memory.take(bytes * HEAP_PER_BYTE);
    } catch (HttpException e) {
      throw HranaError.outOfMemory(e);
    }
    usedBytes += bytes;
  }

  void takeColumns(List<RawResult.Column> columns) throws SQLException {
    for (RawResult.Column column : columns) {
      takeValues(column.name(), column.declaredType());
    }
  }

  /**
   * Converts an exception to an error for the response, and charges a long message to the budget.
   * If the budget is exhausted, the message is truncated rather than the error dropped.
   */
  HranaError takeError(SQLException failure) {
    HranaError error = HranaError.of(failure);
    if (error.message().length() > SHORT_MESSAGE_CHARACTERS) {
      try {
        takeValues(error.message());
      } catch (SQLException full) {
        return new HranaError(
            error.message().substring(0, SHORT_MESSAGE_CHARACTERS) + "…",
            error.code(),
            error.sqlState());
      }
    }
    return error;
  }

  /** Returns the current memory usage, for a later call to {@link #resetTo}. */
  long mark() {
    return usedBytes;
  }

  /** Releases the memory reserved since {@link #mark} returned the given value. */
  void resetTo(long mark) {
    memory.release((usedBytes - mark) * HEAP_PER_BYTE);
    usedBytes = mark;
  }
}
