package dev.lockstep.sql.function;

import static dev.lockstep.sql.function.ResultType.ANY;
import static dev.lockstep.sql.function.ResultType.BOOLEAN;
import static dev.lockstep.sql.function.ResultType.INTEGER;
import static dev.lockstep.sql.function.ResultType.JSON;
import static dev.lockstep.sql.function.SqlFunction.aggregate;
import static dev.lockstep.sql.function.SqlFunction.scalar;

import java.util.List;

/** SQLite's functions of JSON. Those that begin with {@code jsonb} return SQLite's binary form. */
final class JsonFunctions {
  static final List<SqlFunction> ALL =
      List.of(
          scalar("json jsonb(doc)", JSON, "Checks a document, and removes its blanks", "json(doc)"),
          scalar(
              "json_array jsonb_array([value, ...])",
              JSON,
              "An array of the values",
              "json_array(name, qty)"),
          scalar(
              "json_array_insert jsonb_array_insert([doc, ...])",
              JSON,
              "Inserts elements at paths",
              "json_array_insert(doc, '$[0]', qty)"),
          scalar(
                  "json_array_length(doc[, path])",
                  INTEGER,
                  "The number of elements",
                  "json_array_length(doc)")
              .with(Rule.ARRAY_LENGTH),
          scalar(
              "json_error_position(s)",
              ANY,
              "Where the first syntax error is, or 0",
              "json_error_position(name)"),
          scalar(
              "json_extract jsonb_extract([doc, ...])",
              ANY,
              "The values at paths",
              "json_extract(doc, '$[0]')"),
          aggregate(
              "json_group_array jsonb_group_array(value)",
              JSON,
              "Aggregates rows to an array",
              "json_group_array(name)"),
          aggregate(
              "json_group_object jsonb_group_object(key, value)",
              JSON,
              "Aggregates rows to an object",
              "json_group_object(id, name)"),
          scalar(
              "json_insert jsonb_insert([doc, ...])",
              JSON,
              "Sets values at paths that are missing",
              "json_insert(doc, '$[#]', qty)"),
          scalar(
                  "json_object jsonb_object([key, value, ...])",
                  JSON,
                  "An object of the pairs",
                  "json_object('qty', qty)")
              .with(Rule.JSON_OBJECT),
          scalar(
              "json_patch jsonb_patch(doc, patch)",
              JSON,
              "Merges objects, as RFC 7396 says",
              "json_patch(doc, '{\"a\":1}')"),
          scalar(
              "json_pretty(doc[, indent])",
              JSON,
              "The document on indented lines",
              "json_pretty(doc)"),
          scalar("json_quote(value)", JSON, "The value as JSON", "json_quote(name)"),
          scalar(
              "json_remove jsonb_remove([doc, ...])",
              JSON,
              "Removes the values at paths",
              "json_remove(doc, '$[0]')"),
          scalar(
              "json_replace jsonb_replace([doc, ...])",
              JSON,
              "Sets values at paths that exist",
              "json_replace(doc, '$[0]', qty)"),
          scalar(
              "json_set jsonb_set([doc, ...])",
              JSON,
              "Sets values at paths",
              "json_set(doc, '$[0]', qty)"),
          scalar(
              "json_type(doc[, path])", ANY, "The type's name, such as `array`", "json_type(doc)"),
          scalar(
              "json_valid(s[, flags])", BOOLEAN, "Whether the text is JSON", "json_valid(name)"));

  private JsonFunctions() {}
}
