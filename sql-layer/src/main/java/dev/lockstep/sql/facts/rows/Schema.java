package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.facts.rows.Table.Axis;
import dev.lockstep.sql.syntax.ExclusionIndex;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Loads and caches the table and index metadata of one schema version on demand. Not thread-safe.
 */
public final class Schema {
  /**
   * A column as it is stored in the b-tree of a table or index.
   *
   * @param axis the column's position among the table's indexed columns ({@link Table#axes}), or -1
   *     if it is not one of them
   */
  record Field(int column, int axis, boolean descending) {}

  /**
   * Describes a b-tree in which SQLite stores a table or an index.
   *
   * @param holdsRows true for the table's own b-tree, false for an index
   * @param uniqueFields how many leading fields form a unique key; 0 if there is no such key
   * @param implied a bit mask of the columns used by an index's expressions and WHERE clause
   * @param predicate the WHERE clause of a partial index, or null
   */
  record Tree(
      Table table,
      boolean holdsRows,
      List<Field> fields,
      int uniqueFields,
      long implied,
      String predicate) {
    boolean isKeyedByRowid() {
      return holdsRows && table.hasRowid;
    }
  }

  private static final int VIRTUAL = 2;

  private final Connection connection;
  private final Map<Integer, String> tableOfRoot = new HashMap<>();
  private final Map<String, Integer> roots = new HashMap<>();
  private final Map<String, Table> tables = new HashMap<>();
  private final Map<Integer, Tree> trees = new HashMap<>();

  /** The {@link KeyDigests} that have been read, by table. */
  final Map<String, Integer> keyDigests = new HashMap<>();

  /** The results of queries with their arguments, or null if they are not remembered. */
  private Map<List<Object>, List<Row>> answers;

  public Schema(Connection connection) throws SQLException {
    this.connection = connection;
    for (Row row : query("SELECT rootpage, tbl_name, name FROM sqlite_schema WHERE rootpage > 0")) {
      tableOfRoot.put(row.number(0), row.text(1));
      roots.put(row.text(2), row.number(0));
    }
  }

  /** Returns a schema that asks each question only once, for many statements on few tables. */
  public static Schema remembering(Connection connection) throws SQLException {
    Schema schema = new Schema(connection);
    schema.answers = new HashMap<>();
    return schema;
  }

  public boolean isOf(Connection other) {
    return connection.equals(other);
  }

  Connection connection() {
    return connection;
  }

  /** Returns the name of the table that owns the b-tree with the given root page. */
  String tableOf(int root) {
    return tableOfRoot.getOrDefault(root, "sqlite_schema");
  }

  boolean hasTable(String name) {
    return tableOfRoot.containsValue(name);
  }

  Tree tree(int root) throws SQLException {
    table(tableOf(root));
    return trees.get(root);
  }

  /** Returns the ordinary (non-virtual) table with the given lower-case name. */
  Table table(String name) throws SQLException {
    Table table = tables.get(name);
    if (table == null) {
      table = read(name);
      tables.put(name, table);
      readForeignKeys(table);
    }
    return table;
  }

  /** Call once the table is in {@link #tables}, since foreign keys can form a cycle. */
  private void readForeignKeys(Table child) throws SQLException {
    Map<Integer, List<Row>> keys = new LinkedHashMap<>();
    String lookup =
        "SELECT id, k.\"table\", k.\"from\", ifnull(k.\"to\", ifnull((SELECT name FROM"
            + " pragma_table_info(k.\"table\") WHERE pk = k.seq + 1), ''))"
            + " FROM pragma_foreign_key_list(?) k ORDER BY id, seq";
    for (Row row : query(lookup, child.name)) {
      keys.computeIfAbsent(row.number(0), id -> new ArrayList<>()).add(row);
    }
    for (List<Row> key : keys.values()) {
      Table parent = hasTable(key.get(0).text(1)) ? table(key.get(0).text(1)) : null;
      List<String> from = key.stream().map(row -> row.text(2)).toList();
      List<String> to = key.stream().map(row -> row.text(3)).toList();
      if (parent != null && parent.canBeSelected() && parent.columns.containsAll(to)) {
        child.foreignKeys.add(
            new Table.ForeignKey(
                from.stream().map(Table::quoted).toList(),
                child.bitsOf(from),
                parent,
                to.stream().map(Table::quoted).toList(),
                parent.bitsOf(to)));
      }
    }
  }

