package dev.lockstep.jdbc.metadata;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads {@code information_schema} and {@code pg_catalog}, which have PostgreSQL's names and types
 * and leave out Lockstep's storage. Their rows have no index, so this class joins them itself.
 * Patterns are JDBC's, and null matches everything.
 *
 * <p>Names of tables are literals and not parameters, because the node then describes no others.
 */
final class PostgresCatalog {
  private static final String TABLES =
      """
      SELECT table_name, CASE table_type WHEN 'VIEW' THEN 'VIEW' ELSE 'TABLE' END
      FROM information_schema.tables
      WHERE table_schema NOT IN ('information_schema', 'pg_catalog') AND table_name LIKE %1$s
      """;

  private static final String SEQUENCES =
      "SELECT sequencename, 'SEQUENCE' FROM pg_catalog.pg_sequences WHERE sequencename LIKE %1$s";

  private static final String INDEXES =
      "SELECT indexname, 'INDEX' FROM pg_catalog.pg_indexes WHERE indexname LIKE %1$s";

  private static final String COLUMNS =
      """
      SELECT table_name, column_name, ordinal_position, udt_name, udt_schema,
        coalesce('(' || CASE udt_name WHEN 'numeric' THEN numeric_precision || ',' || numeric_scale
          ELSE CAST(coalesce(character_maximum_length, datetime_precision) AS TEXT) END || ')', ''),
        is_nullable, column_default, is_identity, generation_expression
      FROM information_schema.columns
      WHERE table_schema NOT IN ('information_schema', 'pg_catalog')
        AND table_name LIKE %s AND column_name LIKE ? ORDER BY 1, 3
      """;

  private static final String KEY_TYPES =
      "SELECT table_name, constraint_name, constraint_type"
          + " FROM information_schema.table_constraints WHERE %s";

  private static final String KEY_COLUMNS =
      "SELECT table_name, constraint_name, column_name FROM information_schema.key_column_usage"
          + " WHERE %s ORDER BY table_name, constraint_name, ordinal_position";

  private static final String ROUTINES =
      """
      SELECT routine_name, specific_name, remarks, returns_set, type_udt_name, type_udt_schema
      FROM information_schema.routines
      WHERE routine_type = ? AND routine_name LIKE ? ORDER BY 1, 2
      """;

  private static final String PARAMETERS =
      """
      SELECT specific_name, coalesce(parameter_name, '$' || ordinal_position), ordinal_position,
        parameter_mode, udt_name, udt_schema
      FROM information_schema.parameters ORDER BY 1, 3
      """;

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

  private final Catalog catalog;

  PostgresCatalog(Catalog catalog) {
    this.catalog = catalog;
  }

  /** Returns {@code public}, and the other name that a migration may have given it. */
  List<String> schemaNames() throws SQLException {
    return names(
        "SELECT schema_name FROM information_schema.schemata"
            + " WHERE schema_name NOT IN ('information_schema', 'pg_catalog') ORDER BY 1");
  }

  List<String> enums() throws SQLException {
    return names("SELECT typname FROM pg_catalog.pg_type WHERE typtype = 'e' ORDER BY 1");
  }

  private List<String> names(String query) throws SQLException {
    return catalog.query(query, row -> row.getString(1));
  }

  /** Returns the relations of some of JDBC's types, or of all for null. */
  List<Relation> relations(String pattern, List<String> types) throws SQLException {
    String query =
        TABLES
            + (types == null || types.contains("SEQUENCE") ? " UNION ALL " + SEQUENCES : "")
            + (types == null || types.contains("INDEX") ? " UNION ALL " + INDEXES : "")
            + " ORDER BY 2, 1";
    return catalog
        .query(
            query.formatted(literal(Catalog.pattern(pattern))),
            row -> new Relation(row.getString(1), row.getString(2)))
        .stream()
        .filter(relation -> types == null || types.contains(relation.type()))
        .toList();
  }

  /** Returns the names of the indexes of a table, or of all tables for null. */
  List<String> indexNames(String table) throws SQLException {
    return names(
        "SELECT indexname FROM pg_catalog.pg_indexes WHERE " + isTable("tablename", table));
  }

  /** The name may be as SQLite stores it. Unless it was quoted, the views have it in lower case. */
  private static String isTable(String column, String table) {
    if (table == null) {
      return "TRUE";
    }
    StringBuilder folded = new StringBuilder();
    table.chars().forEach(c -> folded.append((char) (c < 128 ? Character.toLowerCase(c) : c)));
    return "%s IN (%s, %s)".formatted(column, literal(table), literal(folded.toString()));
  }

  /** Neither a statement nor a name can hold a NUL character. */
  private static String literal(String name) {
    return name.indexOf('\0') >= 0 ? "NULL" : "'" + name.replace("'", "''") + "'";
  }

  List<Column> columns(String tablePattern, String columnPattern) throws SQLException {
    return catalog.query(
        COLUMNS.formatted(literal(Catalog.pattern(tablePattern))),
        row ->
            new Column(
                row.getString(1),
                row.getString(2),
                row.getLong(3),
                type(row, 4, row.getString(6)),
                row.getString(7).equals("YES"),
                row.getString(row.getString(10) == null ? 8 : 10),
                row.getString(9).equals("YES"),
                row.getString(10) != null),
        Catalog.pattern(columnPattern));
  }

  /** Reads a type from its internal name, and the schema that follows it. Null stays null. */
  private static PostgresType type(ResultSet row, int column, String arguments)
      throws SQLException {
    String name = row.getString(column);
    if (name == null) {
      return null;
    }
    boolean isArray = name.startsWith("_");
    return row.getString(column + 1).equals("pg_catalog") || OF_EXTENSIONS.contains(name)
        ? PostgresTypeInfo.builtIn(name, arguments)
        : PostgresTypeInfo.ofEnum(name, isArray);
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
      if (type != null) {
        keys.computeIfAbsent(
                row.subList(0, 2), id -> new Key(id.get(0), id.get(1), type, new ArrayList<>()))
            .columns()
            .add(row.get(2));
      }
    }
    return List.copyOf(keys.values());
  }

  private List<List<String>> triples(String query) throws SQLException {
    return catalog.query(
        query, row -> List.of(row.getString(1), row.getString(2), row.getString(3)));
  }

  /** Returns the routines of a kind, which is PROCEDURE or FUNCTION. */
  List<Routine> routines(String kind, String pattern) throws SQLException {
    return catalog.query(
        ROUTINES,
        row ->
            new Routine(
                row.getString(1),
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
