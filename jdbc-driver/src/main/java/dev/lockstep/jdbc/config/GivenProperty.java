package dev.lockstep.jdbc.config;

import dev.lockstep.jdbc.error.DriverSqlState;
import java.sql.SQLException;
import java.util.List;

/**
 * A property as the application has given it.
 *
 * @param before how messages call what precedes it in the URL; null if it is not from the URL
 * @param mayBeQuoted false if the name could be the rest of a password with an ampersand
 */
record GivenProperty(String name, String value, String before, boolean mayBeQuoted) {
  /** Creates a property that is not from the URL. */
  GivenProperty(String name, String value) {
    this(name, value, null, true);
  }

  /** Applies the properties in order, so that the last of one name wins. */
  static void applyAll(List<GivenProperty> properties, ConnectionSettings settings)
      throws SQLException {
    // The dialect gives defaults, so it comes first wherever it stands.
    String dialect = null;
    for (GivenProperty property : properties) {
      dialect = property.name.equals(RetiredProperties.DIALECT) ? property.value : dialect;
    }
    if (dialect != null) {
      RetiredProperties.takeDialect(settings, dialect);
    }
    for (GivenProperty property : properties) {
      property.applyTo(settings);
    }
  }

  private void applyTo(ConnectionSettings settings) throws SQLException {
    if (PgjdbcProperties.take(settings, name, value)) {
      return;
    }
    boolean isKnown = ConnectionSettings.isProperty(name);
    boolean isTypo = !isKnown && ConnectionProperty.resemblesOne(name);
    if (!isKnown && !isTypo && settings.isStandardMode()) {
      String shown = mayBeQuoted ? "the property '" + name + "'" : "a property after the password";
      PgjdbcProperties.ignore(settings, name, value, shown);
    } else if (isKnown || before == null) {
      settings.set(name, value);
    } else {
      throw DriverSqlState.INVALID_ARGUMENT.exception(
          "there is no "
              + (isTypo ? "property '" + name + "'" : "such property as the one after " + before)
              + "; was "
              + ConnectionProperty.nearestName(name)
              + " meant? Write '&' in a value as %26");
    }
  }

  /** Omits the value, which may be a password. */
  @Override
  public String toString() {
    return name;
  }
}
