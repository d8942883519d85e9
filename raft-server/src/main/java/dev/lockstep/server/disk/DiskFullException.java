package dev.lockstep.server.disk;

import dev.lockstep.sql.error.SqlState;
import java.io.IOException;

/** Something was not begun, because the disk has no room for it: SQLSTATE 53100. */
public final class DiskFullException extends IOException {
  private static final long serialVersionUID = 1L;

  /** SQLSTATE, {@code disk_full}. */
  public static final String SQL_STATE = SqlState.DISK_FULL.code();

  DiskFullException(String message) {
    super(message);
  }
}
