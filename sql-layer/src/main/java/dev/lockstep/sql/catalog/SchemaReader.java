package dev.lockstep.sql.catalog;

import dev.lockstep.sql.error.InvalidStatementException;
import dev.lockstep.sql.error.SqlErrors;
import dev.lockstep.sql.error.SqlFailure;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import dev.lockstep.sql.translate.ddl.ColumnTyping;
import dev.lockstep.sql.translate.ddl.TableDefinition;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads the schema information that translation needs. Never executes the translated statement. */
public final class SchemaReader {
  /**
   * A column of a table.
   *
   * @param primaryKey the 1-based position in the primary key, or 0
   * @param generated whether this is a generated column
   * @param defaultText the default as an expression, or null
   */
  public record TableColumn(
      String name, String declaredType, int primaryKey, boolean generated, String defaultText) {}

  /** An index or trigger. {@code sql} is its CREATE statement. */
  public record SchemaObject(String type, String name, String sql) {
    public String drop() {
      return "DROP " + type + " " + Words.name(name);
    }
  }

  /**
   * A foreign key of the table {@code child}.
   *
   * @param parentColumns empty if the key refers to the parent's primary key without naming it
   */
  public record Reference(
      String child, List<String> columns, List<String> parentColumns, String onDelete) {}

  private static final int GENERATED_VIRTUAL = 2;

  private final Connection connection;
  private final ColumnTyping typing;

  public SchemaReader(Connection connection) {
    this(connection, ColumnTyping.NONE);
  }

  public SchemaReader(Connection connection, ColumnTyping typing) {
    this.connection = connection;
    this.typing = typing;
  }

  /** Whether values are converted to their columns' types, as in the standard mode. */
  public boolean convertsValues() {
    return typing != ColumnTyping.NONE;
  }

  public ColumnTyping typing() {
    return typing;
  }

  /**
   * Returns the labels of a query's columns.
   *
   * @throws InvalidStatementException if SQLite refuses the query
   */
  public List<String> labels(String query) throws InvalidStatementException, SQLException {
    try (PreparedStatement statement = connection.prepareStatement(query)) {
      ResultSetMetaData columns = statement.getMetaData();
      List<String> labels = new ArrayList<>();
      for (int i = 1; i <= columns.getColumnCount(); i++) {
        labels.add(columns.getColumnLabel(i));
      }
      return labels;
    } catch (SQLException e) {
      throw refusal(e);
    }
  }

  /**
   * Converts SQLite's exception to an InvalidStatementException if the statement is at fault.
   * Rethrows any other failure, such as an I/O error.
   */
  private static InvalidStatementException refusal(SQLException e) throws SQLException {
    SqlFailure failure = SqlErrors.classify(e);
    if (!failure.isStatementError()) {
      throw e;
    }
    return new InvalidStatementException(failure.error().sqlState(), failure.error().message());
  }

  /** Returns all columns of a table or view in their order; empty if there is none of this name. */
  public List<TableColumn> columns(String table) throws SQLException {
    List<TableColumn> columns = new ArrayList<>();
    try (PreparedStatement statement =
        connection.prepareStatement(
            "SELECT name, type, pk, hidden, dflt_value FROM pragma_table_xinfo(?) ORDER BY cid")) {
      statement.setString(1, table);
      try (ResultSet row = statement.executeQuery()) {
        while (row.next()) {
          columns.add(
              new TableColumn(
                  row.getString(1),
                  row.getString(2),
                  row.getInt(3),
                  row.getInt(4) >= GENERATED_VIRTUAL,
                  asExpression(row.getString(5))));
        }
      }
    }
    return columns;
  }

  /** Quotes a default that is a name, because SQLite takes it for a text. */
  private static String asExpression(String declared) {
    Words words = Words.of(declared == null ? "" : declared);
    boolean isName =
        words.size() == 1
            && words.tokens().get(0).isName()
            && !words.isOneOf(
                0, "NULL", "TRUE", "FALSE", "CURRENT_TIMESTAMP", "CURRENT_DATE", "CURRENT_TIME");
    return isName ? Words.string(words.unquoted(0)) : declared;
  }

