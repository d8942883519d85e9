package dev.lockstep.sql.rows;

import dev.lockstep.sql.SqlNames;
import dev.lockstep.sql.TableUse;
import dev.lockstep.sql.rows.RowAccess.Touch;
import dev.lockstep.sql.rows.SimpleQuery.Source;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds out what statements touch. The compiled program tells the tables; the text of a {@link
 * SimpleQuery} or {@link SimpleChange} narrows them to rows. For one thread at a time, and one
 * state of the schema.
 */
public final class RowAccesses {
  /** Longer texts count as touching everything, and are not looked at. */
  public static final int CHARACTERS_MAX = 8_192;

  private final Map<Integer, String> tableOfRoot = new HashMap<>();
  private final Tables tables;

  public RowAccesses(Connection connection) throws SQLException {
    this.tables = new Tables(connection);
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT rootpage, tbl_name FROM sqlite_schema")) {
      while (rows.next()) {
        tableOfRoot.put(rows.getInt(1), SqlNames.lower(rows.getString(2)));
      }
    }
  }

  /**
   * @param trees what the statement's program uses
   */
  public RowAccess of(String sql, TableUse trees, boolean returnsRows) throws SQLException {
    Map<String, Use> whole = new HashMap<>();
    trees.reads().forEach(root -> whole.put(tableOfRoot.get(root), Use.READ));
    trees.writes().forEach(root -> whole.put(tableOfRoot.get(root), Use.DELETE));
    if (whole.containsKey(null) || SqlNames.lower(sql).contains("sqlite_")) {
      return RowAccess.UNKNOWN;
    }
    // The counter of an AUTOINCREMENT table goes with its table.
    whole.remove("sqlite_sequence");
    RowAccess rows = byRows(StatementText.of(sql), whole.keySet(), returnsRows);
    if (rows != null) {
      return rows;
    }
    List<Touch> touches = new ArrayList<>();
    whole.forEach((name, use) -> touches.add(Touch.ofTable(name, use)));
    return new RowAccess(touches, List.of(), null, Map.of(), returnsRows);
  }

  private RowAccess byRows(StatementText text, Set<String> used, boolean returnsRows)
      throws SQLException {
    List<Source> sources = SimpleQuery.sourcesOf(text);
    if (!sources.isEmpty()) {
      return QueryAccess.of(sources, used, tables);
    }
    SimpleChange change = SimpleChange.of(text);
    return change == null ? null : ChangeAccess.of(change, used, tables, returnsRows);
  }
}
