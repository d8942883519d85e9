package dev.lockstep.jdbc.client;

import dev.lockstep.protocol.ClientMessage;

/** Finds out whether the leader can do without foreign keys, and prepares it. */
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
