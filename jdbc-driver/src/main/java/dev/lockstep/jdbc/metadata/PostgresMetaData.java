package dev.lockstep.jdbc.metadata;

import dev.lockstep.jdbc.metadata.PostgresCatalog.Key;
import dev.lockstep.jdbc.metadata.PostgresCatalog.Parameter;
import dev.lockstep.jdbc.metadata.PostgresCatalog.Relation;
import dev.lockstep.jdbc.metadata.PostgresCatalog.Routine;
import dev.lockstep.protocol.Column;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The metadata of a database of PostgreSQL's kind, as pgjdbc gives it for PostgreSQL 15. The
 * catalog is the database, and names match in their case. The driver's own name stays, so that a
 * program can still tell Lockstep from PostgreSQL.
 */
public final class PostgresMetaData extends LockstepDatabaseMetaData {
  private static final int MAJOR_VERSION = 15;

  private final MetaDataSource source;
  private final Catalog stored;

  public PostgresMetaData(MetaDataSource source) {
    super(source);
    this.source = source;
    this.stored = new Catalog(source);
  }

  @Override
  public String getDatabaseProductVersion() {
    return MAJOR_VERSION + ".0";
  }

  @Override
  public int getDatabaseMajorVersion() {
    return MAJOR_VERSION;
  }

  @Override
  public int getDatabaseMinorVersion() {
    return 0;
  }

  @Override
  public boolean storesLowerCaseIdentifiers() {
    return true;
  }

  @Override
  public boolean storesMixedCaseIdentifiers() {
    return false;
  }

  @Override
  public boolean supportsMixedCaseQuotedIdentifiers() {
    return true;
  }

  @Override
  public boolean storesMixedCaseQuotedIdentifiers() {
    return false;
  }

  @Override
  public String getCatalogTerm() {
    return "database";
  }

  @Override
  public boolean supportsSelectForUpdate() {
    return true;
  }

  @Override
  public boolean supportsSchemasInProcedureCalls() {
    return true;
  }

  @Override
  int nameLengthMax() {
    return 63;
  }

  @Override
  public ResultSet getCatalogs() throws SQLException {
    return result(
        ResultShape.CATALOGS, source.databases().stream().sorted().map(name -> row(name)).toList());
  }

  @Override
  public ResultSet getSchemas(String catalog, String pattern) throws SQLException {
    List<String> names = new ArrayList<>(new PostgresCatalog(stored).schemas().names());
    Collections.addAll(names, "information_schema", "pg_catalog");
    return result(
        ResultShape.SCHEMAS,
        names.stream()
            .filter(name -> isDatabase(catalog) && (pattern == null || matches(name, pattern)))
            .sorted()
            .map(name -> row(name, source.database()))
            .toList());
  }

  @Override
  public ResultSet getTableTypes() throws SQLException {
    return result(
        ResultShape.TABLE_TYPES,
        Stream.of("INDEX", "MATERIALIZED VIEW", "SEQUENCE", "SYSTEM TABLE", "TABLE", "VIEW")
            .map(type -> row(type))
            .toList());
  }

  @Override
  public ResultSet getTables(String catalog, String schema, String pattern, String[] types)
      throws SQLException {
    if (Catalog.SYSTEM_SCHEMA.equals(schema)) {
      return super.getTables(catalog, schema, pattern, types);
    }
    return rows(
        ResultShape.TABLES,
        select(catalog, schema),
        (in, rows) -> {
          Map<String, Remarks> remarks = remarks(pattern);
          List<String> wanted = types == null ? null : Arrays.asList(types);
          for (Relation each : in.described().relations(in.schemas(), orAll(pattern), wanted)) {
            String remark = remarks.getOrDefault(each.name(), Remarks.NONE).ofTable();
            rows.add(each.name(), each.type(), remark, "", "", "", "", "");
          }
        });
  }

  private Map<String, Remarks> remarks(String tablePattern) throws SQLException {
    // The stored name may begin with a schema.
    return inAnyCase(stored.remarks(orAll(tablePattern) == null ? null : "%" + tablePattern));
  }

  private static <T> Map<String, T> inAnyCase(Map<String, T> byName) {
    Map<String, T> copy = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    copy.putAll(byName);
    return copy;
  }

  @Override
  public ResultSet getColumns(String catalog, String schema, String tables, String columns)
      throws SQLException {
    if (Catalog.SYSTEM_SCHEMA.equals(schema)) {
      return super.getColumns(catalog, schema, tables, columns);
    }
    return rows(
        ResultShape.COLUMNS,
        select(catalog, schema),
        (in, rows) -> {
          Map<String, Remarks> remarks = remarks(tables);
          for (PostgresCatalog.Column column :
              in.described().columns(in.schemas(), orAll(tables), orAll(columns))) {
            rows.add(columnRow(column, remarks.getOrDefault(column.table(), Remarks.NONE)));
          }
        });
  }

