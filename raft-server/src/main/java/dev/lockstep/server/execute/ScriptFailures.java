package dev.lockstep.server.execute;

import dev.lockstep.server.command.CommandResult.Cause;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.disk.DiskSpace;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.error.SqlError;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.sql.SQLException;
import java.util.List;

/**
 * Turns what went wrong in a script into its result. Replicas compare results, so a released text
 * or SQLSTATE may change only with a new format.
 */
public final class ScriptFailures {
  private final StateConnection connection;
  private final DiskSpace room;

  ScriptFailures(StateConnection connection, DiskSpace room) {
    this.connection = connection;
    this.room = room;
  }

  /**
   * Returns the result of a statement that fails alike on every replica.
   *
   * @throws SQLException if the failure is specific to this node
   */
  Failed failed(SQLException e, List<StatementCommand> list, StatementRunner.Run run)
      throws Interrupted, SQLException {
    SqlFailure undecoded = SqlErrors.classifyUndecoded(e);
    int decodingFormat =
        InvalidValueException.isRaised(undecoded.error().message())
            ? FirstFormat.PROGRAMS
            : FirstFormat.VALUE_FUNCTIONS;
    SqlFailure failure = connection.hasAgreedOn(decodingFormat) ? SqlErrors.classify(e) : undecoded;
    return switch (failure.kind()) {
      case STATEMENT -> failed(withStateOfSequences(failure.error()), run);
      case INTERRUPTED -> throw new Interrupted();
      case DISK_FULL -> {
        // SQLite also reports "disk full" when an AUTOINCREMENT table has run out of rowids. That
        // case is an ordinary statement error, identical on every node.
        if (room.isLow() || !ExhaustedCounter.isPossible(connection.writer().connection(), list)) {
          throw e;
        }
        int vendorCode = failure.error().vendorCode();
        yield failed(
            new SqlError(SqlState.SEQUENCE_LIMIT_EXCEEDED, vendorCode, failure.error().message()),
            run);
      }
      case FAULT -> throw e;
    };
  }

  /**
   * Returns the error with SQLSTATE 2200H if it reports an exhausted sequence. In log format 1 the
   * error stays unchanged, because older replicas lack this mapping and all replicas must produce
   * the same result.
   */
  private SqlError withStateOfSequences(SqlError error) {
    return error.message().equals(SequenceUpdate.AT_ITS_END)
            && connection.hasAgreedOn(FirstFormat.NEXTVAL)
        ? new SqlError(SqlState.SEQUENCE_LIMIT_EXCEEDED, error.vendorCode(), error.message())
        : error;
  }

  public static Failed failed(StatementRefused e, StatementRunner.Run run) {
    return new Failed(
        Cause.STATEMENT, e.sqlState(), e.vendorCode(), e.getMessage(), run.statement(), run.row());
  }

  public static Failed failed(SqlError error, StatementRunner.Run run) {
    return new Failed(
        Cause.STATEMENT,
        error.sqlState(),
        error.vendorCode(),
        error.message(),
        run.statement(),
        run.row());
  }

  /**
   * Returns the serialization failure for a transaction whose request at the given index produced a
   * different result when re-executed.
   */
  public static Failed changed(int step) {
    return new Failed(
        Cause.TRANSACTION_LOST,
        SqlState.SERIALIZATION_FAILURE.code(),
        0,
        "could not serialize access: what the transaction read has changed",
        step,
        0);
  }

  /**
   * Returns the error for a transaction whose replay needs more SQLite bytecode operations than
   * allowed. The cause is data that others have written meanwhile, so it is reported as a
   * serialization failure.
   */
  public static Failed takesTooLong() {
    return new Failed(
        Cause.TRANSACTION_LOST,
        SqlState.SERIALIZATION_FAILURE.code(),
        "could not serialize access: the transaction takes too long on what others have written");
  }
}
