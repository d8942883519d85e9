package dev.lockstep.cli.dump;

import dev.lockstep.importer.shared.ListedRights;
import dev.lockstep.importer.shared.TargetSettings;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/**
 * The read-only transaction from which a dump reads everything. If its node is lost, the driver
 * repeats the queries on another node, and fails with 40001 unless they return the same rows.
 */
final class Snapshot implements AutoCloseable {
  /** Converts the current row of a result. */
  interface Row<T> {
    T read(ResultSet row) throws SQLException;
  }

  private final Connection connection;
  private final boolean isStandardMode;
  private final boolean hasRights;

  private Snapshot(Connection connection, boolean isStandardMode, boolean hasRights) {
    this.hasRights = hasRights;
    this.connection = connection;
    this.isStandardMode = isStandardMode;
  }

  /** Connects. In PostgreSQL's kind, values then have PostgreSQL's spelling, in UTC. */
  static Snapshot open(String url, Properties login) throws SQLException {
    Properties properties = new Properties();
    properties.putAll(login);
    properties.setProperty("isolation", "serializable");
    properties.setProperty("readOnly", "true");
    // The dump goes on after a view that cannot be read.
    properties.setProperty("autosave", "always");
    properties.setProperty("transactionTimeout", "1440m");
    properties.setProperty("options", "-c TimeZone=UTC");
    Connection connection = DriverManager.getConnection(url, properties);
    try {
      boolean isStandardMode = TargetSettings.of(connection).isStandardMode();
      if (isStandardMode) {
        // The dump names the tables of public without their schema.
        connection.setSchema("public");
      }
      boolean hasRights = ListedRights.of(connection).hasOwners();
      connection.setAutoCommit(false);
      return new Snapshot(connection, isStandardMode, hasRights);
    } catch (SQLException e) {
      connection.close();
      throw e;
    }
  }

  boolean isStandardMode() {
    return isStandardMode;
  }

  /** Whether the database has recorded owners when the snapshot began. */
  boolean hasRights() {
    return hasRights;
  }

  /** Call this last: after a system table, a node reads queries by its present schema. */
  ListedRights readRights() throws SQLException {
    return ListedRights.of(connection);
  }

  /** Returns the connection, for those who describe queries on it. */
  Connection connection() {
    return connection;
  }

  Schema readSchema() throws SQLException {
    return new SchemaReader().readFromNode(connection);
  }

  /** Returns all rows of a small result. */
  <T> List<T> list(String sql, Row<T> row, String... parameters) throws SQLException {
    try (PreparedStatement query = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        query.setString(i + 1, parameters[i]);
      }
      List<T> all = new ArrayList<>();
      try (ResultSet rows = query.executeQuery()) {
        while (rows.next()) {
          all.add(row.read(rows));
        }
      }
      return all;
    }
  }

  /** Returns the first column of a small result. */
  List<String> texts(String sql, String... parameters) throws SQLException {
    return list(sql, row -> row.getString(1), parameters);
  }

  /** Returns a statement for a large result, which the caller closes. */
  Statement statement() throws SQLException {
    return connection.createStatement();
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
