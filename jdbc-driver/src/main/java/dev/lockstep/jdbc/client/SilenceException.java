package dev.lockstep.jdbc.client;

import java.io.IOException;

/** Thrown when the application's network timeout expires while waiting for a response. */
final class SilenceException extends IOException {
  private static final long serialVersionUID = 1L;

  SilenceException(String message) {
    super(message);
  }
}
