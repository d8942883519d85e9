package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.stream.Stream;

/** The views about tables, views, columns and sequences. */
final class RelationViews {
  private RelationViews() {}

  static View<?> schemata(DescribedSchema described) {
    return new View<>(Stream.concat(Stream.of(InformationSchema.NAME), described.names()).toList())
        .text("catalog_name", schema -> View.CATALOG)
        .text("schema_name", schema -> schema)
        .text("schema_owner", schema -> null);
  }

  static View<?> tables(DescribedSchema schema) {
    return new View<>(schema.tables())
        .name("table", DescribedTable::name)
        .text("table_type", table -> table.isView() ? "VIEW" : "BASE TABLE")
        .flag("is_insertable_into", table -> !table.isView())
        .flag("is_typed", table -> false);
  }

  static View<?> views(DescribedSchema schema) {
    return new View<>(schema.views())
        .name("table", DescribedTable::name)
        .text("view_definition", DescribedTable::query)
        .text("check_option", view -> "NONE")
        .flag("is_updatable", view -> false)
        .flag("is_insertable_into", view -> false);
  }

  static View<?> columns(DescribedSchema schema) throws SQLException {
    return new View<>(schema.columns())
        .name("table", column -> column.table().name())
        .text("column_name", DescribedColumn::name)
        .number("ordinal_position", DescribedColumn::position)
        .text("column_default", DescribedColumn::defaultText)
        .flag("is_nullable", DescribedColumn::isNullable)
        .text("data_type", column -> column.type().name())
        .number("character_maximum_length", column -> column.type().length())
        .number("numeric_precision", column -> column.type().precision())
        .number("numeric_precision_radix", column -> column.type().radix())
        .number("numeric_scale", column -> column.type().scale())
        .number("datetime_precision", column -> column.type().secondDigits())
        .nulls("TEXT", "interval_type")
        .text("collation_name", DescribedColumn::collation)
        .name("domain", DescribedColumn::domain)
        .text("udt_catalog", column -> View.CATALOG)
        .text("udt_schema", column -> column.type().schema())
        .text("udt_name", column -> column.type().internalName())
        .flag("is_identity", column -> column.identity() != null)
        .text("identity_generation", DescribedColumn::identity)
        .text("is_generated", column -> column.generation() == null ? "NEVER" : "ALWAYS")
        .text("generation_expression", DescribedColumn::generation)
        .flag("is_updatable", column -> !column.table().isView());
  }

  static View<?> sequences(DescribedSchema schema) throws SQLException {
    return new View<>(schema.sequences())
        .name("sequence", sequence -> SqlNames.lower(sequence.name()))
        .text("data_type", sequence -> "bigint")
        .number("numeric_precision", sequence -> Long.SIZE)
        .number("numeric_precision_radix", sequence -> 2)
        .number("numeric_scale", sequence -> 0)
        .text("start_value", sequence -> String.valueOf(sequence.start()))
        .computed("minimum_value", "TEXT", SequenceViews::minimum)
        .computed("maximum_value", "TEXT", SequenceViews::maximum)
        .computed("increment", "TEXT", SequenceViews::increment)
        .flag("cycle_option", sequence -> false);
  }

  /** Lists the columns from which generated columns are computed. */
  static View<?> generatedFrom(DescribedSchema schema) throws SQLException {
    record Use(DescribedColumn generated, String source) {}
    return new View<>(
            schema.columns().stream()
                .flatMap(column -> column.sources().stream().map(name -> new Use(column, name)))
                .toList())
        .name("table", use -> use.generated().table().name())
        .text("column_name", Use::source)
        .text("dependent_column", use -> use.generated().name());
  }
}
