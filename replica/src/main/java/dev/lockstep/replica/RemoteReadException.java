package dev.lockstep.replica;

import dev.lockstep.jdbc.spi.RemoteReason;

/** Says that a node must answer a query. This is routine, so the exception has no stack trace. */
final class RemoteReadException extends Exception {
  private static final long serialVersionUID = 1;

  private final RemoteReason reason;

  RemoteReadException(RemoteReason reason) {
    super(reason.name(), null, false, false);
    this.reason = reason;
  }

  RemoteReason reason() {
    return reason;
  }
}
