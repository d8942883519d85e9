package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists in {@code pg_depend} which columns own sequences, and which relations views read. */
final class Dependencies {
  private record Dependency(String catalog, Oid oid, DescribedTable on, int column, String kind) {}

  private Dependencies() {}

  static View<?> view(DescribedSchema schema) throws SQLException {
    List<Dependency> all = new ArrayList<>();
    for (DescribedColumn column : schema.columns()) {
      if (column.sequence() != null) {
        String kind = column.identity() == null ? "a" : "i";
        Oid sequence = schema.oidOf(column.sequence());
        all.add(new Dependency("pg_class", sequence, column.table(), column.position(), kind));
      }
    }
    for (DescribedTable view : schema.withQueries()) {
      view.sources().stream()
          .map(schema::table)
          .filter(Objects::nonNull)
          .forEach(source -> all.add(new Dependency("pg_rewrite", view.ruleOid(), source, 0, "n")));
    }
    return new View<>(all)
        .oid("classid", each -> CatalogViews.oidOf(each.catalog()))
        .oid("objid", Dependency::oid)
        .always(0, "objsubid")
        .always(CatalogViews.oidOf("pg_class"), "refclassid")
        .oid("refobjid", each -> each.on().oid())
        .number("refobjsubid", Dependency::column)
        .text("deptype", Dependency::kind);
  }

  /** Returns the texts of {@code pg_identify_object} for the objects of the view. */
  static Map<Oid, String> identities(DescribedSchema schema) throws SQLException {
    Map<String, String> kinds =
        Map.of("r", "table", "v", "view", "m", "materialized view", "i", "index", "S", "sequence");
    Map<Oid, String> texts = new LinkedHashMap<>();
    Naming naming = schema.naming();
    for (ClassViews.Relation each : ClassViews.relations(schema)) {
      String name = each.name();
      String owner = Sequence.spelled(QualifiedName.ofStored(name).schema());
      texts.put(
          each.oid(),
          row(kinds.get(each.kind()), owner, Naming.local(name), naming.qualified(name)));
    }
    for (DescribedTable view : schema.withQueries()) {
      texts.put(
          view.ruleOid(), row("rule", "", "", "\"_RETURN\" on " + naming.qualified(view.name())));
    }
    return texts;
  }

  private static String row(String... fields) {
    return Stream.of(fields)
        .map(field -> field.contains("\"") ? SqlNames.quoted(field) : field)
        .collect(Collectors.joining(",", "(", ")"));
  }
}
