package dev.lockstep.jdbc.client;

import dev.lockstep.protocol.ClientMessage;

/** Turns foreign keys off on the link to the leader, and fails if that is not supported. */
final class SwitchForeignKeysOff extends Operation {
  @Override
  boolean foreignKeys(Link link) {
    return false;
  }

  @Override
  ClientMessage message(Link link, int timeoutMillis) {
    return new ClientMessage.Ping();
  }
}
