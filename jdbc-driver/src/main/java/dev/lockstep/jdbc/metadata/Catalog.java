package dev.lockstep.jdbc.metadata;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Reads SQLite's catalog by querying its pragma functions. Name patterns follow JDBC: {@code %} and
 * {@code _} are wildcards, and {@code \} escapes them.
 */
final class Catalog {
  /** Selects the tables that match a pattern, excluding Lockstep's internal tables. */
  private static final String TABLES =
      "FROM pragma_table_list t WHERE t.schema = 'main' AND t.name NOT LIKE 'sqlite\\_lockstep\\_%'"
          + " ESCAPE '\\' AND t.name LIKE ? ESCAPE '\\'";

  /** The schema of the system tables, which show the nodes' state and are not part of the data. */
  static final String SYSTEM_SCHEMA = "lockstep";

  private static final String SYSTEM_TABLES =
      "FROM "
          + SYSTEM_SCHEMA
          + ".sqlite_schema t WHERE t.type = 'table' AND t.name LIKE ? ESCAPE '\\'";

  /**
   * An SQL condition that is true if column {@code x} is an alias of SQLite's rowid. An {@code
   * INTEGER PRIMARY KEY} normally is. The exception is a key that has its own index, such as {@code
   * INTEGER PRIMARY KEY DESC}.
   */
  private static final String IS_ROWID =
      "t.type = 'table' AND t.wr = 0 AND x.pk = 1 AND upper(x.type) = 'INTEGER'"
          + " AND (SELECT count(*) FROM pragma_table_xinfo(t.name, 'main') k WHERE k.pk > 0) = 1"
          + " AND NOT EXISTS (SELECT 1 FROM pragma_index_list(t.name, 'main') i WHERE i.origin ="
          + " 'pk')";

  /**
   * The name of the column {@code x}. In a view, SQLite gives the sixth column of one name a random
   * number, as in {@code id:2837465}. Replicas would then see another result, and reject the
   * transaction that has asked. So the column's position replaces that number.
   */
  private static final String COLUMN_NAME =
      ("CASE WHEN t.type = 'view' AND %1$s GLOB '*:' AND x.name NOT GLOB '*:[1-4]' AND NOT EXISTS"
              + " (SELECT 1 FROM sqlite_schema AS stored_schema"
              + " WHERE instr(sql, substr(x.name, length(%1$s))))"
              + " THEN %1$s || x.cid ELSE x.name END")
          .formatted("rtrim(x.name, '0123456789')");

  private final MetaDataSource source;

  Catalog(MetaDataSource source) {
    this.source = source;
  }

  /** A table or view; {@code type} is SQLite's: table, view, virtual, shadow. */
  record Table(String name, String type) {
    /**
     * Returns whether this is an internal table of SQLite, a virtual table's shadow table, or the
     * view that stores an enum, a domain, a routine, a function trigger or the schema's name.
     */
    boolean isSystem() {
      return type.equals("shadow")
          || name.regionMatches(true, 0, "sqlite_", 0, 7)
          || (isView() && name.matches("(?s)lockstep_((type|routine|trigger)_.*|schema(_.*)?)"));
    }

    boolean isView() {
      return type.equals("view");
    }
  }

  /**
   * A column of a table. {@code keyPosition} is its one-based position in the primary key, or 0 if
   * it is not part of the key.
   */
  record TableColumn(
      String table,
      String name,
      int position,
      DeclaredType type,
      boolean notNull,
      String defaultValue,
      int keyPosition,
      boolean generated,
      boolean rowid) {}

  /** A column of a primary key; {@code position} is counted from 1. */
  record KeyColumn(String table, String column, int position, String key) {}

  /**
   * A column of a foreign key.
   *
   * @param parentKey name of the parent's primary key, or null if the foreign key refers to other
   *     columns
   * @param position counted from 1
   * @param deferrability as {@link TableDeclaration.ForeignKey}
   */
  record ForeignKey(
      String name,
      String table,
      String column,
      String parent,
      String parentColumn,
      String parentKey,
      int position,
      String onUpdate,
      String onDelete,
      int deferrability) {}

  /** A column that {@code SELECT *} does not show. */
  record PseudoColumn(String table, String name, DeclaredType type, boolean notNull) {}

  /**
   * A column of an index.
   *
   * @param column the column name, or the text of the indexed expression
   * @param order "A" for ascending, "D" for descending, or null for an inverted index
   * @param condition the WHERE clause of a partial index, otherwise null
   */
  record IndexColumn(
      String table,
      String index,
      boolean unique,
      int position,
      String column,
      String order,
      String condition) {
    IndexColumn inIndex(String name) {
      return new IndexColumn(table, name, unique, position, column, order, condition);
    }
  }

