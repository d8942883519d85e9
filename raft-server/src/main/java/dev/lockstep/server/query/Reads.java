package dev.lockstep.server.query;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.ClientMessage.Fetch;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.MemoryBudget;
import dev.lockstep.server.request.QueryMemoryGuard;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.state.WalLimit;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteErrorCode;

/** Executes one connection's queries at the requested consistency, and returns rows in batches. */
public final class Reads {
  private static final Logger LOG = LoggerFactory.getLogger(Reads.class);
  private static final Failure TOO_OLD =
      Failures.statement(SqlState.SNAPSHOT_TOO_OLD, WalLimit.TOO_OLD);

  private final ServedDatabase database;
  private final Freshness freshness;
  private final ReaderPool readers;
  private final MemoryBudget memory;
  private final StatementStatistics statistics;
  private final QueryRunner runner;
  private final Cursors cursors;

  /** The request that is reading, or null. */
  private volatile Running running;

  private record Running(Request request, ReaderPool.Lease lease) {}

  public Reads(
      ServedDatabase database,
      Freshness freshness,
      ReaderPool readers,
      MemoryBudget memory,
      StatementStatistics statistics,
      QueryRunner runner,
      Cursors cursors) {
    this.database = database;
    this.freshness = freshness;
    this.readers = readers;
    this.memory = memory;
    this.statistics = statistics;
    this.runner = runner;
    this.cursors = cursors;
  }

  /** The part of a request that runs on a read-only SQLite connection and produces the response. */
  public interface Work {
    ServerMessage run(OpenResults results) throws SQLException, RefusedException;
  }

  /**
   * A callback that inspects a query's result before it is sent, and either builds the client's
   * response or discards the result. The query is still open during the call, so the callback can
   * read more rows.
   */
  public interface ResultFilter {
    /**
     * Turns a query's result into the response for the client. Returns null to discard the result.
     */
    ServerMessage apply(ServerMessage.Executed executed, OpenResults results)
        throws SQLException, RefusedException;
  }

  /** Runs queries in autocommit mode. Blocks. */
  public ServerMessage read(Request request, Execute execute, Plan plan) throws RefusedException {
    return read(request, execute, plan, true, (executed, results) -> executed);
  }

  /**
   * Runs the queries of a transaction at READ COMMITTED as in autocommit mode, but with the
   * transaction's clock. Blocks.
   */
  public ServerMessage readEarly(
      Request request, Execute execute, Plan plan, long clock, ResultFilter filter)
      throws RefusedException {
    long indexMin = freshness.await(request, execute, plan);
    return read(request, execute, plan, indexMin, clock, filter);
  }

  /**
   * Runs queries in autocommit mode, passes the result to the filter, and returns the filter's
   * response. Blocks.
   *
   * @param fresh whether to wait first until this node satisfies the requested consistency level;
   *     false if the request has already waited
   */
  public ServerMessage read(
      Request request, Execute execute, Plan plan, boolean fresh, ResultFilter filter)
      throws RefusedException {
    long indexMin = fresh ? freshness.await(request, execute, plan) : 0;
    return read(request, execute, plan, indexMin, SqliteReader.SYSTEM_CLOCK, filter);
  }

  private ServerMessage read(
      Request request, Execute execute, Plan plan, long indexMin, long clock, ResultFilter filter)
      throws RefusedException {
    ReaderPool.Lease lease = readers.take(request);
    try {
      // A pooled connection may still have an SQLite snapshot open. Allow its reuse only if it
      // includes the latest commit known to the replica or the client. The client can know of a
      // later one, because a commit becomes visible before the replica updates appliedIndex().
      lease.accept(Math.max(database.replica().appliedIndex(), execute.appliedIndexMin()));
      return run(
          request,
          lease,
          results -> {
            SqliteReader reader = lease.reader();
            reader.useClock(clock);
            try {
              return filter.apply(
                  runner.run(execute, plan, lease, results, null, indexMin), results);
            } finally {
              reader.useClock(SqliteReader.SYSTEM_CLOCK);
            }
          });
    } finally {
      lease.release();
    }
  }

  /**
   * Runs {@code work} on the leased SQLite connection, and interrupts it if the request is aborted.
   * Any cursor that stays open afterwards keeps the connection leased.
   */
  public ServerMessage run(Request request, ReaderPool.Lease lease, Work work)
      throws RefusedException {
    QueryMemoryGuard.Query query = database.queries().begin(request);
    try {
      running = new Running(request, lease);
      return runNow(request, query, lease, work);
    } finally {
      running = null;
      query.end();
    }
  }

  private ServerMessage runNow(
      Request request, QueryMemoryGuard.Query query, ReaderPool.Lease lease, Work work)
      throws RefusedException {
    request.begun(System.nanoTime());
    try (OpenResults results = new OpenResults(memory, query)) {
      ServerMessage answer;
      try {
        SqliteReader reader = lease.reader(request);
        reader.resume();
        query.enter(() -> interrupt(reader));
        answer = work.run(results);
      } catch (SQLException e) {
        answer = failure(e, results.statement(), lease);
      } catch (RefusedException e) {
        answer = e.failure();
      } catch (ProtocolException e) {
        answer = rowTooLarge(e);
      } catch (RowsMemory.ShortException e) {
        answer = Failures.TOO_MANY_RESULTS;
      } finally {
        request.leave();
      }
      request.check();
      if (answer instanceof ServerMessage.Stepped step && step.executed() != null) {
        return step.withExecuted(results.keep(step.executed(), cursors));
      }
      return answer instanceof ServerMessage.Executed executed
          ? results.keep(executed, cursors)
          : answer;
    }
  }

