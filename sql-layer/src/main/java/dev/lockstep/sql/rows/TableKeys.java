package dev.lockstep.sql.rows;

import dev.lockstep.sql.NextValueFunction;
import dev.lockstep.sql.SqlNames;
import dev.lockstep.sql.SqlToken;
import dev.lockstep.sql.SqlTokens;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What tells the rows of a table apart, and what they refer to. Names are in lower case.
 *
 * @param columns in the order in which an INSERT without names fills them
 * @param keys the columns of each unique key, the primary one first
 * @param rowid the column that is the INTEGER PRIMARY KEY, or null
 * @param rowidIsConstrained whether a CHECK or a foreign key looks at that column
 * @param omitted what a column gets that an INSERT leaves out, if that is NULL or the next number
 *     of a sequence
 * @param plain whether a change of a row does only what its statement says: there is no trigger, no
 *     generated column, no ON CONFLICT, no unique index that is missing in {@code keys}, and no key
 *     that rounds integers
 */
record TableKeys(
    String name,
    List<String> columns,
    List<List<String>> keys,
    String rowid,
    boolean rowidIsConstrained,
    boolean autoincrement,
    List<ForeignKey> foreignKeys,
    Map<String, Operand> omitted,
    boolean plain) {
  /** The number of the key that {@link #rowid} is. */
  static final int ROWID_KEY = 1;

  /**
   * @param to the parent's columns; nulls for its primary key
   */
  record ForeignKey(String parent, List<String> from, List<String> to) {}

  /** Null if there is no such table. */
  static TableKeys read(Connection connection, String name) throws SQLException {
    List<String> definition =
        column(
            connection,
            "SELECT sql FROM sqlite_schema WHERE type = 'table' AND lower(name) = ?",
            name);
    if (definition.isEmpty()) {
      return null;
    }
    List<List<String>> keys = new ArrayList<>();
    List<String> rowid =
        column(
            connection,
            "SELECT name FROM pragma_table_info(?1) WHERE pk"
                + " AND NOT EXISTS (SELECT 1 FROM pragma_index_list(?1) WHERE origin = 'pk')",
            name);
    if (!rowid.isEmpty()) {
      keys.add(rowid);
    }
    boolean plain = !hasWord(definition.get(0), "conflict") && !hasHiddenEffects(connection, name);
    for (String index :
        column(
            connection,
            "SELECT name FROM pragma_index_list(?) WHERE \"unique\" AND NOT partial"
                + " ORDER BY origin <> 'pk', name",
            name)) {
      List<String> key = column(connection, "SELECT name FROM pragma_index_info(?)", index);
      if (key.contains(null) || keys.size() == Footprint.KEYS_MAX) {
        plain = false;
      } else {
        keys.add(key);
      }
    }
    List<String> reals =
        column(
            connection,
            "SELECT name FROM pragma_table_info(?)"
                + " WHERE type LIKE '%real%' OR type LIKE '%floa%' OR type LIKE '%doub%'",
            name);
    plain &= keys.stream().flatMap(List::stream).noneMatch(reals::contains);
    List<ForeignKey> foreignKeys = foreignKeys(connection, name);
    return new TableKeys(
        name,
        column(connection, "SELECT name FROM pragma_table_info(?)", name),
        keys,
        rowid.isEmpty() ? null : rowid.get(0),
        !rowid.isEmpty()
            && (isChecked(definition.get(0), rowid.get(0))
                || foreignKeys.stream().anyMatch(key -> key.from().containsAll(rowid))),
        hasWord(definition.get(0), "autoincrement"),
        foreignKeys,
        omitted(connection, name, rowid),
        plain);
  }

  private static boolean hasWord(String sql, String word) {
    return SqlTokens.of(sql).stream().anyMatch(token -> token.isWord(sql, word));
  }

  private static boolean isChecked(String definition, String rowid) {
    List<String> names = List.of(rowid, "rowid", "oid", "_rowid_");
    boolean inCheck = false;
    int depth = 0;
    for (SqlToken token : SqlTokens.of(definition)) {
      if (token.isWord(definition, "check")) {
        inCheck = true;
        depth = 0;
      } else if (token.isSymbol(definition, '(')) {
        depth++;
      } else if (token.isSymbol(definition, ')')) {
        depth--;
        inCheck &= depth > 0;
      } else if (inCheck && names.contains(SqlNames.lower(token.unquoted(definition)))) {
        return true;
      }
    }
    return false;
  }

  private static boolean hasHiddenEffects(Connection connection, String name) throws SQLException {
    String query =
        "SELECT name FROM sqlite_schema WHERE type = 'trigger' AND lower(tbl_name) = ?1"
            + " UNION SELECT name FROM pragma_table_xinfo(?1) WHERE hidden"
            + " UNION SELECT name FROM pragma_index_list(?1) WHERE \"unique\" AND partial";
    return !column(connection, query, name).isEmpty();
  }

  private static List<ForeignKey> foreignKeys(Connection connection, String name)
      throws SQLException {
    List<ForeignKey> found = new ArrayList<>();
    for (String id :
        column(connection, "SELECT DISTINCT id FROM pragma_foreign_key_list(?)", name)) {
      String rest = " FROM pragma_foreign_key_list(?) WHERE id = " + id + " ORDER BY seq";
      found.add(
          new ForeignKey(
              column(connection, "SELECT \"table\"" + rest, name).get(0),
              column(connection, "SELECT \"from\"" + rest, name),
              column(connection, "SELECT \"to\"" + rest, name)));
    }
    return found;
  }

  private static List<String> column(Connection connection, String query, String parameter)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(query)) {
      statement.setString(1, parameter);
      try (ResultSet rows = statement.executeQuery()) {
        List<String> values = new ArrayList<>();
        while (rows.next()) {
          String value = rows.getString(1);
          values.add(value == null ? null : SqlNames.lower(value));
        }
        return values;
      }
    }
  }

  /** SQLite ignores the default of an INTEGER PRIMARY KEY. */
  private static Map<String, Operand> omitted(
      Connection connection, String name, List<String> rowid) throws SQLException {
    String rest = " FROM pragma_table_info(?) WHERE dflt_value IS NOT NULL ORDER BY cid";
    List<String> columns = column(connection, "SELECT name" + rest, name);
    List<String> defaults = column(connection, "SELECT dflt_value" + rest, name);
    Map<String, Operand> omitted = new HashMap<>();
    String plain = "SELECT name FROM pragma_table_info(?) WHERE dflt_value IS NULL";
    column(connection, plain, name).forEach(column -> omitted.put(column, Operand.NULL));
    for (int i = 0; i < columns.size(); i++) {
      List<SqlToken> tokens = SqlTokens.of(defaults.get(i));
      String sequence = NextValueFunction.calledAt(defaults.get(i), tokens, 0, tokens.size());
      if (sequence != null) {
        omitted.put(columns.get(i), Operand.nextOf(sequence));
      }
    }
    rowid.forEach(omitted::remove);
    return omitted;
  }

  boolean isInKey(String column) {
    return keys.stream().anyMatch(key -> key.contains(column));
  }

  boolean refersTo(String table) {
    return foreignKeys.stream().anyMatch(key -> key.parent().equals(table));
  }
}
