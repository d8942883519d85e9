package dev.lockstep.cli.login;

import dev.lockstep.server.cli.common.DatabaseFlag;
import dev.lockstep.sql.runtime.error.SqlState;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Expands a command-line database address, which may be abbreviated, to a JDBC URL. */
public final class DatabaseUrl {
  private static final String PREFIX = "jdbc:lockstep:";
  private static final String DEFAULT_DATABASE = "shop";

  /**
   * Extracts the first database's name from the error message for an unknown database (SQLSTATE
   * 3D000). The wording of that message is the same in every release.
   */
  private static final Pattern ACTUAL_DATABASE =
      Pattern.compile("this cluster keeps \"([\\w.-]+)\"");

  private DatabaseUrl() {}

  /**
   * Returns the JDBC URL for an address. If nothing names a database, asks the cluster for its
   * first one. The lookup uses the JDBC driver, so that all of the driver's login methods work.
   *
   * @param database the value of {@code --database}, which overrides the address; empty for none
   * @param err is told if the first of several databases was taken
   */
  public static String resolve(
      String given, String database, Properties properties, PrintWriter err) throws SQLException {
    if (!database.isEmpty()) {
      return withDatabase(of(given), database);
    }
    if (namesDatabase(given)) {
      return of(given);
    }
    try {
      return of(given, firstDatabase(given, DEFAULT_DATABASE, properties, err));
    } catch (SQLException e) {
      Matcher actual = ACTUAL_DATABASE.matcher(String.valueOf(e.getMessage()));
      if (SqlState.INVALID_CATALOG_NAME.code().equals(e.getSQLState()) && actual.find()) {
        return of(given, firstDatabase(given, actual.group(1), properties, err));
      }
      throw e;
    }
  }

  /** Asks the guessed database for the name of the first, since it may be a further one. */
  private static String firstDatabase(
      String given, String guess, Properties properties, PrintWriter err) throws SQLException {
    try (Connection connection =
        DriverManager.getConnection(of(given, guess), SessionZone.utc(properties))) {
      if (!hasOtherDatabases(connection)) {
        return guess;
      }
      List<String> names = new ArrayList<>();
      try (Statement statement = connection.createStatement();
          ResultSet rows =
              statement.executeQuery(
                  "SELECT name FROM lockstep.all_databases ORDER BY is_first DESC, name")) {
        while (rows.next()) {
          names.add(rows.getString(1));
        }
      }
      String first = names.remove(0);
      err.println(DatabaseFlag.notice("the first database, " + first, names));
      return first;
    }
  }

  /** Whether the cluster has several databases. */
  public static boolean hasOtherDatabases(Connection connection) throws SQLException {
    try (ResultSet catalogs = connection.getMetaData().getCatalogs()) {
      int count = 0;
      while (catalogs.next()) {
        count++;
      }
      return count > 1;
    }
  }

  public static boolean namesDatabase(String given) {
    return given.startsWith(PREFIX) || place(given).contains("/");
  }

  /** Returns a JDBC URL with the same nodes and properties, for another database. */
  public static String withDatabase(String url, String database) {
    String name = URLEncoder.encode(database, StandardCharsets.UTF_8);
    String place = place(url);
    if (place.matches(PREFIX + "(sqlite:|postgresql:)?embedded:.*")) {
      // Of two values of a property, the last one counts.
      return url + (url.contains("?") ? "&" : "?") + "database=" + name;
    }
    return place.replaceFirst("(//[^/]*)/.*", "$1") + "/" + name + url.substring(place.length());
  }

  /**
   * Returns the database's name in a JDBC URL, or else the name of an embedded node's directory.
   */
  public static String nameIn(String url) {
    Matcher property = Pattern.compile(".*[?&]database=([^&]+).*").matcher(url);
    return property.matches()
        ? property.group(1)
        : url.replaceFirst("[?;].*", "").replaceFirst(".*/", "");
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
