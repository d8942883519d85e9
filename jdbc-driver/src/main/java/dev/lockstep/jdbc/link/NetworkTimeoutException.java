package dev.lockstep.jdbc.link;

import java.io.IOException;

/** Thrown when the application's network timeout expires while waiting for a response. */
public final class NetworkTimeoutException extends IOException {
  private static final long serialVersionUID = 1L;

  NetworkTimeoutException(String message) {
    super(message);
  }
}
