package dev.lockstep.jdbc.result;

import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.RowReader;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The row cache of a scrollable result set. Keeps all rows read so far in their wire encoding. Not
 * thread-safe.
 */
final class RowCache {
  /** The batch index that marks a removed row. */
  private static final int REMOVED = -2;

  private final RowStream rows;
  private final List<RowBatch> batches = new ArrayList<>();

  /** For each cached row, the index of its batch and its offset in that batch. */
  private int[] batchOf = new int[16];

  private int[] positionOf = new int[16];
  private int count;
  private int lastNumber;

  /**
   * The index in {@code batches} of the batch most recently fetched from the node. Other batches
   * may follow it in the list, because updating a row appends a one-row batch.
   */
  private int lastBatch;

  /** The index of the current row's batch. */
  private int current = -1;

  private RowReader reader;

  RowCache(RowStream rows) {
    this.rows = rows;
  }

  /**
   * Goes to a row, counted from 1.
   *
   * @return false if there is no such row
   */
  boolean moveTo(int number, int fetchSize) throws SQLException {
    if (number < 1 || !readTo(number, fetchSize)) {
      return false;
    }
    int batch = batchOf[number - 1];
    if (batch == REMOVED) {
      current = REMOVED;
      reader = null;
      return true;
    }
    if (batch != current) {
      current = batch;
      reader = new RowReader(batches.get(batch), rows.columns().size());
    }
    reader.moveTo(positionOf[number - 1]);
    return true;
  }

  /** Reads all remaining rows into the cache and returns the total number of rows. */
  int count(int fetchSize) throws SQLException {
    readTo(Integer.MAX_VALUE, fetchSize);
    return count;
  }

  boolean isLast(int number, int fetchSize) throws SQLException {
    return number == count && !readTo(number + 1, fetchSize);
  }

  private boolean readTo(int number, int fetchSize) throws SQLException {
    while (count < number && rows.next(fetchSize)) {
      if (batches.isEmpty() || rows.batchNumber() != lastNumber) {
        lastBatch = batches.size();
        batches.add(rows.batch());
        lastNumber = rows.batchNumber();
      }
      if (count == batchOf.length) {
        batchOf = Arrays.copyOf(batchOf, 2 * count);
        positionOf = Arrays.copyOf(positionOf, 2 * count);
      }
      batchOf[count] = lastBatch;
      positionOf[count] = rows.row().position();
      count++;
    }
    return count >= number;
  }

  /** Replaces a row's values and makes it the current row. */
  void replace(int number, RowBatch row) {
    current = batches.size();
    batches.add(row);
    reader = new RowReader(row, rows.columns().size());
    reader.next();
    batchOf[number - 1] = current;
    positionOf[number - 1] = reader.position();
  }

  /** Marks a row as removed. The other rows keep their numbers. */
  void remove(int number) {
    batchOf[number - 1] = REMOVED;
    current = REMOVED;
    reader = null;
  }

  /** Returns the current row, or null if it was removed. */
  RowReader row() {
    return reader;
  }
}