  /**
   * Compiles a statement.
   *
   * @throws InvalidStatementException if SQLite refuses it
   */
  public void check(String sql) throws InvalidStatementException, SQLException {
    try {
      connection.prepareStatement(sql).close();
    } catch (SQLException e) {
      throw refusal(e);
    }
  }

  /** Whether SQLite understands a statement. */
  public boolean compiles(String sql) throws SQLException {
    try {
      check(sql);
      return true;
    } catch (InvalidStatementException e) {
      return false;
    }
  }

  /**
   * Returns the stored CREATE TABLE statement of the ordinary table with this name, or null if
   * there is no such table.
   */
  public TableDefinition definition(String table) throws SQLException {
    try (PreparedStatement statement =
        connection.prepareStatement(
            "SELECT name, sql FROM sqlite_schema WHERE type = 'table' AND rootpage > 0"
                + " AND name = ? COLLATE NOCASE AND name NOT LIKE 'sqlite\\_%' ESCAPE '\\'")) {
      statement.setString(1, table);
      try (ResultSet row = statement.executeQuery()) {
        return row.next() ? new TableDefinition(row.getString(1), row.getString(2)) : null;
      }
    }
  }

  /**
   * Returns a table's stored CREATE TABLE statement like {@link #definition}, but throws if there
   * is no ordinary table with this name.
   */
  public TableDefinition requireDefinition(String table)
      throws InvalidStatementException, SQLException {
    TableDefinition definition = definition(table);
    if (definition == null) {
      throw isUsed(table)
          ? new InvalidStatementException(
              SqlState.WRONG_OBJECT_TYPE.code(), table + " is not an ordinary table")
          : new InvalidStatementException(
              SqlState.UNDEFINED_TABLE.code(), "no such table: " + table);
    }
    return definition;
  }

  /**
   * Returns a table's explicitly created indexes, followed by its triggers. Each group is in order
   * of creation.
   */
  public List<SchemaObject> indexesAndTriggers(String table) throws SQLException {
    return rows(
            "SELECT upper(type), name, sql FROM sqlite_schema WHERE type IN ('index', 'trigger')"
                + " AND sql NOT NULL AND tbl_name = ? COLLATE NOCASE ORDER BY type, rowid",
            table)
        .stream()
        .map(row -> new SchemaObject(row.get(0), row.get(1), row.get(2)))
        .toList();
  }

  /** Returns the triggers of a table or view, in the order in which they were made. */
  public List<SchemaObject> triggers(String table) throws SQLException {
    return indexesAndTriggers(table).stream()
        .filter(object -> object.type().equals("TRIGGER"))
        .toList();
  }

  /** Returns the foreign keys that refer to the given table, including self-references. */
  public List<Reference> referencesTo(String table) throws SQLException {
    List<Reference> references = new ArrayList<>();
    for (List<String> row :
        rows(
            "SELECT f.seq, t.name, f.on_delete, f.`from`, f.`to` FROM pragma_table_list AS t,"
                + " pragma_foreign_key_list(t.name, 'main') AS f WHERE t.schema = 'main'"
                + " AND f.`table` = ? COLLATE NOCASE ORDER BY t.name, f.id, f.seq",
            table)) {
      if (row.get(0).equals("0")) {
        references.add(new Reference(row.get(1), new ArrayList<>(), new ArrayList<>(), row.get(2)));
      }
      Reference reference = references.get(references.size() - 1);
      reference.columns().add(row.get(3));
      if (row.get(4) != null) {
        reference.parentColumns().add(row.get(4));
      }
    }
    return references;
  }