  /**
   * Handles a client's request for the next batch of rows from a cursor. Blocks.
   *
   * <p>If further batches are worth prefetching, this method sends the response itself, so that the
   * client does not wait for the prefetch.
   *
   * @return the response for the caller to send, or null if it has already been sent
   */
  public ServerMessage fetch(Request request, Fetch fetch) throws RefusedException {
    QueryMemoryGuard.Query query = database.queries().begin(request);
    try {
      return fetchNow(request, query, fetch);
    } finally {
      query.end();
    }
  }

  private ServerMessage fetchNow(Request request, QueryMemoryGuard.Query query, Fetch fetch)
      throws RefusedException {
    QueryCursor cursor = cursors.take(fetch.cursor());
    if (cursor == null) {
      return closed(fetch.cursor());
    }
    ServerMessage answer;
    Failure ended;
    boolean keep = false;
    RowBatch ahead = null;
    try (RowsMemory rows = new RowsMemory(memory)) {
      running = new Running(request, cursor.lease());
      request.await(cursor.ready());
      cursor.reader().resume();
      request.enter(() -> interrupt(cursor.reader()));
      BooleanSupplier overdraws = query.watchIfOutOfRoom();
      RowBatch batch = cursor.next(fetch.fetchSize(), rows, false);
      if (overdraws != null && overdraws.getAsBoolean()) {
        return Failures.NO_TEMPORARY_ROOM;
      }
      keep = !cursor.exhausted();
      statistics.fetched(cursor.counted(), batch.rowCount());
      answer = new ServerMessage.Rows(batch, !keep);
      ahead = overdraws == null && cursor.reserveAfter(batch) ? batch : null;
    } catch (SQLException e) {
      Failure limit = cursor.limitBehind(e);
      Failure failure = limit != null ? limit : failure(e, 0, cursor.lease());
      // NO_MEMORY would tell the client to retry the fetch. That cannot work, because the error
      // closes the cursor, so send MEMORY_LOST instead.
      answer = failure.equals(Failures.NO_MEMORY) ? Failures.MEMORY_LOST : failure;
    } catch (ProtocolException e) {
      answer = rowTooLarge(e);
    } catch (RowsMemory.ShortException e) {
      // No row was consumed, so the client can retry the fetch.
      keep = true;
      answer = Failures.TOO_MANY_RESULTS;
    } finally {
      running = null;
      ended = request.leave();
      cursors.giveBack(fetch.cursor(), keep && ended == null);
    }
    if (ahead == null) {
      return ended == null ? answer : ended;
    }
    try {
      request.answer(ended == null ? answer : ended);
    } finally {
      query.continueAfterAnswer(cursor::abortReadAhead);
      cursor.readAhead(fetch.fetchSize(), ahead);
    }
    return null;
  }

  /** Ends the running read if its snapshot is too old. Any thread may call this periodically. */
  public void sweep() {
    Running now = running;
    if (now != null && now.lease.isTooOld(database.replica().storage().walLimit())) {
      now.request.outcome().end(TOO_OLD);
    }
  }

  private Failure closed(long cursor) {
    Cursors.Expiry expiry = cursors.expiry(cursor);
    if (expiry == Cursors.Expiry.SNAPSHOT_TOO_OLD) {
      return TOO_OLD;
    }
    return Failures.statement(
        SqlState.INVALID_CURSOR_STATE,
        expiry == Cursors.Expiry.IDLE
            ? "the result was closed because nothing was fetched from it for "
                + database.limits().cursorIdleMillis() / 1_000
                + " s"
            : "the result is closed");
  }

  private static Failure rowTooLarge(ProtocolException e) {
    return Failures.statement(
        SqlState.PROGRAM_LIMIT_EXCEEDED, "a row is too large: " + e.getMessage());
  }

  /**
   * Converts a query's SQLite error to the failure for the client. If the error is a problem of
   * this node rather than of the statement, also prevents reuse of the SQLite connection.
   */
  public Failure failure(SQLException e, int statement, ReaderPool.Lease lease) {
    SqlFailure failure = SqlErrors.classify(e);
    return switch (failure.kind()) {
      case STATEMENT, INTERRUPTED -> Failures.statement(failure.error(), statement);
      case FAULT, DISK_FULL -> {
        lease.spoil();
        if (e.getErrorCode() == SQLiteErrorCode.SQLITE_FULL.code) {
          // On a read-only connection, "disk full" can only concern the query's temporary files.
          yield Failures.NO_TEMPORARY_ROOM;
        }
        if (SqlErrors.isNoMemory(e)) {
          yield Failures.NO_MEMORY;
        }
        Optional<String> stale = database.replica().staleIndexError(e);
        if (stale.isPresent()) {
          yield Failures.statement(SqlState.DATA_CORRUPTED, stale.get());
        }
        LOG.error("a read failed", e);
        database.replica().readFailed(e);
        yield Failures.unavailable("the read failed on this node: " + failure.error().message());
      }
    };
  }

  static void interrupt(SqliteReader reader) {
    try {
      reader.interrupt();
    } catch (SQLException e) {
      LOG.warn("a read was not interrupted", e);
    }
  }
}
