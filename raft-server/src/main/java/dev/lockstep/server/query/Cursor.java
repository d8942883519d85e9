package dev.lockstep.server.query;

import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.server.request.MemoryBudget;
import dev.lockstep.sql.ColumnInfo;
import dev.lockstep.sql.ResultColumns;
import dev.lockstep.sql.SqlErrors;
import dev.lockstep.sql.SqliteReader;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The rows of a query, as far as they were not sent yet. Holds its reader until it is closed. For
 * one thread at a time.
 */
public final class Cursor implements OpenRows {
  private static final Logger LOG = LoggerFactory.getLogger(Cursor.class);

  /** A batch ends with the row that makes it as large as this. */
  static final int BATCH_BYTES = 256 << 10;

  /** The largest batch, one huge row: leaves room for the rest of the answer in its frame. */
  private static final int BATCH_BYTES_MAX = Limits.FRAME_BYTES_MAX - (256 << 10);

  /**
   * How many rows may be copied out of SQLite at a time. How large one is, is known only when its
   * values are in the heap; in a small one the largest rows of all workers would not have room.
   */
  private static final int COPIES_MAX =
      (int) Math.max(1, Runtime.getRuntime().maxMemory() / 4 / Limits.ROW_BYTES_MAX);

  /** Null where the heap has room for them. */
  private static final Semaphore COPIES = COPIES_MAX < 7 ? new Semaphore(COPIES_MAX) : null;

  private final ReaderPool.Lease lease;
  private final SqliteReader reader;
  private final PreparedStatement statement;
  private final boolean ownsStatement;
  private final long parameterBytes;
  private final List<Column> columns;
  private final ResultSet rows;
  private final String counted;
  private long rowsLeft;
  private boolean onRow;
  private boolean closed;

  /** Bytes of the largest row so far, which is taken for the size of those that follow. */
  private long rowBytesMax;

  /** What this has taken of {@link ReaderPool.Lease#openRows}. */
  private long heldBytes;

  private Cursor(
      ReaderPool.Lease lease,
      PreparedStatement statement,
      boolean ownsStatement,
      long parameterBytes,
      List<Column> columns,
      ResultSet rows,
      String counted,
      long maxRows)
      throws SQLException {
    this.lease = lease;
    this.counted = counted;
    this.reader = lease.reader();
    this.statement = statement;
    this.ownsStatement = ownsStatement;
    this.parameterBytes = parameterBytes;
    this.columns = columns;
    this.rows = rows;
    this.rowsLeft = maxRows == 0 ? Long.MAX_VALUE : maxRows;
    this.onRow = rows != null && rows.next();
    lease.retain();
  }

  /**
   * Executes the query inside the reader's snapshot.
   *
   * @param known its columns under the schema of that snapshot; null if they are to be asked for
   * @param counted the text under which its rows are counted
   * @param alone whether no other statement is prepared on the reader while the cursor lives, so
   *     that one of the reader's kept statements serves
   */
  static Cursor open(
      ReaderPool.Lease lease,
      StatementCall call,
      List<ColumnInfo> known,
      String counted,
      boolean alone,
      long maxRows)
      throws SQLException {
    SqliteReader reader = lease.reader();
    PreparedStatement statement =
        alone ? reader.prepare(call.sql()) : reader.connection().prepareStatement(call.sql());
    try {
      long bytes = RowEncoder.bind(statement, call, 0);
      ResultSet rows = statement.execute() ? statement.getResultSet() : null;
      List<Column> columns = rows == null ? List.of() : columns(statement, rows, known);
      return new Cursor(lease, statement, !alone, bytes, columns, rows, counted, maxRows);
    } catch (SQLException | RuntimeException | Error e) {
      if (!alone) {
        statement.close();
      }
      throw e;
    }
  }

  /** PRAGMAs show their columns only now. */
  private static List<Column> columns(
      PreparedStatement statement, ResultSet rows, List<ColumnInfo> known) throws SQLException {
    List<ColumnInfo> infos = known;
    if (infos == null || infos.size() != rows.getMetaData().getColumnCount()) {
      infos = ResultColumns.of(statement);
    }
    List<Column> columns = new ArrayList<>(infos.size());
    for (ColumnInfo info : infos) {
      columns.add(new Column(info.label(), info.table(), info.declaredType()));
    }
    return columns;
  }

