package dev.lockstep.replica;

import java.io.IOException;

/**
 * Signals that the replica's file is corrupt, or that its content differs from the cluster's data.
 */
final class DamagedCopyException extends IOException {
  private static final long serialVersionUID = 1;

  DamagedCopyException(String message) {
    super(message);
  }
}
