package dev.lockstep.sql.rows;

import static dev.lockstep.sql.rows.Pragmas.column;

import dev.lockstep.sql.NextValueFunction;
import dev.lockstep.sql.SqlNames;
import dev.lockstep.sql.SqlToken;
import dev.lockstep.sql.SqlTokens;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What tells the rows of a table apart, and what they refer to. Names are in lower case.
 *
 * @param columns in the order in which an INSERT without names fills them
 * @param keys the primary one, the other unique ones, then the groups
 * @param rowid the column that is the INTEGER PRIMARY KEY, or null
 * @param rowidIsConstrained whether a CHECK or a foreign key looks at that column
 * @param omitted what a column gets that an INSERT leaves out, if that is NULL or the next number
 *     of a sequence
 * @param comparisons how a column's values are compared: as "number" or "text"; else no entry
 * @param reals the columns that round large integers
 * @param plain whether a change of a row does only what its statement says: there is no trigger, no
 *     generated column, no ON CONFLICT, no unique index that is missing in {@code keys}, and no key
 *     that rounds integers
 */
record TableKeys(
    String name,
    List<String> columns,
    List<Key> keys,
    String rowid,
    boolean rowidIsConstrained,
    boolean autoincrement,
    List<ForeignKey> foreignKeys,
    Map<String, Operand> omitted,
    Map<String, String> comparisons,
    List<String> reals,
    boolean plain) {
  /**
   * @param to the parent's columns; nulls for its primary key
   * @param onDelete the action, such as "no action" or "cascade"
   */
  record ForeignKey(
      String parent, List<String> from, List<String> to, String onUpdate, String onDelete) {}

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
    List<String> rowid =
        column(
            connection,
            "SELECT name FROM pragma_table_info(?1) WHERE pk"
                + " AND NOT EXISTS (SELECT 1 FROM pragma_index_list(?1) WHERE origin = 'pk')",
            name);
    List<ForeignKey> foreignKeys = foreignKeys(connection, name);
    List<String> reals =
        column(
            connection,
            "SELECT name FROM pragma_table_info(?)"
                + " WHERE type LIKE '%real%' OR type LIKE '%floa%' OR type LIKE '%doub%'",
            name);
    KeyList keys = new KeyList(connection, name, rowid, foreignKeys, reals);
    return new TableKeys(
        name,
        column(connection, "SELECT name FROM pragma_table_info(?)", name),
        keys.keys(),
        rowid.isEmpty() ? null : rowid.get(0),
        !rowid.isEmpty()
            && (isChecked(definition.get(0), rowid.get(0))
                || foreignKeys.stream().anyMatch(key -> key.from().containsAll(rowid))),
        hasWord(definition.get(0), "autoincrement"),
        foreignKeys,
        omitted(connection, name, rowid),
        comparisons(connection, name, hasWord(definition.get(0), "collate")),
        reals,
        keys.isExact()
            && !hasWord(definition.get(0), "conflict")
            && !hasHiddenEffects(connection, name));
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
              column(connection, "SELECT \"to\"" + rest, name),
              column(connection, "SELECT on_update" + rest, name).get(0),
              column(connection, "SELECT on_delete" + rest, name).get(0)));
    }
    return found;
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

  /**
   * By SQLite's rules of affinity.
   *
   * @param collates whether some column has a collation of its own
   */
  private static Map<String, String> comparisons(
      Connection connection, String name, boolean collates) throws SQLException {
    List<String> columns = column(connection, "SELECT name FROM pragma_table_info(?)", name);
    List<String> types = column(connection, "SELECT type FROM pragma_table_info(?)", name);
    Map<String, String> comparisons = new HashMap<>();
    for (int i = 0; i < columns.size(); i++) {
      String type = types.get(i);
      if (type.contains("int") || !type.matches("|any|.*(char|clob|text|blob).*")) {
        comparisons.put(columns.get(i), "number");
      } else if (type.matches(".*(char|clob|text).*") && !collates) {
        comparisons.put(columns.get(i), "text");
      }
    }
    return comparisons;
  }

  /** Whether a join of two columns finds what a search for the value of the other one does. */
  boolean comparesLike(String column, TableKeys other, String otherColumn) {
    String own = comparisons.get(column);
    return own != null && own.equals(other.comparisons.get(otherColumn));
  }

  boolean hasDefault(String column) {
    return !Operand.NULL.equals(omitted.get(column));
  }

  Stream<Key> uniqueKeys() {
    return keys.stream().filter(Key::isUnique);
  }

  /** Null if there is none of just these columns. */
  Key keyOf(List<String> keyColumns) {
    return keys.stream().filter(key -> key.columns().equals(keyColumns)).findFirst().orElse(null);
  }

  /** The columns of this table that a foreign key refers to; none if it lacks a primary key. */
  List<String> referredToBy(ForeignKey key) {
    return key.to().contains(null)
        ? uniqueKeys().findFirst().map(Key::columns).orElse(List.of())
        : key.to();
  }
}
