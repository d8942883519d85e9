package dev.lockstep.server.query;

import dev.lockstep.protocol.ClientMessage.Fetch;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.StatementResult.RowSet;
import dev.lockstep.server.execute.RowSpool;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.MemoryBudget;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.Workers;
import dev.lockstep.sql.runtime.error.SqlState;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cursors of one connection that are served from temporary files. Methods may block and must
 * not be called concurrently, except that any thread may call {@link #close}.
 */
public final class SpooledResults {
  private static final Logger LOG = LoggerFactory.getLogger(SpooledResults.class);

  private final Cursors cursors;
  private final MemoryBudget memory;
  private final StatementStatistics statistics;
  private final Workers workers;

  public SpooledResults(
      Cursors cursors, MemoryBudget memory, StatementStatistics statistics, Workers workers) {
    this.cursors = cursors;
    this.memory = memory;
    this.statistics = statistics;
    this.workers = workers;
  }

  /** How many more cursors the connection may have. */
  public int room() {
    return cursors.room();
  }

  /**
   * Opens a cursor on a completely written temporary file of rows. Takes ownership of the file,
   * even on failure.
   *
   * @param counted the query's key in the statement statistics
   * @return the cursor's id, or 0 if the connection is closed or has too many cursors
   */
  public long add(RowSpool spool, String counted) {
    long id = cursors.add(new SpooledRows(spool, counted));
    if (id == 0) {
      spool.close();
    }
    return id;
  }

  /** Returns whether the id belongs to an open cursor whose rows are stored in a temporary file. */
  public boolean has(long id) {
    return cursors.isSpooled(id);
  }

  /**
   * Returns the first batch of rows of a large result that is stored in a temporary file. Unlike
   * later fetches, ignores the memory budget, because the transaction's statement has already run
   * and can no longer be rejected. The first row is known to fit in the heap, since it was there
   * when the file was written.
   */
  public RowSet first(long id, int fetchSize) throws RefusedException {
    return use(
        id,
        rows -> {
          RowBatch batch = rows.next(fetchSize, bytes -> {});
          return new RowSet(false, rows.columns(), batch, rows.exhausted() ? 0 : id);
        });
  }

  /**
   * Skips the rows that the client has already received from another node. Returns an empty batch
   * with the cursor from which the client fetches the rest.
   */
  public RowSet after(Request request, long id, long count) throws RefusedException {
    return use(
        id,
        rows -> {
          for (long i = 0; i < count && !rows.exhausted(); i++) {
            request.check();
            rows.skip();
          }
          return new RowSet(false, rows.columns(), RowBatch.EMPTY, rows.exhausted() ? 0 : id);
        });
  }

  /**
   * Answers a client's fetch request with the next batch of rows from the cursor's temporary file.
   */
  public ServerMessage fetch(Request request, Fetch fetch) throws RefusedException {
    return use(
        fetch.cursor(),
        rows -> {
          ServerMessage answer;
          try (RowsMemory accounted = new RowsMemory(memory)) {
            RowBatch batch = rows.next(fetch.fetchSize(), accounted);
            statistics.fetched(rows.counted(), batch.rowCount());
            answer = new ServerMessage.Rows(batch, rows.exhausted());
          } catch (RowsMemory.ShortException e) {
            // No row was consumed, so the client can retry the fetch.
            answer = Failures.TOO_MANY_RESULTS;
          }
          request.check();
          return answer;
        });
  }

  private interface Use<T> {
    T of(SpooledRows rows) throws IOException, RefusedException;
  }

  /**
   * Runs an action with exclusive use of a cursor. Any exception closes the cursor, because rows
   * may have been consumed that the client will never receive.
   */
  private <T> T use(long id, Use<T> use) throws RefusedException {
    SpooledRows rows = cursors.takeSpooled(id);
    if (rows == null) {
      throw new RefusedException(
          Failures.statement(SqlState.INVALID_CURSOR_STATE, "the result is closed"));
    }
    boolean keep = false;
    try {
      T answer = use.of(rows);
      keep = !rows.exhausted();
      return answer;
    } catch (IOException e) {
      LOG.warn("the temporary file of a result was not read", e);
      throw new RefusedException(
          Failures.statement(
              SqlState.IO_ERROR, "the temporary file of the result cannot be read: " + e));
    } finally {
      cursors.giveBack(id, keep);
    }
  }

  /** Closes the cursors with these ids on a worker. */
  public void close(Collection<Long> ids) {
    List<OpenRows> open = ids.stream().map(cursors::remove).filter(Objects::nonNull).toList();
    if (!open.isEmpty()) {
      workers.release(() -> open.forEach(OpenRows::close));
    }
  }
}
