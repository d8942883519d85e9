package dev.lockstep.jdbc.client;

import dev.lockstep.protocol.ClientMessage;

/** A request without side effects, which can be retried freely at any node. */
final class Inquiry extends Operation {
  private final ClientMessage message;

  Inquiry(ClientMessage message) {
    this.message = message;
  }

  @Override
  ClientMessage message(Link link, int timeoutMillis) {
    return message;
  }
}