  List<Table> tables(String namePattern) throws SQLException {
    return query(
        "SELECT t.name, t.type " + TABLES + " ORDER BY t.name",
        row -> new Table(row.getString(1), row.getString(2)),
        pattern(namePattern));
  }

  /** Returns the remarks of the matching tables and views that have any, by their names. */
  Map<String, Remarks> remarks(String namePattern) throws SQLException {
    return byName(
        "SELECT name, type, sql FROM sqlite_schema WHERE type IN ('table', 'view')"
            + " AND name LIKE ? ESCAPE '\\' AND instr(sql, ?) > 0 ORDER BY name",
        row ->
            row.getString(2).equals("view")
                ? Remarks.inView(row.getString(3))
                : Remarks.inTable(row.getString(3)),
        pattern(namePattern),
        Remarks.KEYWORD);
  }

  /**
   * Returns the names of the tables in the schema {@link #SYSTEM_SCHEMA} that match the pattern.
   */
  List<String> systemTables(String namePattern) throws SQLException {
    return query(
        "SELECT t.name " + SYSTEM_TABLES + " ORDER BY t.name",
        row -> row.getString(1),
        pattern(namePattern));
  }

  /** Returns the matching columns of system tables. */
  List<TableColumn> systemColumns(String tablePattern, String columnPattern) throws SQLException {
    return query(
        "SELECT t.name, x.name, x.cid + 1, x.type "
            + SYSTEM_TABLES.replace(
                "WHERE", ", pragma_table_xinfo(t.name, '" + SYSTEM_SCHEMA + "') x WHERE")
            + " AND x.name LIKE ? ESCAPE '\\' ORDER BY t.name, x.cid",
        row ->
            new TableColumn(
                row.getString(1),
                row.getString(2),
                row.getInt(3),
                DeclaredType.of(text(row.getString(4))),
                false,
                null,
                0,
                false,
                false),
        pattern(tablePattern),
        pattern(columnPattern));
  }

  /** Returns the matching columns, skipping views that refer to dropped tables or columns. */
  List<TableColumn> columns(String tablePattern, String columnPattern) throws SQLException {
    try {
      return columnsOfAll(tablePattern, columnPattern);
    } catch (SQLSyntaxErrorException e) {
      // One broken view fails the whole query, so query the tables one by one.
      List<TableColumn> columns = new ArrayList<>();
      for (Table table : tables(tablePattern)) {
        try {
          columns.addAll(columnsOfAll(exactly(table.name()), columnPattern));
        } catch (SQLSyntaxErrorException broken) {
          if (!table.isView()) {
            throw broken;
          }
        }
      }
      return columns;
    }
  }

  /** Returns the keyword for a default that the standard mode has made from the clock. */
  private static String asDeclared(String storedDefault) {
    return switch (text(storedDefault).replaceFirst("('subsec', )?'subsecond'", "'subsec'")) {
      case "replace(datetime('now', 'subsec'), '.000', '')", "datetime('now', '+0.5 seconds')" ->
          "CURRENT_TIMESTAMP";
      case "replace(time('now', 'subsec'), '.000', '')", "time('now', '+0.5 seconds')" ->
          "CURRENT_TIME";
      default -> storedDefault;
    };
  }

  private List<TableColumn> columnsOfAll(String tablePattern, String columnPattern)
      throws SQLException {
    return query(
        "SELECT t.name, "
            + COLUMN_NAME
            + ", x.cid + 1, x.type, x.\"notnull\", x.dflt_value, x.pk, x.hidden, "
            + IS_ROWID
            + " "
            + TABLES.replace(
                "pragma_table_list t", "pragma_table_list t, pragma_table_xinfo(t.name, 'main') x")
            + " AND x.hidden <> 1 AND "
            + COLUMN_NAME
            + " LIKE ? ESCAPE '\\' ORDER BY t.name, x.cid",
        row -> {
          boolean rowid = row.getInt(9) != 0;
          String declaration = text(row.getString(4));
          DeclaredType type = DeclaredType.of(declaration);
          return new TableColumn(
              row.getString(1),
              row.getString(2),
              row.getInt(3),
              rowid ? type.asRowid() : type,
              row.getInt(5) != 0,
              asDeclared(row.getString(6)),
              row.getInt(7),
              row.getInt(8) >= 2,
              rowid);
        },
        pattern(tablePattern),
        pattern(columnPattern));
  }

