package dev.lockstep.sql.runtime.access;

import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps rights with their objects. Replicas {@link #settle} after definitions: then each object has
 * one owner, and each right has an object. So an object is new exactly if it has no owner, and a
 * rebuild, which ends with the same id, keeps all rights. This is part of the log format.
 *
 * <p>Until a database has a user or a grant, nothing is recorded.
 */
public final class Ownership {

  /** Makes replicas settle between two statements of a request. Older formats ignore it. */
  public static final String SETTLE = "SELECT /*format 7: owners*/ 'settle'";

  /** Begins the statement that gives objects to another role. */
  public static final String TRANSFER =
      "UPDATE OR REPLACE " + AccessTable.TABLE + " SET grantee = ";

  private static final String RENAME = "UPDATE OR REPLACE " + AccessTable.TABLE + " SET object = ";

  private static final String UPDATE = "/*format 7: no result*/ ";

  private final Connection connection;
  private final List<AccessRow> rows;
  private final Map<String, Securable> objects;
  private final Set<String> owned;

  private Ownership(Connection connection) throws SQLException {
    this.connection = connection;
    this.rows = AccessRow.readAll(connection);
    this.objects = Securable.allIn(connection);
    this.owned =
        rows.stream()
            .filter(AccessRow::isOwnership)
            .map(AccessRow::object)
            .collect(Collectors.toSet());
  }

  /** Whether a database records owners. */
  public static boolean isKept(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT 1 FROM main.%s WHERE kind = '%s' LIMIT 1"
                    .formatted(AccessTable.TABLE, AccessRow.ON_OBJECT))) {
      return row.next();
    }
  }

  /** Whether a statement reads or changes owners, and so needs them settled. */
  public static boolean isUsedBy(String sql) {
    return AccessTable.isChange(sql) || sql.startsWith(TRANSFER);
  }

  /** Makes a {@link #SETTLE} or a {@link #rename} an update of the catalog, which has no result. */
  public static String asUpdate(String sql) {
    return UPDATE + sql;
  }

  public static boolean isUpdate(String sql) {
    return sql.startsWith(UPDATE);
  }

  public static boolean isRename(String sql) {
    return sql.startsWith(RENAME);
  }

  /** Returns the statement that lets rights follow an object to its new id. */
  public static String rename(String id, String newId) {
    String isOfObject =
        "kind = '%s' AND object = %s".formatted(AccessRow.ON_OBJECT, Words.string(id));
    if (Securable.kindOf(id) != Securable.Kind.SCHEMA) {
      return RENAME + Words.string(newId) + " WHERE " + isOfObject;
    }
    return RENAME
        + "iif(%s, %s, %s) WHERE (%1$s) OR ((kind = '%s' OR kind GLOB '%s*') AND object = %s)"
            .formatted(
                isOfObject,
                Words.string(newId),
                Words.string(Securable.nameOf(newId)),
                AccessRow.ON_ALL_IN_SCHEMA,
                AccessRow.DEFAULTS,
                Words.string(Securable.nameOf(id)));
  }

  /**
   * Ends the rights on dropped objects, and gives new ones their owner and the default privileges.
   *
   * @param creator a role. For any other name, the owner is the built-in one
   */
  public static void settle(Connection connection, String creator) throws SQLException {
    new Ownership(connection).settle(creator);
  }

  private void settle(String creator) throws SQLException {
    AccessRow.deleteAll(rows.stream().filter(row -> !hasObject(row, objects)).toList(), connection);
    List<AccessRow> defaults = rows.stream().filter(AccessRow::coversNewObjects).toList();
    List<AccessRow> added = new ArrayList<>();
    for (Securable object : withoutOwner()) {
      added.addAll(firstRights(object, creator));
      added.addAll(defaultRights(object, creator, defaults));
    }
    AccessRow.addAll(added, connection);
  }

  static boolean hasObject(AccessRow row, Map<String, Securable> objects) {
    if (row.kind().equals(AccessRow.ON_OBJECT)) {
      return objects.containsKey(row.object());
    }
    return !row.coversNewObjects()
        || row.object().isEmpty()
        || objects.containsKey(Securable.idOfSchema(row.object()));
  }

  private List<Securable> withoutOwner() {
    return objects.values().stream()
        .filter(object -> object.kind().hasOwner() && !owned.contains(object.id()))
        .toList();
  }

  /** The database and {@code public} have no creator, and PostgreSQL's rights for everybody. */
  private static List<AccessRow> firstRights(Securable object, String creator) {
    int ofEverybody =
        switch (object.id()) {
          case Securable.DATABASE -> Privilege.maskOf(Privilege.CONNECT, Privilege.TEMPORARY);
          case Securable.PUBLIC_SCHEMA -> Privilege.USAGE.bit();
          default -> 0;
        };
    return ofEverybody == 0
        ? List.of(ownership(object, creator))
        : List.of(
            ownership(object, AccessRow.BUILT_IN_OWNER),
            AccessRow.on(object.id(), AccessTable.EVERYBODY, ofEverybody));
  }

  static AccessRow ownership(Securable object, String owner) {
    return AccessRow.on(object.id(), owner, Privilege.OWNER.bit() | object.kind().privileges());
  }

  static List<AccessRow> defaultRights(Securable object, String creator, List<AccessRow> defaults) {
    return defaults.stream()
        .map(row -> AccessRow.on(object.id(), row.grantee(), row.rightsOnNew(object, creator)))
        .filter(row -> row.rights() != 0)
        .toList();
  }

  /** Returns an object whose owner a statement has removed. Owners must have been settled. */
  public static Optional<Securable> orphanIn(Connection connection) throws SQLException {
    return new Ownership(connection).withoutOwner().stream().findFirst();
  }
}
