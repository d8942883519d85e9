package dev.lockstep.jdbc.config;

import dev.lockstep.jdbc.error.DriverSqlState;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Map;

/** The properties with which URLs for 0.5.0 ask for what PostgreSQL's kind always does. */
final class RetiredProperties {
  static final String DIALECT = "dialect";

  /** The dialect that the URL {@code jdbc:lockstep:postgresql:} implies. */
  static final String POSTGRESQL = "postgresql";

  /** What a program that has switched a flag off must do instead. */
  private static final Map<String, String> STEPS =
      Map.of(
          "realSchemas", "CREATE SCHEMA always creates a schema; choose one with currentSchema",
          "numericOids", "an OID is always a number; cast it to regclass or regtype for its name",
          "literalFloats", "a bound Float always equals its literal; bind a Double to widen it",
          "longQuotients",
              "a quotient always has PostgreSQL's digits; round it, or widen its column",
          "pgConnection", "a connection always unwraps to PGConnection",
          "requireRollback",
              "a conflict always aborts its transaction; call rollback() after 40001");

  private RetiredProperties() {}

  static boolean isKnown(String name) {
    return name.equals(DIALECT) || STEPS.containsKey(name);
  }

  /** Applies the property {@code dialect}. */
  static void takeDialect(ConnectionSettings settings, String value) throws SQLException {
    switch (value.toLowerCase(Locale.ROOT)) {
      case "lockstep" -> {}
      case "postgresql15" -> settings.nameDialect();
      case POSTGRESQL -> {
        settings.nameDialect();
        settings.set(ConnectionProperty.CERTIFY_QUERIES.name(), "true");
      }
      default -> throw notAllowed(DIALECT, "one of lockstep, postgresql, postgresql15");
    }
  }

  /** Checks a property that is one of the flags, and does nothing for any other. */
  static void checkFlag(ConnectionSettings settings, String name, String value)
      throws SQLException {
    if (!STEPS.containsKey(name) || value.equalsIgnoreCase("true")) {
      return;
    } else if (!value.equalsIgnoreCase("false")) {
      throw notAllowed(name, "one of false, true");
    }
    settings.refuseInStandardMode(
        DriverSqlState.INVALID_ARGUMENT.exception(
            "remove "
                + name
                + "=false: in a database of PostgreSQL's kind, "
                + STEPS.get(name)
                + ". See \"From 0.5.0\" in UPGRADING.md"));
  }

  private static SQLException notAllowed(String name, String allowed) {
    return DriverSqlState.INVALID_ARGUMENT.exception(
        "property " + name + " has a value that is not allowed; " + allowed + " is expected");
  }
}