  /**
   * Returns the primary key columns, ordered by table and position in the key.
   *
   * @param table a name and not a pattern, though {@code %} and null stand for all tables
   */
  List<KeyColumn> primaryKeys(String table) throws SQLException {
    return query(
        "SELECT t.name, x.name, x.pk, "
            + storedTable("t")
            + " "
            + TABLES.replace(
                "pragma_table_list t", "pragma_table_list t, pragma_table_info(t.name, 'main') x")
            + " AND t.type <> 'view' AND x.pk > 0 ORDER BY t.name, x.pk",
        row ->
            new KeyColumn(
                row.getString(1),
                row.getString(2),
                row.getInt(3),
                TableDeclaration.of(row.getString(4)).primaryKeyOf(row.getString(1))),
        exactly(table));
  }

  /**
   * Returns the columns of a table's primary key. Note that SQLite can allow NULL in these columns.
   *
   * @param table a name and not a pattern
   */
  List<TableColumn> rowIdentifier(String table) throws SQLException {
    List<TableColumn> keys = new ArrayList<>(columns(exactly(table), "%"));
    keys.removeIf(column -> column.keyPosition() == 0);
    return keys;
  }

  /**
   * Returns the columns of foreign keys, ordered by table, key and position. The names of
   * referenced tables and columns have the letter case of their own declarations, not that of the
   * REFERENCES clause.
   *
   * @param table as for {@link #primaryKeys}
   */
  List<ForeignKey> foreignKeys(String table) throws SQLException {
    return foreignKeys(table, null);
  }

  /** Like {@link #foreignKeys(String)}, for the keys to one parent, whose case does not count. */
  List<ForeignKey> foreignKeys(String table, String parentTable) throws SQLException {
    return query(
        "SELECT t.name, f.\"from\", coalesce(p.name, f.\"table\"), coalesce((SELECT k.name FROM"
            + " pragma_table_info(p.name, 'main') k WHERE CASE WHEN f.\"to\" IS NULL THEN k.pk ="
            + " f.seq + 1 ELSE k.name = f.\"to\" COLLATE NOCASE END), f.\"to\"),"
            + " f.id, f.seq, f.on_update, f.on_delete,"
            + storedTable("t")
            + ","
            + storedTable("p")
            + ","
            // The next expression tests whether the foreign key references exactly the parent
            // table's primary key.
            + " p.name IS NOT NULL AND (f.\"to\" IS NULL OR NOT EXISTS (SELECT 1 FROM"
            + " pragma_table_info(p.name, 'main') k"
            + " WHERE (k.pk > 0) <> (lower(k.name) IN (SELECT lower(o.\"to\") FROM"
            + " pragma_foreign_key_list(t.name, 'main') o WHERE o.id = f.id)))) "
            + TABLES.replace(
                "pragma_table_list t",
                "pragma_table_list t, pragma_foreign_key_list(t.name, 'main') f LEFT JOIN"
                    + " pragma_table_list p ON p.schema = 'main' AND p.name = f.\"table\" COLLATE"
                    + " NOCASE AND p.type = 'table'")
            + " AND lower(f.\"table\") LIKE lower(?) ESCAPE '\\' ORDER BY t.name, f.id, f.seq",
        row -> {
          String child = row.getString(1);
          String parent = row.getString(3);
          TableDeclaration.ForeignKey declared =
              TableDeclaration.of(row.getString(9)).foreignKey(child, row.getInt(5));
          return new ForeignKey(
              declared.name(),
              child,
              row.getString(2),
              parent,
              row.getString(4),
              row.getInt(11) == 0
                  ? null
                  : TableDeclaration.of(row.getString(10)).primaryKeyOf(parent),
              row.getInt(6) + 1,
              row.getString(7),
              row.getString(8),
              declared.deferrability());
        },
        exactly(table),
        exactly(parentTable));
  }

