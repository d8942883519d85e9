package dev.lockstep.sql.catalog;

import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.stored.DatabaseName;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the translators know about a database: its {@link Schema}, the session's options, and
 * SQLite's compiler. The catalog compiles statements, and reads rows only for its {@link #samples}.
 * Not thread-safe.
 */
public final class Catalog {
  /** SQLite's schema table has no row for itself. */
  private static final String SCHEMA_TABLE = "sqlite_schema";

  private final Connection connection;
  private final Set<String> deterministicFunctions = new HashSet<>();
  private final boolean standard;
  private final Schema.Source source;
  private final Map<String, CatalogTable> tables = new HashMap<>();
  private final TableIndexes indexes = new TableIndexes(this);
  private final TableSamples samples;
  private final Map<List<Object>, Boolean> suitableForms = new HashMap<>();

  /** Those of the session, except {@link #under} another path. */
  private ClientOptions options;

  /** Null until it is needed in SQLite's mode, where most statements need no translation. */
  private Schema schema;

  /** Takes a connection, and the source of the schema that it sees. */
  public Catalog(Connection connection, ClientOptions options, Schema.Source source)
      throws SQLException {
    this.connection = connection;
    this.standard = SqlMode.isStandard(connection);
    this.options = options;
    this.source = source;
    this.samples = new TableSamples(connection);
    refresh();
  }

  /** Takes note of new objects and written texts. No object may have been altered or dropped. */
  public void refresh() throws SQLException {
    schema = standard ? source.read() : null;
    suitableForms.clear();
  }

  public Schema schema() throws SQLException {
    if (schema == null) {
      schema = source.read();
    }
    return schema;
  }

  /** SQLite's mode has no types, routines and second name, whatever its views look like. */
  private Schema standardSchema() {
    return standard ? schema : Schema.EMPTY;
  }

  /** Returns the connection on which statements are compiled. */
  public Connection connection() {
    return connection;
  }

  public ClientOptions options() {
    return options;
  }

  /** Returns the objects as the session's search path shows them. */
  public Namespace namespace() {
    return new Namespace(standardSchema(), standard ? options : ClientOptions.DEFAULT);
  }

  /** Work that translates statements. */
  public interface Work {
    void run() throws StatementException, SQLException;
  }

  /** Does some work with the search path of a routine's body in place of the session's. */
  public void under(Namespace body, Work work) throws StatementException, SQLException {
    ClientOptions before = options;
    options = body.options();
    try {
      work.run();
    } finally {
      options = before;
    }
  }

  /** Compares a stored form with what a search path would make of its text. */
  public interface Comparison {
    boolean suits() throws StatementException, SQLException;
  }

  /** Returns the result of a comparison, which runs once for each stored form and path. */
  public boolean suits(Object form, Namespace user, Comparison comparison)
      throws StatementException, SQLException {
    List<Object> key = List.of(form, user.options());
    Boolean known = suitableForms.get(key);
    if (known == null) {
      known = comparison.suits();
      suitableForms.put(key, known);
    }
    return known;
  }

  /** See {@link Schema#name}. */
  public String schemaName() {
    return standardSchema().name();
  }

  /** Whether this is one of the names of {@code public}. */
  public boolean isThisSchema(String name) {
    return SqlNames.same(name, schemaName())
        || SqlNames.same(name, Schema.PUBLIC)
        || SqlNames.same(name, "main");
  }

  /** Returns the definitions of the triggers of all tables and views. */
  public List<String> triggerTexts() throws SQLException {
    return schema().stored("trigger").stream().map(StoredDefinition::sql).toList();
  }

  public TableIndexes indexes() {
    return indexes;
  }

  public TableSamples samples() {
    return samples;
  }

  public Routines routines() {
    return standardSchema().routines();
  }

  public Optional<String> databaseName() throws SQLException {
    return DatabaseName.read(connection);
  }

  public Collations collations() {
    return standardSchema().collations();
  }

  public UserTypes types() {
    return standardSchema().types();
  }

  public SequenceCatalog sequences() throws SQLException {
    return schema().sequences();
  }

