package dev.lockstep.server.transaction;

import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Rows;
import dev.lockstep.server.execute.RowSink;
import dev.lockstep.server.execute.StatementRefused;
import java.util.List;
import java.util.function.Supplier;

/**
 * The second try of a step whose rows do not fit one answer: it runs again with {@link
 * Rows#ANY_SIZE}. So all other steps pay nothing for results of any size. One for each step.
 */
final class LargeResult {
  /** Null if the transaction has no results of any size; gives null if this step has none. */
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

  /** Looks at what a try came to. Returns whether that is no step, and there is to be another. */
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
