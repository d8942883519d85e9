package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.client.StreamedReads.Read;
import dev.lockstep.jdbc.client.StreamedReads.Shown;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.metadata.DriverSqlToken;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.RowsDigest;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.StatementResult.RowSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Turns a read-only transaction back into a read-write transaction. This is needed when the driver
 * has made a transaction read-only to stream a large result, and the application then writes.
 *
 * <p>Starts a new read-write transaction and repeats the earlier queries there. They must return
 * the rows that the application has already seen. The commit validates these queries again. Used
 * once, under the client's lock.
 */
final class TransactionUpgrade {
  private final ClusterClient client;
  private final ClientState state;
  private final Transaction reading;
  private final Transaction writing;
  private final ExecutionRequest write;
  private final long beganNanos = System.nanoTime();

  /**
   * Actions that redirect open result sets to the new transaction. They run once all repeated
   * queries have returned the same rows as before.
   */
  private final List<Runnable> moves = new ArrayList<>();

  private volatile boolean cancelled;

  TransactionUpgrade(
      ClusterClient client, ClientState state, Transaction reading, ExecutionRequest write) {
    this.client = client;
    this.state = state;
    this.reading = reading;
    this.writing = reading.successor();
    this.write = write;
  }

  /** Stops the upgrade before its next request. May be called from any thread. */
  void cancel() {
    cancelled = true;
  }

  /**
   * Replaces the read-only transaction with a read-write transaction and executes the write there.
   * If the switch fails with a non-fatal error, the read-only transaction stays current. The next
   * request then replays it, as after a failover.
   *
   * @throws SQLException 40001 if the data read has changed; 25006 if the nodes or the connection
   *     do not allow large results in a read-write transaction
   */
  Execution run() throws SQLException {
    StreamedReads reads = reading.streamed();
    reads.cursors().stream()
        .filter(cursor -> !cursor.isComplete())
        .forEach(client.cursors()::release);
    client.transactions().rollback(reading);
    reading.leave();
    state.transaction = writing;
    try {
      if (!reading.isKept() || !reads.isKept()) {
        throw lose("the transaction has read too much since its large result to write now");
      }
      for (Read read : reads.all()) {
        if (!showsSame(read)) {
          throw lose(
              "could not serialize access: what the transaction has read has changed; run the"
                  + " transaction again, or connect with isolation=readCommitted\n  Statement: "
                  + withoutLiterals(read.request().calls().get(0).sql()));
        }
      }
    } catch (SQLException | RuntimeException e) {
      abandon(e);
      throw e;
    }
    moves.forEach(Runnable::run);
    if (reads.cursors().stream().anyMatch(cursor -> cursor.isOpen() || cursor.isComplete())) {
      // The query had to run a second time because a write followed it. Remember that, so that next
      // time the transaction is not made read-only to stream the query's rows. This does not apply
      // if the application closed all results early, since streaming is then still cheaper.
      state.hadLargeResult(reads.text(), true);
    }
    return client
        .transactions()
        .step(writing, write.limited(write.fetchSize(), write.maxRows(), millisLeft()), false);
  }

  private SQLException lose(String why) throws SQLException {
    SQLException conflict = DriverSqlState.TRANSACTION_LOST.exception(why + "; run it again");
    client.transactions().rollback(writing);
    writing.lostTo(conflict);
    return conflict;
  }

  private void abandon(Exception reason) {
    if (writing.isEnded()) {
      // The upgrade has failed, and the application may retry the transaction. Remember that a
      // write follows this query, so that the retry is not made read-only again.
      state.hadLargeResult(reading.streamed().text(), true);
      return;
    }
    state.transaction = reading;
    try {
      client.transactions().rollback(writing);
    } catch (SQLException silence) {
      reason.addSuppressed(silence);
    }
  }

  private boolean showsSame(Read read) throws SQLException {
    ExecutionRequest request = again(read);
    Execution execution;
    try {
      execution = client.transactions().step(writing, request, false);
    } catch (SQLException e) {
      return failsSame(read, e);
    }
    boolean same = read.failure() == null && execution.results().size() == read.results().size();
    for (int i = 0; same && i < read.results().size(); i++) {
      Shown shown = read.results().get(i);
      RowSet rows = execution.results().get(i).rows();
      same =
          shown == null
              ? rows == null
              : rows != null && beginsWith(shown, rows, execution.cursorOf(rows));
    }
    return same;
  }

