package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.JsonSignature.DOCUMENT;
import static dev.lockstep.sql.type.function.JsonSignature.FLAG;
import static dev.lockstep.sql.type.function.JsonSignature.PATH;
import static dev.lockstep.sql.type.function.SqlFunction.aggregate;
import static dev.lockstep.sql.type.function.SqlFunction.scalar;
import static dev.lockstep.sql.type.function.TextParameters.VALUE;

import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.RuntimeCheck;
import dev.lockstep.sql.runtime.compute.ValueRange;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.JsonType;
import dev.lockstep.sql.type.ArrayTypes;
import dev.lockstep.sql.type.JsonTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.Typed;
import java.util.List;

/** SQLite's functions of JSON. Those that begin with {@code jsonb} return SQLite's binary form. */
final class JsonFunctions {
  /** A document or a path. SQLite also takes its binary JSON and numbers. */
  private static final ParameterType TEXT = VALUE.describedAs(SqlType.TEXT);

  static final List<SqlFunction> ALL =
      List.of(
          scalar("json jsonb(doc)", "Checks a document, and removes its blanks", "json(doc)")
              .with(
                  document(TEXT).named("json").loweredBy(Call::keep),
                  document(TEXT).named("jsonb")),
          scalar(
                  "json_array jsonb_array([value, ...])",
                  "An array of the values",
                  "json_array(name, qty)")
              .with(document(VALUE)),
          scalar(
                  "json_array_insert jsonb_array_insert([doc, ...])",
                  "Inserts elements at paths",
                  "json_array_insert(doc, '$[0]', qty)")
              .with(document(TEXT, TEXT, VALUE)),
          scalar(
                  "json_array_length(doc[, path])",
                  "The number of elements",
                  "json_array_length(doc)")
              .with(
                  Overload.takes(TEXT)
                      .returns(SqlType.INTEGER)
                      .loweredBy(JsonFunctions::arrayLength),
                  giving(SqlType.INTEGER, TEXT)),
          scalar(
                  "json_error_position(s)",
                  "Where the first syntax error is, or 0",
                  "json_error_position(name)")
              .with(giving(SqlType.DYNAMIC, TEXT)),
          scalar(
                  "json_extract jsonb_extract([doc, ...])",
                  "The values at paths",
                  "json_extract(doc, '$[0]')")
              .with(giving(SqlType.DYNAMIC, TEXT)),
          aggregate(
                  "json_group_array jsonb_group_array(value)",
                  "Aggregates rows to an array",
                  "json_group_array(name)")
              .with(document(VALUE)),
          aggregate(
                  "json_group_object jsonb_group_object(key, value)",
                  "Aggregates rows to an object",
                  "json_group_object(id, name)")
              .with(document(TEXT, VALUE)),
          scalar(
                  "json_insert jsonb_insert([doc, ...])",
                  "Sets values at paths that are missing",
                  "json_insert(doc, '$[#]', qty)")
              .with(
                  postgres("jsonb_insert", "0"),
                  document(TEXT, TEXT, VALUE).when(call -> !hasPostgresPath(call))),
          scalar(
                  "json_object jsonb_object([key, value, ...])",
                  "An object of the pairs",
                  "json_object('qty', qty)")
              .with(
                  Overload.refusal(
                      "json_object() takes no arrays; list each key before its value",
                      JsonFunctions::hasArrayOfKeys),
                  document(VALUE)),
          scalar(
                  "json_patch jsonb_patch(doc, patch)",
                  "Merges objects, as RFC 7396 says",
                  "json_patch(doc, '{\"a\":1}')")
              .with(document(TEXT)),
          scalar("json_pretty(doc[, indent])", "The document on indented lines", "json_pretty(doc)")
              .with(document(TEXT)),
          scalar("json_quote(value)", "The value as JSON", "json_quote(name)")
              .with(document(VALUE)),
          scalar(
                  "json_remove jsonb_remove([doc, ...])",
                  "Removes the values at paths",
                  "json_remove(doc, '$[0]')")
              .with(document(TEXT)),
          scalar(
                  "json_replace jsonb_replace([doc, ...])",
                  "Sets values at paths that exist",
                  "json_replace(doc, '$[0]', qty)")
              .with(document(TEXT, TEXT, VALUE)),
          scalar(
                  "json_set jsonb_set([doc, ...])",
                  "Sets values at paths",
                  "json_set(doc, '$[0]', qty)")
              .with(
                  postgres("jsonb_set", "1"),
                  document(TEXT, TEXT, VALUE).when(call -> !hasPostgresPath(call))),
          scalar("json_type(doc[, path])", "The type's name, such as `array`", "json_type(doc)")
              .with(giving(SqlType.DYNAMIC, TEXT)),
          scalar("json_valid(s[, flags])", "Whether the text is JSON", "json_valid(name)")
              .with(giving(SqlType.BOOLEAN, TEXT, VALUE)));

  private JsonFunctions() {}

  private static Overload document(ParameterType... parameters) {
    return giving(SqlType.DYNAMIC, parameters)
        .returns(call -> JsonTypes.unchecked(call.name().startsWith("jsonb")));
  }

  /** Takes as many arguments as the entry says. */
  private static Overload giving(SqlType result, ParameterType... parameters) {
    return Overload.takes(parameters)
        .optional(parameters.length)
        .variadic()
        .returns(result)
        .loweredBy(
            call -> call.keep(call.arguments().stream().map(JsonFunctions::embedded).toList()));
  }

  /** SQLite's functions embed a document only if it comes straight from one of them. */
  private static Operand embedded(Operand value) {
    return value.type().custom() instanceof JsonType && value.column() == null
        ? value.with("json(" + value.sql() + ")", value.type())
        : value;
  }

  /** Makes {@code json_array_length} fail for a value that is no array, instead of returning 0. */
  private static Operand arrayLength(Call call) throws StatementException {
    // Appending an element changes only arrays, so any other value gives -1.
    String sql = "json_array_length(json_insert(" + call.sql(0) + ", '$[#]', 0)) - 1";
    return RuntimeCheck.within(call.result(sql), ValueRange.ARRAY_LENGTH);
  }

  private static boolean hasArrayOfKeys(Application call) {
    return call.size() == 2
        && call.argument(0).literal() instanceof String key
        && key.startsWith("{");
  }

  /** Returns PostgreSQL's function of this name, whose last argument has a default. */
  private static Overload postgres(String name, String flag) {
    JsonSignature signature = JsonSignature.of(DOCUMENT, PATH, DOCUMENT, FLAG);
    return signature
        .givesDocument()
        .named(name)
        .optional(1)
        .when(JsonFunctions::hasPostgresPath)
        .loweredBy(call -> {
          List<String> values = signature.arguments(call);
          if (values.size() == 3) {
            values.add(flag);
          }
          return call.callOf(signature.javaName(call), values);
        });
  }

  /** The paths of SQLite's functions begin with a dollar sign. */
  private static boolean hasPostgresPath(Application call) {
    if (!call.name().startsWith("jsonb") || call.size() < 3 || call.size() > 4) {
      return false;
    }
    Typed path = call.argument(1);
    return call.size() == 4
        || ArrayTypes.isArray(path)
        || (path.literal() instanceof String text && !text.startsWith("$"));
  }
}
