package dev.lockstep.sql.runtime.stored;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.StringJoiner;
import java.util.zip.CRC32C;

/**
 * What everybody may know about the users in the {@link AccessTable}. It has no secret. Its text is
 * part of the log format.
 *
 * @param json an object with two arrays. Each of the {@code roles} is an OID, a name, and whether
 *     it is a superuser and can log in. Each of the {@code members} is the OIDs of a role and a
 *     member
 */
public record RoleList(String json) {
  private static final String GUARD = "SELECT /*format 6: pg_roles*/ 'roles', ";

  /** Bit 32 of the rights marks a superuser. */
  private static final String USERS =
      """
      SELECT grantee, json_quote(grantee), rights & 32 <> 0, verifier NOT NULL AND NOT EXISTS \
      (SELECT 1 FROM main.%1$s WHERE grantee = u.grantee AND kind = '%2$s' AND verifier NOT NULL) \
      FROM main.%1$s AS u WHERE kind = 'user' ORDER BY grantee\
      """
          .formatted(AccessTable.TABLE, AccessTable.NO_LOGIN);

  private static final String MEMBERS =
      "SELECT object, grantee FROM main.%s WHERE kind = 'role' ORDER BY grantee, object"
          .formatted(AccessTable.TABLE);

  /** Reads the roles that a connection sees. A file without the table has none. */
  public static RoleList read(Connection connection) throws SQLException {
    StringJoiner roles = new StringJoiner(",");
    StringJoiner members = new StringJoiner(",");
    if (hasTable(connection)) {
      try (Statement statement = connection.createStatement()) {
        try (ResultSet row = statement.executeQuery(USERS)) {
          while (row.next()) {
            roles.add(
                "[%s,%s,%s,%s]"
                    .formatted(numberIn(row, 1), row.getString(2), row.getInt(3), row.getInt(4)));
          }
        }
        try (ResultSet row = statement.executeQuery(MEMBERS)) {
          while (row.next()) {
            members.add("[" + numberIn(row, 1) + "," + numberIn(row, 2) + "]");
          }
        }
      }
    }
    return new RoleList("{\"roles\":[" + roles + "],\"members\":[" + members + "]}");
  }

  public boolean isEmpty() {
    return json.startsWith("{\"roles\":[]");
  }

  public boolean has(String role) {
    return json.contains("[" + NameNumbers.ROLE.of(role) + ",\"");
  }

  private static long numberIn(ResultSet row, int column) throws SQLException {
    return NameNumbers.ROLE.of(row.getString(column));
  }

  /** Whether a file has the {@link AccessTable}. */
  public static boolean hasTable(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT 1 FROM main.sqlite_schema WHERE name = '" + AccessTable.TABLE + "'")) {
      return row.next();
    }
  }

  /** Fills the empty table in a copy of a schema with its source's roles, but with no verifier. */
  public static void copy(Connection source, Connection copy) throws SQLException {
    if (!hasTable(source)) {
      return;
    }
    try (Statement reading = source.createStatement();
        ResultSet row =
            reading.executeQuery(
                "SELECT grantee, kind, object, rights, iif(verifier NOT NULL, '', NULL) FROM main."
                    + AccessTable.TABLE
                    + " WHERE kind NOT IN ('table', 'database')");
        PreparedStatement insert =
            copy.prepareStatement(AccessTable.INSERT_INTO + " VALUES (?, ?, ?, ?, ?)")) {
      while (row.next()) {
        for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
          insert.setObject(i, row.getObject(i));
        }
        insert.execute();
      }
    }
  }

  /**
   * Returns a statement without effect that holds a checksum of this list. Replicas refuse its
   * script if they have other roles at that point.
   */
  public String guard() {
    CRC32C checksum = new CRC32C();
    checksum.update(json.getBytes(StandardCharsets.UTF_8));
    return GUARD + checksum.getValue();
  }

  public static boolean isGuard(String sql) {
    return sql.startsWith(GUARD);
  }

  /** Whether a definition is a {@link #guard} that was made for other roles. */
  public static boolean isStale(String sql, Connection connection) throws SQLException {
    return isGuard(sql) && !sql.equals(read(connection).guard());
  }
}
