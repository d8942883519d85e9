package dev.lockstep.sql.facts.rows;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;
import java.util.zip.CRC32C;

/**
 * Computes checksums that tell which column of a table is its INTEGER PRIMARY KEY. An INSERT with a
 * drawn key carries that checksum, because DDL may reach the log first, and the key would then end
 * up in another column. The checksums are part of the log format, and never 0. A table with an ON
 * CONFLICT clause has none, because a drawn key could replace a row there.
 */
public final class KeyDigests {
  /** Finds INTEGER PRIMARY KEYs, which are the only primary keys without an index. */
  private static final String KEYS =
      """
      SELECT lower(quote(t.name) || c.cid || quote(c.name)), t.sql
      FROM main.sqlite_schema AS t CROSS JOIN temp.pragma_table_info(t.name, 'main') AS c
      WHERE t.type = 'table' AND t.rootpage > 0 AND ifnull(lower(t.name) = ?, 1) AND c.pk
        AND NOT EXISTS (SELECT 1 FROM temp.pragma_index_list(t.name, 'main') WHERE origin = 'pk')
      """;

  private KeyDigests() {}

  public static Set<Integer> ofAllTables(Connection connection) throws SQLException {
    return read(connection, null);
  }

  /** Returns the checksum of a table, or 0 if it has none. */
  static int of(Table table, Schema schema) throws SQLException {
    if (!schema.keyDigests.containsKey(table.name)) {
      int digest = read(schema.connection(), table.name).stream().findFirst().orElse(0);
      schema.keyDigests.put(table.name, digest);
    }
    return schema.keyDigests.get(table.name);
  }

  private static Set<Integer> read(Connection connection, String table) throws SQLException {
    Set<Integer> digests = new HashSet<>();
    try (PreparedStatement query = connection.prepareStatement(KEYS)) {
      query.setString(1, table);
      try (ResultSet keys = query.executeQuery()) {
        while (keys.next()) {
          if (ParsedInsert.hasWord(keys.getString(2), "CONFLICT")) {
            continue;
          }
          CRC32C checksum = new CRC32C();
          checksum.update(keys.getBytes(1));
          digests.add((int) checksum.getValue() | 1);
        }
      }
    }
    return digests;
  }
}
