package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.link.Link;
import dev.lockstep.protocol.ClientMessage;

/**
 * Turns off foreign key enforcement on the connection to the leader. Fails if the leader does not
 * support that.
 */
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
