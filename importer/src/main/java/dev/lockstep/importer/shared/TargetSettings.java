package dev.lockstep.importer.shared;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.ZoneId;
import java.time.ZoneOffset;

/**
 * The settings of the target database that decide how values are stored.
 *
 * @param zone the time zone in which the connection stores instants
 * @param isStandardMode whether the database enforces declared types
 * @param hasSessionZone whether the connection reads a time without an offset as a local one
 */
public record TargetSettings(ZoneId zone, boolean isStandardMode, boolean hasSessionZone) {
  public static TargetSettings of(Connection connection) throws SQLException {
    String zone = connection.getClientInfo("timeZone");
    return new TargetSettings(
        zone == null ? ZoneOffset.UTC : ZoneId.of(zone),
        "standard".equals(connection.getClientInfo("sqlMode")),
        "PostgreSQL".equals(connection.getMetaData().getDatabaseProductName()));
  }
}