  private Table read(String name) throws SQLException {
    Table table = new Table(name);
    List<Row> indexes =
        query(
            "SELECT name, \"unique\", partial, origin = 'pk',"
                + " (SELECT sql FROM sqlite_schema s WHERE s.name = i.name AND type = 'index')"
                + " FROM pragma_index_list(?) i ORDER BY origin <> 'pk', name",
            name);
    boolean primaryIndex = !indexes.isEmpty() && indexes.get(0).number(3) != 0;
    // A WITHOUT ROWID table is recognised by its primary key index having no b-tree of its own.
    table.hasRowid = !primaryIndex || roots.containsKey(indexes.get(0).text(0));
    List<Field> stored = readColumns(table, primaryIndex);
    if (table.hasRowid) {
      table.axes.add(new Axis(Table.ROWID, "binary"));
      table.uniqueKeys.add(new int[] {0});
      trees.put(roots.get(name), new Tree(table, true, stored, 0, 0, null));
    }
    for (Row index : indexes) {
      readIndex(table, index);
    }
    String lookup = "SELECT sql FROM sqlite_schema WHERE type = 'table' AND lower(name) = ?";
    String definition = query(lookup, name).get(0).text(0);
    table.checked = checkedColumns(definition, table);
    table.autoincrements = ParsedInsert.hasWord(definition, "AUTOINCREMENT");
    return table;
  }

  /**
   * Reads the table's columns from SQLite and adds them to {@code table}.
   *
   * @return the columns that are stored on disk, in their order within a stored row; that order is
   *     correct only for a table with a rowid
   */
  private List<Field> readColumns(Table table, boolean primaryIndex) throws SQLException {
    List<Field> stored = new ArrayList<>();
    for (Row row :
        query("SELECT name, pk, hidden, type, `notnull` FROM pragma_table_xinfo(?)", table.name)) {
      int column = table.columns.size();
      table.columns.add(row.text(0));
      if (row.number(1) != 0 && !primaryIndex) {
        table.rowidIsDeclared = true;
        table.rowidName = row.text(0);
        column = Table.ROWID;
      }
      if (row.number(4) != 0) {
        table.notNull.add(column);
      }
      table.hasGeneratedColumns |= row.number(2) != 0;
      if (row.number(2) == 0 && column != Table.ROWID) {
        table.givenColumns.add(row.text(0));
      }
      if (row.number(2) == VIRTUAL) {
        table.virtual |= Table.bit(column);
      } else {
        stored.add(new Field(column, -1, false));
        table.strictAffinities.append(
            switch (row.text(3)) {
              case "int", "integer" -> SqliteValues.NUMERIC;
              case "real" -> SqliteValues.REAL;
              case "text" -> SqliteValues.TEXT;
              default -> SqliteValues.BLOB;
            });
      }
    }
    if (table.hasRowid && !table.rowidIsDeclared) {
      Stream<String> names = Stream.of("rowid", "_rowid_", "oid");
      table.rowidName =
          names.filter(name -> !table.columns.contains(name)).findFirst().orElse(null);
    }
    return stored;
  }

