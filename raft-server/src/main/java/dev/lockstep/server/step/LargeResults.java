package dev.lockstep.server.step;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.Fingerprint;
import dev.lockstep.protocol.ScriptStep;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Executed;
import dev.lockstep.protocol.ServerMessage.Stepped;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.protocol.StatementResult.RowSet;
import dev.lockstep.protocol.TransactionRequest.Resume;
import dev.lockstep.server.execute.RowSink;
import dev.lockstep.server.execute.RowSpool;
import dev.lockstep.server.query.SpooledResults;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.sql.runtime.error.SqlState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/**
 * The results of a read-write transaction that are too large for one response. Each is written to a
 * temporary file while its statement runs, and the client then reads it through a cursor. Confined
 * to the request's thread, except where noted.
 */
final class LargeResults {
  private final SpooledResults results;
  private final Supplier<RowSpool> spools;

  /**
   * The temporary files that hold newly written large results. The key is the {@link #position} of
   * the request.
   */
  private final Map<Integer, RowSpool> written = new HashMap<>(2);

  /**
   * The transaction's earlier requests while they are being replayed after a failover; otherwise
   * null.
   */
  private List<ScriptStep> replayed;

  /** The index in {@link #replayed} of the request that is running. */
  private int position;

  /**
   * If true, a result of the current request that is too large for one response fails instead of
   * being written to a temporary file. Set when the client prefers to stream such a result.
   */
  private boolean fitsAnswer;

  private final List<Long> cursors = new CopyOnWriteArrayList<>();

  /**
   * The large results that were recomputed after a failover and that the client has not resumed
   * reading. Maps each result's cursor id to the hash of the result.
   */
  private final Map<Long, Fingerprint> unclaimed = new ConcurrentHashMap<>(2);

  LargeResults(SpooledResults results, Supplier<RowSpool> spools) {
    this.results = results;
    this.spools = spools;
  }

  /** An action that runs statements of the transaction and returns the response. */
  interface Work {
    ServerMessage run() throws RefusedException;
  }

  /**
   * Decides where to write a result that is too large for one response; normally that is a
   * temporary file.
   *
   * @return the destination, or null if the request should fail because of the result's size
   */
  RowSink sink() {
    if (fitsAnswer) {
      return null;
    }
    if (replayed != null && !isOpen(replayed.get(position))) {
      return RowSink.NOWHERE;
    }
    if (results.room() <= written.size()) {
      return RowSink.TOO_MANY;
    }
    return written.computeIfAbsent(position, number -> spools.get());
  }

  private static boolean isOpen(ScriptStep step) {
    return step.fetched().stream().anyMatch(fetched -> !fetched.complete());
  }

  /**
   * Runs one request of the transaction. If the result is large, the response holds the first rows
   * and a cursor for the rest.
   */
  ServerMessage step(Execute execute, Work work) throws RefusedException {
    fitsAnswer = execute.fitsAnswer();
    try {
      ServerMessage answer = work.run();
      if (written.isEmpty() || !(answer instanceof Stepped step) || step.executed() == null) {
        return answer;
      }
      long cursor = open(written.keySet().iterator().next(), execute.calls().get(0).sql());
      RowSet rows;
      try {
        rows = results.first(cursor, execute.fetchSize());
      } catch (RefusedException | RuntimeException e) {
        // Return the error together with the statement's receipt (its clock, seed and result hash).
        // The statement is already part of the transaction, and the client needs the receipt to
        // replay it after a failover.
        return new Stepped(
            step.receipt(),
            null,
            Failures.statement(
                SqlState.IO_ERROR, "the statement has run, but its rows cannot be read"));
      }
      Executed executed = step.executed();
      StatementResult result = new StatementResult(executed.results().get(0).updateCounts(), rows);
      return new Stepped(
          step.receipt(),
          new Executed(
              executed.appliedIndex(), executed.wrote(), List.of(result), executed.warning()),
          null);
    } finally {
      fitsAnswer = false;
      dropWritten();
    }
  }

  /**
   * Replays a transaction after a failover, and recreates the cursors of the large results that the
   * client had not finished reading.
   */
  ServerMessage replay(Resume resume, Work work) throws RefusedException {
    replayed = resume.steps();
    try {
      ServerMessage answer = work.run();
      if (answer instanceof ServerMessage.Done) {
        for (int number : List.copyOf(written.keySet())) {
          ScriptStep step = replayed.get(number);
          unclaimed.put(open(number, step.calls().get(0).sql()), step.seen());
        }
      }
      return answer;
    } finally {
      replayed = null;
      dropWritten();
    }
  }

  /**
   * Names the request that a {@link #replay} runs next. The transaction's count of steps would not
   * do, because {@link LockingWriteSteps} makes two of one request.
   */
  void setPosition(int next) {
    position = next;
  }

  private long open(int step, String sql) {
    long cursor = results.add(written.remove(step), sql);
    cursors.add(cursor);
    return cursor;
  }

  private void dropWritten() {
    written.values().forEach(RowSpool::close);
    written.clear();
  }

  /**
   * Continues a result set that the client began to read on another node. The replayed result is
   * looked up by its fingerprint, since equal fingerprints mean equal rows.
   */
  ServerMessage claim(Request request, Execute execute, long appliedIndex) throws RefusedException {
    for (Map.Entry<Long, Fingerprint> kept : unclaimed.entrySet()) {
      if (kept.getValue().equals(execute.seen().digest())) {
        unclaimed.remove(kept.getKey());
        RowSet rows = results.after(request, kept.getKey(), execute.seen().count());
        return new Executed(appliedIndex, false, List.of(StatementResult.ofRows(rows)));
      }
    }
    return Failures.protocol("rows to skip in a result that the transaction does not have");
  }

  /** Whether the transaction has had no large result. Thread-safe. */
  boolean isEmpty() {
    return cursors.isEmpty();
  }

  /**
   * Closes the cursors that were recreated after a failover but that the client has not asked for.
   * Thread-safe.
   */
  void closeUnclaimed() {
    if (!unclaimed.isEmpty()) {
      results.close(unclaimed.keySet());
    }
  }

  /** Closes all large results without blocking. Thread-safe. */
  void closeAll() {
    if (!cursors.isEmpty()) {
      results.close(cursors);
    }
  }
}
