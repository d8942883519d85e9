package dev.lockstep.server.transaction.range;

import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.PartObserver;
import dev.lockstep.server.execute.ScriptContext;
import dev.lockstep.sql.facts.rows.ChangeCapture;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.facts.rows.StatementRanges;
import dev.lockstep.sql.runtime.connection.ScriptConnection;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Records the key ranges that a program reads and changes, statement by statement and with their
 * actual values. It watches a script from its construction until it is closed.
 */
public final class CallCapture implements PartObserver, AutoCloseable {

  /** After so many statements on tables, the call counts as using its whole tables. */
  private static final int PARTS_MAX = 512;

  /** One executed write, and the rows that it has changed. */
  public record Write(StepRanges ranges, List<KeyRange> changes) {}

  private final StepRanges call;
  private final ScriptContext script;
  private final ScriptConnection connection;

  /** Null on a reader. */
  private final ChangeCapture capture;

  private final Set<KeyRange> reads = new LinkedHashSet<>();
  private final List<Write> writes = new ArrayList<>();
  private final List<KeyRange> tableEnds = new ArrayList<>(0);
  private long rowCount;
  private int parts;
  private boolean isCoarse;

  /** The write that is being captured, or null. */
  private StepRanges running;

  /** Null unless the current statement has SKIP LOCKED. */
  private SkippingPart skipping;

  public CallCapture(
      StepRanges call, ScriptContext script, ScriptConnection connection, ChangeCapture capture) {
    this.call = call;
    this.script = script;
    this.connection = connection;
    this.capture = capture;
    script.observeParts(this);
  }

  @Override
  public void before(StatementCommand part) throws SQLException {
    running = null;
    skipping = call.skipping().get(part.call().sql());
    String sql = skipping == null ? part.call().sql() : skipping.original();
    StatementRanges known = call.ranges().get(0).parts().get(sql);
    if (isCoarse || known.usesNoTable()) {
      return;
    }
    isCoarse = ++parts == PARTS_MAX;
    StepRanges ranges = StepRanges.of(List.of(part), text -> known);
    if (!ranges.canCapture()) {
      addReads(ranges.reads(connection));
      return;
    }
    try {
      capture.begin(ranges.ranges().get(0), ranges.parameterRows());
      running = ranges;
    } catch (SQLException e) {
      giveUp(e);
    }
  }

  @Override
  public void after(boolean succeeded) throws SQLException {
    if (running == null) {
      return;
    }
    try {
      if (succeeded) {
        capture.afterRun();
        ChangeCapture.Effects effects = capture.finish(false);
        addReads(effects.reads());
        writes.add(new Write(running, effects.changes()));
        tableEnds.addAll(effects.tableEnds());
        rowCount += effects.rowCount();
      } else {
        addReads(running.reads());
      }
    } catch (SQLException e) {
      giveUp(e);
    } finally {
      capture.abort();
    }
  }

  private void addReads(List<KeyRange> more) {
    reads.addAll(skipping == null ? more : skipping.narrow(more));
  }

  /** Replicas make no lookups, so the error of one must never become the call's result. */
  private void giveUp(SQLException e) throws SQLException {
    if (!SqlErrors.classify(e).isStatementError()) {
      throw e;
    }
    isCoarse = true;
  }

  public List<KeyRange> reads() {
    return isCoarse ? call.reads() : List.copyOf(reads);
  }

  /** Returns the captured writes, including those that a handler has undone. */
  public List<Write> writes() {
    return writes;
  }

  public ChangeCapture.Effects effectsOf(CommandResult result) {
    if (!(result instanceof CommandResult.Executed)) {
      return new ChangeCapture.Effects(reads(), List.of(), List.of(), 0);
    }
    List<KeyRange> changes =
        isCoarse
            ? call.coarseChanges()
            : writes.stream().flatMap(write -> write.changes().stream()).distinct().toList();
    return new ChangeCapture.Effects(reads(), changes, tableEnds, rowCount);
  }

  @Override
  public void close() {
    script.observeParts(null);
    if (capture != null) {
      capture.abort();
    }
  }
}
