package dev.lockstep.sql.runtime.trigger;

import dev.lockstep.sql.runtime.function.ForeignKeysFunction;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * What a foreign key does to its table when a parent changes.
 *
 * @param key the number of the foreign key in its table
 * @param event the parent's change: UPDATE or DELETE
 * @param condition holds for the parent's {@code old} and {@code new} if the key acts
 * @param operation the change of the children
 */
record KeyAction(int key, String parent, String event, String condition, String operation) {
  /** Gives each key whose parent exists, with the test whether the parent's columns change. */
  private static final String KEYS =
      "SELECT f.id, f.`table`, f.on_delete, f.on_update, group_concat(printf('old.\"%w\" IS NOT"
          + " new.\"%w\"', p.name, p.name), ' OR ') FROM temp.pragma_foreign_key_list(?, 'main') f,"
          + " temp.pragma_table_list(f.`table`) t, temp.pragma_table_xinfo(f.`table`, 'main') p"
          + " WHERE t.schema = 'main' AND t.type = 'table' AND coalesce(lower(p.name) ="
          + " lower(f.`to`), p.pk = f.seq + 1) GROUP BY f.id ORDER BY f.id";

  /** Returns the actions that can change a table. */
  static List<KeyAction> on(String table, Connection connection) throws SQLException {
    List<KeyAction> actions = new ArrayList<>();
    String enforced = ForeignKeysFunction.NAME + "()";
    try (PreparedStatement query = connection.prepareStatement(KEYS)) {
      query.setString(1, table);
      try (ResultSet row = query.executeQuery()) {
        while (row.next()) {
          if (changesChildren(row.getString(3))) {
            String operation = row.getString(3).equals("CASCADE") ? "DELETE" : "UPDATE";
            actions.add(
                new KeyAction(row.getInt(1), row.getString(2), "DELETE", enforced, operation));
          }
          if (changesChildren(row.getString(4))) {
            String condition = "(" + row.getString(5) + ") AND " + enforced;
            actions.add(
                new KeyAction(row.getInt(1), row.getString(2), "UPDATE", condition, "UPDATE"));
          }
        }
      }
    }
    return actions;
  }

  private static boolean changesChildren(String action) {
    return action.equals("CASCADE") || action.startsWith("SET");
  }
}
