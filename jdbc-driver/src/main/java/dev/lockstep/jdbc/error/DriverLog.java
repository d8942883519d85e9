package dev.lockstep.jdbc.error;

import java.util.logging.Level;
import java.util.logging.Logger;

/** The driver's log. Debug messages have the level FINE. */
public final class DriverLog {
  /** The driver's logger, which {@code Driver.getParentLogger} returns. */
  public static final Logger LOGGER = Logger.getLogger("dev.lockstep.jdbc");

  private DriverLog() {}

  public static void fine(String message, Throwable cause) {
    LOGGER.log(Level.FINE, message, cause);
  }

  public static void fine(String format, Object... arguments) {
    if (LOGGER.isLoggable(Level.FINE)) {
      LOGGER.log(Level.FINE, String.format(format, arguments));
    }
  }
}
