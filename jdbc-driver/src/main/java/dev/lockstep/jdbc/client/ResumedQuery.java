package dev.lockstep.jdbc.client;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.RowsSeen;

/** A query that is executed again for the rest of its rows. */
final class ResumedQuery extends Operation {
  private final ClientState state;
  private final Request request;
  private final ClientOptions options;
  private final RowsSeen seen;

  /** A fresh sequence number. Reusing the last one would return the result of the last write. */
  private final long sequence;

  ResumedQuery(ClientState state, Request request, ClientOptions options, RowsSeen seen) {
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
