package dev.lockstep.server.step;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.ClientMessage.Resume;
import dev.lockstep.protocol.Fingerprint;
import dev.lockstep.protocol.ScriptStep;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Executed;
import dev.lockstep.protocol.ServerMessage.Stepped;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.protocol.StatementResult.RowSet;
import dev.lockstep.server.execute.RowSink;
import dev.lockstep.server.execute.RowSpool;
import dev.lockstep.server.query.SpooledResults;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/**
 * The results of one transaction that may write which are too large for an answer. Each is written
 * to a spool while its step runs, and becomes a cursor when the step is taken. For the thread of
 * the request, except where it says otherwise.
 */
final class LargeResults {
  private final SpooledResults results;
  private final Supplier<RowSpool> spools;

  /** Of the request in progress, by the number of their steps. */
  private final Map<Integer, RowSpool> written = new HashMap<>(2);

  /** The steps that are being taken again; null during other requests. */
  private List<ScriptStep> replayed;

  /** Whether the client of the step in progress would rather stream a large result. */
  private boolean fitsAnswer;

  private final List<Long> cursors = new CopyOnWriteArrayList<>();

  /** Cursors that the client had at another node and has not asked for here, with their steps. */
  private final Map<Long, Fingerprint> unclaimed = new ConcurrentHashMap<>(2);

  LargeResults(SpooledResults results, Supplier<RowSpool> spools) {
    this.results = results;
    this.spools = spools;
  }

  /** Work that takes steps. */
  interface Work {
    ServerMessage run() throws RefusedException;
  }

  /**
   * Where the rows of a step go that has turned out to have a large result; null if it is to fail.
   */
  RowSink sinkOf(int step) {
    if (fitsAnswer) {
      return null;
    }
    if (replayed != null && !isOpen(replayed.get(step))) {
      return RowSink.NOWHERE;
    }
    if (results.room() <= written.size()) {
      return RowSink.TOO_MANY;
    }
    return written.computeIfAbsent(step, number -> spools.get());
  }

  private static boolean isOpen(ScriptStep step) {
    return step.fetched().stream().anyMatch(fetched -> !fetched.complete());
  }

  /** Takes a step. If its result is large, the answer gets the first rows and a cursor. */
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
        // The step is in the script, so the client must get its receipt.
        return new Stepped(
            step.receipt(),
            null,
            Failures.statement("58030", "the statement has run, but its rows cannot be read"));
      }
      Executed executed = step.executed();
      StatementResult result = new StatementResult(executed.results().get(0).updateCounts(), rows);
      return new Stepped(
          step.receipt(), new Executed(executed.appliedIndex(), false, List.of(result)), null);
    } finally {
      fitsAnswer = false;
      dropWritten();
    }
  }

  /** Takes the steps of another node again, and keeps the results that the client still reads. */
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
   * The cursor for the rest of a result that was begun at another node. Its step has shown the same
   * here, and steps with the same fingerprint have the same rows.
   */
  ServerMessage claim(Request request, Execute execute, long appliedIndex) throws RefusedException {
    for (Iterator<Map.Entry<Long, Fingerprint>> each = unclaimed.entrySet().iterator();
        each.hasNext(); ) {
      Map.Entry<Long, Fingerprint> kept = each.next();
      if (kept.getValue().equals(execute.seen().digest())) {
        each.remove();
        RowSet rows = results.after(request, kept.getKey(), execute.seen().count());
        return new Executed(appliedIndex, false, List.of(StatementResult.ofRows(rows)));
      }
    }
    return Failures.protocol("rows to skip in a result that the transaction does not have");
  }

  /** Whether the transaction has had none. For any thread. */
  boolean isEmpty() {
    return cursors.isEmpty();
  }

  /** The transaction is over: what the client has not asked for, it cannot. For any thread. */
  void closeUnclaimed() {
    if (!unclaimed.isEmpty()) {
      results.close(unclaimed.keySet());
    }
  }

  /** For any thread; does not block. */
  void closeAll() {
    if (!cursors.isEmpty()) {
      results.close(cursors);
    }
  }
}
