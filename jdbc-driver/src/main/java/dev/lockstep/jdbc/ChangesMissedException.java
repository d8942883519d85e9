package dev.lockstep.jdbc;

import dev.lockstep.jdbc.error.DriverSqlState;
import java.sql.SQLNonTransientException;

/**
 * Thrown when a {@link ChangeFeed} cannot continue from a position without missing changes. This
 * happens if the changes have expired, the database was restored, or the feed was recreated. The
 * consumer must copy the tables again. The SQLSTATE is 72000.
 */
public final class ChangesMissedException extends SQLNonTransientException {
  private static final long serialVersionUID = 1L;

  ChangesMissedException(String message) {
    super(message, DriverSqlState.CHANGES_MISSED.code());
  }
}
