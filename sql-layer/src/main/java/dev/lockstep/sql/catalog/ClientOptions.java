package dev.lockstep.sql.catalog;

import dev.lockstep.sql.syntax.text.SqlNames;
import java.time.ZoneId;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All that a session contributes to the translation of a text. So it is part of the key of every
 * cache of translations. SQLite's kind has no schemas and no zones, and ignores it.
 *
 * @param definingZone the time zone of new checks, and of the literals in new indexes; null for UTC
 */
public record ClientOptions(SearchPath searchPath, ZoneId definingZone) {
  /** The options of a session in UTC that has only {@code public} on its search path. */
  public static final ClientOptions DEFAULT = new ClientOptions(SearchPath.PUBLIC, null);

  /**
   * Returns the options of a session in UTC.
   *
   * @param searchPath the value of the setting, or null if the session has not set it
   * @param user the name for which {@code $user} stands
   */
  public static ClientOptions of(String searchPath, String user) {
    return DEFAULT.with(
        SearchPath.parse(Objects.requireNonNullElse(searchPath, SearchPath.DEFAULT), user));
  }

  /** Returns a text that no other options have. */
  public String key() {
    return Stream.concat(
            Stream.of(definingZone, searchPath.user() == null, searchPath.user()),
            searchPath.names().stream())
        .map(part -> SqlNames.quoted(String.valueOf(part)))
        .collect(Collectors.joining(" "));
  }

  public ClientOptions with(SearchPath other) {
    return new ClientOptions(other, definingZone);
  }

  public ClientOptions with(ZoneId other) {
    return new ClientOptions(searchPath, other);
  }
}