  private Object[] columnRow(PostgresCatalog.Column column, Remarks remarks) {
    PostgresType declared =
        column.isSerial() ? PostgresTypeInfo.asSerial(column.type()) : column.type();
    PostgresType type = source.describesOtherTypesAsText() ? declared.otherAsText() : declared;
    return row(
        column.table(),
        column.name(),
        (long) type.jdbcType(),
        type.name(),
        (long) type.precision(),
        null,
        PostgresTypeInfo.digits(type),
        10L,
        (long) (column.nullable() ? columnNullable : columnNoNulls),
        inAnyCase(remarks.ofColumns()).get(column.name()),
        column.expression(),
        null,
        null,
        PostgresTypeInfo.octets(type),
        column.position(),
        column.nullable() ? "YES" : "NO",
        null,
        null,
        null,
        null,
        column.isSerial() || column.identity() ? "YES" : "NO",
        column.generated() ? "YES" : "NO");
  }

  @Override
  public ResultSet getTablePrivileges(String catalog, String schema, String tables)
      throws SQLException {
    return rows(
        ResultShape.TABLE_PRIVILEGES,
        select(catalog, schema),
        (in, rows) -> {
          for (PostgresCatalog.Rights on : in.described().rights(in.schemas(), orAll(tables))) {
            for (PostgresPrivilege each : on.granted()) {
              rows.add(on.table(), each.owner(), each.grantee(), each.name(), each.grantable());
            }
          }
        });
  }

  /** As in pgjdbc, each column of an ordinary table has all privileges on that table. */
  @Override
  public ResultSet getColumnPrivileges(String catalog, String schema, String table, String pattern)
      throws SQLException {
    String name = orAll(table) == null ? null : Catalog.exactly(table);
    return rows(
        ResultShape.COLUMN_PRIVILEGES,
        selectByName(catalog, schema),
        (in, rows) -> {
          Map<String, List<String>> columns = new TreeMap<>();
          for (PostgresCatalog.Column each :
              in.described().columns(in.schemas(), name, orAll(pattern))) {
            columns.computeIfAbsent(each.table(), key -> new ArrayList<>()).add(each.name());
          }
          for (PostgresCatalog.Rights on : in.described().rights(in.schemas(), name)) {
            List<String> own =
                on.isTable() ? columns.getOrDefault(on.table(), List.of()) : List.of();
            for (String column : own.stream().sorted().toList()) {
              for (PostgresPrivilege each : on.granted()) {
                rows.add(
                    on.table(),
                    column,
                    each.owner(),
                    each.grantee(),
                    each.name(),
                    each.grantable());
              }
            }
          }
        });
  }

  @Override
  public ResultSet getPrimaryKeys(String catalog, String schema, String table) throws SQLException {
    return rows(
        ResultShape.PRIMARY_KEYS,
        selectByName(catalog, schema),
        (in, rows) -> {
          for (Key key : primaryKeys(in, table)) {
            for (int i = 0; i < key.columns().size(); i++) {
              rows.add(key.table(), key.columns().get(i), i + 1L, key.name());
            }
          }
        });
  }

  private List<Key> primaryKeys(Selection in, String table) throws SQLException {
    List<Key> keys = new ArrayList<>();
    for (String each : in.schemas().stored(orAll(table))) {
      keys.addAll(keys(in).uniqueKeys(each));
    }
    keys.removeIf(key -> !key.isPrimary() || in.schemas().of(key.table()) == null);
    return keys;
  }

  private PostgresKeys keys(Selection in) {
    return new PostgresKeys(stored, in.described());
  }

  @Override
  public ResultSet getBestRowIdentifier(
      String catalog, String schema, String table, int scope, boolean nullable)
      throws SQLException {
    List<Object[]> rows = new ArrayList<>();
    Selection in = selectByName(catalog, schema);
    for (Key key : primaryKeys(in, table)) {
      String name = Catalog.exactly(TableName.localPart(key.table()));
      for (PostgresCatalog.Column column : in.described().columns(in.schemas(), name, null)) {
        PostgresType type = column.type();
        if (column.table().equals(key.table()) && key.columns().contains(column.name())) {
          rows.add(
              row(
                  (long) scope,
                  column.name(),
                  (long) type.jdbcType(),
                  type.name(),
                  (long) type.precision(),
                  null,
                  PostgresTypeInfo.digits(type),
                  (long) bestRowNotPseudo));
        }
      }
    }
    return result(ResultShape.ROW_IDENTIFIER, rows);
  }

