package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.runtime.value.Json;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A view with one row for each of some objects. Its methods add columns, in their order. */
final class View<T> {
  /** The value of all catalog columns, until {@link #subquery} puts in the database's name. */
  static final String CATALOG = "main";

  /** The value of schema columns, until {@link #inSchema} puts in a second name. */
  static final String SCHEMA = Schema.PUBLIC;

  private enum Kind {
    CONSTANT,
    OID,
    /** The values are SQL expressions. */
    COMPUTED
  }

  /** A column, with its type in SQL and the value for each row's number. */
  private record Column(String name, String type, Kind kind, IntFunction<?> value) {}

  private final List<T> objects;
  private final List<Column> columns = new ArrayList<>();

  View(List<T> objects) {
    this.objects = objects;
  }

  /** Returns a view about things that Lockstep does not have. */
  static View<Object> empty() {
    return new View<>(List.of());
  }

  private View<T> add(String name, String type, Kind kind, Function<T, ?> value) {
    columns.add(new Column(name, type, kind, row -> value.apply(objects.get(row))));
    return this;
  }

  View<T> text(String name, Function<T, String> value) {
    return add(name, "TEXT", Kind.CONSTANT, value);
  }

  View<T> oid(String name, Function<T, String> value) {
    return add(name, "TEXT", Kind.OID, value);
  }

  View<T> number(String name, Function<T, Integer> value) {
    return add(name, "INTEGER", Kind.CONSTANT, value);
  }

  /** Adds an array whose elements need no quotes. */
  View<T> array(String name, String elementType, Function<T, List<?>> value) {
    return add(
        name,
        elementType + "[]",
        Kind.CONSTANT,
        value.andThen(
            all ->
                all == null
                    ? null
                    : all.stream()
                        .map(String::valueOf)
                        .collect(Collectors.joining(",", "{", "}"))));
  }

  /** Adds a value that is not part of the schema, and so is read when the query runs. */
  View<T> computed(String name, String type, Function<T, String> expression) {
    return add(name, type, Kind.COMPUTED, expression);
  }

  /** Adds columns that are NULL in all rows. */
  View<T> nulls(String type, String... names) {
    Stream.of(names).forEach(name -> add(name, type, Kind.CONSTANT, object -> null));
    return this;
  }

  /** Adds columns of OIDs that refer to nothing. */
  View<T> noOids(String... names) {
    Stream.of(names).forEach(name -> oid(name, object -> Oids.NONE));
    return this;
  }

  View<T> flag(String name, Predicate<T> value) {
    return text(name, object -> value.test(object) ? "YES" : "NO");
  }

  View<T> bool(String name, Predicate<T> value) {
    return add(name, "BOOLEAN", Kind.CONSTANT, value::test);
  }

  /** Adds the three parts of a name, such as table_catalog, table_schema and table_name. */
  View<T> name(String prefix, Function<T, String> name) {
    return text(prefix + "_catalog", object -> name.apply(object) == null ? null : CATALOG)
        .text(prefix + "_schema", object -> name.apply(object) == null ? null : SCHEMA)
        .text(prefix + "_name", name);
  }

  /** Returns the types of the columns by their names, in their order. */
  Map<String, String> types() {
    Map<String, String> types = new LinkedHashMap<>();
    columns.forEach(column -> types.put(column.name(), column.type()));
    return types;
  }

  boolean holdsOids(String name) {
    return columns.stream().anyMatch(each -> each.kind() == Kind.OID && each.name().equals(name));
  }

  /** Appends another view's rows. They have NULL in the columns that it lacks. */
  View<?> followedBy(View<?> other) {
    int own = objects.size();
    View<Integer> both =
        new View<>(IntStream.range(0, own + other.objects.size()).boxed().toList());
    for (Column column : columns) {
      IntFunction<?> further = other.valueOf(column.name());
      both.add(
          column.name(),
          column.type(),
          column.kind(),
          row -> row < own ? column.value().apply(row) : further.apply(row - own));
    }
    return both;
  }

  /** Shows the user's objects under this name of their schema. */
  View<T> inSchema(String name) {
    columns.replaceAll(
        column ->
            column.name().matches(".*(_schema|namespace)|schema(name)?")
                ? new Column(
                    column.name(),
                    column.type(),
                    column.kind(),
                    row ->
                        SCHEMA.equals(column.value().apply(row)) ? name : column.value().apply(row))
                : column);
    return this;
  }

  private IntFunction<?> valueOf(String name) {
    for (Column column : columns) {
      if (column.name().equals(name)) {
        return column.value();
      }
    }
    return row -> null;
  }

  /**
   * Returns the rows with the wanted columns. They travel as one JSON text, which is far cheaper to
   * translate than VALUES. A column with one value stays out of that text.
   */
  String subquery(Predicate<String> wanted, String database) {
    List<String> outputs = new ArrayList<>();
    List<List<String>> varying = new ArrayList<>();
    for (Column column : columns.stream().filter(each -> wanted.test(each.name())).toList()) {
      List<String> values =
          IntStream.range(0, objects.size())
              .mapToObj(row -> Objects.toString(column.value().apply(row), null))
              .map(
                  value ->
                      CATALOG.equals(value) && column.name().contains("catalog") ? database : value)
              .toList();
      String sql;
      if (values.stream().allMatch(Objects::isNull)) {
        sql = "NULL";
      } else if (column.kind() == Kind.COMPUTED) {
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
