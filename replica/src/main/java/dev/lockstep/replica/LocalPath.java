package dev.lockstep.replica;

import dev.lockstep.jdbc.spi.LocalReplica.Requirements;
import dev.lockstep.jdbc.spi.RemoteReason;
import dev.lockstep.sql.catalog.ClientOptions;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.SearchPath;
import java.util.List;

/**
 * Cuts a session's search path to its first schema. A replica has only some tables, so it cannot
 * tell whether another object there hides a table of a later schema.
 */
final class LocalPath {
  /** What {@code $user} stands for in a database without users. */
  private static final String ANONYMOUS = "anonymous";

  private LocalPath() {}

  /**
   * Returns the options with which the replica translates a session's queries.
   *
   * @throws RemoteReadException if only a node knows the first schema
   */
  static ClientOptions optionsFor(Requirements session, Schema copy) throws RemoteReadException {
    String first = copy.schemas().size() == 1 ? Schema.PUBLIC : firstSchema(session, copy);
    if (first == null) {
      throw new RemoteReadException(RemoteReason.UNSUPPORTED);
    }
    return ClientOptions.DEFAULT.with(new SearchPath(List.of(first), null, false));
  }

  private static String firstSchema(Requirements session, Schema copy) {
    if (session.searchPath() == null) {
      return null;
    }
    for (String name : SearchPath.parse(session.searchPath(), null).names()) {
      if (!name.equals("$user") && copy.schemaNamed(name) != null) {
        return copy.schemaNamed(name);
      } else if (name.equals("$user")
          && (copy.schemaNamed(session.user()) != null || copy.schemaNamed(ANONYMOUS) != null)) {
        return null;
      }
    }
    return null;
  }
}
