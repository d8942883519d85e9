package dev.lockstep.importer.shared;

import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.runtime.access.Securable;
import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The roles, owners and rights of a database, as its system tables show them to every user. */
public final class ListedRights {
  /** The name of the owner of what no role has created. */
  public static final String BUILT_IN_OWNER = "pg_database_owner";

  /** A role, with those of which it is a member. */
  public record Role(String name, boolean isSuperuser, List<String> groups) {}

  /**
   * Rights on objects that are created later.
   *
   * @param objects TABLES, SEQUENCES, ROUTINES or SCHEMAS; null for {@code ON ALL TABLES}
   * @param schema null if none is named
   * @param creator null for every creator
   */
  public record Default(
      String grantee, String objects, String schema, String creator, int rights) {}

  /** The names of tables and schemas are in lower case, so they contain none of these words. */
  private static final Pattern DEFAULT =
      Pattern.compile("(?s)(?:ALL TABLES|NEW ([A-Z]+))(?: IN SCHEMA (.+?))?(?: FOR ROLE (.+))?");

  private final SortedMap<String, Role> roles = new TreeMap<>();
  private final Map<String, SortedMap<String, Integer>> byObject = new HashMap<>();
  private final List<Default> defaults = new ArrayList<>();

  private ListedRights() {}

  public static ListedRights of(Connection database) throws SQLException {
    ListedRights listed = new ListedRights();
    try (Statement statement = database.createStatement()) {
      try (ResultSet row =
          statement.executeQuery("SELECT name, superuser, roles FROM lockstep.users")) {
        while (row.next()) {
          List<String> groups = row.getString(3).isEmpty() ? List.of() : split(row.getString(3));
          listed.roles.put(row.getString(1), new Role(row.getString(1), row.getBoolean(2), groups));
        }
      }
      try (ResultSet row =
          statement.executeQuery(
              "SELECT grantee, object, privileges FROM lockstep.grants ORDER BY 1, 2")) {
        while (row.next()) {
          listed.add(row.getString(1), row.getString(2), maskOf(row.getString(3)));
        }
      }
    }
    return listed;
  }

  private static List<String> split(String list) {
    return List.of(list.split(", ", -1));
  }

  private static int maskOf(String privileges) {
    return Privilege.maskOf(
        Stream.of(Privilege.values())
            .filter(each -> split(privileges).contains(each.name()))
            .toArray(Privilege[]::new));
  }

  private void add(String grantee, String object, int rights) {
    Matcher parts = DEFAULT.matcher(object);
    if (parts.matches()) {
      defaults.add(new Default(grantee, parts.group(1), parts.group(2), parts.group(3), rights));
    } else {
      byObject.computeIfAbsent(object, _ -> new TreeMap<>()).put(grantee, rights);
    }
  }

  public SortedMap<String, Role> roles() {
    return roles;
  }

  public List<Default> defaults() {
    return defaults;
  }

  /** Whether the database records owners. One without users does not, nor does an older node. */
  public boolean hasOwners() {
    return byObject.keySet().stream().anyMatch(name -> name.matches("(?s)DATABASE|SCHEMA .*"));
  }

  /** Returns the rights on an object by grantee. Those of the built-in owner are not among them. */
  public SortedMap<String, Integer> on(String id) {
    SortedMap<String, Integer> rights = new TreeMap<>(listedOn(id));
    rights.remove(BUILT_IN_OWNER);
    return rights;
  }

  private Map<String, Integer> listedOn(String id) {
    return byObject.getOrDefault(Securable.inGrants(id), new TreeMap<>());
  }

  /** Returns a role, or {@link #BUILT_IN_OWNER}. */
  public String ownerOf(String id) {
    return on(id).entrySet().stream()
        .filter(each -> Privilege.OWNER.in(each.getValue()))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(BUILT_IN_OWNER);
  }

  /** Whether a routine or trigger has the mark {@link Privilege#ALL_RIGHTS}. */
  public boolean keepsAllRights(String id) {
    return Privilege.ALL_RIGHTS.in(listedOn(id).getOrDefault(BUILT_IN_OWNER, 0));
  }

  /** Returns a grantee as a statement names it. */
  public static String sql(String grantee) {
    return grantee.equals(AccessTable.EVERYBODY) ? "PUBLIC" : SqlNames.quoted(grantee);
  }
}
