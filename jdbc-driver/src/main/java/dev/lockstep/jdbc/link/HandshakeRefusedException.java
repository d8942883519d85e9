package dev.lockstep.jdbc.link;

import dev.lockstep.protocol.ServerMessage.Failure;
import java.io.IOException;

/** Thrown when a node rejects the handshake or the login. */
final class HandshakeRefusedException extends IOException {
  private static final long serialVersionUID = 1L;

  private final transient Failure failure;

  HandshakeRefusedException(NodeAddress address, Failure failure) {
    super(address + ": " + failure.message());
    this.failure = failure;
  }

  Failure failure() {
    return failure;
  }
}
