package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Lists the views of {@code pg_catalog} and {@code information_schema}. */
final class CatalogViews {
  static final String NAME = "pg_catalog";

  private interface Source {
    View<?> of(DescribedSchema schema) throws StatementException, SQLException;
  }

  /** A view of {@code pg_catalog}, with the OID that it has in PostgreSQL 15. */
  private record Entry(int number, Source source) {}

  private static final Map<String, Entry> OF_CATALOG = new TreeMap<>();

  static {
    add("pg_namespace", 2615, DatabaseViews::namespaces);
    add("pg_database", 1262, DatabaseViews::database);
    add("pg_tablespace", 1213, schema -> DatabaseViews.tablespaces());
    add("pg_settings", 12_104, schema -> DatabaseViews.settings());
    add("pg_collation", 3456, schema -> new CollationViews(schema).view());
    add("pg_roles", 12_000, schema -> RoleViews.roles());
    add("pg_user", 12_014, schema -> RoleViews.users());
    add("pg_auth_members", 1261, schema -> RoleViews.members());
    add("pg_default_acl", 826, PrivilegeViews::defaults);
    add("pg_class", 1259, ClassViews::classes);
    add("pg_attribute", 1249, ClassViews::attributes);
    add("pg_attrdef", 2604, ClassViews::defaults);
    add("pg_tables", 12_033, ClassViews::tables);
    add("pg_views", 12_028, ClassViews::views);
    add("pg_matviews", 12_038, ClassViews::materializedViews);
    add("pg_rewrite", 2618, ClassViews::rules);
    add("pg_description", 2609, Comments::view);
    add("pg_depend", 2608, Dependencies::view);
    add("pg_constraint", 2606, KeyViews::constraints);
    add("pg_index", 2610, KeyViews::indexKeys);
    add("pg_indexes", 12_043, KeyViews::indexes);
    add("pg_am", 2601, schema -> KeyViews.methods());
    add("pg_sequence", 2224, SequenceViews::parameters);
    add("pg_sequences", 12_048, SequenceViews::sequences);
    add("pg_type", 1247, TypeViews::types);
    add("pg_enum", 3501, TypeViews::labels);
    add("pg_trigger", 2620, TriggerViews::pgTrigger);
    add("pg_proc", 1255, schema -> new RoutineViews(schema).pgProc());
    add("pg_language", 2612, schema -> RoutineViews.languages());
    EmptyViews.ALL.forEach(view -> add(view.name(), view.number(), schema -> view.columns()));
  }

  private static final Map<String, Source> OF_INFORMATION_SCHEMA =
      Map.ofEntries(
          Map.entry("schemata", RelationViews::schemata),
          Map.entry("tables", RelationViews::tables),
          Map.entry("views", RelationViews::views),
          Map.entry("columns", schema -> RelationViews.columns(schema, false)),
          Map.entry("materialized_view_columns", schema -> RelationViews.columns(schema, true)),
          Map.entry("column_column_usage", RelationViews::generatedFrom),
          Map.entry("sequences", RelationViews::sequences),
          Map.entry("domains", TypeViews::domains),
          Map.entry("routines", schema -> new RoutineViews(schema).routines()),
          Map.entry("parameters", schema -> new RoutineViews(schema).parameters()),
          Map.entry("triggers", TriggerViews::triggers),
          Map.entry("enabled_roles", schema -> RoleViews.enabled()),
          Map.entry("applicable_roles", schema -> RoleViews.applicable()),
          Map.entry("table_privileges", schema -> new PrivilegeViews(schema, true).tables()),
          Map.entry("role_table_grants", schema -> new PrivilegeViews(schema, false).tables()),
          Map.entry("column_privileges", schema -> new PrivilegeViews(schema, true).columns()),
          Map.entry("role_column_grants", schema -> new PrivilegeViews(schema, false).columns()),
          Map.entry("routine_privileges", schema -> new PrivilegeViews(schema, true).routines()),
          Map.entry("role_routine_grants", schema -> new PrivilegeViews(schema, false).routines()),
          Map.entry("usage_privileges", schema -> new PrivilegeViews(schema, true).usage()),
          Map.entry("role_usage_grants", schema -> new PrivilegeViews(schema, false).usage()),
          Map.entry("table_constraints", ConstraintViews::all),
          Map.entry("key_column_usage", ConstraintViews::keyColumns),
          Map.entry("referential_constraints", ConstraintViews::references),
          Map.entry("constraint_column_usage", ConstraintViews::usedColumns),
          Map.entry("check_constraints", ConstraintViews::checks));

