package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.link.ClientOptions;
import dev.lockstep.jdbc.link.Link;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.HeldLocks;
import dev.lockstep.protocol.RowsSeen;

/**
 * Runs a query again after its cursor was lost, to fetch the rows that have not been received yet.
 * The request is read-only, because a function that it calls may have been replaced since.
 */
final class ResumedQuery extends Operation {
  private final ClientState state;
  private final ExecutionRequest request;
  private final ClientOptions options;
  private final RowsSeen seen;

  /** The transaction whose clock the query has as an early read, or null. */
  private final Transaction earlyIn;

  ResumedQuery(
      ClientState state,
      ExecutionRequest request,
      ClientOptions options,
      RowsSeen seen,
      Transaction earlyIn) {
    this.earlyIn = earlyIn;
    this.state = state;
    this.request = request.forReading();
    this.options = options;
    this.seen = seen;
  }

  @Override
  ClientMessage message(Link link, int timeoutMillis) {
    return earlyIn != null && seen.count() > 0
        ? request.restOfEarlyRead(state, earlyIn, timeoutMillis, options, seen)
        : request.message(state, 0, timeoutMillis, options, seen, HeldLocks.NONE, false);
  }
}