  @Override
  public ResultSet getImportedKeys(String catalog, String schema, String table)
      throws SQLException {
    return getCrossReference(catalog, null, null, catalog, schema, table);
  }

  @Override
  public ResultSet getExportedKeys(String catalog, String schema, String table)
      throws SQLException {
    return getCrossReference(catalog, schema, table, catalog, null, null);
  }

  @Override
  public ResultSet getCrossReference(
      String parentCatalog,
      String parentSchema,
      String parent,
      String childCatalog,
      String childSchema,
      String child)
      throws SQLException {
    PostgresCatalog described = new PostgresCatalog(stored);
    // Both ends of a key show public under the name by which the caller has asked for it.
    String asked = orAll(childSchema) == null ? parentSchema : childSchema;
    SelectedSchemas parents = named(described, parentCatalog, parentSchema, asked);
    SelectedSchemas children = named(described, childCatalog, childSchema, asked);
    return rows(
        ResultShape.FOREIGN_KEYS,
        new Selection(described, parents),
        (in, rows) -> {
          List<Catalog.ForeignKey> columns = new ArrayList<>();
          for (String from : children.stored(orAll(child))) {
            for (String to : parents.stored(orAll(parent))) {
              columns.addAll(keys(in).foreignKeys(from, to));
            }
          }
          columns.removeIf(key -> children.of(key.table()) == null);
          columns.sort(
              Comparator.comparing(Catalog.ForeignKey::parent)
                  .thenComparing(Catalog.ForeignKey::table)
                  .thenComparing(Catalog.ForeignKey::name));
          for (Catalog.ForeignKey key : columns) {
            rows.add(
                key.parent(),
                key.parentColumn(),
                source.database(),
                children.of(key.table()),
                TableName.localPart(key.table()),
                key.column(),
                (long) key.position(),
                rule(key.onUpdate()),
                rule(key.onDelete()),
                key.name(),
                key.parentKey(),
                (long) key.deferrability());
          }
        });
  }

  @Override
  public ResultSet getIndexInfo(
      String catalog, String schema, String table, boolean unique, boolean approximate)
      throws SQLException {
    return rows(
        ResultShape.INDEXES,
        selectByName(catalog, schema),
        (in, rows) -> {
          List<Catalog.IndexColumn> columns = new ArrayList<>();
          for (String each : in.schemas().stored(orAll(table))) {
            columns.addAll(keys(in).indexes(in.schemas(), each, unique));
          }
          for (Catalog.IndexColumn column : columns) {
            rows.add(
                column.table(),
                column.unique() ? 0L : 1L,
                null,
                TableName.localPart(column.index()),
                (long) tableIndexOther,
                (long) column.position(),
                column.column(),
                column.order(),
                0L,
                0L,
                column.condition());
          }
        });
  }

  @Override
  public ResultSet getTypeInfo() throws SQLException {
    Stream<PostgresType> enums =
        new PostgresCatalog(stored)
            .enums().stream().map(name -> PostgresTypeInfo.ofEnum(name, false));
    return result(
        ResultShape.TYPE_INFO,
        Stream.concat(PostgresTypeInfo.listed(), enums)
            .sorted(Comparator.comparing(PostgresType::jdbcType))
            .map(PostgresTypeInfo::row)
            .toList());
  }

  @Override
  public ResultSet getPseudoColumns(String catalog, String schema, String tables, String columns)
      throws SQLException {
    return result(ResultShape.PSEUDO_COLUMNS, List.of());
  }

  @Override
  public ResultSet getFunctions(String catalog, String schema, String pattern) throws SQLException {
    return rows(
        ResultShape.FUNCTIONS,
        select(catalog, schema),
        (in, rows) -> {
          for (Routine each : in.described().routines("FUNCTION", orAll(pattern))) {
            long type = each.returnsRows() ? functionReturnsTable : functionNoTable;
            rows.add(each.name(), each.remarks(), type, each.specificName());
          }
        });
  }

  @Override
  public ResultSet getProcedures(String catalog, String schema, String pattern)
      throws SQLException {
    return rows(
        ResultShape.PROCEDURES,
        select(catalog, schema),
        (in, rows) -> {
          for (Routine each : in.described().routines("PROCEDURE", orAll(pattern))) {
            long type = procedureReturnsResult;
            rows.add(each.name(), null, null, null, each.remarks(), type, each.specificName());
          }
        });
  }

  @Override
  public ResultSet getFunctionColumns(String catalog, String schema, String pattern, String columns)
      throws SQLException {
    return rows(
        ResultShape.FUNCTION_COLUMNS,
        select(catalog, schema),
        (in, rows) -> addParameters(in.described(), rows, "FUNCTION", pattern, columns));
  }

