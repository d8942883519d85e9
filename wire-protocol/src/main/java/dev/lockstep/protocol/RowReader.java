package dev.lockstep.protocol;

/**
 * Iterates over the rows of a {@link RowBatch} and decodes single columns on demand. Moving to a
 * row validates the whole row, so reading its columns cannot fail. Not thread-safe.
 */
public final class RowReader {
  private final WireReader in;
  private final byte[] buffer;
  private final int[] offsets;
  private int rowsLeft;

  /** The offset of the next row in the buffer. */
  private int nextRow;

  public RowReader(RowBatch batch, int columnCount) {
    this.in = batch.reader();
    this.buffer = in.buffer();
    this.offsets = new int[columnCount];
    this.rowsLeft = batch.rowCount();
    this.nextRow = in.position();
  }

  public int rowsLeft() {
    return rowsLeft;
  }

  /**
   * Moves to the next row, or returns false if there is none.
   *
   * @throws ProtocolException if the bytes are not rows with the expected number of columns
   */
  public boolean next() {
    in.moveTo(nextRow);
    if (rowsLeft == 0) {
      in.expectEnd();
      return false;
    }
    rowsLeft--;
    readOffsets();
    return true;
  }

  private void readOffsets() {
    for (int i = 0; i < offsets.length; i++) {
      offsets[i] = in.position();
      Values.skip(in);
    }
    nextRow = in.position();
  }

  /** Returns the byte offset of the current row, for {@link #moveTo}. */
  public int position() {
    return offsets[0];
  }

  /**
   * Moves back to a row that was read earlier. Does not update {@link #rowsLeft}.
   *
   * @param position the row's {@link #position()}, from any reader of the same batch
   */
  public void moveTo(int position) {
    in.moveTo(position);
    readOffsets();
  }

  /**
   * Returns the SQLite storage class, such as {@link Values#INTEGER}, of a zero-based column in the
   * current row.
   */
  public int storageClass(int column) {
    return buffer[offsets[column]];
  }

  /** Returns the value of a zero-based column in the current row. */
  public Object value(int column) {
    in.moveTo(offsets[column]);
    return Values.read(in);
  }

  /** Returns the value of a {@link Values#INTEGER} column without boxing. */
  public long integer(int column) {
    in.moveTo(offsets[column] + 1);
    return in.readSignedVarLong();
  }

  /** Returns the value of a {@link Values#REAL} column without boxing. */
  public double real(int column) {
    in.moveTo(offsets[column] + 1);
    return in.readDouble();
  }
}
