package dev.lockstep.server.execute;

import dev.lockstep.server.command.Digest;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * The values that a child table holds in one foreign key. Every ON DELETE action changes them, so
 * their checksum shows whether such an action has run.
 *
 * @param table the child table, in lower case
 * @param checksum independent of the order of the rows; 0 if no row refers to a parent
 */
record ChildKeys(String table, List<String> columns, long checksum) {
  private static final String KEYS_WITH_ACTION =
      "SELECT f.seq, lower(t.name), lower(f.`from`) FROM main.sqlite_schema AS t"
          + " CROSS JOIN temp.pragma_foreign_key_list(t.name, 'main') AS f"
          + " WHERE t.type = 'table' AND t.rootpage > 0 AND lower(f.`table`) = ?"
          + " AND f.on_delete NOT IN ('NO ACTION', 'RESTRICT') ORDER BY t.name, f.id, f.seq";

  /** Reads the keys of all other tables that deleting this table's rows may reach. */
  static List<ChildKeys> below(String parent, Connection connection) throws SQLException {
    List<ChildKeys> found = new ArrayList<>();
    Set<String> visited = new HashSet<>(Set.of(parent));
    Deque<String> parents = new ArrayDeque<>(visited);
    while (!parents.isEmpty()) {
      for (ChildKeys key : declaredOn(parents.remove(), connection)) {
        long checksum = key.table.equals(parent) ? 0 : key.checksumIn(key.table, connection);
        if (checksum != 0) {
          found.add(new ChildKeys(key.table, key.columns, checksum));
          if (visited.add(key.table)) {
            parents.add(key.table);
          }
        }
      }
    }
    return found;
  }

  private static List<ChildKeys> declaredOn(String parent, Connection connection)
      throws SQLException {
    List<ChildKeys> keys = new ArrayList<>();
    try (PreparedStatement query = connection.prepareStatement(KEYS_WITH_ACTION)) {
      query.setString(1, parent);
      try (ResultSet row = query.executeQuery()) {
        while (row.next()) {
          if (row.getInt(1) == 0) {
            keys.add(new ChildKeys(row.getString(2), new ArrayList<>(), 0));
          }
          keys.get(keys.size() - 1).columns.add(row.getString(3));
        }
      }
    }
    return keys;
  }

  /** Whether the named table exists, and holds exactly these keys. */
  boolean areIn(String name, Connection connection) throws SQLException {
    return StoredTables.exists(name, connection)
        && StoredTables.columns(name, connection).containsAll(columns)
        && checksumIn(name, connection) == checksum;
  }

  private long checksumIn(String name, Connection connection) throws SQLException {
    List<String> quoted = columns.stream().map(Words::name).toList();
    String sql =
        "SELECT %s FROM main.%s WHERE %s NOT NULL"
            .formatted(
                String.join(", ", quoted), Words.name(name), String.join(" NOT NULL AND ", quoted));
    long sum = 0;
    try (PreparedStatement query = connection.prepareStatement(sql);
        ResultSet row = query.executeQuery()) {
      while (row.next()) {
        Digest key = Digest.ZERO;
        for (int i = 1; i <= columns.size(); i++) {
          byte[] value = Objects.requireNonNullElse(row.getBytes(i), new byte[0]);
          key = key.next(i, value, value.length);
        }
        sum += key.low();
      }
    }
    return sum;
  }
}
