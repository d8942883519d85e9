package dev.lockstep.server.apply;

import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.command.BuildIndex;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Cause;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.execute.TransactionAbortedException;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.sql.runtime.error.SqlError;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.index.BuildProgress;
import dev.lockstep.sql.runtime.index.IndexBuilds;
import java.sql.SQLException;
import java.util.List;

/** Applies a {@link BuildIndex} command. Its result is the build's progress, as update counts. */
final class IndexSteps {
  private IndexSteps() {}

  /**
   * Takes the step. It has no savepoint, which would copy each page that it changes.
   *
   * @throws TransactionAbortedException if a row does not fit the index
   */
  static CommandResult apply(BuildIndex command, long index, StateConnection connection)
      throws SQLException, TransactionAbortedException {
    if (command.changesSchema()) {
      connection.defining();
    }
    connection.writer().checkTransaction();
    connection.writer().beginStatement(0, 0, 0);
    IndexBuilds builds = connection.indexBuilds();
    try {
      BuildProgress progress =
          switch (command.step()) {
            case START -> builds.start(command.statement(), index);
            case ADVANCE -> builds.advance(command.build(), command.rowsMax());
            case TRIM -> builds.trim(command.build(), command.rowsMax());
            case REMOVE -> builds.remove(command.build(), command.rowsMax());
          };
      return new CommandResult.Executed(List.of(new StatementResult(progress.numbers(), null)));
    } catch (SQLException e) {
      SqlFailure failure = SqlErrors.classify(e);
      if (!failure.isStatementError()) {
        throw e;
      }
      SqlError error = failure.error();
      throw new TransactionAbortedException(
          new Failed(Cause.STATEMENT, error.sqlState(), error.vendorCode(), error.message(), 0, 0));
    }
  }
}
