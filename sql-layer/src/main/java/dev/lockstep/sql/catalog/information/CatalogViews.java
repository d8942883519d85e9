package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.SettingFunction;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Lists the views of {@code pg_catalog} and {@code information_schema}. */
final class CatalogViews {
  static final String NAME = "pg_catalog";

  private interface Source {
    View<?> of(DescribedSchema schema) throws StatementException, SQLException;
  }

  private static final Map<String, Source> OF_CATALOG =
      Map.ofEntries(
          Map.entry("pg_namespace", CatalogViews::namespaces),
          Map.entry("pg_database", schema -> database(schema)),
          Map.entry("pg_settings", schema -> settings()),
          Map.entry("pg_class", ClassViews::classes),
          Map.entry("pg_attribute", ClassViews::attributes),
          Map.entry("pg_attrdef", ClassViews::defaults),
          Map.entry("pg_tables", ClassViews::tables),
          Map.entry("pg_views", ClassViews::views),
          Map.entry("pg_rewrite", ClassViews::rules),
          Map.entry("pg_description", Comments::view),
          Map.entry("pg_depend", Dependencies::view),
          Map.entry("pg_constraint", KeyViews::constraints),
          Map.entry("pg_index", KeyViews::indexKeys),
          Map.entry("pg_indexes", KeyViews::indexes),
          Map.entry("pg_am", schema -> KeyViews.methods()),
          Map.entry("pg_sequence", SequenceViews::parameters),
          Map.entry("pg_sequences", SequenceViews::sequences),
          Map.entry("pg_type", TypeViews::types),
          Map.entry("pg_enum", TypeViews::labels),
          Map.entry("pg_trigger", schema -> new RoutineViews(schema.catalog()).pgTrigger(schema)),
          Map.entry("pg_proc", schema -> new RoutineViews(schema.catalog()).pgProc()),
          // Tools ask for these objects too, which a user cannot create.
          Map.entry(
              "pg_cast",
              schema -> View.empty().noOids("oid", "castsource", "casttarget", "castfunc")),
          Map.entry(
              "pg_extension",
              schema ->
                  View.empty()
                      .noOids("oid", "extnamespace")
                      .nulls("TEXT", "extname", "extversion")),
          Map.entry(
              "pg_inherits",
              schema -> View.empty().noOids("inhrelid", "inhparent").nulls("INTEGER", "inhseqno")),
          Map.entry(
              "pg_matviews",
              schema -> View.empty().nulls("TEXT", "schemaname", "matviewname", "definition")),
          Map.entry("pg_opclass", schema -> View.empty().noOids("oid").nulls("TEXT", "opcname")),
          Map.entry("pg_operator", schema -> View.empty().noOids("oid").nulls("TEXT", "oprname")),
          Map.entry("pg_opfamily", schema -> View.empty().noOids("oid").nulls("TEXT", "opfname")),
          Map.entry("pg_partitioned_table", schema -> View.empty().noOids("partrelid")));

  private static final Map<String, Source> OF_INFORMATION_SCHEMA =
      Map.ofEntries(
          Map.entry("schemata", RelationViews::schemata),
          Map.entry("tables", RelationViews::tables),
          Map.entry("views", RelationViews::views),
          Map.entry("columns", RelationViews::columns),
          Map.entry("column_column_usage", RelationViews::generatedFrom),
          Map.entry("sequences", RelationViews::sequences),
          Map.entry("domains", TypeViews::domains),
          Map.entry("routines", schema -> new RoutineViews(schema.catalog()).routines()),
          Map.entry("parameters", schema -> new RoutineViews(schema.catalog()).parameters()),
          Map.entry("triggers", schema -> new RoutineViews(schema.catalog()).triggers()),
          Map.entry("table_constraints", ConstraintViews::all),
          Map.entry("key_column_usage", ConstraintViews::keyColumns),
          Map.entry("referential_constraints", ConstraintViews::references),
          Map.entry("constraint_column_usage", ConstraintViews::usedColumns),
          Map.entry("check_constraints", ConstraintViews::checks));