  /** Whether the statement returns rows at all. */
  boolean hasRows() {
    return rows != null;
  }

  /** The text under which its rows are counted. */
  String counted() {
    return counted;
  }

  List<Column> columns() {
    return columns;
  }

  /**
   * The next rows.
   *
   * @param count rows at most, 0 for as many as fit a batch
   * @param memory accounts them
   * @param whole whether the batch may not end early for want of memory
   * @throws dev.lockstep.protocol.ProtocolException if a row is larger than a frame
   * @throws RowsMemory.ShortException if there is no memory for them. If the batch need not be
   *     whole, no row was taken: they can be asked for again
   */
  RowBatch next(int count, RowsMemory memory, boolean whole) throws SQLException {
    WireWriter out = new WireWriter(1 << 10, BATCH_BYTES_MAX, memory);
    int max = count == 0 ? Limits.ROWS_MAX : Math.min(count, Limits.ROWS_MAX);
    int taken = 0;
    while (onRow && taken < max && out.size() < BATCH_BYTES) {
      int end = out.size();
      if (!encodeRow(out, whole)) {
        if (whole || taken == 0) {
          throw new RowsMemory.ShortException();
        }
        out.truncate(end);
        break;
      }
      rowBytesMax = Math.max(rowBytesMax, out.size() - end);
      taken++;
      rowsLeft--;
      onRow = rowsLeft > 0 && rows.next();
    }
    if (heldBytes > 0 || !whole) {
      // The client has rows already, and cannot be refused any more.
      long more = keptBytes() - heldBytes;
      lease.openRows().take(more);
      heldBytes += more;
    }
    return new RowBatch(taken, out.buffer(), 0, out.size());
  }

  /**
   * Asks for the memory to stay open after the first batch.
   *
   * @throws RowsMemory.ShortException if other open results have it
   */
  void stayOpen() throws SQLException {
    if (!onRow) {
      return;
    }
    rowBytesMax = Math.max(rowBytesMax, bytesOfNextRow());
    long wanted = keptBytes();
    if (!lease.openRows().tryGrow(heldBytes, wanted)) {
      throw new RowsMemory.ShortException();
    }
    heldBytes = wanted;
  }

  private long bytesOfNextRow() throws SQLException {
    if (COPIES != null) {
      COPIES.acquireUninterruptibly();
    }
    try {
      return RowEncoder.bytesOfRow(statement, columns.size());
    } catch (OutOfMemoryError e) {
      throw new RowsMemory.ShortException();
    } finally {
      if (COPIES != null) {
        COPIES.release();
      }
    }
  }

  /** What SQLite keeps until the next fetch: parameters and a row. Small ones are not counted. */
  private long keptBytes() {
    long bytes = parameterBytes + rowBytesMax;
    return onRow && bytes > BATCH_BYTES ? bytes : 0;
  }

  /** Returns false if there is no memory for it; it can be encoded again then. */
  private boolean encodeRow(WireWriter out, boolean whole) throws SQLException {
    if (COPIES != null) {
      COPIES.acquireUninterruptibly();
    }
    try {
      RowEncoder.encodeRow(statement, columns.size(), out);
      return true;
    } catch (RowsMemory.ShortException | OutOfMemoryError e) {
      return false;
    } catch (SQLException e) {
      // Perhaps it was SQLite that had none, and a read-only transaction must know.
      if (!whole && SqlErrors.isNoMemory(e)) {
        return false;
      }
      throw e;
    } finally {
      if (COPIES != null) {
        COPIES.release();
      }
    }
  }

  /** Whether all rows were taken. */
  boolean exhausted() {
    return !onRow;
  }

  ReaderPool.Lease lease() {
    return lease;
  }

  SqliteReader reader() {
    return reader;
  }

  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    try {
      if (rows != null) {
        rows.close();
      }
      if (ownsStatement) {
        statement.close();
      } else if (parameterBytes > MemoryBudget.SMALL_BYTES) {
        statement.clearParameters();
      }
    } catch (SQLException e) {
      LOG.warn("a cursor did not close", e);
      lease.spoil();
    } finally {
      lease.openRows().release(heldBytes);
      lease.release();
    }
  }
}
