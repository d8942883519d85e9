package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.JsonSignature.DOCUMENT;
import static dev.lockstep.sql.type.function.JsonSignature.PATH;
import static dev.lockstep.sql.type.function.JsonSignature.VALUE;
import static dev.lockstep.sql.type.function.SqlFunction.aggregate;
import static dev.lockstep.sql.type.function.SqlFunction.internal;
import static dev.lockstep.sql.type.function.SqlFunction.scalar;

import dev.lockstep.sql.type.SqlType;
import java.util.List;
import java.util.stream.Stream;

/** PostgreSQL's functions of JSON and JSONB. */
final class JsonbFunctions {
  static final List<SqlFunction> ALL =
      Stream.of(
              aggregate(
                      "jsonb_agg json_agg(value)",
                      "Aggregates values or rows to an array",
                      "jsonb_agg(name ORDER BY id)::text")
                  .with(JsonSignature.of(VALUE).givesDocument()),
              scalar(
                      "jsonb_array_length(doc)",
                      "The number of elements",
                      "jsonb_array_length('[1, 2]')")
                  .with(JsonSignature.of(DOCUMENT).gives(SqlType.INTEGER)),
              scalar(
                      "jsonb_build_array json_build_array([value, ...])",
                      "An array of the values",
                      "jsonb_build_array(name, qty)::text")
                  .with(JsonSignature.of(VALUE).givesDocument().optional(1).variadic()),
              scalar(
                      "jsonb_build_object json_build_object([key, value, ...])",
                      "An object of the pairs",
                      "jsonb_build_object('paid', paid)::text")
                  .with(JsonSignature.of(VALUE).givesDocument().optional(1).variadic()),
              scalar(
                      "jsonb_contains(doc, part)",
                      "The operator `@>`",
                      "jsonb_contains(doc::jsonb, '[1]')")
                  .with(JsonSignature.of(DOCUMENT, DOCUMENT).gives(SqlType.BOOLEAN)),
              scalar("jsonb_exists(doc, key)", "The operator `?`", "jsonb_exists(doc::jsonb, 'a')")
                  .with(JsonSignature.of(DOCUMENT, PATH).gives(SqlType.BOOLEAN)),
              scalar(
                      "jsonb_exists_all jsonb_exists_any(doc, keys)",
                      "Whether all keys exist, or any",
                      "jsonb_exists_any(doc::jsonb, '{a,b}')")
                  .with(JsonSignature.of(DOCUMENT, PATH).gives(SqlType.BOOLEAN)),
              scalar(
                      "jsonb_extract_path json_extract_path(doc, step, ...)",
                      "The operator `#>`",
                      "json_extract_path(doc, '0')::text")
                  .with(JsonSignature.of(DOCUMENT, PATH).givesDocument().variadic()),
              scalar(
                      "jsonb_extract_path_text json_extract_path_text(doc, step, ...)",
                      "The operator `#>>`",
                      "json_extract_path_text(doc, '0')")
                  .with(JsonSignature.of(DOCUMENT, PATH).gives(SqlType.TEXT).variadic()),
              aggregate(
                      "jsonb_object_agg json_object_agg(key, value)",
                      "Aggregates pairs to an object",
                      "jsonb_object_agg(id, name)::text")
                  .with(JsonSignature.of(VALUE, VALUE).givesDocument()),
              scalar(
                      "jsonb_pretty(doc)",
                      "The document on indented lines",
                      "jsonb_pretty(doc::jsonb)")
                  .with(JsonSignature.of(DOCUMENT).gives(SqlType.TEXT)),
              scalar(
                      "jsonb_strip_nulls json_strip_nulls(doc)",
                      "Removes the members that are null",
                      "json_strip_nulls(doc)::text")
                  .with(JsonSignature.of(DOCUMENT).givesDocument()),
              scalar(
                      "jsonb_typeof json_typeof(doc)",
                      "The type's name, such as `number`",
                      "json_typeof(doc)")
                  .with(JsonSignature.of(DOCUMENT).gives(SqlType.TEXT)),
              scalar(
                      "to_jsonb to_json row_to_json array_to_json(value)",
                      "A value or a table's row as JSON",
                      "to_jsonb(name)::text")
                  .with(JsonSignature.of(VALUE).givesDocument()))
          .map(SqlFunction::nodesOnly)
          .toList();

  /** Gives the JSON from which {@code json_each} reads the rows of a set-returning function. */
  static final List<SqlFunction> UNLISTED =
      List.of(
          internal("lockstep_json_rows lockstep_jsonb_rows(doc, kind)")
              .with(JsonSignature.of(DOCUMENT, PATH).gives(SqlType.TEXT)));

  private JsonbFunctions() {}
}