  private void readIndex(Table table, Row index) throws SQLException {
    List<Field> fields = new ArrayList<>();
    List<String> collations = new ArrayList<>();
    boolean computed = index.number(2) != 0;
    for (Row row :
        query("SELECT cid, coll, \"desc\", \"key\" FROM pragma_index_xinfo(?)", index.text(0))) {
      int column = row.number(0);
      if (column >= 0 && table.columns.get(column).equals(table.rowidName)) {
        column = Table.ROWID;
      }
      Axis axis = new Axis(column, column == Table.ROWID ? "binary" : row.text(1));
      computed |= column == Table.EXPRESSION;
      if (row.number(3) != 0) {
        collations.add(axis.collation());
        table.indexed |= Table.bit(column);
        if (column != Table.EXPRESSION && !table.axes.contains(axis)) {
          table.axes.add(axis);
        }
      }
      fields.add(new Field(column, table.axes.indexOf(axis), row.number(2) != 0));
    }
    long implied = computed ? columnsNamedIn(index.text(4), table) : 0;
    table.indexed |= implied;
    table.indexCount++;
    int keyFields = collations.size();
    String definition = (String) index.values().get(4);
    String predicate = index.number(2) == 0 ? null : predicateOf(definition);
    boolean unique = index.number(1) != 0 && !computed;
    if (unique) {
      table.uniqueKeys.add(fields.stream().limit(keyFields).mapToInt(Field::axis).toArray());
    } else if (index.number(1) != 0 && table.hasRowid && table.rowidName != null) {
      table.computedKeys.add(
          new ComputedKey(table, index.text(0), definition, collations, implied, predicate));
    }
    if (definition != null && ExclusionIndex.mayBeIn(definition) && table.rowidName != null) {
      ExclusionIndex constraint =
          ExclusionIndex.of(new ParsedStatement(definition, SqlParser.tryParse(definition)));
      if (constraint != null) {
        table.exclusionKeys.add(
            new ExclusionKey(table, index.text(0), constraint, collations, implied));
      }
    }
    boolean holdsRows = !roots.containsKey(index.text(0));
    trees.put(
        roots.get(holdsRows ? table.name : index.text(0)),
        new Tree(table, holdsRows, fields, unique ? keyFields : 0, implied, predicate));
  }

  private static String predicateOf(String definition) {
    List<SqlToken> clause =
        SqlTokens.of(definition).stream()
            .dropWhile(token -> !token.isWord(definition, "WHERE"))
            .toList();
    return definition.substring(clause.get(0).end(), clause.get(clause.size() - 1).end());
  }

  /**
   * Returns a bit mask of the columns that a CREATE INDEX statement mentions. The bit {@link
   * Table#EXISTS} is always set, so the mask is never 0. That lets callers use 0 for an index that
   * has neither expressions nor a WHERE clause.
   */
  private static long columnsNamedIn(String definition, Table table) {
    long named = Table.EXISTS;
    for (SqlToken token : SqlTokens.of(definition)) {
      named |= Table.bit(table.columns.indexOf(token.unquoted(definition)));
    }
    return named;
  }

  private static long checkedColumns(String definition, Table table) {
    long checked = 0;
    boolean inCheck = false;
    int depth = 0;
    for (SqlToken token : SqlTokens.of(definition)) {
      if (token.isWord(definition, "CHECK")) {
        inCheck = true;
        depth = 0;
      } else if (token.isSymbol(definition, '(')) {
        depth++;
      } else if (token.isSymbol(definition, ')')) {
        depth--;
        inCheck &= depth > 0;
      } else if (inCheck) {
        checked |= Table.bit(table.columns.indexOf(token.unquoted(definition)));
      }
    }
    return checked;
  }

  /** A result row of a query on the schema. Strings are returned in lower case. */
  record Row(List<Object> values) {
    int number(int column) {
      return ((Number) values.get(column)).intValue();
    }

    String text(int column) {
      return SqlNames.lower((String) values.get(column));
    }
  }

  List<Row> query(String sql, String... arguments) throws SQLException {
    if (answers == null) {
      return run(sql, arguments);
    }
    List<Object> question = List.of(sql, List.of(arguments));
    if (!answers.containsKey(question)) {
      answers.put(question, run(sql, arguments));
    }
    return answers.get(question);
  }

  private List<Row> run(String sql, String... arguments) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < arguments.length; i++) {
        statement.setString(i + 1, arguments[i]);
      }
      List<Row> rows = new ArrayList<>();
      try (ResultSet result = statement.executeQuery()) {
        while (result.next()) {
          List<Object> values = new ArrayList<>();
          for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
            values.add(result.getObject(i));
          }
          rows.add(new Row(values));
        }
      }
      return rows;
    }
  }
}
