package dev.lockstep.server.transaction;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.execute.TransactionLimits;

/**
 * What a transaction begins with.
 *
 * @param session the session, or {@link SessionId#NONE} if it has not been opened yet
 * @param clockMillis the clock of all its steps
 * @param seed the seed of all its steps
 * @param foreignKeys whether foreign keys are enforced
 * @param limits what it may take; the node's own limits are the most it gets
 */
public record TransactionStart(
    SessionId session,
    long clockMillis,
    long seed,
    TransactionMode mode,
    boolean foreignKeys,
    TransactionLimits limits) {}
