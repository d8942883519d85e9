package dev.lockstep.server.query;

import com.google.common.base.Ascii;
import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.Notice;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.RowsDigest;
import dev.lockstep.protocol.RowsSeen;
import dev.lockstep.protocol.ScriptStep;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.execute.ReadOnlyCall;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.MemoryBudget;
import dev.lockstep.server.request.QueryMemoryGuard;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.sql.runtime.connection.QueryMemory;
import dev.lockstep.sql.runtime.error.SqlState;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;

/** The results and cursors of a request while it executes. */
public final class OpenResults implements AutoCloseable {
  private Plan plan;
  private String notices = "";

  /** The cursor of each result; null for that of a program, which is complete. */
  private final List<QueryCursor> cursors = new ArrayList<>(1);

  private final List<StatementResult> results = new ArrayList<>(1);
  private final MemoryBudget budget;
  private final RowsMemory memory;
  private final QueryMemoryGuard.Query query;

  /**
   * Creates an empty holder for a request's results.
   *
   * @param budget the memory budget from which buffered rows take their memory; {@link #close}
   *     gives it back
   */
  OpenResults(MemoryBudget budget, QueryMemoryGuard.Query query) {
    this.query = query;
    this.budget = budget;
    this.memory = new RowsMemory(budget);
  }

  /**
   * Returns a new, empty {@code OpenResults} that shares this one's memory budgets. The caller must
   * close it.
   */
  public OpenResults others() {
    return new OpenResults(budget, query);
  }

  /** Limits the size of the plan's values by their number, and returns the limit. */
  int capValues(Plan running) {
    return query.capValues(running.largeValues());
  }

  QueryMemory room() {
    return query.room();
  }

  /** Returns the executed plan, which matches the snapshot's schema; null before execution. */
  public Plan plan() {
    return plan;
  }

  /** Returns the zero-based index of the statement being executed. */
  public int statement() {
    return results.size();
  }

  /**
   * Returns whether the result of a re-executed query starts with the same rows that the client
   * fetched from the original execution. Reads as many rows as needed, and compares their digests.
   */
  public boolean hasRows(ScriptStep.Fetched fetched) throws SQLException {
    StatementResult.RowSet first =
        fetched.result() < results.size() ? results.get(fetched.result()).rows() : null;
    if (first == null) {
      return false;
    }
    QueryCursor cursor = cursors.get(fetched.result());
    RowsDigest digest = new RowsDigest();
    digest.add(first.batch());
    take(cursor, fetched.rows().count() - first.batch().rowCount(), digest);
    return digest.seen().equals(fetched.rows()) && (!fetched.complete() || !hasMore(cursor));
  }

  /** Reads all remaining rows, up to the result size limit of a read-write transaction. */
  public List<StatementResult> whole() throws SQLException {
    return whole(TransactionLimits.RESULT_BYTES_MAX);
  }

  /**
   * Returns the results after reading more rows into each, until it is complete or holds at least
   * {@code bytes} bytes.
   */
  public List<StatementResult> whole(int bytes) throws SQLException {
    List<StatementResult> whole = new ArrayList<>(results.size());
    for (int i = 0; i < results.size(); i++) {
      StatementResult result = results.get(i);
      StatementResult.RowSet rows = result.rows();
      if (rows != null) {
        RowBatch batch = rows.batch();
        while (hasMore(cursors.get(i)) && batch.byteCount() < bytes) {
          batch = batch.followedBy(cursors.get(i).next(0, memory, true));
        }
        result =
            StatementResult.ofRows(new StatementResult.RowSet(false, rows.columns(), batch, 0));
      }
      whole.add(result);
    }
    return whole;
  }

  void setPlan(Plan executed) {
    plan = executed;
  }

  /**
   * Takes ownership of a cursor and reads its first batch, skipping rows that the client already
   * has. Closes the cursor on failure.
   */
  void add(QueryCursor cursor, Execute execute) throws SQLException, RefusedException {
    try {
      StatementResult result = first(cursor, execute);
      cursor.onRelease(query.handOverSort());
      results.add(result);
      cursors.add(cursor);
    } catch (SQLException | RefusedException | RuntimeException | Error e) {
      cursor.close();
      throw e;
    }
  }

