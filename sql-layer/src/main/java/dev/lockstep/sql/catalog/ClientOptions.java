package dev.lockstep.sql.catalog;

import dev.lockstep.sql.syntax.text.SqlNames;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All that a session contributes to the translation of a text. So it is part of the key of every
 * cache of translations. SQLite's kind has no schemas and no zones, and ignores it.
 *
 * @param definingZone the time zone of new checks, and of the literals in new indexes; null for UTC
 * @param isLimited whether the user's rights depend on the object. Then each definition is
 *     translated alone, and with the rights that it needs
 * @param closedSchemas the names on the path that the user may not use, and that lookups skip
 * @param hasOwners false while the cluster's log format is too old for owners
 */
public record ClientOptions(
    SearchPath searchPath,
    ZoneId definingZone,
    boolean isLimited,
    List<String> closedSchemas,
    boolean hasOwners) {
  /** The options of a session in UTC that has only {@code public} on its search path. */
  public static final ClientOptions DEFAULT =
      new ClientOptions(SearchPath.PUBLIC, null, false, List.of(), true);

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
            Stream.of(
                definingZone,
                isLimited,
                hasOwners,
                closedSchemas.stream().map(SqlNames::quoted).toList(),
                searchPath.isOfRoutine(),
                searchPath.user() == null,
                searchPath.user()),
            searchPath.names().stream())
        .map(part -> SqlNames.quoted(String.valueOf(part)))
        .collect(Collectors.joining(" "));
  }

  public ClientOptions with(SearchPath other) {
    return new ClientOptions(other, definingZone, isLimited, closedSchemas, hasOwners);
  }

  public ClientOptions with(ZoneId other) {
    return new ClientOptions(searchPath, other, isLimited, closedSchemas, hasOwners);
  }

  public ClientOptions withOwners(boolean areKept) {
    return new ClientOptions(searchPath, definingZone, isLimited, closedSchemas, areKept);
  }

  /** Returns these options for a limited user, given the test for a schema without USAGE. */
  public ClientOptions ofLimitedUser(Predicate<String> isClosed) {
    return new ClientOptions(
        searchPath,
        definingZone,
        true,
        searchPath.expanded().stream().filter(isClosed).toList(),
        hasOwners);
  }

  /** Returns these options for code that runs with the rights of its owner. */
  ClientOptions ofOwner() {
    return new ClientOptions(searchPath, definingZone, isLimited, List.of(), hasOwners);
  }
}