  /**
   * Builds the request that repeats a query. If the application closed the result early, asks only
   * for as many rows as were received, because the full result may be infinite.
   */
  private ExecutionRequest again(Read read) throws SQLException {
    ExecutionRequest request = read.request();
    Shown only = read.results().size() == 1 ? read.results().get(0) : null;
    long received = only == null ? 0 : only.rows().count();
    long maxRows = only != null && only.isAbandoned() ? received : request.maxRows();
    return request.limited(batchOf(received), maxRows, millisLeft());
  }

  private static int batchOf(long rows) {
    return (int) Math.min(rows, Limits.ROWS_MAX);
  }

  /**
   * Called when a query fails on being repeated in the new read-write transaction. Returns whether
   * the query's first run failed with the same error.
   *
   * @param now the error of the repeated query
   * @throws SQLException {@code now}, if that error does not show whether the data has changed
   */
  private boolean failsSame(Read read, SQLException now) throws SQLException {
    SQLException before = read.failure();
    if (writing.isEnded()) {
      throw now;
    }
    if (before != null && Objects.equals(before.getSQLState(), now.getSQLState())) {
      return Objects.equals(before.getMessage(), now.getMessage());
    }
    if (now.getErrorCode() == Limits.RESULT_TOO_LARGE) {
      throw DriverSqlState.READ_ONLY.exception(
          "the transaction has read a result that is too large to be compared when it commits: it"
              + " cannot write any more; commit or roll back first",
          now);
    }
    // A new error normally means that the data has changed since the query's first run. But if the
    // first result is still open, the error may come from a row that was not fetched then. Throw
    // the error itself in that case: reporting a conflict would cause retries that all fail alike.
    boolean open = read.results().stream().anyMatch(shown -> shown != null && shown.isOpen());
    if (open || !StreamedReads.isOfTheDatabase(now)) {
      throw now;
    }
    return false;
  }

  /**
   * Returns whether the new result starts with the rows that the application has received.
   *
   * @param cursor the cursor for the rows after the first batch, or null
   */
  private boolean beginsWith(Shown shown, RowSet rows, Cursor cursor) throws SQLException {
    if (!rows.columns().equals(shown.columns())) {
      return false;
    }
    RowsDigest digest = new RowsDigest();
    RowBatch batch = rows.batch();
    long left = shown.rows().count();
    while (left > batch.rowCount() && cursor != null && !cursor.isComplete()) {
      digest.add(batch);
      left -= batch.rowCount();
      checkWanted();
      batch = client.fetch(cursor, batchOf(left)).batch();
    }
    RowBatch known = batch.first(batchOf(left), rows.columns().size());
    digest.add(known);
    RowBatch beyond = batch.after(known);
    Cursor rest = cursor == null || cursor.isComplete() ? null : cursor;
    if (shown.isOpen()) {
      moves.add(() -> shown.cursor().continueWith(beyond, rest));
    } else if (rest != null) {
      client.closeCursor(rest);
    }
    boolean longer = beyond.rowCount() > 0 || rest != null;
    return digest.seen().equals(shown.rows()) && !(shown.isComplete() && longer);
  }

  /**
   * Returns how many milliseconds remain until the application's write statement times out, or 0 if
   * the statement has no timeout.
   */
  private int millisLeft() throws SQLException {
    checkWanted();
    return write.timeoutMillis() == 0 ? 0 : (int) Math.max(1, write.timeoutMillis() - millisUsed());
  }

  private void checkWanted() throws SQLException {
    if (cancelled) {
      throw DriverSqlState.CANCELED.exception("the statement was cancelled");
    }
    if (write.timeoutMillis() != 0 && millisUsed() >= write.timeoutMillis()) {
      throw DriverSqlState.timeout(
          "the statement's time limit of " + write.timeoutMillis() + " ms is over", null);
    }
  }

  private long millisUsed() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
  }

  /** Returns the beginning of a statement without its values and comments, which may be secret. */
  static String withoutLiterals(String sql) {
    StringBuilder text = new StringBuilder();
    int end = 0;
    for (DriverSqlToken token : DriverSqlToken.of(sql)) {
      boolean isLiteral = token.kind() == DriverSqlToken.Kind.LITERAL;
      text.append(end > 0 && token.start() > end ? " " : "")
          .append(isLiteral ? "?" : sql.substring(token.start(), token.end()));
      end = token.end();
    }
    return new StatementCall(text.toString()).abbreviated();
  }
}
