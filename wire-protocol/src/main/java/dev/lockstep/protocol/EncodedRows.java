package dev.lockstep.protocol;

import java.util.AbstractList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.RandomAccess;
import java.util.zip.Checksum;

/**
 * A list of parameter rows that stay in their wire encoding and are decoded on every access. This
 * saves memory: a row of small numbers is 10 to 17 times larger when decoded into Java objects. The
 * list retains the source array. Immutable and thread-safe.
 */
final class EncodedRows extends AbstractList<Object[]> implements RandomAccess {
  /**
   * The byte offset of every eighth row is stored. To find any other row, the list scans forward
   * from the preceding stored offset.
   */
  private static final int ROWS_APART = 8;

  /** Extra capacity, since {@link WireWriter} reserves ten bytes before it writes any varint. */
  private static final int SPARE_BYTES = 10;

  private final byte[] buffer;
  private final int columns;
  private final int rowCount;
  private final boolean hasTypedValues;

  /** The offset of every {@link #ROWS_APART}th row, followed by the end offset of the last row. */
  private final int[] positions;

  private EncodedRows(
      byte[] buffer, int columns, int rowCount, int[] positions, boolean hasTypedValues) {
    this.buffer = buffer;
    this.columns = columns;
    this.rowCount = rowCount;
    this.positions = positions;
    this.hasTypedValues = hasTypedValues;
  }

  /**
   * Validates encoded rows and records their offsets, without decoding the values.
   *
   * @param columns the number of values per row; must be at least 1, so that every row consumes
   *     input and the input's size bounds the row count
   */
  static EncodedRows read(WireReader in, int columns, int rowCount) {
    int[] positions = new int[(rowCount + ROWS_APART - 1) / ROWS_APART + 1];
    boolean hasTypedValues = false;
    for (int row = 0; row < rowCount; row++) {
      if (row % ROWS_APART == 0) {
        positions[row / ROWS_APART] = in.position();
      }
      hasTypedValues |= ParameterCodec.skipRow(in, columns);
    }
    positions[positions.length - 1] = in.position();
    return new EncodedRows(in.buffer(), columns, rowCount, positions, hasTypedValues);
  }

  /** Encodes the given rows. All rows must have the same, non-zero number of values. */
  static EncodedRows of(List<Object[]> rows) {
    WireWriter out = new WireWriter(expectedBytes(rows), Limits.FRAME_BYTES_MAX);
    for (Object[] row : rows) {
      ParameterCodec.writeRow(out, row);
    }
    return read(new WireReader(out.buffer(), 0, out.size()), rows.get(0).length, rows.size());
  }

  /** Estimates the encoded size, so that the buffer need not grow if all strings are ASCII. */
  private static int expectedBytes(List<Object[]> rows) {
    long bytes = SPARE_BYTES;
    for (Object[] row : rows) {
      for (Object value : row) {
        bytes += Values.expectedBytes(value);
      }
    }
    return (int) Math.min(bytes, Limits.FRAME_BYTES_MAX);
  }

  boolean hasTypedValues() {
    return hasTypedValues;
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
      ParameterCodec.skipRow(in, columns);
    }
    return ParameterCodec.readRow(in, columns);
  }

  /** Decodes the rows sequentially, which avoids the scan that each {@link #get} needs. */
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
        return ParameterCodec.readRow(in, columns);
      }
    };
  }

  @Override
  public int size() {
    return rowCount;
  }

  /** Copies the encoded rows to the writer. */
  void encode(WireWriter out) {
    out.writeRaw(buffer, positions[0], end() - positions[0]);
  }

  /** Adds the encoded rows to the checksum. */
  void addTo(Checksum checksum) {
    checksum.update(buffer, positions[0], end() - positions[0]);
  }

  private int end() {
    return positions[positions.length - 1];
  }
}
