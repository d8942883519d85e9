package dev.lockstep.jdbc.metadata;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads {@code information_schema} and {@code pg_catalog}, which have PostgreSQL's names and types
 * and leave out Lockstep's storage. Their rows have no index, so this class joins them itself.
 * Patterns are JDBC's, and null matches everything. Tables, relations and routines have their
 * {@linkplain TableName#stored stored names}, except in patterns.
 *
 * <p>Names of tables are literals and not parameters, because the node then describes no others.
 * The alias {@code lockstep_all} makes a view show the objects on which the user has no right too,
 * as pgjdbc lists them.
 */
final class PostgresCatalog {
  private static final String TABLES =
      """
      SELECT table_name, CASE table_type WHEN 'VIEW' THEN 'VIEW' ELSE 'TABLE' END, table_schema
      FROM information_schema.tables AS lockstep_all
      WHERE table_schema IN (%2$s) AND table_name LIKE %1$s
      """;

  private static final String MATERIALIZED_VIEWS =
      "SELECT matviewname, 'MATERIALIZED VIEW', schemaname FROM pg_catalog.pg_matviews"
          + " WHERE schemaname IN (%2$s) AND matviewname LIKE %1$s";

  private static final String SEQUENCES =
      "SELECT sequencename, 'SEQUENCE', schemaname FROM pg_catalog.pg_sequences"
          + " WHERE schemaname IN (%2$s) AND sequencename LIKE %1$s";

  private static final String INDEXES =
      "SELECT indexname, 'INDEX', schemaname FROM pg_catalog.pg_indexes"
          + " WHERE schemaname IN (%2$s) AND indexname LIKE %1$s";

  private static final String COLUMNS =
      """
      SELECT table_name, column_name, ordinal_position, udt_name, udt_schema,
        coalesce('(' || CASE udt_name WHEN 'numeric' THEN numeric_precision || ',' || numeric_scale
          ELSE CAST(coalesce(character_maximum_length, datetime_precision) AS TEXT) END || ')', ''),
        is_nullable, column_default, is_identity, generation_expression, table_schema
      FROM information_schema.%s AS lockstep_all
      WHERE table_schema IN (%s) AND table_name LIKE %s AND column_name LIKE ? ORDER BY 11, 1, 3
      """;

  private static final String KEY_TYPES =
      "SELECT table_name, constraint_name, constraint_type, table_schema"
          + " FROM information_schema.table_constraints AS lockstep_all WHERE %s";

  private static final String KEY_COLUMNS =
      "SELECT table_name, constraint_name, column_name, table_schema"
          + " FROM information_schema.key_column_usage AS lockstep_all"
          + " WHERE %s ORDER BY table_schema, table_name, constraint_name, ordinal_position";

  private static final String ROUTINES =
      """
      SELECT routine_name, specific_name, remarks, returns_set, type_udt_name, type_udt_schema,
        routine_schema
      FROM information_schema.routines AS lockstep_all
      WHERE routine_type = ? AND routine_name LIKE ? ORDER BY 7, 1, 2
      """;

  private static final String PARAMETERS =
      """
      SELECT specific_name, coalesce(parameter_name, '$' || ordinal_position), ordinal_position,
        parameter_mode, udt_name, udt_schema
      FROM information_schema.parameters AS lockstep_all ORDER BY 1, 3
      """;

  private static final String ACCESS_LISTS =
      """
      SELECT relname, nspname, relkind, pg_get_userbyid(relowner), relacl
      FROM pg_catalog.pg_class JOIN pg_catalog.pg_namespace n ON n.oid = relnamespace
      WHERE relkind IN ('r', 'v', 'm') AND nspname IN (%s) AND relname LIKE %s ORDER BY 2, 1
      """;

  /** Lists the schemas besides {@code public}, each of which is stored as a view. */
  private static final String FURTHER_SCHEMAS =
      "SELECT substr(name, 17) FROM sqlite_schema WHERE type = 'view'"
          + " AND name GLOB 'lockstep_schema_*' AND instr(sql, 'CREATE SCHEMA*/') > 0";

  /** The types that count as user-defined because extensions bring them. */
  private static final Set<String> OF_EXTENSIONS = Set.of("citext", "_citext", "any");

  /** A table, view, sequence or index. {@code type} is JDBC's word for it. */
  record Relation(String name, String type) {}

  /** A column. {@code expression} is its default, or what a generated column computes. */
  record Column(
      String table,
      String name,
      long position,
      PostgresType type,
      boolean nullable,
      String expression,
      boolean identity,
      boolean generated) {
    boolean isSerial() {
      return expression != null && expression.contains("nextval(");
    }
  }

  /** The rights on a table or view. */
  record Rights(String table, boolean isTable, List<PostgresPrivilege> granted) {}

  /** A primary, unique or foreign key. */
  record Key(String table, String name, String type, List<String> columns) {
    boolean isPrimary() {
      return type.equals("PRIMARY KEY");
    }

    boolean isForeign() {
      return type.equals("FOREIGN KEY");
    }
  }

  /** A procedure or function. {@code result} is null for a procedure. */
  record Routine(
      String name, String specificName, String remarks, boolean returnsRows, PostgresType result) {}

  /** A parameter, whose mode is IN, OUT or INOUT. */
  record Parameter(
      String specificName, String name, long position, String mode, PostgresType type) {}

  /**
   * The user's schemas.
   *
   * @param namesOfPublic {@code public}, and the second name that a migration may have given it
   */
  record Schemas(List<String> namesOfPublic, Set<String> further) {
    List<String> names() {
      return Stream.concat(namesOfPublic.stream(), further.stream()).toList();
    }
  }

  private final Catalog catalog;
  private final Schemas schemas;

  /** The schemas of the search path; null until first needed. */
  private List<String> path;

  /** Reads the schemas, so an instance serves one call of a metadata method. */
  PostgresCatalog(Catalog catalog) throws SQLException {
    this.catalog = catalog;
    List<String> names =
        names(
            "SELECT schema_name FROM information_schema.schemata AS lockstep_all"
                + " WHERE schema_name NOT IN ('information_schema', 'pg_catalog') ORDER BY 1");
    Set<String> further = Set.copyOf(names.size() == 1 ? List.of() : names(FURTHER_SCHEMAS));
    this.schemas =
        new Schemas(names.stream().filter(name -> !further.contains(name)).toList(), further);
  }

  Schemas schemas() {
    return schemas;
  }

  /** Returns the stored name of the object whose name is in a row's first column. */
  private String stored(ResultSet row, int schemaColumn) throws SQLException {
    String schema = row.getString(schemaColumn);
    return schemas.further().contains(schema)
        ? new TableName(schema, row.getString(1)).stored()
        : row.getString(1);
  }

  List<String> enums() throws SQLException {
    return names("SELECT DISTINCT typname FROM pg_catalog.pg_type WHERE typtype = 'e' ORDER BY 1");
  }

  private List<String> names(String query) throws SQLException {
    return catalog.query(query, row -> row.getString(1));
  }

  /** Returns the relations of some of JDBC's types, or of all for null. */
  List<Relation> relations(SelectedSchemas selected, String pattern, List<String> types)
      throws SQLException {
    String query =
        TABLES
            + (types == null || types.contains("MATERIALIZED VIEW")
                ? " UNION ALL " + MATERIALIZED_VIEWS
                : "")
            + (types == null || types.contains("SEQUENCE") ? " UNION ALL " + SEQUENCES : "")
            + (types == null || types.contains("INDEX") ? " UNION ALL " + INDEXES : "")
            + " ORDER BY 2, 3, 1";
    return catalog
        .query(
            query.formatted(literal(Catalog.pattern(pattern)), literals(selected)),
            row -> new Relation(stored(row, 3), row.getString(2)))
        .stream()
        .filter(relation -> types == null || types.contains(relation.type()))
        .toList();
  }

  List<Rights> rights(SelectedSchemas selected, String pattern) throws SQLException {
    return catalog.query(
        ACCESS_LISTS.formatted(literals(selected), literal(Catalog.pattern(pattern))),
        row ->
            new Rights(
                stored(row, 2),
                row.getString(3).equals("r"),
                PostgresPrivilege.allIn(row.getArray(5), row.getString(4))));
  }

  /** Returns the names of the indexes of a table, or of all tables for null. */
  List<String> indexNames(String table) throws SQLException {
    return catalog.query(
        "SELECT indexname, schemaname FROM pg_catalog.pg_indexes WHERE "
            + isTable("tablename", table),
        row -> stored(row, 2));
  }

  /**
   * Selects the tables of this name in all schemas. The name may be as SQLite stores it. Unless it
   * was quoted, the views have it in lower case.
   */
  private static String isTable(String column, String stored) {
    if (stored == null) {
      return "TRUE";
    }
    String table = TableName.localPart(stored);
    StringBuilder folded = new StringBuilder();
    table.chars().forEach(c -> folded.append((char) (c < 128 ? Character.toLowerCase(c) : c)));
    return "%s IN (%s, %s)".formatted(column, literal(table), literal(folded.toString()));
  }

  private static String literals(SelectedSchemas selected) {
    return selected.inViews().stream()
        .map(PostgresCatalog::literal)
        .collect(Collectors.joining(", "));
  }

  /** Neither a statement nor a name can hold a NUL character. */
  private static String literal(String name) {
    return name.indexOf('\0') >= 0 ? "NULL" : "'" + name.replace("'", "''") + "'";
  }

  List<Column> columns(SelectedSchemas selected, String tablePattern, String columnPattern)
      throws SQLException {
    String tables = literal(Catalog.pattern(tablePattern));
    List<Column> columns = new ArrayList<>(columnsIn("columns", selected, tables, columnPattern));
    // Few databases have materialized views, and finding none costs less than their columns.
    if (!names(MATERIALIZED_VIEWS.formatted(tables, literals(selected))).isEmpty()) {
      columns.addAll(columnsIn("materialized_view_columns", selected, tables, columnPattern));
      columns.sort(Comparator.comparing(Column::table));
    }
    return columns;
  }

  private List<Column> columnsIn(
      String view, SelectedSchemas selected, String tables, String columnPattern)
      throws SQLException {
    return catalog.query(
        COLUMNS.formatted(view, literals(selected), tables),
        row ->
            new Column(
                stored(row, 11),
                row.getString(2),
                row.getLong(3),
                type(row, 4, row.getString(6)),
                row.getString(7).equals("YES"),
                row.getString(row.getString(10) == null ? 8 : 10),
                row.getString(9).equals("YES"),
                row.getString(10) != null),
        Catalog.pattern(columnPattern));
  }

  /**
   * Reads a type from its internal name, and the schema that follows it. Null stays null. As in
   * pgjdbc, the name of a type outside the search path has its schema.
   */
  private PostgresType type(ResultSet row, int column, String arguments) throws SQLException {
    String name = row.getString(column);
    if (name == null) {
      return null;
    }
    String schema = row.getString(column + 1);
    if (schema.equals("pg_catalog") || OF_EXTENSIONS.contains(name)) {
      return PostgresTypeInfo.builtIn(name, arguments);
    }
    String shown = isOnPath(schema) ? name : new TableName(schema, name).quoted();
    return PostgresTypeInfo.ofEnum(shown, name.startsWith("_"));
  }

  private boolean isOnPath(String schema) throws SQLException {
    if (schemas.further().isEmpty()) {
      return true;
    } else if (path == null) {
      path = names("SELECT unnest(current_schemas(FALSE))");
    }
    return path.contains(schema);
  }

  /** Returns the keys of a table, or of all for null, ordered by table and name. */
  List<Key> keys(String table) throws SQLException {
    Map<List<String>, String> types = new HashMap<>();
    for (List<String> row : triples(KEY_TYPES.formatted(isTable("table_name", table)))) {
      types.put(row.subList(0, 2), row.get(2));
    }
    Map<List<String>, Key> keys = new LinkedHashMap<>();
    for (List<String> row : triples(KEY_COLUMNS.formatted(isTable("table_name", table)))) {
      // A key may have been added between the two queries.
      String type = types.get(row.subList(0, 2));
      if (type != null && (table == null || table.equalsIgnoreCase(row.get(0)))) {
        keys.computeIfAbsent(
                row.subList(0, 2), id -> new Key(id.get(0), id.get(1), type, new ArrayList<>()))
            .columns()
            .add(row.get(2));
      }
    }
    return List.copyOf(keys.values());
  }

  private List<List<String>> triples(String query) throws SQLException {
    return catalog.query(query, row -> List.of(stored(row, 4), row.getString(2), row.getString(3)));
  }

  /** Returns the routines of a kind, which is PROCEDURE or FUNCTION. */
  List<Routine> routines(String kind, String pattern) throws SQLException {
    return catalog.query(
        ROUTINES,
        row ->
            new Routine(
                stored(row, 7),
                row.getString(2),
                row.getString(3),
                row.getString(4).equals("YES"),
                type(row, 5, "")),
        kind,
        Catalog.pattern(pattern));
  }

  /** Returns the parameters of all routines, by their specific names. */
  Map<String, List<Parameter>> parameters() throws SQLException {
    return catalog
        .query(
            PARAMETERS,
            row ->
                new Parameter(
                    row.getString(1),
                    row.getString(2),
                    row.getLong(3),
                    row.getString(4),
                    type(row, 5, "")))
        .stream()
        .collect(Collectors.groupingBy(Parameter::specificName));
  }
}
