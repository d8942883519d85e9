package dev.lockstep.protocol;

import java.util.AbstractList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.RandomAccess;

/**
 * Rows of parameters as they are on the wire: each is decoded where it is asked for, anew each
 * time. A row of small numbers takes 10 to 17 times as much memory as objects. Holds on to the
 * array that was read from. Does not change; safe for use by several threads.
 */
final class EncodedRows extends AbstractList<Object[]> implements RandomAccess {
  /** Of so many rows one is found at once, and the others by passing over those before them. */
  private static final int ROWS_APART = 8;

  /** A writer wants room for the longest number before it writes any. */
  private static final int SPARE_BYTES = 10;

  private final byte[] buffer;
  private final int columns;
  private final int rowCount;

  /** Where every {@link #ROWS_APART}th row begins, and behind them where the last one ends. */
  private final int[] positions;

  private EncodedRows(byte[] buffer, int columns, int rowCount, int[] positions) {
    this.buffer = buffer;
    this.columns = columns;
    this.rowCount = rowCount;
    this.positions = positions;
  }

  /**
   * Passes over rows, and checks them.
   *
   * @param columns at least 1, so that the bytes that are left limit the number of rows
   */
  static EncodedRows read(WireReader in, int columns, int rowCount) {
    int[] positions = new int[(rowCount + ROWS_APART - 1) / ROWS_APART + 1];
    for (int row = 0; row < rowCount; row++) {
      if (row % ROWS_APART == 0) {
        positions[row / ROWS_APART] = in.position();
      }
      skipRow(in, columns);
    }
    positions[positions.length - 1] = in.position();
    return new EncodedRows(in.buffer(), columns, rowCount, positions);
  }

  /** Encodes rows that have the same number of values, at least 1. */
  static EncodedRows of(List<Object[]> rows) {
    WireWriter out = new WireWriter(expectedBytes(rows), Limits.FRAME_BYTES_MAX);
    for (Object[] row : rows) {
      Values.writeRow(out, row);
    }
    return read(new WireReader(out.buffer(), 0, out.size()), rows.get(0).length, rows.size());
  }

  /** Enough if their texts are ASCII, so that the buffer is not copied while it grows. */
  private static int expectedBytes(List<Object[]> rows) {
    long bytes = SPARE_BYTES;
    for (Object[] row : rows) {
      for (Object value : row) {
        bytes += Values.expectedBytes(value);
      }
    }
    return (int) Math.min(bytes, Limits.FRAME_BYTES_MAX);
  }

  private static void skipRow(WireReader in, int columns) {
    for (int i = 0; i < columns; i++) {
      Values.skip(in);
    }
  }

  int columns() {
    return columns;
  }

  @Override
  public Object[] get(int row) {
    if (row < 0 || row >= rowCount) {
      throw new IndexOutOfBoundsException("row " + row + " of " + rowCount);
    }
    int position = positions[row / ROWS_APART];
    WireReader in = new WireReader(buffer, position, end() - position);
    for (int before = row % ROWS_APART; before > 0; before--) {
      skipRow(in, columns);
    }
    return Values.readRow(in, columns);
  }

  /** Passes over no row, unlike {@link #get}. */
  @Override
  public Iterator<Object[]> iterator() {
    WireReader in = new WireReader(buffer, positions[0], end() - positions[0]);
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        return in.remaining() > 0;
      }

      @Override
      public Object[] next() {
        if (!hasNext()) {
          throw new NoSuchElementException();
        }
        return Values.readRow(in, columns);
      }
    };
  }

  @Override
  public int size() {
    return rowCount;
  }

  /** Writes the rows as they are. */
  void encode(WireWriter out) {
    out.writeRaw(buffer, positions[0], end() - positions[0]);
  }

  private int end() {
    return positions[positions.length - 1];
  }
}
