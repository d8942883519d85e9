package dev.lockstep.server.disk;

import dev.lockstep.sql.runtime.error.SqlState;
import java.io.IOException;

/**
 * Signals that an operation was not started because there is too little disk space (SQLSTATE
 * 53100).
 */
public final class DiskFullException extends IOException {
  private static final long serialVersionUID = 1L;

  /** The SQLSTATE code for {@code disk_full}. */
  public static final String SQL_STATE = SqlState.DISK_FULL.code();

  DiskFullException(String message) {
    super(message);
  }
}
