package dev.lockstep.protocol;

/**
 * Thrown for a malformed message, or one that exceeds {@link Limits}. The connection that delivered
 * the message can no longer be trusted and is closed.
 */
public final class ProtocolException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public ProtocolException(String message) {
    super(message);
  }
}
