package dev.lockstep.sql.routine.step;

import dev.lockstep.sql.routine.procedure.Field;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The result of a statement or a routine.
 *
 * @param count how many rows a statement has changed, or else returned
 */
record Table(List<Field> columns, List<List<Value>> rows, long count) {
  static final Table EMPTY = new Table(List.of(), List.of());

  Table(List<Field> columns, List<List<Value>> rows) {
    this(columns, rows, rows.size());
  }

  static Table of(StepClient.Result result) {
    List<Field> columns = result.columns();
    List<List<Value>> rows = new ArrayList<>();
    for (Object[] row : result.rows()) {
      rows.add(
          IntStream.range(0, row.length)
              .mapToObj(i -> new Value(columns.get(i).type(), row[i]))
              .toList());
    }
    return new Table(columns, rows, result.count());
  }

  List<Value> nulls() {
    return columns.stream().map(column -> new Value(column.type(), null)).toList();
  }

  List<Value> firstOrNulls() {
    return rows.isEmpty() ? nulls() : rows.get(0);
  }

  /** Returns a query that gives these rows. */
  String sql() {
    String values =
        (rows.isEmpty() ? List.of(nulls()) : rows)
            .stream()
                .map(
                    row -> row.stream().map(Value::sql).collect(Collectors.joining(", ", "(", ")")))
                .collect(Collectors.joining(", "));
    return "SELECT * FROM (VALUES %s) AS lockstep_rows (%s)%s"
        .formatted(
            values,
            columns.stream()
                .map(column -> SqlNames.quoted(column.name()))
                .collect(Collectors.joining(", ")),
            rows.isEmpty() ? " WHERE FALSE" : "");
  }
}