  @Override
  public ResultSet getProcedureColumns(
      String catalog, String schema, String pattern, String columns) throws SQLException {
    return rows(
        ResultShape.PROCEDURE_COLUMNS,
        select(catalog, schema),
        (in, rows) -> addParameters(in.described(), rows, "PROCEDURE", pattern, columns));
  }

  private void addParameters(
      PostgresCatalog described, Rows rows, String kind, String pattern, String columnPattern)
      throws SQLException {
    boolean isFunction = kind.equals("FUNCTION");
    Map<String, List<Parameter>> declared = described.parameters();
    for (Routine routine : described.routines(kind, orAll(pattern))) {
      List<Parameter> all =
          new ArrayList<>(declared.getOrDefault(routine.specificName(), List.of()));
      if (isFunction && all.stream().allMatch(each -> each.mode().equals("IN"))) {
        all.add(0, new Parameter(routine.specificName(), "returnValue", 0, "", routine.result()));
      }
      all.removeIf(each -> orAll(columnPattern) != null && !matches(each.name(), columnPattern));
      for (Parameter each : all) {
        long mode =
            switch (each.mode()) {
              case "IN" -> procedureColumnIn;
              case "INOUT" -> procedureColumnInOut;
              case "OUT" -> isFunction ? functionColumnOut : procedureColumnOut;
              default -> functionReturn;
            };
        List<Object> row = new ArrayList<>(List.of(routine.name(), each.name(), mode));
        Collections.addAll(
            row, (long) each.type().jdbcType(), each.type().name(), null, null, null, null);
        row.add((long) procedureNullableUnknown);
        row.addAll(Collections.nCopies(isFunction ? 2 : 5, null));
        Collections.addAll(row, each.position(), "", routine.specificName());
        rows.add(row.toArray());
      }
    }
  }

  /**
   * Takes the rows of a result, each without its first two values: the catalog and the schema. The
   * first value is the stored name of an object.
   */
  private interface Rows {
    void add(Object... values);
  }

  private interface Lister {
    void list(Selection in, Rows rows) throws SQLException;
  }

  /** The catalog as one call reads it, and the schemas that the call asks for. */
  private record Selection(PostgresCatalog described, SelectedSchemas schemas) {}

  /** Returns those of the listed rows whose objects are in the selected schemas. */
  private ResultSet rows(List<Column> shape, Selection in, Lister lister) throws SQLException {
    List<Object[]> rows = new ArrayList<>();
    if (!in.schemas().isEmpty()) {
      lister.list(
          in,
          values -> {
            String object = (String) values[0];
            String schema = in.schemas().of(object);
            if (schema != null) {
              Stream<String> name =
                  Stream.of(source.database(), schema, TableName.localPart(object));
              rows.add(Stream.concat(name, Arrays.stream(values).skip(1)).toArray());
            }
          });
    }
    return result(shape, rows);
  }

  private Selection select(String catalog, String pattern) throws SQLException {
    PostgresCatalog described = new PostgresCatalog(stored);
    return new Selection(described, matching(described, catalog, pattern, null));
  }

  private Selection selectByName(String catalog, String schema) throws SQLException {
    PostgresCatalog described = new PostgresCatalog(stored);
    return new Selection(described, named(described, catalog, schema, null));
  }

  /** A name that no schema has is taken as a pattern, which some tools pass. */
  private SelectedSchemas named(
      PostgresCatalog described, String catalog, String schema, String preferred)
      throws SQLException {
    boolean exists = schema != null && described.schemas().names().contains(schema);
    return matching(described, catalog, exists ? Catalog.exactly(schema) : schema, preferred);
  }

  /** If both names of public match, it has the preferred one, or else the connection's. */
  private SelectedSchemas matching(
      PostgresCatalog described, String catalog, String pattern, String preferred)
      throws SQLException {
    List<String> ofPublic = described.schemas().namesOfPublic();
    String shown = preferred;
    if (ofPublic.size() > 1 && (shown == null || !ofPublic.contains(shown))) {
      shown = source.connection().getSchema();
    }
    Predicate<String> test =
        name -> isDatabase(catalog) && (orAll(pattern) == null || matches(name, pattern));
    return new SelectedSchemas(described.schemas(), shown, test);
  }

  private boolean isDatabase(String catalog) {
    return orAll(catalog) == null || catalog.equalsIgnoreCase(source.database());
  }

  /** Returns null for a name that stands for all: an empty one, or a lone wildcard. */
  private static String orAll(String name) {
    return name == null || name.isEmpty() || name.equals("%") ? null : name;
  }
}
