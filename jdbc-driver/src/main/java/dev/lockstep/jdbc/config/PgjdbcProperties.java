package dev.lockstep.jdbc.config;

import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.protocol.SessionSettings;
import dev.lockstep.protocol.ZoneNames;
import java.sql.SQLException;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Handles the properties that a connection to PostgreSQL's kind inherits from a URL for pgjdbc.
 * That driver ignores what it does not know, so applications pass anything.
 */
final class PgjdbcProperties {
  /** Matches the names that may ask for encryption, a kind of login, or another way to connect. */
  private static final Pattern SECURITY =
      Pattern.compile(
          "(?i)ssl|tls|gss|kerberos|jaas|sspi|spnego|scram|auth|channelBinding|passw|crypt|cert"
              + "|trust|keystore|secur|socketFactory|^service$");

  /** The values with which such a property demands nothing. */
  private static final Set<String> NO_DEMAND = Set.of("", "false", "disable", "allow", "prefer");

  /**
   * The properties that describe what Lockstep does anyway, or how pgjdbc does its work. The
   * callback, which DBeaver always names, serves only a client's key, and that is refused.
   */
  private static final Set<String> HARMLESS =
      Set.of("stringtype", "preferQueryMode", "prepareThreshold", "sslpasswordcallback");

  private static final Map<String, String> SERVER_TYPES =
      Map.of(
          "master", "primary",
          "preferprimary", "primary",
          "secondary", "preferFollower",
          "slave", "preferFollower",
          "prefersecondary", "preferFollower",
          "preferslave", "preferFollower");

  /** One setting in {@code options}. In a URL, pgjdbc reads a plus sign as a space. */
  private static final Pattern OPTION =
      Pattern.compile("\\G[\\s+]*(?:-c[\\s+]*|--)([\\w.-]+)=((?:\\\\.|(?!\\+-)[^\\s\\\\])*+)");

  private PgjdbcProperties() {}

  /**
   * Applies a property or value of pgjdbc.
   *
   * @return false if it has no meaning of its own in the database's kind
   */
  static boolean take(ConnectionSettings settings, String name, String value) throws SQLException {
    String asked = value.strip().toLowerCase(Locale.ROOT);
    if (name.equals("options")) {
      takeOptions(settings, value.strip());
    } else if (!settings.isStandardMode()) {
      return false;
    } else if (name.equals("currentSchema")) {
      settings.setSearchPath(value);
    } else if (name.equals("targetServerType") && SERVER_TYPES.containsKey(asked)) {
      settings.set(name, SERVER_TYPES.get(asked));
    } else if (name.matches("(connect|login)Timeout") && asked.equals("0")) {
      settings.warn("the property '" + name + "' keeps its default, since it needs a limit");
    } else {
      return HARMLESS.contains(name);
    }
    return true;
  }

  private static void takeOptions(ConnectionSettings settings, String options) throws SQLException {
    Matcher option = OPTION.matcher(options);
    int end = 0;
    for (; option.find(); end = option.end()) {
      String name = option.group(1).replace('-', '_');
      String value = option.group(2).replaceAll("\\\\(.)", "$1");
      if (name.equalsIgnoreCase(SessionSettings.TIME_ZONE)) {
        takeZone(settings, value);
      } else if (!settings.isStandardMode()) {
        throw notInSqlite();
      } else if (name.equalsIgnoreCase(SessionSettings.SEARCH_PATH)) {
        settings.setSearchPath(value);
      } else {
        settings.addOpeningStatement("SET " + name + " = '" + value.replace("'", "''") + "'");
      }
    }
    if (end < options.length()) {
      throw DriverSqlState.INVALID_ARGUMENT.exception(
          "property options has a value that is not allowed; -c name=value is expected");
    }
  }

  /** Both kinds accept UTC, so that a tool can ask for it before it knows the kind. */
  private static void takeZone(ConnectionSettings settings, String value) throws SQLException {
    String name = ZoneNames.canonical(value);
    if (name == null) {
      throw DriverSqlState.INVALID_ARGUMENT.exception(
          "invalid value for parameter \"timezone\" in the property options");
    } else if (!settings.isStandardMode()
        && !ZoneNames.zoneOf(name).normalized().equals(ZoneOffset.UTC)) {
      throw notInSqlite();
    }
    settings.setFirstZone(name);
  }

  private static SQLException notInSqlite() {
    return DriverSqlState.INVALID_ARGUMENT.exception(
        "a session of SQLite's kind has no settings for the property options; for a time zone, use"
            + " the property timeZone");
  }

  /**
   * Ignores an unknown property with a warning, unless it concerns security.
   *
   * @param shown how messages name the property
   */
  static void ignore(ConnectionSettings settings, String name, String value, String shown)
      throws SQLException {
    if (SECURITY.matcher(name).find()
        && !NO_DEMAND.contains(value.strip().toLowerCase(Locale.ROOT))) {
      throw DriverSqlState.NOT_SUPPORTED.exception(
          shown
              + " concerns security, and this driver does not have it; use user, password, sslmode"
              + " and sslrootcert");
    }
    settings.warn(shown + " is unknown, and is ignored");
  }
}
