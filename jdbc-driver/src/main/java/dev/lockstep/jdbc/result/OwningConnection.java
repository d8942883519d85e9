package dev.lockstep.jdbc.result;

import dev.lockstep.jdbc.client.ClusterClient;
import dev.lockstep.jdbc.config.ConnectionSettings;
import dev.lockstep.jdbc.session.SessionTransactions;
import dev.lockstep.jdbc.value.MomentFormat;
import dev.lockstep.protocol.Column;
import java.sql.Connection;
import java.sql.ResultSet;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;

/** What a result or an array needs of the connection that it came from. */
public interface OwningConnection extends Connection {
  /** The name of a database's only schema. */
  String SCHEMA = "main";

  ConnectionSettings settings();

  ClusterClient client();

  SessionTransactions transactions();

  MomentFormat moments();

  /** Whether the database is of PostgreSQL's kind. */
  boolean isStandardMode();

  /** Returns the zone that SET TIME ZONE changes, or null in SQLite's kind. */
  ZoneId sessionZone();

  /** Whether a decimal that its column cannot hold is rounded instead of rejected. */
  boolean roundsDecimals();

  /** Whether the connection reports a database product name other than SQLite. */
  boolean passesForAnother();

  /** Returns the subclasses of {@code PGobject} that the application has chosen, by type name. */
  Map<String, Class<?>> dataTypes();

  /** Returns a result of rows that are in memory. */
  ResultSet resultOf(List<Column> columns, List<Object[]> rows);
}
