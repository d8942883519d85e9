package dev.lockstep.server.execute;

import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Cause;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.sql.runtime.connection.QueryMemory;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.sql.SQLException;
import java.util.List;

/**
 * A reduced limit on the size of SQL values, which the leader uses to make statements fail before
 * they exhaust its memory.
 *
 * <p>Replicas apply log entries without this limit, so the same statements may give a different
 * result there. After running statements under the limit, the leader must therefore neither commit
 * their changes directly nor record their failure in the log.
 *
 * @param bytesMax the maximum size of a text, blob or row
 */
public record ValueLimit(int bytesMax) {
  public static final ValueLimit NONE = new ValueLimit(QueryMemory.VALUE_BYTES_MAX);

  /**
   * The result of statements that needed a larger text, blob or row than the limit allows. Their
   * changes are rolled back.
   */
  public static final Failed EXCEEDED =
      new Failed(
          Cause.STATEMENT,
          SqlState.OUT_OF_MEMORY.code(),
          "the statement may need more memory than this node has: compute fewer large values at"
              + " once, or give the nodes more memory");

  /** An action that executes the statements. */
  public interface Run {
    CommandResult get() throws TransactionAbortedException, Interrupted;
  }

  /** Whether this limit is lower than the default limit on value size. */
  public boolean isLower() {
    return bytesMax < NONE.bytesMax;
  }

  /**
   * Runs the statements with this limit on value size. Returns their result, or {@link #EXCEEDED}
   * if a value was too large.
   */
  public CommandResult run(SqliteWriter writer, List<StatementCommand> statements, Run run)
      throws SQLException, TransactionAbortedException, Interrupted {
    if (!isLower()) {
      return run.get();
    }
    try {
      writer.limitValues(bytesMax, statements.stream().map(each -> each.call().sql()).toList());
      CommandResult result = run.get();
      return exceeds(result) ? EXCEEDED : result;
    } catch (TransactionAbortedException e) {
      throw exceeds(e.result()) ? new TransactionAbortedException(EXCEEDED) : e;
    } finally {
      writer.allowAllValues();
    }
  }

  private static boolean exceeds(CommandResult result) {
    return result instanceof Failed failed
        && SqlErrors.isTooBig(failed.vendorCode(), failed.message());
  }
}