  /** Adds the result of a program. */
  void add(ReadOnlyCall call) {
    if (call.result().rows() != null) {
      memory.take(call.result().rows().batch().byteCount());
    }
    results.add(call.result());
    cursors.add(null);
    notices = Ascii.truncate(Notice.join(notices, call.notices()), Notice.TEXT_CHARACTERS_MAX, "…");
  }

  private static boolean hasMore(QueryCursor cursor) {
    return cursor != null && !cursor.exhausted();
  }

  private StatementResult first(QueryCursor cursor, Execute execute)
      throws SQLException, RefusedException {
    if (!cursor.hasRows()) {
      return StatementResult.ofCounts(0);
    }
    if (execute.seen().count() > 0) {
      skip(cursor, execute.seen());
    }
    // If memory is low, fail rather than return a smaller first batch. Within a transaction, the
    // rows returned must not depend on this node's free memory.
    RowBatch batch = cursor.next(execute.fetchSize(), memory, true);
    cursor.stayOpen();
    return StatementResult.ofRows(new StatementResult.RowSet(false, cursor.columns(), batch, 0));
  }

  /** Builds the answer for the client, given the log index of the snapshot that was read. */
  public ServerMessage.Executed executed(long index) {
    if (results.isEmpty()) {
      results.add(StatementResult.ofCounts(0));
    }
    return new ServerMessage.Executed(index, false, results, notices);
  }

  /**
   * Skips the rows that the client received from an earlier execution of the query. Fails if this
   * execution produces different rows.
   */
  private void skip(QueryCursor cursor, RowsSeen seen) throws SQLException, RefusedException {
    RowsDigest digest = new RowsDigest();
    take(cursor, seen.count(), digest);
    if (!digest.seen().equals(seen)) {
      throw new RefusedException(
          Failures.transactionLost(
              "the result had to be read again, and its first rows have changed"));
    }
  }

  private void take(QueryCursor cursor, long count, RowsDigest digest) throws SQLException {
    long left = count;
    while (left > 0 && hasMore(cursor)) {
      try (RowsMemory memory = new RowsMemory(budget)) {
        RowBatch batch = cursor.next((int) Math.min(left, Limits.ROWS_MAX), memory, false);
        digest.add(batch);
        left -= batch.rowCount();
      }
    }
  }

  /**
   * Registers each unfinished result with the client connection, so that the client can fetch the
   * remaining rows. Returns the answer with the cursor ids of those results filled in.
   */
  ServerMessage.Executed keep(ServerMessage.Executed executed, Cursors open)
      throws RefusedException {
    List<StatementResult> numbered = new ArrayList<>(executed.results());
    List<Long> kept = new ArrayList<>(1);
    int result = 0;
    for (Iterator<QueryCursor> each = cursors.iterator(); each.hasNext(); result++) {
      QueryCursor cursor = each.next();
      if (!hasMore(cursor)) {
        continue;
      }
      long id = open.add(cursor);
      if (id == 0) {
        kept.stream().map(open::remove).filter(Objects::nonNull).forEach(OpenRows::close);
        throw new RefusedException(
            Failures.statement(
                SqlState.PROGRAM_LIMIT_EXCEEDED, "too many open results on this connection"));
      }
      each.remove();
      kept.add(id);
      StatementResult.RowSet rows = numbered.get(result).rows();
      numbered.set(
          result,
          StatementResult.ofRows(
              new StatementResult.RowSet(false, rows.columns(), rows.batch(), id)));
    }
    return kept.isEmpty()
        ? executed
        : new ServerMessage.Executed(executed.appliedIndex(), false, numbered, notices);
  }

  @Override
  public void close() {
    memory.close();
    for (QueryCursor cursor : cursors) {
      if (cursor != null) {
        cursor.close();
      }
    }
  }
}
