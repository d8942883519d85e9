package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.runtime.access.AclObject;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** The views of {@code pg_catalog} about relations and their columns. */
final class ClassViews {
  /**
   * A table, view, index or sequence.
   *
   * @param name the stored name
   * @param kind PostgreSQL's letter
   * @param table null for an index or a sequence
   * @param method the access method of an index, otherwise {@link Oid#NONE}
   */
  record Relation(
      String name, Oid oid, String kind, DescribedTable table, Oid method, AclObject rights) {}

  private ClassViews() {}

  static List<Relation> relations(DescribedSchema schema) throws SQLException {
    List<Relation> all = new ArrayList<>();
    for (DescribedTable table : schema.tables()) {
      all.add(
          new Relation(
              table.name(), table.oid(), table.kind(), table, Oid.NONE, AclObjects.of(table)));
    }
    for (DescribedIndex index : DescribedIndex.all(schema)) {
      all.add(
          new Relation(
              index.name(),
              index.oid(),
              "i",
              null,
              KeyViews.methodOf(index),
              AclObjects.of(index)));
    }
    for (Sequence sequence : schema.catalog().sequences().all()) {
      String name = SqlNames.lower(sequence.name());
      all.add(
          new Relation(name, schema.oidOf(sequence), "S", null, Oid.NONE, AclObjects.of(sequence)));
    }
    return all;
  }

  static View<?> classes(DescribedSchema schema) throws SQLException {
    Set<DescribedTable> indexed = indexed(schema);
    Set<DescribedTable> triggered = triggered(schema);
    Map<DescribedTable, Long> checks =
        schema.constraints().stream()
            .filter(DescribedConstraint::isCheck)
            .collect(Collectors.groupingBy(DescribedConstraint::table, Collectors.counting()));
    return new View<>(relations(schema))
        .about(Relation::rights)
        .oid("oid", Relation::oid)
        .localName("relname", Relation::name)
        .oid("relnamespace", each -> schema.naming().namespaceOf(each.name()))
        .text("relkind", Relation::kind)
        .always("p", "relpersistence")
        .always(false, "relispartition")
        .oid(
            "reltype",
            each -> each.table() == null ? Oid.NONE : schema.types().rowOf(each.table()).oid())
        .oid("relam", Relation::method)
        // These are the estimates of a relation that has never been analyzed.
        .always(-1, "reltuples")
        .always(0, "relpages")
        .always(false, "relrowsecurity", "relforcerowsecurity", "relhassubclass", "relisshared")
        .owner("relowner", schema)
        .noOids("reltablespace", "reloftype", "reltoastrelid")
        .bool("relhasindex", each -> indexed.contains(each.table()))
        .bool("relhastriggers", each -> triggered.contains(each.table()))
        .bool("relhasrules", each -> Set.of("v", "m").contains(each.kind()))
        .number("relchecks", each -> checks.getOrDefault(each.table(), 0L).intValue())
        .bool("relispopulated", each -> each.table() == null || each.table().isPopulated())
        .text("relreplident", each -> Set.of("r", "m").contains(each.kind()) ? "d" : "n")
        .acl("relacl")
        .array("reloptions", "TEXT", each -> each.table() == null ? null : each.table().options())
        .nulls("TEXT", "relpartbound");
  }

  private static Set<DescribedTable> indexed(DescribedSchema schema) throws SQLException {
    return DescribedIndex.all(schema).stream()
        .map(DescribedIndex::table)
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** Unlike PostgreSQL, Lockstep needs no triggers for foreign keys. */
  private static Set<DescribedTable> triggered(DescribedSchema schema) {
    return schema.catalog().routines().triggers().stream()
        .map(trigger -> schema.table(trigger.table()))
        .filter(Objects::nonNull)
        .collect(Collectors.toCollection(HashSet::new));
  }

  static View<?> tables(DescribedSchema schema) throws SQLException {
    Set<DescribedTable> indexed = indexed(schema);
    return new View<>(schema.tables().stream().filter(table -> table.kind().equals("r")).toList())
        .about(AclObjects::of)
        .schemaOf("schemaname", DescribedTable::name)
        .localName("tablename", DescribedTable::name)
        .ownerName("tableowner", schema)
        .nulls("TEXT", "tablespace")
        .bool("hasindexes", indexed::contains)
        .always(false, "hasrules")
        .bool("hastriggers", triggered(schema)::contains)
        .always(false, "rowsecurity");
  }

  static View<?> views(DescribedSchema schema) {
    return new View<>(schema.views())
        .about(AclObjects::of)
        .schemaOf("schemaname", DescribedTable::name)
        .localName("viewname", DescribedTable::name)
        .sql("definition", ClassViews::definition)
        .ownerName("viewowner", schema);
  }

  static View<?> materializedViews(DescribedSchema schema) throws SQLException {
    List<DescribedTable> views =
        schema.tables().stream().filter(DescribedTable::isMaterialized).toList();
    Set<DescribedTable> indexed = views.isEmpty() ? Set.of() : indexed(schema);
    return new View<>(views)
        .about(AclObjects::of)
        .schemaOf("schemaname", DescribedTable::name)
        .localName("matviewname", DescribedTable::name)
        .ownerName("matviewowner", schema)
        .nulls("TEXT", "tablespace")
        .bool("hasindexes", indexed::contains)
        .bool("ispopulated", DescribedTable::isPopulated)
        .sql("definition", ClassViews::definition);
  }

  static String definition(DescribedTable view) {
    return " " + view.query() + ";";
  }

  static View<?> rules(DescribedSchema schema) {
    return new View<>(schema.withQueries())
        .oid("oid", DescribedTable::ruleOid)
        .always("_RETURN", "rulename")
        .oid("ev_class", DescribedTable::oid)
        .always("1", "ev_type")
        .always("O", "ev_enabled")
        .always(true, "is_instead");
  }

  static View<?> attributes(DescribedSchema schema) throws SQLException {
    TypeList types = schema.types();
    return new View<>(schema.columns())
        .oid("attrelid", column -> column.table().oid())
        .text("attname", DescribedColumn::name)
        .oid("atttypid", column -> types.of(column).oid())
        .number("attnum", DescribedColumn::position)
        .bool("attnotnull", column -> !column.isNullable())
        .bool("atthasdef", column -> column.expression() != null)
        .always(false, "attisdropped")
        .number("atttypmod", column -> column.domain() == null ? column.type().modifier() : -1)
        .number("attndims", column -> types.of(column).element() == null ? 0 : 1)
        .text("attidentity", DescribedColumn::identityCode)
        .text("attgenerated", column -> column.generation() == null ? "" : "s")
        .number("attlen", column -> types.of(column).bytes())
        .text("attstorage", column -> TypeViews.storage(types.of(column)))
        .oid("attcollation", new CollationViews(schema)::of)
        .always(true, "attislocal")
        .always(0, "attinhcount")
        .always(-1, "attstattarget")
        .always(false, "atthasmissing")
        .always("", "attcompression")
        .nulls("TEXT[]", "attacl", "attoptions", "attfdwoptions");
  }

  /** An expression is its text, so {@code pg_get_expr} has nothing to do. */
  static View<?> defaults(DescribedSchema schema) throws SQLException {
    return new View<>(schema.columns().stream().filter(each -> each.expression() != null).toList())
        .oid("oid", DescribedColumn::defaultOid)
        .oid("adrelid", column -> column.table().oid())
        .number("adnum", DescribedColumn::position)
        .sql("adbin", DescribedColumn::expression);
  }
}
