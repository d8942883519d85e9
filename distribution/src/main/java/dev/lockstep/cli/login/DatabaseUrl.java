package dev.lockstep.cli.login;

import dev.lockstep.sql.error.SqlState;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Expands a command-line database address, which may be abbreviated, to a JDBC URL. */
public final class DatabaseUrl {
  private static final String PREFIX = "jdbc:lockstep:";
  private static final String DEFAULT_DATABASE = "shop";

  /**
   * Extracts the cluster's database name from the error message for an unknown database (SQLSTATE
   * 3D000). The wording of that message is the same in every release.
   */
  private static final Pattern ACTUAL_DATABASE =
      Pattern.compile("this cluster keeps \"([\\w.-]+)\"");

  private DatabaseUrl() {}

  /**
   * Returns the JDBC URL for an address, asking the cluster for the database name if the address
   * omits it. The lookup uses the JDBC driver, so that all of the driver's login methods work.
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
      if (SqlState.INVALID_CATALOG_NAME.code().equals(e.getSQLState()) && actual.find()) {
        return of(given, actual.group(1));
      }
      throw e;
    }
  }

  /** Returns the address without its query string. */
  private static String place(String given) {
    return given.split("\\?", 2)[0];
  }

  /**
   * Returns the JDBC URL for an address.
   *
   * @param given {@code HOST:PORT,…[/DATABASE][?PROPERTIES]}, or a complete JDBC URL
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
