package dev.lockstep.sql.information;

import dev.lockstep.sql.runtime.value.Json;
import dev.lockstep.sql.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A view with one row for each of some objects. Its methods add columns, in their order. */
final class View<T> {
  /** The value of all catalog columns, until {@link #subquery} puts in the database's name. */
  static final String CATALOG = "main";

  static final String SCHEMA = "public";

  /** A column. If it is computed, its values are SQL expressions. */
  private record Column<T>(String name, String type, boolean computed, Function<T, ?> value) {}

  private final List<T> objects;
  private final List<Column<T>> columns = new ArrayList<>();

  View(List<T> objects) {
    this.objects = objects;
  }

  View<T> text(String name, Function<T, String> value) {
    columns.add(new Column<>(name, "TEXT", false, value));
    return this;
  }

  View<T> number(String name, Function<T, Integer> value) {
    columns.add(new Column<>(name, "INTEGER", false, value));
    return this;
  }

  /** Adds a text that is not part of the schema, and so is read when the query runs. */
  View<T> computed(String name, Function<T, String> expression) {
    columns.add(new Column<>(name, "TEXT", true, expression));
    return this;
  }

  View<T> flag(String name, Predicate<T> value) {
    return text(name, object -> value.test(object) ? "YES" : "NO");
  }

  View<T> bool(String name, Predicate<T> value) {
    columns.add(new Column<>(name, "BOOLEAN", false, value::test));
    return this;
  }

  /** Adds the three parts of a name, such as table_catalog, table_schema and table_name. */
  View<T> name(String prefix, Function<T, String> name) {
    return text(prefix + "_catalog", object -> name.apply(object) == null ? null : CATALOG)
        .text(prefix + "_schema", object -> name.apply(object) == null ? null : SCHEMA)
        .text(prefix + "_name", name);
  }

  /**
   * Returns the rows with the wanted columns. They travel as one JSON text, which is far cheaper to
   * translate than VALUES. A column with one value stays out of that text.
   */
  String subquery(Predicate<String> wanted, String database) {
    List<String> outputs = new ArrayList<>();
    List<List<String>> varying = new ArrayList<>();
    for (Column<T> column : columns.stream().filter(each -> wanted.test(each.name())).toList()) {
      List<String> values =
          objects.stream()
              .map(object -> Objects.toString(column.value().apply(object), null))
              .map(
                  value ->
                      CATALOG.equals(value) && column.name().contains("catalog") ? database : value)
              .toList();
      String sql;
      if (values.stream().allMatch(Objects::isNull)) {
        sql = "NULL";
      } else if (column.computed()) {
        sql =
            IntStream.range(0, values.size())
                .mapToObj(i -> " WHEN " + i + " THEN " + values.get(i))
                .collect(Collectors.joining("", "CASE key", " END"));
      } else if (values.stream().distinct().count() == 1) {
        sql = Words.string(values.get(0));
      } else {
        sql = "json_extract(value, '$[" + varying.size() + "]')";
        varying.add(values);
      }
      outputs.add("CAST(%s AS %s) AS %s".formatted(sql, column.type(), column.name()));
    }
    return "(SELECT %s FROM json_each(%s))"
        .formatted(
            outputs.isEmpty() ? "1" : String.join(", ", outputs), Words.string(rows(varying)));
  }

  private String rows(List<List<String>> valuesByColumn) {
    StringJoiner rows = new StringJoiner(",", "[", "]");
    for (int i = 0; i < objects.size(); i++) {
      StringJoiner row = new StringJoiner(",", "[", "]");
      for (List<String> values : valuesByColumn) {
        row.add(values.get(i) == null ? "null" : Json.quoted(values.get(i)));
      }
      rows.add(row.toString());
    }
    return rows.toString();
  }
}
