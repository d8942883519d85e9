package dev.lockstep.sql.runtime.stored;

import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.Set;

/**
 * Grants the default privileges on the tables, views and sequences that one list of statements
 * creates in an entry of format 6. An object is new if its OID is, so a rename or a rebuild grants
 * nothing.
 *
 * <p>A default privilege is a row of the {@link AccessTable}. Its object is a schema, or empty for
 * all schemas.
 */
public final class DefaultPrivileges {
  public static final String ON_TABLES = "default tables";
  public static final String ON_SEQUENCES = "default sequences";

  /** Matches the rows of default privileges. */
  public static final String ROWS = "kind IN ('%s', '%s')".formatted(ON_TABLES, ON_SEQUENCES);

  private static final String OBJECTS =
      ("SELECT oid, name, is_sequence FROM (SELECT name, %s AS is_sequence FROM main.sqlite_schema"
              + " WHERE type IN ('table', 'view') AND name NOT GLOB 'lockstep_*'"
              + " AND name NOT GLOB '*sqlite_lockstep_*' AND NOT %s AND NOT %s)"
              + " JOIN main.%s ON stored_name = name AND NOT is_trigger ORDER BY oid")
          .formatted(
              SequenceUpdate.IS_SEQUENCE,
              TemporaryObjects.IS_TEMPORARY,
              ObjectTable.IS_OWNED_VIEW,
              ObjectTable.TABLE);

  private static final String GRANT =
      ("INSERT INTO main.%s (grantee, kind, object, rights) SELECT grantee, 'table', ?, rights"
              + " FROM main.%1$s WHERE kind = ? AND object IN ('', ?) AND rights"
              + " ON CONFLICT DO UPDATE SET rights = rights | excluded.rights")
          .formatted(AccessTable.TABLE);

  private final Connection connection;

  /** The OIDs of the objects that are not new. */
  private final Set<Integer> known;

  private DefaultPrivileges(Connection connection) throws SQLException {
    this.connection = connection;
    this.known = oids();
  }

  /**
   * Notes the present objects, which the {@link ObjectTable} must list. Returns null if the
   * database has no default privileges.
   */
  public static DefaultPrivileges watch(Connection connection) throws SQLException {
    String query = "SELECT 1 FROM main.%s WHERE %s AND rights".formatted(AccessTable.TABLE, ROWS);
    boolean exist =
        hasRow(connection, "PRAGMA main.table_info(" + AccessTable.TABLE + ")")
            && hasRow(connection, query);
    return exist ? new DefaultPrivileges(connection) : null;
  }

  /** Whether a statement may grant or revoke default privileges. */
  public static boolean isChange(String sql) {
    return AccessTable.isChange(sql) && (sql.contains(ON_TABLES) || sql.contains(ON_SEQUENCES));
  }

  /** Call when the {@link ObjectTable} has lost rows, since a new object may get their OIDs. */
  public void forgetDropped() throws SQLException {
    known.retainAll(oids());
  }

  /** Grants the privileges on the objects that the {@link ObjectTable} has gained. */
  public void grantOnNewObjects() throws SQLException {
    forgetDropped();
    try (Statement query = connection.createStatement();
        ResultSet object = query.executeQuery(OBJECTS);
        PreparedStatement grant = connection.prepareStatement(GRANT)) {
      while (object.next()) {
        if (known.add(object.getInt(1))) {
          String name = SqlNames.lower(object.getString(2));
          grant.setString(1, name);
          grant.setString(2, object.getBoolean(3) ? ON_SEQUENCES : ON_TABLES);
          grant.setString(3, QualifiedName.ofStored(name).schema());
          grant.executeUpdate();
        }
      }
    }
  }

  private Set<Integer> oids() throws SQLException {
    Set<Integer> oids = new HashSet<>();
    try (Statement query = connection.createStatement();
        ResultSet row = query.executeQuery("SELECT oid FROM main." + ObjectTable.TABLE)) {
      while (row.next()) {
        oids.add(row.getInt(1));
      }
    }
    return oids;
  }

  private static boolean hasRow(Connection connection, String sql) throws SQLException {
    try (Statement query = connection.createStatement();
        ResultSet row = query.executeQuery(sql)) {
      return row.next();
    }
  }
}
