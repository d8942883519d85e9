package dev.lockstep.server.transaction.state;

import dev.lockstep.protocol.Isolation;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.execute.TransactionLimits;

/**
 * The parameters that are fixed when a transaction begins.
 *
 * @param session the session, or {@link SessionId#NONE} if none has been opened yet
 * @param clock the current time as all of the transaction's statements see it
 * @param seed the random seed for all of the transaction's statements
 * @param foreignKeys whether foreign keys are enforced
 * @param limits the requested limits, which are capped at the node's limits
 * @param certifiesQueries false only at READ COMMITTED, if the client relies on row locks instead
 */
public record TransactionStart(
    SessionId session,
    long clock,
    long seed,
    TransactionMode mode,
    boolean foreignKeys,
    TransactionLimits limits,
    Isolation isolation,
    boolean certifiesQueries) {
  /** Creates the parameters of a transaction whose queries are certified. */
  public TransactionStart(
      SessionId session,
      long clock,
      long seed,
      TransactionMode mode,
      boolean foreignKeys,
      TransactionLimits limits,
      Isolation isolation) {
    this(session, clock, seed, mode, foreignKeys, limits, isolation, true);
  }

  /** Creates the parameters of a serializable transaction. */
  public TransactionStart(
      SessionId session,
      long clock,
      long seed,
      TransactionMode mode,
      boolean foreignKeys,
      TransactionLimits limits) {
    this(session, clock, seed, mode, foreignKeys, limits, Isolation.SERIALIZABLE, true);
  }
}
