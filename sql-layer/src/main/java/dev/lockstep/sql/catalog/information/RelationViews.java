package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

/** The views about tables, views, columns and sequences. */
final class RelationViews {
  private RelationViews() {}

  static View<?> schemata(DescribedSchema described) {
    List<Oid> all = described.naming().namespaces();
    return new View<>(
            Stream.concat(
                    Stream.of(Naming.INFORMATION_SCHEMA), all.subList(1, all.size() - 1).stream())
                .toList())
        .seenBy(Visibility.ALL_USERS, schema -> AclObjects.ofSchema(schema, described))
        .database("catalog_name", schema -> schema)
        .text("schema_name", Naming::nameOf)
        .ownerName("schema_owner", described);
  }

  static View<?> tables(DescribedSchema schema) {
    return new View<>(schema.tables().stream().filter(table -> !table.isMaterialized()).toList())
        .seenBy(Visibility.ALL_USERS, AclObjects::of)
        .name("table", DescribedTable::name)
        .text("table_type", table -> table.isView() ? "VIEW" : "BASE TABLE")
        .flag("is_insertable_into", table -> !table.isView())
        .flag("is_typed", table -> false);
  }

  static View<?> views(DescribedSchema schema) {
    return new View<>(schema.views())
        .seenBy(Visibility.ALL_USERS, AclObjects::of)
        .name("table", DescribedTable::name)
        .privateSql("view_definition", DescribedTable::query)
        .text("check_option", view -> "NONE")
        .flag("is_updatable", view -> false)
        .flag("is_insertable_into", view -> false);
  }

  /** Lists the columns of tables and ordinary views, or else those of materialized views. */
  static View<?> columns(DescribedSchema schema, boolean materialized) throws SQLException {
    return new View<>(
            schema.columns().stream()
                .filter(column -> column.table().isMaterialized() == materialized)
                .toList())
        .seenBy(Visibility.USERS_OF_COLUMNS, column -> AclObjects.of(column.table()))
        .name("table", column -> column.table().name())
        .text("column_name", DescribedColumn::name)
        .number("ordinal_position", DescribedColumn::position)
        .sql("column_default", DescribedColumn::defaultText)
        .flag("is_nullable", column -> column.isNullable() && !hasRequiredDomain(column, schema))
        .text("data_type", column -> column.type().name())
        .number("character_maximum_length", column -> column.type().length())
        .number("numeric_precision", column -> column.type().precision())
        .number("numeric_precision_radix", column -> column.type().radix())
        .number("numeric_scale", column -> column.type().scale())
        .number("datetime_precision", column -> column.type().secondDigits())
        .nulls("TEXT", "interval_type")
        .text("collation_name", DescribedColumn::collation)
        .name("domain", DescribedColumn::domain)
        .name("udt", column -> schema.types().udtName(column.type()))
        .flag("is_identity", column -> column.identity() != null)
        .text("identity_generation", DescribedColumn::identity)
        .text("is_generated", column -> column.generation() == null ? "NEVER" : "ALWAYS")
        .sql("generation_expression", DescribedColumn::generation)
        .flag("is_updatable", column -> column.table().kind().equals("r"));
  }

  private static boolean hasRequiredDomain(DescribedColumn column, DescribedSchema schema) {
    return column.domain() != null && schema.catalog().types().domain(column.domain()).notNull();
  }

  static View<?> sequences(DescribedSchema schema) throws SQLException {
    return new View<>(schema.sequences())
        .seenBy(Visibility.ALL_USERS, AclObjects::of)
        .name("sequence", sequence -> SqlNames.lower(sequence.name()))
        .text("data_type", sequence -> "bigint")
        .number("numeric_precision", sequence -> Long.SIZE)
        .number("numeric_precision_radix", sequence -> 2)
        .number("numeric_scale", sequence -> 0)
        .text("start_value", sequence -> String.valueOf(sequence.start()))
        .computed("minimum_value", "TEXT", SequenceViews::minimum)
        .computed("maximum_value", "TEXT", SequenceViews::maximum)
        .computed("increment", "TEXT", SequenceViews::increment)
        .flag("cycle_option", sequence -> sequence.limits().cycles());
  }

  /** Lists the columns from which generated columns are computed. */
  static View<?> generatedFrom(DescribedSchema schema) throws SQLException {
    record Use(DescribedColumn generated, String source) {}
    return new View<>(
            schema.columns().stream()
                .flatMap(column -> column.sources().stream().map(name -> new Use(column, name)))
                .toList())
        .seenBy(Visibility.OWNERS, use -> AclObjects.of(use.generated().table()))
        .name("table", use -> use.generated().table().name())
        .text("column_name", Use::source)
        .text("dependent_column", use -> use.generated().name());
  }
}
