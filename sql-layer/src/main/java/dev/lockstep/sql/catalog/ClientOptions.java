package dev.lockstep.sql.catalog;

import dev.lockstep.sql.syntax.text.SqlNames;
import java.time.ZoneId;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All that a session contributes to the translation of a text. So it is part of the key of every
 * cache of translations.
 *
 * @param realSchemas whether CREATE SCHEMA creates a schema, and not a second name of {@code
 *     public}. Without it, {@code public} is always on the search path
 * @param numericOids whether a selected OID is a number, and not a name
 * @param literalFloats whether a bound Float equals its literal in a REAL column
 * @param definingZone the time zone of new checks, and of the literals in new indexes; null for UTC
 */
public record ClientOptions(
    ClientDialect dialect,
    SearchPath searchPath,
    boolean realSchemas,
    boolean numericOids,
    boolean literalFloats,
    ZoneId definingZone) {
  public ClientOptions(
      ClientDialect dialect, SearchPath searchPath, boolean realSchemas, boolean numericOids) {
    this(dialect, searchPath, realSchemas, numericOids, false, null);
  }

  /** Returns the options of a session that has chosen only its dialect. */
  public static ClientOptions of(ClientDialect dialect) {
    return new ClientOptions(dialect, SearchPath.PUBLIC, false, false);
  }

  /** The options of a session that has only {@code public} on its search path. */
  public static final ClientOptions DEFAULT =
      new ClientOptions(ClientDialect.POSTGRESQL, SearchPath.PUBLIC, true, true, true, null);

  /**
   * Returns the options of a session, in a database of either kind.
   *
   * @param searchPath the value of the setting, or null if the session has not set it
   * @param user the name for which {@code $user} stands
   */
  public static ClientOptions of(String searchPath, String user) {
    return DEFAULT.with(
        SearchPath.parse(searchPath == null ? SearchPath.DEFAULT : searchPath, user));
  }

  /** Returns a text that no other options have. */
  public String key() {
    return Stream.concat(
            Stream.of(
                dialect,
                realSchemas,
                numericOids,
                literalFloats,
                definingZone,
                searchPath.user() == null,
                searchPath.user()),
            searchPath.names().stream())
        .map(part -> SqlNames.quoted(String.valueOf(part)))
        .collect(Collectors.joining(" "));
  }

  public ClientOptions with(ClientDialect other) {
    return new ClientOptions(
        other, searchPath, realSchemas, numericOids, literalFloats, definingZone);
  }

  public ClientOptions with(SearchPath other) {
    return new ClientOptions(dialect, other, realSchemas, numericOids, literalFloats, definingZone);
  }

  public ClientOptions with(ZoneId other) {
    return new ClientOptions(dialect, searchPath, realSchemas, numericOids, literalFloats, other);
  }

  /** Whether the client has neither long quotients nor real schemas, like every URL of 0.4.0. */
  public boolean mayBeOfReleasedUrl() {
    return dialect.roundsQuotients() && !realSchemas;
  }

  public ClientOptions withLiteralFloats(boolean value) {
    return new ClientOptions(dialect, searchPath, realSchemas, numericOids, value, definingZone);
  }
}
