package dev.lockstep.jdbc.result;

import dev.lockstep.jdbc.client.ClusterClient;
import dev.lockstep.jdbc.client.Cursor;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.RowReader;
import dev.lockstep.protocol.ServerMessage.Rows;
import dev.lockstep.protocol.StatementResult.RowSet;
import java.sql.SQLException;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Iterates over the rows of one result, fetching them from the node in batches. Buffers the current
 * batch, and also the next batch if {@code hasNext} had to fetch it. Not thread-safe.
 */
public final class RowStream {
  private final List<Column> columns;
  private final RowBatch first;
  private RowBatch batch;
  private int batchNumber;
  private final OwningStatement statement;
  private final BooleanSupplier cancelled;

  /** The transaction in which the query ran; see {@code SessionTransactions.transaction}. */
  private final long transaction;

  private RowReader current;
  private RowBatch ahead;
  private Cursor cursor;

  /** Creates a stream on which {@code Statement.cancel()} ends only a fetch that is under way. */
  public RowStream(RowSet rows, Cursor cursor, OwningStatement statement) {
    this(rows, cursor, statement, () -> false);
  }

  /**
   * Creates a stream that starts with the given rows.
   *
   * @param cursor the cursor for the remaining rows, or null if there are none
   * @param statement the statement that ran the query; may be null if no rows remain
   * @param cancelled tells whether the statement was cancelled; checked before each fetch
   */
  public RowStream(
      RowSet rows, Cursor cursor, OwningStatement statement, BooleanSupplier cancelled) {
    this.columns = rows.columns();
    this.first = rows.batch();
    this.batch = first;
    this.current = new RowReader(rows.batch(), columns.size());
    this.cursor = cursor;
    this.statement = statement;
    this.cancelled = cancelled;
    this.transaction =
        cursor == null ? -1 : statement.lockstepConnection().transactions().transaction();
  }

  public List<Column> columns() {
    return columns;
  }

  /** Returns the first batch of rows, which the node sent in its response to the statement. */
  public RowBatch firstBatch() {
    return first;
  }

  /** Steps to the next row; false after the last. */
  public boolean next(int fetchSize) throws SQLException {
    try {
      while (!current.next()) {
        if (!hasNext(fetchSize)) {
          return false;
        }
        batch = ahead;
        batchNumber++;
        current = new RowReader(ahead, columns.size());
        ahead = null;
      }
      return true;
    } catch (ProtocolException e) {
      throw DriverSqlState.PROTOCOL_VIOLATION.exception("a row is malformed: " + e.getMessage(), e);
    }
  }

  /** Returns whether another row follows, without leaving the current row. */
  boolean hasNext(int fetchSize) throws SQLException {
    while (current.rowsLeft() == 0 && (ahead == null || ahead.rowCount() == 0)) {
      if (cursor == null) {
        return false;
      }
      if (cancelled.getAsBoolean()) {
        // Close the cursor on the node, but do not set the field to null. With a null cursor, later
        // calls would report the end of the rows instead of failing.
        client().closeCursor(cursor);
        throw DriverSqlState.CANCELED.exception("the statement was cancelled");
      }
      Rows rows = fetch(fetchSize);
      ahead = rows.batch();
      if (rows.last()) {
        cursor = null;
      }
    }
    return true;
  }

  private Rows fetch(int fetchSize) throws SQLException {
    try {
      return client().runFor(statement, () -> client().fetch(cursor, fetchSize));
    } catch (SQLException e) {
      // A result can outlive its transaction, and must not abort a later one.
      if (transaction == statement.lockstepConnection().transactions().transaction()) {
        statement.lockstepConnection().transactions().statementFailed(e);
      }
      throw e;
    }
  }

  private ClusterClient client() {
    return statement.lockstepConnection().client();
  }

  /** Returns the current row. */
  public RowReader row() {
    return current;
  }

  /** Returns the batch that contains the current row. */
  public RowBatch batch() {
    return batch;
  }

  /** Returns the zero-based number of the current batch. */
  int batchNumber() {
    return batchNumber;
  }

  /** Closes the cursor on the node, if there is one. Idempotent. */
  public void close() {
    Cursor rest = cursor;
    cursor = null;
    if (rest != null) {
      client().closeCursor(rest);
    }
  }
}