  /**
   * Returns the columns of a table's indexes: unique indexes first, then ordered by index name and
   * column position.
   *
   * @param table as for {@link #primaryKeys}
   */
  List<IndexColumn> indexes(String table, boolean uniqueOnly) throws SQLException {
    return query(
        "SELECT t.name, i.name, i.\"unique\", x.seqno + 1, x.name, x.\"desc\", (SELECT sql FROM"
            + " sqlite_schema WHERE type = 'index' AND name = i.name) "
            + TABLES.replace(
                "pragma_table_list t",
                "pragma_table_list t, pragma_index_list(t.name, 'main') i,"
                    + " pragma_index_xinfo(i.name, 'main') x")
            + " AND t.type <> 'view' AND x.key = 1 AND i.\"unique\" >= ?"
            // The nodes keep these companions beside an index.
            + " AND i.name NOT GLOB '*_lockstep_key_????????'"
            + " ORDER BY i.\"unique\" DESC, i.name, x.seqno",
        row -> {
          IndexDeclaration declared = IndexDeclaration.of(row.getString(7));
          String column = row.getString(5);
          String order = row.getInt(6) != 0 ? "D" : "A";
          return new IndexColumn(
              row.getString(1),
              row.getString(2),
              row.getInt(3) != 0,
              row.getInt(4),
              column == null ? declared.term(row.getInt(4)) : column,
              declared.isInverted() ? null : order,
              declared.condition());
        },
        exactly(table),
        uniqueOnly ? 1 : 0);
  }

  /**
   * Returns the matching columns that {@code SELECT *} does not show: the rowid of each table, and
   * the hidden columns of virtual tables. The rowid is omitted if the table declares a column named
   * "rowid".
   */
  List<PseudoColumn> pseudoColumns(String tablePattern, String columnPattern) throws SQLException {
    return query(
        "SELECT t.name AS \"table\", 'rowid' AS \"column\", 'INTEGER', 1 "
            + TABLES
            + " AND t.type IN ('table', 'virtual') AND t.wr = 0 AND t.name <> 'sqlite_schema'"
            + " AND NOT EXISTS (SELECT 1 FROM pragma_table_xinfo(t.name, 'main') x WHERE"
            + " lower(x.name) = 'rowid') AND 'rowid' LIKE ? ESCAPE '\\'"
            + " UNION ALL SELECT t.name, x.name, x.type, 0 "
            + TABLES.replace(
                "pragma_table_list t", "pragma_table_list t, pragma_table_xinfo(t.name, 'main') x")
            + " AND t.type = 'virtual' AND x.hidden = 1 AND x.name LIKE ? ESCAPE '\\' ORDER BY 1,"
            + " 2",
        row ->
            new PseudoColumn(
                row.getString(1),
                row.getString(2),
                row.getInt(4) != 0
                    ? DeclaredType.of("INTEGER").asRowid()
                    : DeclaredType.of(text(row.getString(3))),
                row.getInt(4) != 0),
        pattern(tablePattern),
        pattern(columnPattern),
        pattern(tablePattern),
        pattern(columnPattern));
  }

  /**
   * Whether a table has rowids that no declared column named {@code rowid} hides.
   *
   * @param table a name and not a pattern
   */
  boolean hasRowid(String table) throws SQLException {
    return !pseudoColumns(exactly(table), "rowid").isEmpty();
  }

  List<String> functions(String namePattern) throws SQLException {
    return query(
        "SELECT DISTINCT name FROM pragma_function_list WHERE name LIKE ? ESCAPE '\\' ORDER BY"
            + " name",
        row -> row.getString(1),
        pattern(namePattern));
  }

  /**
   * Returns a subquery for the definition of the table with this alias. The name {@code
   * stored_schema} asks the node for the form that SQLite's pragmas describe, not for the text that
   * the user wrote.
   */
  private static String storedTable(String alias) {
    return "(SELECT sql FROM sqlite_schema AS stored_schema WHERE type = 'table' AND name = "
        + alias
        + ".name)";
  }

  static String pattern(String namePattern) {
    return namePattern == null ? "%" : namePattern;
  }

  /**
   * Returns a LIKE pattern that matches exactly this name. As an exception, null and "%" yield a
   * pattern that matches all names.
   */
  static String exactly(String name) {
    return name == null || name.equals("%")
        ? "%"
        : name.replace("\\", "\\\\").replace("%", "\\%").replace("_", "\\_");
  }

  private static String text(String value) {
    return value == null ? "" : value;
  }

  /** Runs a query whose first column is a unique name. */
  private <T> Map<String, T> byName(String sql, RowMapper<T> mapper, Object... parameters)
      throws SQLException {
    return query(sql, row -> Map.entry(row.getString(1), mapper.map(row)), parameters).stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  <T> List<T> query(String sql, RowMapper<T> mapper, Object... parameters) throws SQLException {
    try (PreparedStatement statement = source.prepare(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      List<T> rows = new ArrayList<>();
      try (ResultSet result = statement.executeQuery()) {
        while (result.next()) {
          rows.add(mapper.map(result));
        }
      }
      return rows;
    }
  }

  /** Converts the current row to an object. */
  interface RowMapper<T> {
    T map(ResultSet row) throws SQLException;
  }
}
