package dev.lockstep.sql.runtime.access;

import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.runtime.stored.ObjectTable;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the role that is {@code current_user} in a SECURITY DEFINER routine. There is none if the
 * routine has the built-in owner. An instance serves one statement.
 */
public final class Definers {

  /** Takes a routine's id. */
  public static final String OWNER =
      ("SELECT grantee FROM main.%s WHERE object = ? AND kind = '%s' AND rights & %s AND grantee <>"
              + " '%s'")
          .formatted(
              AccessTable.TABLE,
              AccessRow.ON_OBJECT,
              Privilege.OWNER.bit(),
              AccessRow.BUILT_IN_OWNER);

  private static final String ID =
      "SELECT lower(stored_name) FROM main." + ObjectTable.TABLE + " WHERE oid = ?";

  private final Map<Long, Optional<String>> owners = new HashMap<>();

  /**
   * Finds a routine by its OID, because a stored form outlasts its name.
   *
   * @param id counts until the request that creates the routine has ended
   */
  public Optional<String> ownerOf(long oid, String id, Connection connection) throws SQLException {
    if (!owners.containsKey(oid) && ObjectTable.exists(connection)) {
      try (PreparedStatement ofOid = connection.prepareStatement(ID);
          PreparedStatement ofId = connection.prepareStatement(OWNER)) {
        owners.put(oid, first(ofId, first(ofOid, oid).orElse(id)));
      }
    }
    return owners.getOrDefault(oid, Optional.empty());
  }

  /** Runs a query with one parameter, and returns its first text. */
  public static Optional<String> first(PreparedStatement query, Object key) throws SQLException {
    query.setObject(1, key);
    try (ResultSet row = query.executeQuery()) {
      return row.next() ? Optional.of(row.getString(1)) : Optional.empty();
    }
  }
}
