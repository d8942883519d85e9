package dev.lockstep.server.transaction;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.command.StatementCommand;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * A barrier that keeps other writes out of the log while a long transaction runs. Applying those
 * writes would roll back the transaction's uncommitted work on the shared write connection.
 * Thread-safe.
 */
public interface LogHold extends AutoCloseable {
  /** Creates holds. */
  interface Source {
    /**
     * Starts a hold, and waits until all earlier proposals are applied. Must not be called with the
     * writer's lock.
     *
     * @param session the transaction's session, or {@link SessionId#NONE}
     * @param sql the long statement, to show to waiting clients
     * @param wanted polled every few milliseconds; false aborts the wait
     * @param look run every few milliseconds until the hold is closed
     * @return null if no hold is possible now
     */
    LogHold hold(SessionId session, String sql, BooleanSupplier wanted, Runnable look);
  }

  /**
   * Reserves sequence values for other clients to use during the hold. Call once, first. Blocks,
   * and must not be called with the writer's lock.
   *
   * @param statements the statements that the transaction has run or is about to run; no values are
   *     reserved from the sequences that they use
   * @param wanted as for {@link Source#hold}
   */
  default void setNumbersAside(List<StatementCommand> statements, BooleanSupplier wanted) {}

  /**
   * Announces the statements that the transaction will run next. If they might access a sequence
   * from which values were reserved for other clients, the unused values are first given back.
   * Blocks like {@link #setNumbersAside}.
   */
  default void expect(List<StatementCommand> statements, BooleanSupplier wanted) {}

  /** Whether a client's proposal is waiting for the hold to end. */
  boolean isWaitedFor();

  /** Whether {@link #close} was called. A hold may close itself after an error. */
  default boolean isClosed() {
    return false;
  }

  /**
   * Runs {@code proposal} so that it bypasses the hold, and returns its result. A concurrent close
   * takes effect after the call.
   */
  boolean pass(BooleanSupplier proposal);

  /** Releases the queued proposals asynchronously. Idempotent; never blocks. */
  @Override
  void close();
}
