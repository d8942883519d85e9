package dev.lockstep.sql.rows;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;

/** The keys of the tables of one schema, each read once. For one thread at a time. */
final class Tables {
  private final Connection connection;
  private final Map<String, TableKeys> known = new HashMap<>();

  Tables(Connection connection) {
    this.connection = connection;
  }

  /** Null if there is no table with this name in lower case. */
  TableKeys keysOf(String table) throws SQLException {
    if (!known.containsKey(table)) {
      known.put(table, TableKeys.read(connection, table));
    }
    return known.get(table);
  }
}
