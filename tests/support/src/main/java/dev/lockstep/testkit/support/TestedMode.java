package dev.lockstep.testkit.support;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/**
 * The SQL mode in which the tests of frameworks and tools run. Select it with {@code
 * -Dlockstep.test.sqlMode=standard} or {@code -Dlockstep.test.sqlMode=sqlite}.
 */
public enum TestedMode {
  SQLITE,
  STANDARD;

  private static final String PROPERTY = "lockstep.test.sqlMode";
  private static final String TIMEOUTS = "?connectTimeout=5m&loginTimeout=5m&failoverTimeout=5m";

  /** Returns the selected mode, or SQLite's mode if none is selected. */
  public static TestedMode selected() {
    return selectedOr(SQLITE);
  }

  /** Returns the selected mode, or the fallback if none is selected. */
  public static TestedMode selectedOr(TestedMode fallback) {
    String name = System.getProperty(PROPERTY, "");
    return switch (name) {
      case "" -> fallback;
      case "sqlite" -> SQLITE;
      case "standard" -> STANDARD;
      default ->
          throw new IllegalArgumentException(PROPERTY + " must be sqlite or standard, not " + name);
    };
  }

  /** Returns the argument for this mode, where the modes differ by design. */
  public <T> T choose(T inSqliteMode, T inStandardMode) {
    return this == SQLITE ? inSqliteMode : inStandardMode;
  }

  /** Puts a new database into this mode. The URL must have no properties. */
  public void applyTo(String jdbcUrl) throws SQLException {
    if (this == STANDARD) {
      try (Connection connection = DriverManager.getConnection(jdbcUrl + TIMEOUTS)) {
        applyTo(connection);
      }
    }
  }

  /** Puts a new database into this mode. */
  public void applyTo(DataSource dataSource) throws SQLException {
    if (this == STANDARD) {
      try (Connection connection = dataSource.getConnection()) {
        applyTo(connection);
      }
    }
  }

  /** Puts a new database into this mode, through an administrator's connection. */
  public void applyTo(Connection connection) throws SQLException {
    if (this == STANDARD) {
      try (Statement statement = connection.createStatement()) {
        // The standard mode would renew statistics in the background. A new query plan can abort
        // a transaction that the test does not retry.
        statement.execute("ALTER DATABASE SET auto_analyze = off");
        statement.execute("ALTER DATABASE SET sql_mode = standard");
      }
    }
  }
}
