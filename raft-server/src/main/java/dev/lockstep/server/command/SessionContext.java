package dev.lockstep.server.command;

import dev.lockstep.protocol.SessionSettings;
import dev.lockstep.protocol.ZoneOffsets;
import dev.lockstep.sql.runtime.connection.ScriptConnection;
import java.sql.SQLException;
import java.util.function.LongToIntFunction;

/**
 * What a statement knows of its client's session. A log entry has only the parts that its statement
 * can read.
 *
 * @param zone the time zone; null for UTC, or {@link ZoneOffsets#LEFT_OUT}
 * @param settings the settings, among them the user's name; empty if they are left out
 */
public record SessionContext(ZoneOffsets zone, SessionSettings settings) {

  public static final SessionContext NONE = new SessionContext(null, SessionSettings.NONE);

  /** Lets the connection's next statements see this session. */
  public void applyTo(ScriptConnection connection) throws SQLException {
    connection.setZone(offsets());
    connection.setSettings(settings.values());
  }

  private LongToIntFunction offsets() {
    if (zone == null) {
      return null;
    }
    return zone.equals(ZoneOffsets.LEFT_OUT) ? ScriptConnection.UNKNOWN_ZONE : zone;
  }
}
