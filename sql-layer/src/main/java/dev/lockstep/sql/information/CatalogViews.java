package dev.lockstep.sql.information;

import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.runtime.value.EnumType;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition.Event;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The views of {@code pg_catalog} that migrations ask before they change the schema. An object's
 * OID is its name as SQL spells it. So joins work, and a {@code regclass} reads as in PostgreSQL.
 */
final class CatalogViews {
  static final String NAME = "pg_catalog";

  /** The OID that stands for no object. */
  static final String NO_OID = "0";

  /** A relation or type, with PostgreSQL's letter for its kind. */
  record Entry(String name, String kind) {
    String oid() {
      return Sequence.spelled(name);
    }
  }

  private record Label(EnumType type, String text) {}

  private interface Source {
    View<?> of(DescribedSchema schema) throws SQLException;
  }

  private static final Map<String, Source> VIEWS =
      Map.ofEntries(
          Map.entry("pg_namespace", schema -> namespaces()),
          Map.entry("pg_class", CatalogViews::classes),
          Map.entry("pg_attribute", CatalogViews::attributes),
          Map.entry("pg_constraint", CatalogViews::constraints),
          Map.entry("pg_index", CatalogViews::indexKinds),
          Map.entry("pg_indexes", CatalogViews::indexes),
          Map.entry("pg_tables", schema -> names(schema, "r", "tablename")),
          Map.entry("pg_views", schema -> names(schema, "v", "viewname")),
          Map.entry("pg_sequences", schema -> names(schema, "S", "sequencename")),
          Map.entry("pg_type", CatalogViews::typeNames),
          Map.entry("pg_enum", CatalogViews::labels),
          Map.entry("pg_trigger", CatalogViews::triggers),
          Map.entry("pg_proc", CatalogViews::routines));

  private CatalogViews() {}

  static boolean has(String name) {
    return VIEWS.containsKey(SqlNames.lower(name));
  }

  static View<?> named(String name, DescribedSchema schema) throws SQLException {
    return VIEWS.get(SqlNames.lower(name)).of(schema);
  }

  static List<Entry> relations(DescribedSchema schema) throws SQLException {
    List<Entry> all = new ArrayList<>();
    schema.tables().forEach(each -> all.add(new Entry(each.name(), each.isView() ? "v" : "r")));
    DescribedIndex.all(schema).forEach(index -> all.add(new Entry(index.name(), "i")));
    for (Sequence sequence : schema.catalog().sequences().all()) {
      all.add(new Entry(SqlNames.lower(sequence.name()), "S"));
    }
    return all;
  }

  /** Returns the built-in types by their internal names, and then those of the user. */
  static List<Entry> types(DescribedSchema schema) {
    List<Entry> all = new ArrayList<>();
    DescribedType.BUILT_IN.forEach(name -> all.add(new Entry(name, "b")));
    schema.catalog().types().enums().forEach(type -> all.add(new Entry(type.name(), "e")));
    schema.catalog().types().domains().forEach(type -> all.add(new Entry(type.name(), "d")));
    schema.tables().forEach(table -> all.add(new Entry(table.name(), "c")));
    return all;
  }

  static String typeOid(Entry type) {
    return type.kind().equals("b") ? DescribedType.of(type.name()).oid() : type.oid();
  }

  static List<String> schemas() {
    return List.of(NAME, View.SCHEMA, InformationSchema.NAME);
  }

  private static View<?> namespaces() {
    return new View<>(schemas()).text("oid", name -> name).text("nspname", name -> name);
  }

  private static View<?> classes(DescribedSchema schema) throws SQLException {
    return new View<>(relations(schema))
        .text("oid", Entry::oid)
        .text("relname", Entry::name)
        .text("relnamespace", relation -> View.SCHEMA)
        .text("relkind", Entry::kind)
        .text("relpersistence", relation -> "p")
        .bool("relispartition", relation -> false);
  }

  private static View<?> names(DescribedSchema schema, String kind, String column)
      throws SQLException {
    return new View<>(relations(schema).stream().filter(each -> each.kind().equals(kind)).toList())
        .text("schemaname", relation -> View.SCHEMA)
        .text(column, Entry::name);
  }

