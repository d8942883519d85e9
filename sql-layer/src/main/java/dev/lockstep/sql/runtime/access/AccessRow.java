package dev.lockstep.sql.runtime.access;

import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.runtime.stored.DefaultPrivileges;
import dev.lockstep.sql.syntax.text.QualifiedName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A row of the {@link AccessTable}. This is part of the data format.
 *
 * @param grantee a role, {@link AccessTable#EVERYBODY} or {@link #BUILT_IN_OWNER}
 * @param kind one of the constants here, that of a {@linkplain #defaultsKind default privilege}, or
 *     {@code id}, {@code secret}, {@code cluster} or {@link AccessTable#NO_LOGIN}
 * @param rights a set of {@link Privilege}s
 * @param verifier a user's password verifier; for {@code id} and {@code secret}, a random value
 */
public record AccessRow(
    String grantee, String kind, String object, int rights, @Nullable String verifier) {

  /** Owns what no user of the database has created. It has all rights on tables, and no others. */
  public static final String BUILT_IN_OWNER = "";

  public static final String USER = "user";

  /** The grantee is a member of the role that is the object. */
  public static final String MEMBER = "role";

  /** Rights on the {@link Securable} whose id is the object. */
  public static final String ON_OBJECT = "table";

  /**
   * Holds what {@code GRANT CREATE TO} gives, and what {@code ON ALL TABLES} without a schema gives
   * on each new object of {@code public}.
   */
  public static final String ON_ALL = "database";

  /** The same for another schema. Releases up to 0.5.0 wrote it. */
  public static final String ON_ALL_IN_SCHEMA = "schema";

  /** Rights on an object that the {@link RightsMigration} has ended. They allow nothing. */
  public static final String LOST = "lost";

  /** Begins the kind of every default privilege. Its object is a schema, or empty for all. */
  public static final String DEFAULTS = "default ";

  /** Stands in the kind of a default privilege before the only creator that it covers. */
  public static final String FOR_ROLE = " for ";

  private static final String ADD =
      "INSERT INTO main.%s (grantee, kind, object, rights) VALUES (?, ?, ?, ?)"
              .formatted(AccessTable.TABLE)
          + " ON CONFLICT DO UPDATE SET rights = rights | excluded.rights";

  static AccessRow on(String id, String grantee, int rights) {
    return new AccessRow(grantee, ON_OBJECT, id, rights, null);
  }

  /** Returns the kind of the default privileges for all creators. Feeds count as tables. */
  public static String defaultsKind(Securable.Kind objects) {
    return switch (objects) {
      case TABLE, FEED -> DefaultPrivileges.ON_TABLES;
      case SEQUENCE -> DefaultPrivileges.ON_SEQUENCES;
      case ROUTINE -> DEFAULTS + "routines";
      case SCHEMA -> DEFAULTS + "schemas";
      case TYPE, DATABASE, TRIGGER, INTERNAL -> "";
    };
  }

  public boolean isOwnership() {
    return kind.equals(ON_OBJECT) && Privilege.OWNER.in(rights);
  }

  /** Whether this row gives rights on objects that are created later. */
  public boolean coversNewObjects() {
    return kind.equals(ON_ALL) || kind.equals(ON_ALL_IN_SCHEMA) || kind.startsWith(DEFAULTS);
  }

  /** Returns the rights that this row gives on a new object. */
  int rightsOnNew(Securable created, String creator) {
    String defaults = defaultsKind(created.kind());
    boolean covers =
        (kind.equals(defaults) || kind.equals(defaults + FOR_ROLE + creator))
            && (object.isEmpty() || object.equals(Securable.schemaOf(created.id())));
    return created.isTemporary()
        ? 0
        : covers ? created.kind().shareOf(rights) : rightsAsOneOfAll(created);
  }

  /** Returns the rights on an object that a row of {@code ON ALL TABLES} stands for. */
  int rightsAsOneOfAll(Securable table) {
    String schema =
        kind.equals(ON_ALL) ? QualifiedName.PUBLIC : kind.equals(ON_ALL_IN_SCHEMA) ? object : null;
    return Securable.schemaOf(table.id()).equals(schema) ? shareOfAll(table.kind(), rights) : 0;
  }

  /** Returns what {@code ON ALL TABLES} without a schema gives on an object. */
  public static int shareOfAll(Securable.Kind kind, int granted) {
    return switch (kind) {
      case TABLE -> withTruncate(kind.shareOf(granted));
      case SEQUENCE, FEED -> kind.shareOf(granted);
      default -> 0;
    };
  }

  /** Adds TRUNCATE to DELETE, which included it in releases up to 0.5.0. */
  static int withTruncate(int rights) {
    return Privilege.DELETE.in(rights) ? rights | Privilege.TRUNCATE.bit() : rights;
  }

  /** Returns the rows as they are stored, in the order of their keys. */
  public static List<AccessRow> readAll(Connection connection) throws SQLException {
    List<AccessRow> rows = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT grantee, kind, object, rights, verifier FROM main." + AccessTable.TABLE)) {
      while (row.next()) {
        rows.add(
            new AccessRow(
                row.getString(1),
                row.getString(2),
                row.getString(3),
                row.getInt(4),
                row.getString(5)));
      }
    }
    return rows;
  }

  /** Adds the rights of rows to those that are stored. */
  static void addAll(Collection<AccessRow> rows, Connection connection) throws SQLException {
    try (PreparedStatement insert = connection.prepareStatement(ADD)) {
      for (AccessRow row : rows) {
        row.bindKey(insert).setInt(4, row.rights);
        insert.executeUpdate();
      }
    }
  }

  static void deleteAll(Collection<AccessRow> rows, Connection connection) throws SQLException {
    try (PreparedStatement delete =
        connection.prepareStatement(
            "DELETE FROM main.%s WHERE grantee = ? AND kind = ? AND object = ?"
                .formatted(AccessTable.TABLE))) {
      for (AccessRow row : rows) {
        row.bindKey(delete).executeUpdate();
      }
    }
  }

  private PreparedStatement bindKey(PreparedStatement statement) throws SQLException {
    statement.setString(1, grantee);
    statement.setString(2, kind);
    statement.setString(3, object);
    return statement;
  }

  /** Omits the password verifier. */
  @Override
  public String toString() {
    return grantee + " " + kind + " " + object + " " + Privilege.describe(rights);
  }
}
