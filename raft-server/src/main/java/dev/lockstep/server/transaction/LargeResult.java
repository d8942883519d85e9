package dev.lockstep.server.transaction;

import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Rows;
import dev.lockstep.server.execute.RowSink;
import dev.lockstep.server.execute.StatementRefused;
import java.util.List;
import java.util.function.Supplier;

/**
 * Retries a step with {@link Rows#ANY_SIZE} if its rows do not fit in one answer, so that other
 * steps pay nothing for unlimited results. Each step has its own instance.
 */
final class LargeResult {
  /** Null if unlimited results are disabled. Supplies null if this step may not have one. */
  private final Supplier<RowSink> sinks;

  /** Null until the result has turned out to be large. */
  private RowSink sink;

  LargeResult(Supplier<RowSink> sinks) {
    this.sinks = sinks;
  }

  /** The statements as they are to be run now, and to be in the log. */
  List<StatementCommand> form(List<StatementCommand> statements) {
    return sink == null ? statements : List.of(statements.get(0).withRows(Rows.ANY_SIZE));
  }

  /** Where the rows go. */
  RowSink sink() {
    return sink == null ? RowSink.NOWHERE : sink;
  }

  /**
   * Whether this attempt's result was too large, and the step should be retried with a row sink.
   */
  boolean turnsOutLarge(List<StatementCommand> tried, CommandResult result) {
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
