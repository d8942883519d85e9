package dev.lockstep.server.query;

import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.server.execute.RowSpool;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/** The unfetched rows of a result, stored in a temporary file. Not thread-safe. */
final class SpooledRows implements OpenRows {
  private final RowSpool spool;
  private final String counted;

  /**
   * Creates a cursor that takes ownership of a temporary file of rows.
   *
   * @param counted the query's key in the statement statistics
   */
  SpooledRows(RowSpool spool, String counted) {
    this.spool = spool;
    this.counted = counted;
  }

  String counted() {
    return counted;
  }

  List<Column> columns() {
    return spool.columns();
  }

  boolean exhausted() {
    return spool.exhausted();
  }

  /**
   * Returns the next batch of rows.
   *
   * @param count the maximum number of rows, or 0 for as many as fit in a batch
   * @throws RowsMemory.ShortException if there is no memory for even one row; the call may be
   *     retried
   */
  RowBatch next(int count, WireWriter.Growth memory) throws IOException {
    int max = count == 0 ? Limits.ROWS_MAX : Math.min(count, Limits.ROWS_MAX);
    byte[] rows = new byte[0];
    int size = 0;
    int taken = 0;
    while (!spool.exhausted() && taken < max) {
      int end = size + spool.nextRowBytes();
      if (taken > 0 && end > QueryCursor.BATCH_BYTES) {
        break;
      }
      if (end > rows.length) {
        int grown = Math.max(end, Math.min(2 * rows.length, QueryCursor.BATCH_BYTES));
        try {
          memory.take(grown - rows.length);
          rows = Arrays.copyOf(rows, grown);
        } catch (RowsMemory.ShortException | OutOfMemoryError e) {
          if (taken == 0) {
            throw new RowsMemory.ShortException();
          }
          break;
        }
      }
      spool.read(rows, size);
      size = end;
      taken++;
    }
    return new RowBatch(taken, rows, 0, size);
  }

  /** Skips the next row. */
  void skip() throws IOException {
    spool.read(null, 0);
  }

  @Override
  public void close() {
    spool.close();
  }
}
