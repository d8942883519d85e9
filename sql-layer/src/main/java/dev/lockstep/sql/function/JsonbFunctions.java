package dev.lockstep.sql.function;

import static dev.lockstep.sql.function.ResultType.BOOLEAN;
import static dev.lockstep.sql.function.ResultType.INTEGER;
import static dev.lockstep.sql.function.ResultType.JSON;
import static dev.lockstep.sql.function.ResultType.TEXT;
import static dev.lockstep.sql.function.SqlFunction.aggregate;
import static dev.lockstep.sql.function.SqlFunction.scalar;

import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** PostgreSQL's functions of JSON and JSONB. The binder converts their arguments. */
final class JsonbFunctions {
  static final List<SqlFunction> ALL =
      List.of(
          ofValues(
              aggregate(
                  "jsonb_agg json_agg(value)",
                  JSON,
                  "Aggregates values or rows to an array",
                  "jsonb_agg(name ORDER BY id)::text")),
          inJava(
              scalar(
                  "jsonb_array_length(doc)",
                  INTEGER,
                  "The number of elements",
                  "jsonb_array_length('[1, 2]')")),
          ofValues(
              scalar(
                  "jsonb_build_array json_build_array([value, ...])",
                  JSON,
                  "An array of the values",
                  "jsonb_build_array(name, qty)::text")),
          ofValues(
              scalar(
                  "jsonb_build_object json_build_object([key, value, ...])",
                  JSON,
                  "An object of the pairs",
                  "jsonb_build_object('paid', paid)::text")),
          inJava(
              scalar(
                  "jsonb_contains(doc, part)",
                  BOOLEAN,
                  "The operator `@>`",
                  "jsonb_contains(doc::jsonb, '[1]')")),
          inJava(
              scalar(
                  "jsonb_exists(doc, key)",
                  BOOLEAN,
                  "The operator `?`",
                  "jsonb_exists(doc::jsonb, 'a')")),
          inJava(
              scalar(
                  "jsonb_exists_all jsonb_exists_any(doc, keys)",
                  BOOLEAN,
                  "Whether all keys exist, or any",
                  "jsonb_exists_any(doc::jsonb, '{a,b}')")),
          inJava(
              scalar(
                  "jsonb_extract_path json_extract_path(doc, step, ...)",
                  JSON,
                  "The operator `#>`",
                  "json_extract_path(doc, '0')::text")),
          inJava(
              scalar(
                  "jsonb_extract_path_text json_extract_path_text(doc, step, ...)",
                  TEXT,
                  "The operator `#>>`",
                  "json_extract_path_text(doc, '0')")),
          ofValues(
              aggregate(
                  "jsonb_object_agg json_object_agg(key, value)",
                  JSON,
                  "Aggregates pairs to an object",
                  "jsonb_object_agg(id, name)::text")),
          inJava(
              scalar(
                  "jsonb_pretty(doc)",
                  TEXT,
                  "The document on indented lines",
                  "jsonb_pretty(doc::jsonb)")),
          inJava(
              scalar(
                  "jsonb_strip_nulls json_strip_nulls(doc)",
                  JSON,
                  "Removes the members that are null",
                  "json_strip_nulls(doc)::text")),
          inJava(
              scalar(
                  "jsonb_typeof json_typeof(doc)",
                  TEXT,
                  "The type's name, such as `number`",
                  "json_typeof(doc)")),
          ofValues(
              scalar(
                  "to_jsonb to_json row_to_json array_to_json(value)",
                  JSON,
                  "A value or a table's row as JSON",
                  "to_jsonb(name)::text")));

  private JsonbFunctions() {}

  private static SqlFunction inJava(SqlFunction function) {
    return function.nodesOnly().expandedBy(call -> call.callOf(javaName(call)));
  }

  private static SqlFunction ofValues(SqlFunction function) {
    return function.nodesOnly().expandedBy(JsonbFunctions::withQuotedNames);
  }

  private static String javaName(Call call) {
    return "lockstep_" + call.node().name().replaceFirst("^(row|array)_", "");
  }

  /**
   * Puts bare names in double quotes. Such a name may be a table's, which only the binder can tell,
   * and SQLite's check of the unbound statement takes an unknown name in quotes for a text.
   */
  private static String withQuotedNames(Call call) {
    List<String> arguments = new ArrayList<>();
    for (int i = 0; i < call.size(); i++) {
      Expression operand = call.node().operand(i);
      boolean isName =
          operand.form() == Form.COLUMN
              && call.sql(i).equals(operand.name())
              && !operand.name().matches("(?i)true|false");
      if (operand.form() == Form.STAR) {
        arguments.add("lockstep_operator('ROW', " + Words.string(operand.qualifier()) + ")");
      } else {
        arguments.add(isName ? SqlNames.quoted(operand.name()) : call.sql(i));
      }
    }
    String keys =
        call.sortKeys().stream()
            .map(key -> call.text().current(key.span()))
            .collect(Collectors.joining(", "));
    return javaName(call)
        + "("
        + String.join(", ", arguments)
        + (keys.isEmpty() ? "" : " ORDER BY " + keys)
        + ")";
  }
}