  /** The columns that tell each row's table, in views whose rows depend on no other table. */
  private static final Map<String, TableFilter.Columns> TABLE_COLUMNS =
      Map.ofEntries(
          byName("tables", "table_name"),
          byName("views", "table_name"),
          byName("columns", "table_name"),
          byName("materialized_view_columns", "table_name"),
          byName("table_constraints", "table_name"),
          byName("key_column_usage", "table_name"),
          byName("table_privileges", "table_name"),
          byName("role_table_grants", "table_name"),
          byName("column_privileges", "table_name"),
          byName("role_column_grants", "table_name"),
          byName("pg_tables", "tablename"),
          byName("pg_views", "viewname"),
          byName("pg_matviews", "matviewname"),
          byName("pg_indexes", "tablename"),
          byOid("pg_class", "oid"),
          byOid("pg_attribute", "attrelid"),
          byOid("pg_attrdef", "adrelid"),
          byOid("pg_constraint", "conrelid"),
          byOid("pg_index", "indrelid"),
          byOid("pg_description", "objoid"));

  /** One of these views. */
  private record Name(String schema, String view) {}

  private record OwnColumn(Name of, String name, int position, DescribedType type) {}

  private CatalogViews() {}

  private static void add(String name, int number, Source source) {
    OF_CATALOG.put(name, new Entry(number, source));
  }

  private static Map.Entry<String, TableFilter.Columns> byName(String view, String column) {
    return Map.entry(view, new TableFilter.Columns(column, null));
  }

  private static Map.Entry<String, TableFilter.Columns> byOid(String view, String column) {
    return Map.entry(view, new TableFilter.Columns(null, column));
  }

  static boolean has(String owner, String name) {
    return namesIn(owner).contains(SqlNames.lower(name));
  }

  private static Set<String> namesIn(String owner) {
    return (owner.equals(NAME) ? OF_CATALOG : OF_INFORMATION_SCHEMA).keySet();
  }

  private static Source sourceOf(String owner, String name) {
    return owner.equals(NAME) ? OF_CATALOG.get(name).source() : OF_INFORMATION_SCHEMA.get(name);
  }

  /** Returns the columns by which a {@link TableFilter} can limit a view, or null. */
  static TableFilter.Columns tableColumns(String view) {
    return TABLE_COLUMNS.get(SqlNames.lower(view));
  }

  /** Returns the OID of a view of {@code pg_catalog}. */
  static Oid oidOf(String view) {
    return new Oid(OF_CATALOG.get(view).number(), view);
  }

  static List<Oid> oids() {
    return OF_CATALOG.keySet().stream().map(CatalogViews::oidOf).toList();
  }

  /**
   * Returns a view. The lists of tables and columns include these views themselves, because tools
   * look there for what they may ask.
   */
  static View<?> named(String owner, String name, DescribedSchema schema)
      throws StatementException, SQLException {
    View<?> view = sourceOf(owner, name).of(schema);
    return switch (name) {
      case "tables" -> view.followedBy(ownTables());
      case "columns" -> view.followedBy(ownColumns(schema));
      default -> view;
    };
  }

  private static List<Name> all() {
    return Stream.of(NAME, InformationSchema.NAME)
        .flatMap(owner -> namesIn(owner).stream().sorted().map(view -> new Name(owner, view)))
        .toList();
  }

  private static View<?> ownTables() {
    return new View<>(all())
        .database("table_catalog", name -> name)
        .text("table_schema", Name::schema)
        .text("table_name", Name::view)
        .text("table_type", name -> "VIEW")
        .flag("is_insertable_into", name -> false)
        .flag("is_typed", name -> false);
  }

  private static View<?> ownColumns(DescribedSchema schema)
      throws StatementException, SQLException {
    List<OwnColumn> columns = new ArrayList<>();
    DescribedSchema empty = schema.empty();
    for (Name name : all().stream().filter(each -> schema.wants(each.view())).toList()) {
      int position = 0;
      for (Map.Entry<String, String> column :
          sourceOf(name.schema(), name.view()).of(empty).types().entrySet()) {
        columns.add(
            new OwnColumn(name, column.getKey(), ++position, DescribedType.of(column.getValue())));
      }
    }
    return new View<>(columns)
        .database("table_catalog", column -> column)
        .text("table_schema", column -> column.of().schema())
        .text("table_name", column -> column.of().view())
        .text("column_name", OwnColumn::name)
        .number("ordinal_position", OwnColumn::position)
        .flag("is_nullable", column -> true)
        .text("data_type", column -> column.type().name())
        .text("udt_name", column -> column.type().internalName());
  }
}
