package dev.lockstep.kafka;

import dev.lockstep.jdbc.Change;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * A column of a table in the feed.
 *
 * @param type the declared type
 * @param keyIndex the column's place in the primary key, counted from 1; 0 for other columns
 */
record SourceColumn(String name, String type, int keyIndex) {
  /** Returns the columns that a table has now. */
  static List<SourceColumn> ofTable(Connection connection, String table) throws SQLException {
    return query(connection, "SELECT name, type, pk FROM pragma_table_xinfo(?)", table);
  }

  /**
   * Returns a table's new columns from a schema change event. The event's JSON is parsed by an SQL
   * query on the node, so that the connector needs no JSON library.
   */
  static List<SourceColumn> ofChange(Connection connection, Change change) throws SQLException {
    return query(
        connection,
        "SELECT value ->> 'name', value ->> 'type', value ->> 'key' FROM json_each(?, '$.columns')",
        change.newRow().json());
  }

  private static List<SourceColumn> query(Connection connection, String sql, String parameter)
      throws SQLException {
    List<SourceColumn> columns = new ArrayList<>();
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setString(1, parameter);
      try (ResultSet rows = statement.executeQuery()) {
        while (rows.next()) {
          columns.add(new SourceColumn(rows.getString(1), rows.getString(2), rows.getInt(3)));
        }
      }
    }
    return List.copyOf(columns);
  }
}
