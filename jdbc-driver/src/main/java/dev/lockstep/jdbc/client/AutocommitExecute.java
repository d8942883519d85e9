package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.link.ClientOptions;
import dev.lockstep.jdbc.link.Link;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.RowsSeen;

/**
 * A request in autocommit mode. All its retries carry the same sequence number, which lets the
 * cluster detect duplicates and apply the request at most once.
 */
final class AutocommitExecute extends Write {
  private final ClientState state;
  private final ExecutionRequest request;
  private final ClientOptions options;

  AutocommitExecute(ClientState state, ExecutionRequest request, ClientOptions options) {
    super(state);
    this.state = state;
    this.request = request;
    this.options = options;
  }

  @Override
  ClientMessage attempt(Link link, int timeoutMillis) {
    return request.message(state, sequence(), timeoutMillis, options, RowsSeen.NONE);
  }

  @Override
  boolean foreignKeys(Link link) {
    boolean present = link.foreignKeys();
    boolean differs = state.foreignKeys != present && !isResolvingOutcome() && !request.onlyReads();
    return differs ? state.foreignKeys : present;
  }

  @Override
  boolean isAttempted() {
    return !request.onlyReads();
  }

  @Override
  boolean waits() {
    return request.hasWaitClause();
  }

  @Override
  void lost() {
    if (isAttempted()) {
      mayHaveArrived();
    }
  }
}
