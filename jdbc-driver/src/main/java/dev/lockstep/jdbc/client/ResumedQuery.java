package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.link.ClientOptions;
import dev.lockstep.jdbc.link.Link;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.RowsSeen;

/**
 * Runs a query again after its cursor was lost, to fetch the rows that have not been received yet.
 */
final class ResumedQuery extends Operation {
  private final ClientState state;
  private final ExecutionRequest request;
  private final ClientOptions options;
  private final RowsSeen seen;

  /**
   * A new sequence number for this query. If the previous number were reused, the node would treat
   * the query as a retry of the last write and return that write's result.
   */
  private final long sequence;

  ResumedQuery(ClientState state, ExecutionRequest request, ClientOptions options, RowsSeen seen) {
    this.state = state;
    this.request = request;
    this.options = options;
    this.seen = seen;
    this.sequence = ++state.lastSequence;
  }

  @Override
  ClientMessage message(Link link, int timeoutMillis) {
    return request.message(state, sequence, timeoutMillis, options, seen);
  }
}
