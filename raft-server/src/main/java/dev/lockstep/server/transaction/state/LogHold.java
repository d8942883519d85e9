package dev.lockstep.server.transaction.state;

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
  /** A factory for the barriers that keep other writes out of the log. */
  public interface Source {
    /**
     * Starts keeping other writes out of the log, and waits until all writes proposed earlier are
     * applied. The caller must not hold the write connection's lock, which is needed to apply them.
     *
     * @param session the transaction's session, or {@link SessionId#NONE}
     * @param sql the long statement, to show to waiting clients
     * @param wanted polled every few milliseconds; false aborts the wait
     * @param poll a callback that runs every few milliseconds until the hold is closed
     * @return the hold, or null if none is possible now
     */
    LogHold hold(SessionId session, String sql, BooleanSupplier wanted, Runnable poll);
  }

  /**
   * Reserves sequence values in advance, so that other clients can still get values while their
   * writes are kept out of the log. Call once, before any other method. Blocks; the caller must not
   * hold the write connection's lock.
   *
   * @param statements the statements that the transaction has run or is about to run; no values are
   *     reserved from the sequences that they use
   * @param wanted as for {@link Source#hold}
   */
  default void setNumbersAside(List<StatementCommand> statements, BooleanSupplier wanted) {}

  /** Call instead of {@link #setNumbersAside} to make other clients wait for sequence values. */
  default void setNothingAside() {}

  /**
   * Announces the statements that the transaction is about to run; call before running them. They
   * may use a sequence from which {@link #setNumbersAside} has reserved values for other clients.
   * In that case, the unused reserved values are first returned to their sequences. Blocks; the
   * caller must not hold the write connection's lock.
   */
  default void expect(List<StatementCommand> statements, BooleanSupplier wanted) {}

  /** Whether another client's write is waiting for this barrier to be lifted. */
  boolean isWaitedFor();

  /** Whether {@link #close} was called. A hold may close itself after an error. */
  default boolean isClosed() {
    return false;
  }

  /**
   * Runs {@code proposal}, letting its entry into the log ahead of the blocked writes, and returns
   * its result. A concurrent close takes effect after the call.
   */
  boolean pass(BooleanSupplier proposal);

  /**
   * Lifts the barrier, so that the blocked writes enter the log asynchronously. Idempotent; never
   * blocks.
   */
  @Override
  void close();
}
