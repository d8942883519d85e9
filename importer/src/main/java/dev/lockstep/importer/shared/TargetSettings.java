package dev.lockstep.importer.shared;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.ZoneId;
import java.time.ZoneOffset;

/**
 * The settings of the target database that decide how values are stored.
 *
 * @param zone the time zone in which the connection stores instants
 * @param isStandardMode whether the database is of PostgreSQL's kind, which enforces declared types
 */
public record TargetSettings(ZoneId zone, boolean isStandardMode) {
  public static TargetSettings of(Connection connection) throws SQLException {
    String zone = connection.getClientInfo("timeZone");
    return new TargetSettings(
        zone == null ? ZoneOffset.UTC : ZoneId.of(zone),
        "standard".equals(connection.getClientInfo("sqlMode")));
  }
}
