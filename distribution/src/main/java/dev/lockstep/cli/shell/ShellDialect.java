package dev.lockstep.cli.shell;

import dev.lockstep.sql.runtime.error.SqlState;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Chooses the dialect of the shell's connections, and with it how values are printed.
 *
 * @param asked the value of {@code --dialect} or of the URL's property; null if there is none
 * @param isPrompt whether a person types the statements
 */
record ShellDialect(String asked, boolean isPrompt) {
  private static final String NONE = "lockstep";
  private static final String POSTGRESQL = "postgresql";
  private static final String POSTGRESQL15 = "postgresql15";

  /** Finds the last value of the property, which is the one that counts. */
  private static final Pattern IN_URL = Pattern.compile(".*[?&]dialect=([^&]*)");

  /** The values of {@code --dialect}. */
  enum Flag {
    POSTGRESQL15,
    LOCKSTEP;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * An open connection.
   *
   * @param printsAsPsql whether its values are printed as PostgreSQL's texts
   */
  record Session(Connection connection, boolean printsAsPsql) {}

  /**
   * Returns the dialect for a command line.
   *
   * @param option the value of {@code --dialect}, which overrides the URL; may be null
   */
  static ShellDialect of(Flag option, String url, boolean isPrompt) {
    Matcher property = IN_URL.matcher(url);
    String implied = url.startsWith("jdbc:lockstep:postgresql:") ? POSTGRESQL : null;
    String inUrl = property.lookingAt() ? property.group(1) : implied;
    return new ShellDialect(option == null ? inUrl : option.toString(), isPrompt);
  }

  /**
   * Returns the properties with which no connection switches an empty database to the standard
   * mode, as the driver's dialects would. Only {@code sqlMode=standard} and {@code
   * dialect=postgresql} in the URL still do, because scripts rely on that.
   */
  Properties keepingMode(String url, Properties login) {
    Properties properties = copy(login);
    if (!POSTGRESQL.equalsIgnoreCase(asked) && !url.matches(".*[?&]sqlMode=.*")) {
      properties.setProperty("sqlMode", "any");
    }
    return properties;
  }

  /** Connects. Unless a dialect is asked for, the prompt takes one if the database allows it. */
  Session connect(String url, Properties given) throws SQLException {
    Properties login = keepingMode(url, given);
    if (asked == null && !isPrompt) {
      return new Session(DriverManager.getConnection(url, login), false);
    }
    if (asked != null && !asked.equalsIgnoreCase(POSTGRESQL15)) {
      // Scripts with dialect=postgresql rely on the output that they have always had.
      return new Session(open(url, login, asked), isPrompt && !asked.equalsIgnoreCase(NONE));
    }
    Connection connection = openInStandardMode(url, login);
    if (connection != null) {
      return new Session(connection, true);
    } else if (asked == null) {
      return new Session(DriverManager.getConnection(url, login), false);
    }
    throw new SQLException(
        "the dialect needs the standard mode, but the database is in SQLite's mode. Connect without"
            + " the dialect; to switch the database for good, an administrator must then run ALTER"
            + " DATABASE SET sql_mode = standard",
        SqlState.NOT_IN_PREREQUISITE_STATE.code());
  }

  /** Connects with the dialect, or returns null if the database is in SQLite's mode. */
  private static Connection openInStandardMode(String url, Properties login) throws SQLException {
    Connection connection = open(url, login, POSTGRESQL15);
    boolean isStandard = false;
    try {
      isStandard = connection.getClientInfo("sqlMode").equals("standard");
      return isStandard ? connection : null;
    } finally {
      if (!isStandard) {
        connection.close();
      }
    }
  }

  private static Connection open(String url, Properties login, String dialect) throws SQLException {
    Properties properties = copy(login);
    properties.setProperty("dialect", dialect);
    return DriverManager.getConnection(url, properties);
  }

  private static Properties copy(Properties properties) {
    Properties copy = new Properties();
    copy.putAll(properties);
    return copy;
  }
}
