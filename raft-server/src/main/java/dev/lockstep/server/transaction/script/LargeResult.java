package dev.lockstep.server.transaction.script;

import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Rows;
import dev.lockstep.server.execute.RowSink;
import dev.lockstep.server.execute.StatementRefused;
import java.util.List;
import java.util.function.Supplier;

/**
 * Lets a statement in a transaction return more rows than fit in one response. The statement first
 * runs with a limit on its result's size, so that small results have no overhead. If it exceeds the
 * limit, it runs again without one ({@link Rows#ANY_SIZE}). Each request has its own instance.
 */
public final class LargeResult {
  /**
   * Provides a place to write the rows of a result that is too large for one response. Such a
   * result fails the request if this field is null (large results are disabled) or if the supplier
   * returns null.
   */
  private final Supplier<RowSink> sinks;

  /**
   * The destination of the rows; null until the result has turned out to be too large for one
   * response.
   */
  private RowSink sink;

  public LargeResult(Supplier<RowSink> sinks) {
    this.sinks = sinks;
  }

  /**
   * Returns the statements to run and to log. If their result has proved too large for one
   * response, they are marked {@link Rows#ANY_SIZE} to lift the size limit. Otherwise they are
   * unchanged.
   */
  public List<StatementCommand> form(List<StatementCommand> statements) {
    return sink == null ? statements : List.of(statements.get(0).withRows(Rows.ANY_SIZE));
  }

  /**
   * Returns the destination for the rows of a large result, or a discarding sink if the result is
   * not large.
   */
  public RowSink sink() {
    return sink == null ? RowSink.NOWHERE : sink;
  }

  /**
   * Decides whether to rerun a statement without the result size limit. Returns true if its rows
   * did not fit in one response, and a destination for oversized results is available. The rerun
   * writes its rows to that destination.
   */
  public boolean turnsOutLarge(List<StatementCommand> tried, CommandResult result) {
    boolean large =
        sinks != null
            && result instanceof CommandResult.Failed failed
            && StatementRefused.isResultTooLarge(failed)
            && tried.size() == 1
            && tried.get(0).rows() == Rows.RESULT
            && tried.get(0).call().parameterRows().size() == 1;
    if (large) {
      sink = sinks.get();
    }
    return large && sink != null;
  }
}