  private static View<?> attributes(DescribedSchema schema) throws SQLException {
    return new View<>(schema.columns())
        .text("attrelid", column -> oid(column.table()))
        .text("attname", DescribedColumn::name)
        .text("atttypid", column -> column.type().oid())
        .number("attnum", DescribedColumn::position)
        .bool("attnotnull", column -> !column.isNullable())
        .bool("atthasdef", column -> column.defaultText() != null || column.generation() != null)
        .bool("attisdropped", column -> false);
  }

  private static View<?> constraints(DescribedSchema schema) throws SQLException {
    return new View<>(schema.constraints())
        .text("oid", each -> oid(each.table()) + "." + Sequence.spelled(each.name()))
        .text("conname", DescribedConstraint::name)
        .text("connamespace", each -> View.SCHEMA)
        .text("contype", each -> SqlNames.lower(each.type().substring(0, 1)))
        .bool("condeferrable", each -> each.hasDeferral(Constraint.Deferral::deferrable))
        .bool("condeferred", each -> each.hasDeferral(Constraint.Deferral::initiallyDeferred))
        .text("conrelid", each -> oid(each.table()))
        .text(
            "confrelid",
            each ->
                each.foreignKey() == null
                    ? NO_OID
                    : oid(schema.table(each.foreignKey().parent().name())))
        .text("confupdtype", each -> action(each, Event.UPDATE))
        .text("confdeltype", each -> action(each, Event.DELETE));
  }

  private static String action(DescribedConstraint constraint, Event event) {
    if (constraint.foreignKey() == null) {
      return " ";
    }
    return switch (constraint.action(event)) {
      case "CASCADE" -> "c";
      case "RESTRICT" -> "r";
      case "SET NULL" -> "n";
      case "SET DEFAULT" -> "d";
      default -> "a";
    };
  }

  private static View<?> indexKinds(DescribedSchema schema) throws SQLException {
    return new View<>(DescribedIndex.all(schema))
        .text("indexrelid", index -> Sequence.spelled(index.name()))
        .text("indrelid", index -> oid(index.table()))
        .bool("indisunique", DescribedIndex::unique)
        .bool("indisprimary", DescribedIndex::primary)
        .bool("indisvalid", index -> true);
  }

  private static View<?> indexes(DescribedSchema schema) throws SQLException {
    return new View<>(DescribedIndex.all(schema))
        .text("schemaname", index -> View.SCHEMA)
        .text("tablename", index -> index.table().name())
        .text("indexname", DescribedIndex::name);
  }

  private static View<?> typeNames(DescribedSchema schema) {
    return new View<>(types(schema))
        .text("oid", CatalogViews::typeOid)
        .text("typname", Entry::name)
        .text("typnamespace", type -> type.kind().equals("b") ? NAME : View.SCHEMA)
        .text("typtype", Entry::kind);
  }

  private static View<?> labels(DescribedSchema schema) {
    return new View<>(
            schema.catalog().types().enums().stream()
                .flatMap(type -> type.labels().stream().map(text -> new Label(type, text)))
                .toList())
        .text("enumtypid", label -> Sequence.spelled(label.type().name()))
        .number("enumsortorder", label -> label.type().labels().indexOf(label.text()) + 1)
        .text("enumlabel", Label::text);
  }

  private static View<?> triggers(DescribedSchema schema) {
    return new View<>(schema.catalog().routines().triggers())
        .text("tgrelid", trigger -> oid(schema.table(trigger.table())))
        .text("tgname", FunctionTrigger::name)
        .text(
            "tgfoid",
            trigger -> oid(schema.catalog().routines().withoutInputs(trigger.function()), schema))
        .text("tgenabled", trigger -> trigger.isEnabled() ? "O" : "D")
        .bool("tgisinternal", trigger -> false);
  }

  private static View<?> routines(DescribedSchema schema) {
    return new View<>(schema.catalog().routines().all())
        .text("oid", routine -> oid(routine, schema))
        .text("proname", Routine::name)
        .text("pronamespace", routine -> View.SCHEMA)
        .text("prokind", routine -> routine.kind() == Routine.Kind.PROCEDURE ? "p" : "f")
        .bool("prosecdef", Routine::isSecurityDefiner)
        .number("pronargs", routine -> routine.inputs().size())
        .text("prosrc", Routine::source);
  }

  private static String oid(Routine routine, DescribedSchema schema) {
    return routine == null
        ? NO_OID
        : Sequence.spelled(schema.catalog().routines().specificName(routine));
  }

  private static String oid(DescribedTable table) {
    return table == null ? NO_OID : Sequence.spelled(table.name());
  }
}