  /** The column that names the table of each row, in views whose rows depend on no other table. */
  private static final Map<String, String> TABLE_COLUMNS =
      Map.of(
          "tables", "table_name",
          "views", "table_name",
          "columns", "table_name",
          "table_constraints", "table_name",
          "key_column_usage", "table_name",
          "pg_tables", "tablename",
          "pg_views", "viewname",
          "pg_indexes", "tablename");

  /** One of these views. */
  private record Name(String schema, String view) {}

  private record OwnColumn(Name of, String name, int position, DescribedType type) {}

  private CatalogViews() {}

  static boolean has(String owner, String name) {
    return viewsOf(owner).containsKey(SqlNames.lower(name));
  }

  private static Map<String, Source> viewsOf(String owner) {
    return owner.equals(NAME) ? OF_CATALOG : OF_INFORMATION_SCHEMA;
  }

  /** Returns the column by which a {@link TableFilter} can limit a view, or null. */
  static String tableColumn(String view) {
    return TABLE_COLUMNS.get(SqlNames.lower(view));
  }

  /** Returns the names of the views of {@code pg_catalog}. */
  static Set<String> names() {
    return OF_CATALOG.keySet();
  }

  /**
   * Returns a view. For a client that expects PostgreSQL, the lists of tables and columns include
   * these views themselves, because tools look there for what they may ask.
   */
  static View<?> named(String owner, String name, DescribedSchema schema)
      throws StatementException, SQLException {
    View<?> view = viewsOf(owner).get(name).of(schema);
    if (!schema.catalog().dialect().isPostgresql()) {
      return view;
    }
    return switch (name) {
      case "tables" -> view.followedBy(ownTables());
      case "columns" -> view.followedBy(ownColumns(schema));
      default -> view;
    };
  }

  private static List<Name> all() {
    return Stream.of(NAME, InformationSchema.NAME)
        .flatMap(
            owner -> viewsOf(owner).keySet().stream().sorted().map(view -> new Name(owner, view)))
        .toList();
  }

  private static View<?> ownTables() {
    return new View<>(all())
        .text("table_catalog", name -> View.CATALOG)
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
          viewsOf(name.schema()).get(name.view()).of(empty).types().entrySet()) {
        columns.add(
            new OwnColumn(name, column.getKey(), ++position, DescribedType.of(column.getValue())));
      }
    }
    return new View<>(columns)
        .text("table_catalog", column -> View.CATALOG)
        .text("table_schema", column -> column.of().schema())
        .text("table_name", column -> column.of().view())
        .text("column_name", OwnColumn::name)
        .number("ordinal_position", OwnColumn::position)
        .flag("is_nullable", column -> true)
        .text("data_type", column -> column.type().name())
        .text("udt_name", column -> column.type().internalName());
  }

  static List<String> schemas(DescribedSchema schema) {
    return Stream.of(Stream.of(NAME), schema.names(), Stream.of(InformationSchema.NAME))
        .flatMap(names -> names)
        .toList();
  }

  private static View<?> namespaces(DescribedSchema schema) {
    return new View<>(schemas(schema)).oid("oid", name -> name).text("nspname", name -> name);
  }

  private static View<?> database(DescribedSchema schema) throws SQLException {
    return new View<>(List.of(schema.catalog().databaseName().orElse(View.CATALOG)))
        .oid("oid", Sequence::spelled)
        .text("datname", name -> name)
        .bool("datistemplate", name -> false);
  }

  private static View<?> settings() {
    return new View<>(List.copyOf(SettingFunction.DEFAULTS.keySet()))
        .text("name", name -> name)
        .computed("setting", "TEXT", name -> "current_setting(" + Words.string(name) + ")");
  }
}
