package dev.lockstep.server.query;

import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.server.crash.Run;
import dev.lockstep.server.execute.NativeRows;
import dev.lockstep.server.execute.RowEncoder;
import dev.lockstep.server.log.Blocking;
import dev.lockstep.server.request.MemoryBudget;
import dev.lockstep.server.request.QueryMemoryGuard;
import dev.lockstep.sql.pipeline.statement.ColumnInfo;
import dev.lockstep.sql.pipeline.statement.ResultColumns;
import dev.lockstep.sql.runtime.connection.QueryMemory;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import dev.lockstep.sql.runtime.connection.Stepping;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.inverted.Candidates;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A cursor over the rows of a query that have not been sent to the client yet. Occupies a read-only
 * SQLite connection until closed. Not thread-safe, except that one other thread may {@linkplain
 * #readAhead(int, RowBatch) prefetch rows}.
 */
public final class QueryCursor implements OpenRows {
  private static final Logger LOG = LoggerFactory.getLogger(QueryCursor.class);

  /** The target size of a batch. A batch ends with the first row that reaches this size. */
  static final int BATCH_BYTES = 256 << 10;

  /**
   * The next batch of rows is prefetched only if the previous batch had at least this many bytes.
   * Smaller batches take less time to read than to send, so prefetching would gain little.
   */
  private static final int AHEAD_BYTES_MIN = 8 << 10;

  /**
   * The size limit of a batch, which only a huge row can reach. The limit leaves space in the frame
   * for the rest of the answer.
   */
  private static final int BATCH_BYTES_MAX = Limits.FRAME_BYTES_MAX - (256 << 10);

  /**
   * The maximum number of rows that all threads together may be copying from SQLite to the heap at
   * one time. A row's size is known only after the copy. A small heap could not hold a row of the
   * maximum size for every thread.
   */
  private static final int COPIES_MAX =
      (int) Math.max(1, Runtime.getRuntime().maxMemory() / 4 / Limits.ROW_BYTES_MAX);

  /**
   * Limits how many rows are copied from SQLite to the heap at once; null if the heap is large
   * enough to need no limit.
   */
  private static final Semaphore COPIES = COPIES_MAX < 7 ? new Semaphore(COPIES_MAX) : null;

  private final ReaderPool.Lease lease;
  private final SqliteReader reader;
  private final PreparedStatement statement;
  private final boolean ownsStatement;
  private final long parameterBytes;
  private final List<Column> columns;
  private final String counted;

  /** The run of the request that opened this cursor. */
  private final Run opening = Run.current();

  private long rowsRead;
  private long rowsLeft;
  private boolean onRow;

  /** The queue of prefetched batches; null until read-ahead starts. */
  private ReadAhead ahead;

  /** Whether the cursor is closed. Guarded by {@code this}. */
  private boolean closed;

  /** Why prefetching was aborted, or null. */
  private volatile Failure aborted;

  private int valueBytesMax = QueryMemory.VALUE_BYTES_MAX;

  /** The size of the largest row so far, used as an estimate for later rows. */
  private long rowBytesMax;

  /**
   * The bytes of memory budget that this cursor has reserved for the large values that SQLite holds
   * between fetches.
   */
  private long heldBytes;

  /** The action that releases the memory reserved for the query's sorts; null if there is none. */
  private Runnable onRelease;

  private QueryCursor(
      ReaderPool.Lease lease,
      PreparedStatement statement,
      boolean ownsStatement,
      long parameterBytes,
      List<Column> columns,
      boolean onRow,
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
    this.rowsLeft = maxRows == 0 ? Long.MAX_VALUE : maxRows;
    this.onRow = onRow;
    lease.retainCursor();
  }

  /**
   * Starts a query in the snapshot of the leased SQLite connection, and returns a cursor over its
   * rows.
   *
   * @param known the result columns under the snapshot's schema, or null to get them from SQLite
   * @param counted the query's key in the statement statistics
   * @param alone whether no other statement will be prepared on the connection while the cursor is
   *     open, in which case a cached prepared statement can be used
   */
  static QueryCursor open(
      ReaderPool.Lease lease,
      StatementCall call,
      List<ColumnInfo> known,
      String counted,
      boolean alone,
      long maxRows)
      throws SQLException {
    SqliteReader reader = lease.reader();
    PreparedStatement statement =
        alone ? reader.prepare(call.sql()) : Candidates.prepare(reader.connection(), call.sql());
    try {
      Object[] parameters = call.parameterRows().get(0);
      boolean onRow = Stepping.start(statement, parameters);
      long bytes = RowEncoder.bytesOf(parameters);
      List<Column> columns = columns(statement, known);
      return new QueryCursor(lease, statement, !alone, bytes, columns, onRow, counted, maxRows);
    } catch (SQLException | RuntimeException | Error e) {
      Stepping.reset(statement);
      if (!alone) {
        statement.close();
      }
      throw e;
    }
  }

  /**
   * Returns the statement's result columns. Uses {@code known} if it has the right number of
   * columns, and otherwise asks SQLite. The number can differ for a PRAGMA, whose columns SQLite
   * determines only when it runs.
   */
  static List<Column> columns(PreparedStatement statement, List<ColumnInfo> known)
      throws SQLException {
    List<ColumnInfo> infos = known;
    if (infos == null || infos.size() != Stepping.columnCount(statement)) {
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
    return !columns.isEmpty();
  }

  /** Returns the SQL string that identifies this cursor's query in the statement statistics. */
  String counted() {
    return counted;
  }

  List<Column> columns() {
    return columns;
  }

  /**
   * Returns the next batch of rows.
   *
   * @param count the maximum number of rows, or 0 for as many as fit in a batch
   * @param memory the reservation charged for the rows
   * @param whole whether to fail instead of returning a shorter batch when memory is low
   * @throws dev.lockstep.protocol.ProtocolException if a row is larger than a frame
   * @throws RowsMemory.ShortException if memory is too low. Unless {@code whole} is set, no row was
   *     consumed and the call may be retried
   */
  RowBatch next(int count, RowsMemory memory, boolean whole) throws SQLException {
    RowBatch batch = ahead == null ? null : ahead.take(rowsMax(count), columns.size());
    return batch != null
        ? batch
        : read(count, new WireWriter(1 << 10, BATCH_BYTES_MAX, memory), whole, () -> false);
  }

  private static int rowsMax(int count) {
    return count == 0 ? Limits.ROWS_MAX : Math.min(count, Limits.ROWS_MAX);
  }

  private RowBatch read(int count, WireWriter out, boolean whole, BooleanSupplier enough)
      throws SQLException {
    // The request that opens the cursor is in the crash record already.
    Run batch = Run.current() == opening ? Run.NONE : opening.after(rowsRead);
    Run.Scope running = batch.enter();
    int taken;
    try {
      taken =
          reader.withValuesUpTo(
              valueBytesMax,
              () ->
                  NativeRows.with(
                      statement, rows -> read(rows, rowsMax(count), out, whole, enough)));
    } finally {
      running.leave();
    }
    if (!enough.getAsBoolean()) {
      batch.completed();
    }
    rowsRead += taken;
    if (heldBytes > 0 || !whole) {
      // Reserve the memory unconditionally: the client already has rows, so it is too late to
      // reject the query.
      long more = keptBytes() - heldBytes;
      lease.openRows().take(more);
      heldBytes += more;
    }
    return new RowBatch(taken, out.buffer(), 0, out.size());
  }

  private int read(NativeRows rows, int max, WireWriter out, boolean whole, BooleanSupplier enough)
      throws SQLException {
    int taken = 0;
    while (onRow && taken < max && out.size() < BATCH_BYTES && !enough.getAsBoolean()) {
      int end = out.size();
      if (!encodeRow(rows, out, whole)) {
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
    return taken;
  }

  /**
   * Prepares to prefetch the rows after the given batch. If prefetching is worthwhile, reserves
   * this query's SQLite connection for it.
   *
   * @return whether the connection was reserved; if so, the caller must call {@link #readAhead}
   */
  boolean reserveAfter(RowBatch batch) {
    // Prefetch only if no other cursor shares this SQLite connection. Prefetching is cancelled by
    // interrupting the connection, which would abort the other cursors too.
    if (ahead != null && ahead.isReading() || !isWorthReadingOn(batch) || !lease.hasOneCursor()) {
      return false;
    }
    if (ahead == null) {
      ahead = new ReadAhead(lease.openRows());
    }
    lease.lendTo(ahead);
    boolean permitted = lease.readsAhead().tryAcquire();
    if (permitted && !ahead.begin()) {
      lease.readsAhead().release();
      return false;
    }
    return permitted;
  }

  private boolean isWorthReadingOn(RowBatch batch) {
    return onRow && batch.byteCount() >= AHEAD_BYTES_MIN && rowBytesMax < BATCH_BYTES;
  }

  /**
   * Reads batches of rows before the client asks for them, until enough are queued. Meanwhile
   * another thread may close the cursor or take the batches that are {@link #ready}.
   *
   * @param count the maximum number of rows per batch
   * @param before the previous batch, whose size serves as an estimate for the new buffers
   */
  void readAhead(int count, RowBatch before) {
    try {
      // Mark this thread as blocked, so that the pool can run another thread in its place. SQLite
      // may search for the next row until the cursor is closed, and closing the cursor needs a free
      // thread too.
      Blocking.run(() -> readAhead(count, before.byteCount() + before.byteCount() / 8));
    } finally {
      lease.readsAhead().release();
    }
  }

  private void readAhead(int count, int bytes) {
    boolean more = true;
    while (more) {
      RowsMemory memory = new RowsMemory(lease.openRows());
      RowBatch rows = RowBatch.EMPTY;
      Throwable failure = null;
      try {
        rows = read(count, new WireWriter(bytes, BATCH_BYTES_MAX, memory), false, ahead::isHurried);
      } catch (RowsMemory.ShortException e) {
        LOG.debug("no memory to read ahead: the next fetch reads for itself");
      } catch (SQLException | RuntimeException | Error e) {
        failure = e;
      }
      more = handOver(rows, memory, failure);
    }
  }

  /**
   * Queues a prefetched batch of rows for the client's next fetch, and returns whether to prefetch
   * another. Discards the batch and returns false if reading it failed or the cursor has been
   * closed.
   */
  private synchronized boolean handOver(RowBatch rows, RowsMemory memory, Throwable failure) {
    if (!closed && failure == null && aborted == null) {
      return ahead.add(rows, memory, isWorthReadingOn(rows));
    }
    memory.close();
    try {
      if (closed) {
        // close() has interrupted the SQLite connection, and the interrupt stays in effect until
        // this query ends. End the query before ahead.fail() lets other requests use the
        // connection, or the interrupt could abort their statements.
        release();
      } else if (aborted != null) {
        Stepping.reset(statement);
      }
    } catch (SQLException e) {
      LOG.warn("an aborted query did not end", e);
      lease.spoil();
    } finally {
      ahead.fail(aborted == null ? failure : new SQLException(aborted.message()));
    }
    return false;
  }

  /** Aborts the query if rows are being prefetched. A later fetch then fails. Thread-safe. */
  synchronized void abortReadAhead(Failure why) {
    if (!closed && ahead != null && ahead.isReading()) {
      aborted = why;
      Reads.interrupt(reader);
    }
  }

  /** Sets the size of the largest text, blob or row that the remaining rows may compute. */
  void limitValues(int bytes) {
    valueBytesMax = bytes;
  }

  /** Returns the error for a failed fetch if a limit of the node has caused it, otherwise null. */
  Failure limitBehind(SQLException e) {
    return valueBytesMax < QueryMemory.VALUE_BYTES_MAX && SqlErrors.isTooBig(e)
        ? QueryMemoryGuard.TOO_LARGE
        : aborted;
  }

  /**
   * Returns a future that completes once {@link #next} may be called. That is at once, unless
   * another thread is prefetching rows. In that case this method may also block briefly.
   */
  CompletableFuture<Void> ready() {
    if (ahead == null) {
      return CompletableFuture.completedFuture(null);
    }
    ahead.gather();
    return ahead.ready();
  }

  /**
   * Reserves the memory that SQLite keeps using for this query while the client has more rows to
   * fetch. Call after reading the first batch.
   *
   * @throws RowsMemory.ShortException if other open results have used up the budget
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

  /**
   * Estimates the memory that SQLite holds until the next fetch, for the parameters and one row.
   * Returns 0 if the amount is small.
   */
  private long keptBytes() {
    long bytes = parameterBytes + rowBytesMax;
    return onRow && bytes > BATCH_BYTES ? bytes : 0;
  }

  /** Encodes the current row. Returns false if memory is short; the call may then be retried. */
  private boolean encodeRow(NativeRows rows, WireWriter out, boolean whole) throws SQLException {
    if (COPIES != null) {
      COPIES.acquireUninterruptibly();
    }
    try {
      rows.encode(columns.size(), out);
      return true;
    } catch (RowsMemory.ShortException | OutOfMemoryError e) {
      return false;
    } catch (SQLException e) {
      // If SQLite ran out of memory and the caller accepts a shorter batch of rows, return false so
      // that this row can be read again later. Otherwise rethrow, because an enclosing read-only
      // transaction must learn of the error.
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

  /**
   * Sets an action to run after SQLite has freed the query's rows.
   *
   * @param action the action, or null for none
   */
  void onRelease(Runnable action) {
    onRelease = action;
  }

  /** Whether all rows were taken. */
  boolean exhausted() {
    return (ahead == null || ahead.isEmpty()) && !onRow;
  }

  ReaderPool.Lease lease() {
    return lease;
  }

  SqliteReader reader() {
    return reader;
  }

  @Override
  public void close() {
    synchronized (this) {
      if (closed) {
        return;
      }
      closed = true;
      if (ahead != null && ahead.isReading()) {
        // Another thread is prefetching rows. Interrupt its query; that thread then releases the
        // cursor's resources.
        Reads.interrupt(reader);
        return;
      }
    }
    release();
  }

  private void release() {
    try {
      Stepping.reset(statement);
      if (ownsStatement) {
        statement.close();
      } else if (parameterBytes > MemoryBudget.SMALL_BYTES) {
        statement.clearParameters();
      }
    } catch (SQLException e) {
      LOG.warn("a cursor did not close", e);
      lease.spoil();
    } finally {
      if (ahead != null) {
        ahead.clear();
      }
      if (onRelease != null) {
        onRelease.run();
      }
      lease.openRows().release(heldBytes);
      lease.releaseCursor();
    }
  }
}
