package dev.lockstep.importer.rights;

import dev.lockstep.importer.core.FirstColumn;
import dev.lockstep.importer.dumpformat.GuardSettings;
import dev.lockstep.importer.shared.ListedRights;
import dev.lockstep.importer.shared.TargetSettings;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What decides about rights in the database of an import, read before the import changes anything.
 *
 * @param user the name with which the import has logged in; null if the cluster has no users
 * @param hadTables whether other programs may rely on the rights on the database as a whole
 */
public record TargetRights(ListedRights listed, String database, String user, boolean hadTables) {
  private static final String OBJECTS =
      "SELECT name FROM sqlite_schema AS stored_schema WHERE type IN ('table', 'view')"
          + " AND name NOT GLOB 'sqlite_*'";

  public static TargetRights of(Connection connection) throws SQLException {
    ListedRights listed = ListedRights.of(connection);
    boolean isStandardMode = TargetSettings.of(connection).isStandardMode();
    // A cluster without users ignores the name of a login.
    String user =
        isStandardMode
            ? FirstColumn.of(connection, "SELECT current_user").getFirst()
            : Objects.toString(connection.getMetaData().getUserName(), "");
    boolean isOpen = listed.roles().isEmpty() && user.matches("anonymous|");
    return new TargetRights(
        listed, connection.getCatalog(), isOpen ? null : user, !GuardSettings.isEmpty(connection));
  }

  /** Returns the ids of the objects that a connection sees. */
  public static Set<String> objectsIn(Connection connection) throws SQLException {
    return FirstColumn.of(connection, OBJECTS).stream()
        .map(SqlNames::lower)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Whether the user owns an object. An administrator of the cluster is the built-in owner. */
  public boolean owns(String stored) {
    String owner = listed.ownerOf(SqlNames.lower(stored));
    return owner.equals(user)
        || (owner.equals(ListedRights.BUILT_IN_OWNER)
            && (user == null || !listed.roles().containsKey(user)));
  }
}
