package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists in {@code pg_depend} which columns own sequences, and which relations views read. */
final class Dependencies {
  private record Dependency(
      String catalog, String oid, DescribedTable on, int column, String kind) {}

  private Dependencies() {}

  static View<?> view(DescribedSchema schema) throws SQLException {
    List<Dependency> all = new ArrayList<>();
    for (DescribedColumn column : schema.columns()) {
      if (column.sequence() != null) {
        String kind = column.identity() == null ? "a" : "i";
        all.add(
            new Dependency(
                "pg_class", Oids.of(column.sequence()), column.table(), column.position(), kind));
      }
    }
    for (DescribedTable view : schema.views()) {
      view.sources().stream()
          .map(schema::table)
          .filter(Objects::nonNull)
          .forEach(
              source -> all.add(new Dependency("pg_rewrite", Oids.ofRule(view), source, 0, "n")));
    }
    return new View<>(all)
        .oid("classid", Dependency::catalog)
        .oid("objid", Dependency::oid)
        .number("objsubid", each -> 0)
        .oid("refclassid", each -> "pg_class")
        .oid("refobjid", each -> Oids.of(each.on()))
        .number("refobjsubid", Dependency::column)
        .text("deptype", Dependency::kind);
  }

  /** Returns the texts of {@code pg_identify_object} for the objects of the view, by OID. */
  static Map<String, String> identities(DescribedSchema schema)
      throws StatementException, SQLException {
    Map<String, String> kinds = Map.of("r", "table", "v", "view", "i", "index", "S", "sequence");
    Map<String, String> texts = new TreeMap<>();
    for (ClassViews.Relation each : ClassViews.relations(schema)) {
      texts.put(
          each.oid(),
          row(kinds.get(each.kind()), View.SCHEMA, each.oid(), View.SCHEMA + "." + each.oid()));
    }
    for (DescribedTable view : schema.views()) {
      texts.put(
          Oids.ofRule(view),
          row("rule", "", "", "\"_RETURN\" on " + View.SCHEMA + "." + Oids.of(view)));
    }
    return texts;
  }

  private static String row(String... fields) {
    return Stream.of(fields)
        .map(field -> field.contains("\"") ? SqlNames.quoted(field) : field)
        .collect(Collectors.joining(",", "(", ")"));
  }
}
