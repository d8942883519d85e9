package dev.lockstep.server.log.jraft.transport;

import java.io.IOException;

/** The other side does not keep to the protocol of members, or is none; the message says how. */
final class PeerProtocolException extends IOException {
  private static final long serialVersionUID = 1L;

  PeerProtocolException(String how) {
    super(how);
  }
}
