package dev.lockstep.server.transaction;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.command.StatementCommand;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * What others propose is kept back, so that a transaction works on the committed state, and nothing
 * that is applied undoes its steps. Safe for use by several threads.
 */
public interface LogHold extends AutoCloseable {
  /** Who keeps it back. */
  interface Source {
    /**
     * Waits until everything that was proposed before is applied here. Blocks; not to be called
     * with the writer's lock.
     *
     * @param session of the transaction, or {@link SessionId#NONE}
     * @param sql what takes long, for those who wait
     * @param wanted asked every few milliseconds whether to go on waiting
     * @param look to be called every few milliseconds until it is closed
     * @return null if that cannot be had at present
     */
    LogHold hold(SessionId session, String sql, BooleanSupplier wanted, Runnable look);
  }

  /**
   * Has the log set aside numbers of sequences, for those who ask meanwhile. To be called first,
   * once. Blocks; not to be called with the writer's lock.
   *
   * @param statements what the transaction has run or is about to; their sequences are left alone
   * @param wanted as for {@link Source#hold}
   */
  default void setNumbersAside(List<StatementCommand> statements, BooleanSupplier wanted) {}

  /**
   * The transaction runs these statements next. If they would see that numbers are set aside, these
   * are given back first. Blocks like {@link #setNumbersAside}.
   */
  default void expect(List<StatementCommand> statements, BooleanSupplier wanted) {}

  /** Whether somebody waits for the end. */
  boolean isWaitedFor();

  /** Whether {@link #close} was called. A hold may close itself after an error. */
  default boolean isClosed() {
    return false;
  }

  /**
   * Lets through what the caller proposes in this call; gives back what it returns. If the hold is
   * closed during the call, the others go on only after it.
   */
  boolean pass(BooleanSupplier proposal);

  /** The others go on, soon. Idempotent; never blocks. */
  @Override
  void close();
}
