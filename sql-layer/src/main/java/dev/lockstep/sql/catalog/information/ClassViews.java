package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The views of {@code pg_catalog} about relations and their columns. */
final class ClassViews {
  /** A table, view, index or sequence, with PostgreSQL's letter for its kind. */
  record Relation(String name, String kind) {
    String oid() {
      return Sequence.spelled(name);
    }
  }

  private ClassViews() {}

  static List<Relation> relations(DescribedSchema schema) throws StatementException, SQLException {
    List<Relation> all = new ArrayList<>();
    schema.tables().forEach(each -> all.add(new Relation(each.name(), each.isView() ? "v" : "r")));
    DescribedIndex.all(schema).forEach(index -> all.add(new Relation(index.name(), "i")));
    for (Sequence sequence : schema.catalog().sequences().all()) {
      all.add(new Relation(SqlNames.lower(sequence.name()), "S"));
    }
    return all;
  }

  static View<?> classes(DescribedSchema schema) throws StatementException, SQLException {
    return new View<>(relations(schema))
        .oid("oid", Relation::oid)
        .text("relname", Relation::name)
        .oid("relnamespace", relation -> View.SCHEMA)
        .text("relkind", Relation::kind)
        .text("relpersistence", relation -> "p")
        .bool("relispartition", relation -> false)
        .oid("reltype", each -> each.kind().matches("[rv]") ? each.oid() : Oids.NONE)
        .oid("relam", each -> each.kind().equals("i") ? KeyViews.METHOD : Oids.NONE)
        // These are the estimates of a relation that has never been analyzed.
        .number("reltuples", relation -> -1)
        .number("relpages", relation -> 0)
        .bool("relrowsecurity", relation -> false);
  }

  static View<?> tables(DescribedSchema schema) {
    return new View<>(schema.tables().stream().filter(table -> !table.isView()).toList())
        .text("schemaname", table -> View.SCHEMA)
        .text("tablename", DescribedTable::name);
  }

  static View<?> views(DescribedSchema schema) {
    return new View<>(schema.views())
        .text("schemaname", view -> View.SCHEMA)
        .text("viewname", DescribedTable::name)
        .text("definition", ClassViews::definition);
  }

  static String definition(DescribedTable view) {
    return " " + view.query() + ";";
  }

  static View<?> rules(DescribedSchema schema) {
    return new View<>(schema.views())
        .oid("oid", Oids::ofRule)
        .text("rulename", view -> "_RETURN")
        .oid("ev_class", Oids::of);
  }

  static View<?> attributes(DescribedSchema schema) throws SQLException {
    return new View<>(schema.columns())
        .oid("attrelid", column -> Oids.of(column.table()))
        .text("attname", DescribedColumn::name)
        .oid("atttypid", column -> column.type().oid())
        .number("attnum", DescribedColumn::position)
        .bool("attnotnull", column -> !column.isNullable())
        .bool("atthasdef", column -> column.expression() != null)
        .bool("attisdropped", column -> false)
        .number("atttypmod", column -> column.type().modifier())
        .number("attndims", column -> column.type().isArray() ? 1 : 0)
        .text("attidentity", DescribedColumn::identityCode)
        .text("attgenerated", column -> column.generation() == null ? "" : "s");
  }

  /** An expression is its text, so {@code pg_get_expr} has nothing to do. */
  static View<?> defaults(DescribedSchema schema) throws SQLException {
    return new View<>(schema.columns().stream().filter(each -> each.expression() != null).toList())
        .oid("oid", column -> Oids.of(column.table()) + "." + column.position())
        .oid("adrelid", column -> Oids.of(column.table()))
        .number("adnum", DescribedColumn::position)
        .text("adbin", DescribedColumn::expression);
  }
}
