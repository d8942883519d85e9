package dev.lockstep.jdbc;

import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.protocol.GeneratedKeys;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ParameterCodec;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.WireWriter;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits a JDBC batch into as few parts as possible, before anything is sent. Each part is sent as
 * one request.
 *
 * <p>A part respects the request limits (bytes, statements and parameter rows) of even the oldest
 * node version. The exception is a single batch entry that exceeds the byte limit: that entry
 * becomes a part of its own.
 */
public final class BatchParts {
  /** The size of a request, unless a single entry is larger. */
  private static final int PART_BYTES_MAX = 16 << 20;

  /**
   * The number of bytes reserved for a request's header. Excludes the statements and the names of
   * generated-key columns.
   */
  private static final int HEADER_BYTES = 256;

  /**
   * The number of bytes reserved for each statement's header. Excludes the SQL and the parameter
   * rows.
   */
  private static final int CALL_BYTES = 16;

  private final int bytesMax;
  private final int entryBytesMax;
  private final WireWriter measure = new WireWriter(1 << 10, Limits.FRAME_BYTES_MAX);
  private final List<List<StatementCall>> parts = new ArrayList<>();
  private List<StatementCall> part = new ArrayList<>();
  private int bytes;
  private long bytesOfAll;

  /** The part of {@link #bytesOfAll} that only repeats a {@code TypedBatch}'s text. */
  private long bytesRepeated;

  private BatchParts(GeneratedKeys keys) {
    int names = keys.columns().stream().mapToInt(name -> 3 * name.length() + 3).sum();
    this.bytesMax = PART_BYTES_MAX - HEADER_BYTES - names;
    this.entryBytesMax = Limits.FRAME_BYTES_MAX - HEADER_BYTES - names;
  }

  /**
   * Splits a batch's statements into requests, preserving their order. A statement with too many
   * parameter rows is spread over several requests.
   *
   * @throws SQLException 54000 if a single batch entry exceeds the maximum message size
   */
  public static BatchParts of(List<StatementCall> calls, GeneratedKeys keys) throws SQLException {
    BatchParts cut = new BatchParts(keys);
    if (cut.isCertainlyOne(calls)) {
      cut.parts.add(calls);
      return cut;
    }
    int entries = 0;
    String previous = null;
    for (StatementCall call : calls) {
      cut.add(call, entries, call.parameterCount() > 0 && call.sql().equals(previous));
      entries += call.parameterRows().size();
      previous = call.sql();
    }
    cut.endPart();
    return cut;
  }

  public List<List<StatementCall>> all() {
    return parts;
  }

  /**
   * Returns whether the whole batch fits one message by size, ignoring the limits on statement and
   * row counts. A prepared statement's text counts once, however often its types change.
   */
  public boolean wouldFitOneMessage() {
    return bytesOfAll - bytesRepeated <= bytesMax;
  }

  /**
   * Splits the statements of one request into two requests. A single statement is split by its
   * parameter rows. Call only if {@link #isDivisible} returns true.
   */
  static List<List<StatementCall>> halves(List<StatementCall> calls) {
    if (calls.size() > 1) {
      int half = calls.size() / 2;
      return List.of(calls.subList(0, half), calls.subList(half, calls.size()));
    }
    StatementCall call = calls.get(0);
    int rows = call.parameterRows().size();
    return List.of(List.of(call.withRows(0, rows / 2)), List.of(call.withRows(rows / 2, rows)));
  }

  static boolean isDivisible(List<StatementCall> calls) {
    return calls.size() > 1 || calls.get(0).parameterRows().size() > 1;
  }

  /**
   * Returns whether the statements certainly fit in one request. Estimates an upper bound of their
   * size without encoding them, which suffices because nearly all batches are small.
   */
  private boolean isCertainlyOne(List<StatementCall> calls) {
    if (calls.size() > Limits.STATEMENTS_MAX) {
      return false;
    }
    long most = 0;
    for (StatementCall call : calls) {
      if (call.parameterRows().size() > Limits.BATCH_ROWS_MAX) {
        return false;
      }
      most += CALL_BYTES + 3L * call.sql().length() + call.types().size();
      for (Object[] row : call.parameterRows()) {
        for (Object value : row) {
          most += ParameterCodec.sizeBound(value);
        }
      }
      if (most > bytesMax) {
        return false;
      }
    }
    return true;
  }

  private void add(StatementCall call, int entriesBefore, boolean repeatsText) throws SQLException {
    measure.reset();
    measure.writeString(call.sql());
    int callBytes = CALL_BYTES + measure.size() + call.types().size();
    bytesRepeated += repeatsText ? callBytes : 0;
    List<Object[]> rows = call.parameterRows();
    int begin = 0;
    int rowsBytes = 0;
    for (int i = 0; i < rows.size(); i++) {
      int rowBytes = bytesOf(rows.get(i));
      if (rowBytes > entryBytesMax - callBytes) {
        throw DriverSqlState.TOO_LARGE.exception(
            "entry "
                + (entriesBefore + i + 1)
                + " is larger than a message, which takes "
                + Limits.FRAME_BYTES_MAX
                + " bytes");
      }
      boolean full =
          bytes + callBytes + rowsBytes + rowBytes > bytesMax
              || i - begin == Limits.BATCH_ROWS_MAX
              || part.size() == Limits.STATEMENTS_MAX;
      if (full) {
        put(call, begin, i);
        bytes += rowsBytes;
        endPart();
        begin = i;
        rowsBytes = 0;
      }
      rowsBytes += rowBytes;
    }
    put(call, begin, rows.size());
    bytes += callBytes + rowsBytes;
  }

  private int bytesOf(Object[] row) {
    measure.reset();
    try {
      ParameterCodec.writeRow(measure, row);
      return measure.size();
    } catch (ProtocolException e) {
      return Limits.FRAME_BYTES_MAX;
    }
  }

  private void put(StatementCall call, int begin, int end) {
    if (begin == 0 && end == call.parameterRows().size()) {
      part.add(call);
    } else if (begin < end) {
      part.add(call.withRows(begin, end));
    }
  }

  private void endPart() {
    bytesOfAll += bytes;
    if (!part.isEmpty()) {
      parts.add(part);
    }
    part = new ArrayList<>();
    bytes = 0;
  }
}