  /** See {@link Schema#sequencesAround}. */
  public SequenceCatalog sequencesAround(String table) throws SQLException {
    return schema().sequencesAround(table);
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
      table = read(name);
      // Misses, such as names of common table expressions, are not cached: their number is
      // unbounded.
      if (table != null) {
        tables.put(key, table);
      }
    }
    return table;
  }

  private CatalogTable read(String name) throws SQLException {
    SchemaObject object = schema().relation(name);
    TableModel table = standard && object != null ? object.table() : null;
    if (table == null) {
      return new TableReader(connection).read(name, object == null ? null : object.stored());
    }
    return new CatalogTable(
        object.name(),
        object.columns(),
        null,
        table.sql(),
        table.tree(),
        table.isStrict(),
        !table.hasRowid(),
        false);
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
    SchemaObject object = table.createTable() == null ? null : schema().relation(table.name());
    ParsedStatement written =
        object != null && object.stored().sql().equals(table.createTable())
            ? object.parsedWritten()
            : null;
    return written != null && written.tree() instanceof Definition.CreateTable tree
        ? tree.columns().stream()
            .filter(each -> SqlNames.same(each.name(), column.name()))
            .findFirst()
            .orElse(null)
        : null;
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
    check(connection, sql);
  }

  private static void check(Connection connection, String sql)
      throws InvalidStatementException, SQLException {
    try {
      connection.prepareStatement(sql).close();
    } catch (SQLException e) {
      throw refusal(e);
    }
  }

  /** Whether SQLite understands a statement. */
  public boolean compiles(String sql) throws SQLException {
    return compiles(connection, sql);
  }

  public static boolean compiles(Connection connection, String sql) throws SQLException {
    try {
      check(connection, sql);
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
    SchemaObject object = schema().relation(table);
    return is(object, Kind.TABLE, Kind.SEQUENCE, Kind.SHADOW_TABLE) ? object.stored() : null;
  }

  /** Returns the stored form of an ordinary table, or null if there is none. */
  public TableModel storedTable(String table) throws SQLException {
    StoredDefinition stored = definition(table);
    return stored == null ? null : schema().object(stored).table();
  }

  private static boolean is(SchemaObject object, Kind... kinds) {
    return object != null && List.of(kinds).contains(object.kind());
  }

  /**
   * Returns a table's explicitly created indexes, followed by its triggers. Each group is in order
   * of creation.
   */
  public List<SchemaObject> indexesAndTriggers(String table) throws SQLException {
    return Stream.concat(indexesOf(table).stream(), triggers(table).stream()).toList();
  }

  /** Returns the indexes of a table that belong to none of its keys. */
  public List<SchemaObject> indexesOf(String table) throws SQLException {
    return ownedBy(table, "index");
  }

  /** Returns SQLite's triggers on a table or view, in the order in which they were made. */
  public List<SchemaObject> triggers(String table) throws SQLException {
    return ownedBy(table, "trigger");
  }

  private List<SchemaObject> ownedBy(String table, String storedType) throws SQLException {
    return schema().ownedBy(ObjectId.ofRelation(table)).stream()
        .filter(object -> object.stored().type().equals(storedType))
        .toList();
  }

  /** Returns the definitions of the indexes that contain a text. */
  public List<String> indexesWith(String text) throws SQLException {
    return schema().stored("index").stream()
        .map(StoredDefinition::sql)
        .filter(sql -> sql.contains(text))
        .toList();
  }

  /** Returns the tables whose changes can update a table through its foreign keys. */
  public List<String> parentsThatUpdate(String table) throws SQLException {
    SchemaObject child = schema().relation(table);
    return child == null
        ? List.of()
        : child.foreignKeys().stream()
            .filter(ForeignKey::updatesChild)
            .map(ForeignKey::parent)
            .toList();
  }

  /** Returns the foreign keys that refer to the given table, including self-references. */
  public List<ForeignKey> referencesTo(String table) throws SQLException {
    List<ForeignKey> references = new ArrayList<>();
    for (SchemaObject child : schema().objects(Kind.TABLE)) {
      child.foreignKeys().stream()
          .filter(key -> SqlNames.same(key.parent(), table))
          .forEach(references::add);
    }
    references.sort(Comparator.comparing(ForeignKey::child));
    return references;
  }

  /**
   * Returns the columns of each non-partial index created by CREATE UNIQUE INDEX, keyed by index
   * name. An empty name stands for an expression.
   */
  public Map<String, List<String>> uniqueIndexes(String table) throws SQLException {
    Map<String, List<String>> unique = new TreeMap<>(SqlNames.ORDER);
    for (SchemaObject object : indexesOf(table)) {
      ParsedStatement parsed = object.parsedStored();
      if (parsed != null
          && parsed.tree() instanceof Definition.CreateIndex index
          && index.unique()
          && index.key().where() == null) {
        CatalogTable indexed = table(table);
        unique.put(
            object.name(),
            index.key().sortKeys().stream()
                .map(key -> Objects.requireNonNullElse(indexed.columnOf(key), ""))
                .toList());
      }
    }
    return unique;
  }

  /** See {@link Schema#tableWithConstraint}. */
  public TableModel tableWithConstraint(String stored) throws SQLException {
    return schema().tableWithConstraint(stored);
  }

  /** Returns the name of another table or a view that refers to the given table, or null. */
  public String dependent(String table) throws SQLException {
    Set<String> children =
        referencesTo(table).stream().map(ForeignKey::child).collect(Collectors.toSet());
    for (SchemaObject other : schema().objects(Kind.TABLE, Kind.VIEW)) {
      boolean refers =
          other.kind() == Kind.VIEW ? reads(other, table) : children.contains(other.name());
      if (refers && !SqlNames.same(other.name(), table)) {
        return other.name();
      }
    }
    return null;
  }

  private static boolean reads(SchemaObject view, String table) {
    if (!view.usedNames().contains(SqlNames.lower(table))) {
      return false;
    }
    try {
      SqlParser parser = new SqlParser(view.stored().sql(), Dialect.SQLITE);
      parser.parseStatement();
      return parser.sources().contains(SqlNames.lower(table));
    } catch (StatementException e) {
      // The view is too deep for the parser.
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

  /** Whether a table, view or index has this name. */
  public boolean isUsed(String name) throws SQLException {
    return schema().relation(name) != null
        || SqlNames.same(name, SCHEMA_TABLE)
        || SqlNames.same(name, "sqlite_master");
  }

  /** Whether an ordinary table or a sequence has this name. */
  public boolean isTable(String name) throws SQLException {
    return is(schema().relation(name), Kind.TABLE, Kind.SEQUENCE);
  }

  public boolean isWithoutRowid(String table) throws SQLException {
    CatalogTable found = definition(table) == null ? null : table(table);
    return found != null && found.withoutRowid();
  }

  /** Whether an INSERT fires one of the table's triggers, or may fire one that cannot be parsed. */
  public boolean hasInsertTrigger(String table) throws SQLException {
    return triggers(table).stream()
        .map(SchemaObject::parsedStored)
        .anyMatch(parsed ->
            parsed == null
                || ((Definition.CreateTrigger) parsed.tree()).event() == Definition.Event.INSERT);
  }

  /** Whether the primary key has an index of its own, so that it is not the rowid. */
  public boolean hasPrimaryKeyIndex(String table) throws SQLException {
    return definition(table) != null
        && columnsOf(table).stream().anyMatch(column -> column.primaryKey() > 0 && !column.rowid());
  }

  /** Returns the names of the tables and views that a client can read. */
  public List<String> tableNames() throws SQLException {
    Stream<String> stored =
        schema().objects().stream()
            .filter(object -> object.kind() != Kind.SHADOW_TABLE)
            .map(SchemaObject::stored)
            .filter(object -> object.type().equals("table") || object.type().equals("view"))
            .map(StoredDefinition::name)
            .filter(name -> !name.startsWith(InternalTables.PREFIX));
    return Stream.concat(stored, Stream.of(SCHEMA_TABLE)).toList();
  }

  /** Whether all scalar functions of this name are declared deterministic to SQLite. */
  public boolean isDeterministic(String function) throws SQLException {
    if (deterministicFunctions.isEmpty()) {
      // 2048 is SQLITE_DETERMINISTIC.
      try (PreparedStatement statement =
              connection.prepareStatement(
                  "SELECT name FROM temp.pragma_function_list WHERE type = 's'"
                      + " GROUP BY name HAVING min(flags & 2048)");
          ResultSet row = statement.executeQuery()) {
        while (row.next()) {
          deterministicFunctions.add(row.getString(1));
        }
      }
    }
    return deterministicFunctions.contains(SqlNames.lower(function));
  }

  /** Whether SQLite itself has a function of this lower-case name. */
  public boolean isBuiltIn(String function) throws SQLException {
    try (PreparedStatement statement =
        connection.prepareStatement(
            "SELECT 1 FROM pragma_function_list WHERE builtin AND name = ?")) {
      statement.setString(1, function);
      try (ResultSet row = statement.executeQuery()) {
        return row.next();
      }
    }
  }
}