  /**
   * Returns the columns of each non-partial index created by CREATE UNIQUE INDEX, keyed by index
   * name.
   */
  public Map<String, List<String>> uniqueIndexes(String table) throws SQLException {
    Map<String, List<String>> indexes = new TreeMap<>(SqlNames.ORDER);
    for (List<String> row :
        rows(
            "SELECT i.name, coalesce(c.name, '') FROM pragma_index_list(?) AS i,"
                + " pragma_index_info(i.name) AS c WHERE origin = 'c' AND `unique` AND NOT partial",
            table)) {
      indexes.computeIfAbsent(row.get(0), index -> new ArrayList<>()).add(row.get(1));
    }
    return indexes;
  }

  /** Returns the name of another table or a view that refers to the given table, or null. */
  public String dependent(String table) throws SQLException {
    try (PreparedStatement statement =
            connection.prepareStatement(
                "SELECT name, type, sql FROM sqlite_schema WHERE type IN ('table', 'view')");
        ResultSet row = statement.executeQuery()) {
      while (row.next()) {
        Words words = Words.of(row.getString(3));
        boolean isView = row.getString(2).equals("view");
        for (int i = 1; i < words.size() && !SqlNames.same(row.getString(1), table); i++) {
          if ((isView || words.are(i - 1, "REFERENCES"))
              && SqlNames.same(words.unquoted(i), table)) {
            return row.getString(1);
          }
        }
      }
    }
    return null;
  }

  /** Returns an unused name for a table that exists only during one translated statement. */
  public String scratchName(String name) throws SQLException {
    return unusedName(name + SqlNames.SCRATCH);
  }

  /** Returns {@code name}, with a numeric suffix if the name is already in use. */
  public String unusedName(String name) throws SQLException {
    String unused = name;
    for (int i = 1; isUsed(unused); i++) {
      unused = name + i;
    }
    return unused;
  }

  /**
   * Whether a table, view or index has this name. Uses pragmas that read SQLite's in-memory schema,
   * because {@code sqlite_schema} is incomplete in the schema copy used for analysis.
   */
  public boolean isUsed(String name) throws SQLException {
    return exists("SELECT 1 FROM pragma_table_list(?) WHERE schema = 'main'", name)
        || exists("SELECT 1 FROM pragma_index_xinfo(?)", name);
  }

  /** Whether an ordinary table has this name. */
  public boolean isTable(String name) throws SQLException {
    return exists(
        "SELECT 1 FROM pragma_table_list(?) WHERE schema = 'main' AND type = 'table'", name);
  }

  public boolean isWithoutRowid(String table) throws SQLException {
    return exists("SELECT 1 FROM pragma_table_list(?) WHERE schema = 'main' AND wr", table);
  }

  /** Whether the table appears to have an INSERT trigger, judging by the text of its triggers. */
  public boolean hasInsertTrigger(String table) throws SQLException {
    return exists(
        "SELECT 1 FROM sqlite_schema WHERE type = 'trigger' AND tbl_name = ? COLLATE NOCASE"
            + " AND sql LIKE '%INSERT%ON%BEGIN%'",
        table);
  }

  /** Whether the primary key has an index of its own, so that it is not the rowid. */
  public boolean hasPrimaryKeyIndex(String table) throws SQLException {
    return exists("SELECT 1 FROM pragma_index_list(?) WHERE origin = 'pk'", table);
  }

  private boolean exists(String query, String name) throws SQLException {
    return !rows(query, name).isEmpty();
  }

  private List<List<String>> rows(String query, String name) throws SQLException {
    List<List<String>> rows = new ArrayList<>();
    try (PreparedStatement statement = connection.prepareStatement(query)) {
      statement.setString(1, name);
      try (ResultSet row = statement.executeQuery()) {
        while (row.next()) {
          List<String> values = new ArrayList<>();
          for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
            values.add(row.getString(i));
          }
          rows.add(values);
        }
      }
    }
    return rows;
  }
}
