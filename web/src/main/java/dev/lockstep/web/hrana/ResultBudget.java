package dev.lockstep.web.hrana;

import dev.lockstep.jdbc.RawResult;
import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.MemoryLease;
import dev.lockstep.web.server.WebLimits;
import java.sql.SQLException;
import java.util.List;

/** Limits the results that a pipeline holds until it responds. Used by the request's thread. */
final class ResultBudget {
  /** About what a value takes in JSON besides its characters. */
  private static final int VALUE_BYTES = 32;

  private static final int HEAP_PER_BYTE = 2;

  /** So much of an error's message is kept even if there is no room. */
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
      } else if (value instanceof byte[] blob) {
        bytes += blob.length * 4L / 3;
      }
    }
    if (usedBytes + bytes > WebLimits.MESSAGE_BYTES_MAX) {
      throw new SQLException(
          "the results of a request are limited to "
              + (WebLimits.MESSAGE_BYTES_MAX >> 20)
              + " MiB: use LIMIT, or v3/cursor",
          HranaError.TOO_LARGE);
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

  /** The error for the response. An error is always reported, if need be with a shorter message. */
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

  /** A position for {@link #resetTo}. */
  long mark() {
    return usedBytes;
  }

  /** Gives back what was taken since the mark. */
  void resetTo(long mark) {
    memory.release((usedBytes - mark) * HEAP_PER_BYTE);
    usedBytes = mark;
  }
}
