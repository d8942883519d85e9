package dev.lockstep.replica;

import java.io.IOException;

/** Says that the replica's file does not hold what the cluster holds. */
final class DamagedCopyException extends IOException {
  private static final long serialVersionUID = 1;

  DamagedCopyException(String message) {
    super(message);
  }
}
