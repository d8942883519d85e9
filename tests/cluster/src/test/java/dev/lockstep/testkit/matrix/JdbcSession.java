package dev.lockstep.testkit.matrix;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Logs in with its first statement. */
final class JdbcSession implements Session {
  /** PostgreSQL's warnings for a GRANT or REVOKE by somebody who is not the owner. */
  private static final List<String> NOT_GRANTED = List.of("01006", "01007");

  private final String url;
  private final String user;
  private Connection connection;

  JdbcSession(String url, String user) {
    this.url = url;
    this.user = user;
  }

  @Override
  public Outcome run(String sql) {
    try (Statement statement = connection().createStatement()) {
      if (statement.execute(sql)) {
        return Outcome.rows(rows(statement.getResultSet()));
      }
      for (SQLWarning w = statement.getWarnings(); w != null; w = w.getNextWarning()) {
        if (NOT_GRANTED.contains(w.getSQLState())) {
          return new Outcome(w.getSQLState(), w.getMessage());
        }
      }
      return Outcome.DONE;
    } catch (SQLException e) {
      return new Outcome(e.getSQLState(), e.getMessage().lines().findFirst().orElse(""));
    }
  }

  static boolean isNotGranted(Outcome outcome) {
    return NOT_GRANTED.contains(outcome.state());
  }

  List<List<String>> query(String sql) {
    try (Statement statement = connection().createStatement()) {
      return rows(statement.executeQuery(sql));
    } catch (SQLException e) {
      throw new IllegalStateException(sql, e);
    }
  }

  private Connection connection() throws SQLException {
    if (connection == null) {
      connection = DriverManager.getConnection(url, user, Database.PASSWORD);
    }
    return connection;
  }

  private static List<List<String>> rows(ResultSet result) throws SQLException {
    List<List<String>> rows = new ArrayList<>();
    while (result.next()) {
      List<String> row = new ArrayList<>();
      for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
        row.add(result.getString(i));
      }
      rows.add(row);
    }
    return rows;
  }

  @Override
  public void close() {
    try {
      if (connection != null) {
        connection.close();
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
