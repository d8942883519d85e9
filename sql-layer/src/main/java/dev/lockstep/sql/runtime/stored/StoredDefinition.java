package dev.lockstep.sql.runtime.stored;

import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * A user-created table, index, view or trigger, as stored in {@code sqlite_schema}.
 *
 * @param type "table", "index", "view" or "trigger"
 * @param table the table or view that an index or trigger belongs to; for a table or view, its own
 *     name
 */
public record StoredDefinition(String type, String name, String table, String sql) {
  /**
   * Returns the schema objects of the given types, such as {@code "view"}, in the order of their
   * creation.
   */
  public static List<StoredDefinition> ofTypes(Connection connection, String... types)
      throws SQLException {
    String condition = "type IN ('" + String.join("', '", types) + "')";
    List<StoredDefinition> definitions = new ArrayList<>();
    // With this alias, a node answers with the stored form instead of the written text.
    try (Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT type, name, tbl_name, sql FROM sqlite_schema AS stored_schema"
                    + " WHERE name NOT GLOB 'sqlite_*' AND "
                    + condition
                    + " ORDER BY rowid")) {
      while (row.next()) {
        definitions.add(
            new StoredDefinition(
                row.getString(1), row.getString(2), row.getString(3), row.getString(4)));
      }
    }
    return definitions;
  }

  public String drop() {
    return "DROP " + type + " " + Words.name(name);
  }

  /** Returns the type and name of this object, for error messages. */
  public String label() {
    return type + " " + name;
  }
}
