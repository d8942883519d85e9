package dev.lockstep.testkit.jdbc;

import dev.lockstep.testkit.LocalCluster;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * The connections of one test of certification. They are serializable, go on after a failed
 * statement, and are closed together.
 */
final class Clients implements AutoCloseable {
  private final String url;
  private final List<Connection> opened = new ArrayList<>();

  Clients(LocalCluster cluster) {
    this.url = cluster.jdbcUrl() + "?isolation=serializable&autosave=always";
  }

  /** A new connection without autocommit, with URL properties as {@code name=value}. */
  Connection begin(String... properties) throws SQLException {
    Connection connection = DriverManager.getConnection(url + "&" + String.join("&", properties));
    opened.add(connection);
    connection.setAutoCommit(false);
    return connection;
  }

  /** As {@link #run}, on a connection of its own in autocommit mode. */
  List<String> autocommit(String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url)) {
      return run(connection, sql);
    }
  }

  /** Runs a statement, and returns the first column of its result, if it has one. */
  static List<String> run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return statement.execute(sql) ? firstColumn(statement.getResultSet()) : List.of();
    }
  }

  static List<String> firstColumn(ResultSet rows) throws SQLException {
    List<String> values = new ArrayList<>();
    while (rows.next()) {
      values.add(rows.getString(1));
    }
    return values;
  }

  @Override
  public void close() throws SQLException {
    for (Connection connection : opened) {
      connection.close();
    }
  }
}
