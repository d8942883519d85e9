package dev.lockstep.sql.catalog;

import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.stored.DatabaseName;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.runtime.stored.WrittenTexts;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What the translators know about one version of a schema. Tables are read when first asked for,
 * and then cached, so objects may be added to the schema meanwhile, but none altered or dropped.
 * The catalog compiles statements, and never executes them. Not thread-safe.
 */
public final class Catalog {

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
      String child,
      List<String> columns,
      List<String> parentColumns,
      String onDelete,
      String onUpdate) {}

  private final Connection connection;
  private final Map<String, CatalogTable> tables = new HashMap<>();
  private final Map<String, TableModel> writtenTables = new HashMap<>();
  private final TableIndexes indexes = new TableIndexes(this);
  private final boolean standard;
  private final ClientDialect dialect;

  private final UserTypes types;
  private final Routines routines;
  private final String schemaName;

  /** Creates a catalog for work that no client's dialect affects. */
  public Catalog(Connection connection) throws SQLException {
    this(connection, ClientDialect.LOCKSTEP);
  }

  public Catalog(Connection connection, ClientDialect dialect) throws SQLException {
    this.connection = connection;
    this.dialect = dialect;
    this.standard = SqlMode.isStandard(connection);
    List<String> views = standard ? internalViews() : List.of();
    this.types = new UserTypes(views.stream().filter(UserTypes::isView).toList());
    this.routines = new Routines(views);
    this.schemaName = SchemaName.among(views);
  }

  /** Returns the dialect of the client whose statements are translated with this catalog. */
  public ClientDialect dialect() {
    return dialect;
  }

  /** Returns {@code public}, or the {@linkplain SchemaName name} that a migration has given it. */
  public String schemaName() {
    return schemaName;
  }

  /** Whether this is one of the names of the only schema. */
  public boolean isThisSchema(String name) {
    return SqlNames.same(name, schemaName)
        || SqlNames.same(name, SchemaName.PUBLIC)
        || SqlNames.same(name, "main");
  }

  private List<String> internalViews() throws SQLException {
    return rows(
            "SELECT sql FROM main.sqlite_schema WHERE type = 'view' AND name GLOB ?", "lockstep_*")
        .stream()
        .map(row -> row.get(0))
        .toList();
  }

  /** Returns the definitions of the triggers of all tables and views. */
  public List<String> triggerTexts() throws SQLException {
    return rows("SELECT sql FROM main.sqlite_schema WHERE type = ?", "trigger").stream()
        .map(row -> row.get(0))
        .toList();
  }

  public TableIndexes indexes() {
    return indexes;
  }

  public Routines routines() {
    return routines;
  }

  public Optional<String> databaseName() throws SQLException {
    return DatabaseName.read(connection);
  }

  public UserTypes types() {
    return types;
  }

  /** Reads all sequences, which parses each table that has a counter. */
  public SequenceCatalog sequences() throws SQLException {
    return sequencesAround(null);
  }

  /** Reads the sequences, but may leave out the counters of other tables. */
  public SequenceCatalog sequencesAround(String table) throws SQLException {
    return new SequenceCatalog(
        rows(
                "SELECT name, sql FROM main.sqlite_schema WHERE type = 'table' AND (?1 IS NULL OR"
                    + " name = ?1 COLLATE NOCASE OR instr(sql, 'SEQUENCE') OR "
                    + SequenceUpdate.IS_SEQUENCE
                    + ") ORDER BY name",
                table)
            .stream()
            .map(row -> new StoredDefinition("table", row.get(0), row.get(0), row.get(1)))
            .toList());
  }

  /** Whether values are converted to their columns' types, as in the standard mode. */
  public boolean convertsValues() {
    return standard;
  }

  /** Returns the table or view with this name, ignoring case, or null if there is none. */
  public CatalogTable table(String name) throws SQLException {
    String key = SqlNames.lower(name);
    CatalogTable table = tables.get(key);
    if (table == null) {
      table = new TableReader(connection).read(name);
      // Misses, such as names of common table expressions, are not cached: their number is
      // unbounded.
      if (table != null) {
        tables.put(key, table);
      }
    }
    return table;
  }

  /** Returns the type that the user wrote for a column, or ANY if that is not known. */
  public ColumnType writtenType(CatalogTable table, CatalogTable.Column column)
      throws SQLException {
    Definition.Column written = writtenColumn(table, column);
    return written == null ? ColumnType.ANY : ColumnType.of(written.type().text());
  }

  /** Returns a column as the user defined it, or null if that is not known. */
  public Definition.Column writtenColumn(CatalogTable table, CatalogTable.Column column)
      throws SQLException {
    try {
      TableModel model = writtenTables.get(table.name());
      if (model == null) {
        String text = WrittenTexts.find(connection, table.createTable());
        if (text == null) {
          return null;
        }
        model = TableModel.parse(text, Dialect.EXTENDED);
        writtenTables.put(table.name(), model);
      }
      return model.column(column.name());
    } catch (StatementException | InvalidStatementException unreadable) {
      return null;
    }
  }

  /** Returns all columns of a table or view in their order; empty if there is none of this name. */
  public List<CatalogTable.Column> columnsOf(String name) throws SQLException {
    CatalogTable table = table(name);
    return table == null ? List.of() : table.columns();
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
  public StoredDefinition definition(String table) throws SQLException {
    try (PreparedStatement statement =
        connection.prepareStatement(
            "SELECT name, sql FROM sqlite_schema WHERE type = 'table' AND rootpage > 0"
                + " AND name = ? COLLATE NOCASE AND name NOT LIKE 'sqlite\\_%' ESCAPE '\\'")) {
      statement.setString(1, table);
      try (ResultSet row = statement.executeQuery()) {
        return row.next()
            ? new StoredDefinition("table", row.getString(1), row.getString(1), row.getString(2))
            : null;
      }
    }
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

  /** Returns the definitions of the indexes that contain a text. */
  public List<String> indexesWith(String text) throws SQLException {
    return rows("SELECT sql FROM sqlite_schema WHERE type = 'index' AND instr(sql, ?)", text)
        .stream()
        .map(row -> row.get(0))
        .toList();
  }

  /** Returns the triggers of a table or view, in the order in which they were made. */
  public List<SchemaObject> triggers(String table) throws SQLException {
    return indexesAndTriggers(table).stream()
        .filter(object -> object.type().equals("TRIGGER"))
        .toList();
  }

  /** Returns the tables whose changes can update a table through its foreign keys. */
  public List<String> parentsThatUpdate(String table) throws SQLException {
    return rows(
            "SELECT `table` FROM pragma_foreign_key_list(?, 'main') WHERE on_delete GLOB 'SET*'"
                + " OR on_update NOT IN ('NO ACTION', 'RESTRICT')",
            table)
        .stream()
        .map(row -> row.get(0))
        .toList();
  }

  /** Returns the foreign keys that refer to the given table, including self-references. */
  public List<Reference> referencesTo(String table) throws SQLException {
    List<Reference> references = new ArrayList<>();
    for (List<String> row :
        rows(
            "SELECT f.seq, t.name, f.on_delete, f.`from`, f.`to`, f.on_update"
                + " FROM pragma_table_list AS t,"
                + " pragma_foreign_key_list(t.name, 'main') AS f WHERE t.schema = 'main'"
                + " AND f.`table` = ? COLLATE NOCASE ORDER BY t.name, f.id, f.seq",
            table)) {
      if (row.get(0).equals("0")) {
        references.add(
            new Reference(
                row.get(1), new ArrayList<>(), new ArrayList<>(), row.get(2), row.get(5)));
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

  /** Returns a table that has a constraint of this name, or null. */
  public TableModel tableWithConstraint(String name) throws SQLException {
    // A generated name begins with the table's name, of which it may keep as few as 7 characters.
    return rows(
            "SELECT sql FROM sqlite_schema WHERE type = 'table' AND rootpage > 0 AND"
                + " (instr(lower(sql), ?1) OR instr(?1, lower(iif(octet_length(?1) < 57, name ||"
                + " '_', substr(name, 1, 7)))) = 1)",
            SqlNames.lower(name))
        .stream()
        .map(row -> TableModel.of(row.get(0)))
        .filter(table -> new ConstraintNames(table).find(name) != null)
        .findFirst()
        .orElse(null);
  }

  /** Returns the name of another table or a view that refers to the given table, or null. */
  public String dependent(String table) throws SQLException {
    Set<String> children =
        referencesTo(table).stream().map(Reference::child).collect(Collectors.toSet());
    for (StoredDefinition other : StoredDefinition.ofTypes(connection, "table", "view")) {
      boolean refers =
          other.type().equals("view") ? reads(other, table) : children.contains(other.name());
      if (refers && !SqlNames.same(other.name(), table)) {
        return other.name();
      }
    }
    return null;
  }

  private static boolean reads(StoredDefinition view, String table) {
    try {
      SqlParser parser = new SqlParser(view.sql(), Dialect.SQLITE);
      parser.parseStatement();
      return parser.sources().contains(SqlNames.lower(table));
    } catch (StatementException e) {
      // A view that is too deep for the parser may read any table.
      return true;
    }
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

  /** Whether an INSERT fires one of the table's triggers, or may fire one that cannot be parsed. */
  public boolean hasInsertTrigger(String table) throws SQLException {
    return triggers(table).stream()
        .map(trigger -> SqlParser.tryParse(trigger.sql()))
        .anyMatch(
            tree ->
                !(tree instanceof Definition.CreateTrigger trigger)
                    || trigger.event() == Definition.Event.INSERT);
  }

  /** Whether the primary key has an index of its own, so that it is not the rowid. */
  public boolean hasPrimaryKeyIndex(String table) throws SQLException {
    return exists("SELECT 1 FROM pragma_index_list(?) WHERE origin = 'pk'", table);
  }

  /** Returns the names of the tables and views that a client can read. */
  public List<String> tableNames() throws SQLException {
    return rows(
            "SELECT name FROM pragma_table_list WHERE schema = 'main' AND type <> 'shadow'"
                + " AND name NOT GLOB ?",
            "sqlite_lockstep_*")
        .stream()
        .map(row -> row.get(0))
        .toList();
  }

  /** Whether SQLite itself has a function of this lower-case name. */
  public boolean isBuiltIn(String function) throws SQLException {
    return exists("SELECT 1 FROM pragma_function_list WHERE builtin AND name = ?", function);
  }

  private boolean exists(String query, String name) throws SQLException {
    return !rows(query, name).isEmpty();
  }

  List<List<String>> rows(String query, String name) throws SQLException {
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
