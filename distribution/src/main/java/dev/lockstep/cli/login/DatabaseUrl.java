package dev.lockstep.cli.login;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a person gives as the database: the URL that applications use, or less. */
public final class DatabaseUrl {
  private static final String PREFIX = "jdbc:lockstep:";
  private static final String DEFAULT_DATABASE = "shop";

  /** How every release of a node names its database when it refuses another one with 3D000. */
  private static final Pattern ACTUAL_DATABASE =
      Pattern.compile("this cluster keeps \"([\\w.-]+)\"");

  private DatabaseUrl() {}

  /**
   * Like {@link #of(String)}, but asks the cluster if no database is named. The question goes
   * through the driver, so that all its ways to log in work.
   */
  public static String resolve(String given, Properties properties) throws SQLException {
    String url = of(given);
    if (given.startsWith(PREFIX) || place(given).contains("/")) {
      return url;
    }
    try {
      DriverManager.getConnection(url, properties).close();
      return url;
    } catch (SQLException e) {
      Matcher actual = ACTUAL_DATABASE.matcher(String.valueOf(e.getMessage()));
      if ("3D000".equals(e.getSQLState()) && actual.find()) {
        return of(given, actual.group(1));
      }
      throw e;
    }
  }

  /** The part before the properties. */
  private static String place(String given) {
    return given.split("\\?", 2)[0];
  }

  /**
   * @param given {@code HOST:PORT,…}, {@code HOST:PORT,…/DATABASE}, both also with properties
   *     behind a question mark, or the whole URL
   * @return the URL for the driver
   */
  static String of(String given) {
    return of(given, DEFAULT_DATABASE);
  }

  private static String of(String given, String database) {
    if (given.startsWith(PREFIX)) {
      return given;
    }
    String place = place(given);
    return PREFIX
        + "//"
        + place
        + (place.contains("/") ? "" : "/" + database)
        + given.substring(place.length());
  }
}
