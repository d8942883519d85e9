package dev.lockstep.server.log.jraft.transport;

import java.io.IOException;

/** Signals that the other side has violated the peer protocol or is not a member. */
final class PeerProtocolException extends IOException {
  private static final long serialVersionUID = 1L;

  PeerProtocolException(String how) {
    super(how);
  }
}
