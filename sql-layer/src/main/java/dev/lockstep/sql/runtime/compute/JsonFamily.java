package dev.lockstep.sql.runtime.compute;

import static dev.lockstep.sql.runtime.compute.FunctionFamily.VARIADIC;
import static dev.lockstep.sql.runtime.compute.FunctionFamily.text;

import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.ArrayText;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.Json;
import dev.lockstep.sql.runtime.value.JsonType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** The Java functions on JSON. The binder has turned their documents and values into JSON texts. */
public final class JsonFamily {
  public static final FunctionFamily FUNCTIONS =
      new FunctionFamily()
          .since(4)
          .strict("lockstep_json_of", 2, a -> JsonBuilder.value(a[0], ColumnType.of(text(a[1]))))
          .strict("lockstep_json_text", 1, a -> JsonParts.unquoted(text(a[0])))
          .strict("lockstep_json_at", 2, a -> JsonParts.at(text(a[0]), ArrayText.parse(a[1])))
          .strict("lockstep_jsonb_array_length", 1, a -> JsonParts.of(text(a[0]), "array").size())
          .strict("lockstep_jsonb_key", 1, a -> JsonComparison.sortKey(parse(a[0])))
          .strict(
              "lockstep_jsonb_contains", 2, a -> JsonComparison.contains(parse(a[0]), parse(a[1])))
          .strict(
              "lockstep_jsonb_exists",
              2,
              a -> JsonComparison.keys(parse(a[0])).contains(text(a[1])))
          .strict(
              "lockstep_jsonb_exists_any",
              2,
              a -> !Collections.disjoint(JsonComparison.keys(parse(a[0])), keys(a[1])))
          .strict(
              "lockstep_jsonb_exists_all",
              2,
              a -> JsonComparison.keys(parse(a[0])).containsAll(keys(a[1])))
          .strict(
              "lockstep_jsonb_concat",
              2,
              a -> Json.text(JsonEdits.concat(parse(a[0]), parse(a[1]))))
          .strict("lockstep_jsonb_delete", 2, JsonFamily::delete)
          .strict(
              "lockstep_jsonb_delete_all",
              2,
              a -> Json.text(JsonEdits.withoutKeys(parse(a[0]), keys(a[1]))))
          .strict("lockstep_jsonb_delete_path", 2, a -> edit(a, JsonEdits.Action.DELETE))
          .strict(
              "lockstep_jsonb_set",
              4,
              a -> edit(a, a[3].equals(0L) ? JsonEdits.Action.REPLACE : JsonEdits.Action.SET))
          .strict(
              "lockstep_jsonb_insert",
              4,
              a ->
                  edit(
                      a,
                      a[3].equals(0L)
                          ? JsonEdits.Action.INSERT_BEFORE
                          : JsonEdits.Action.INSERT_AFTER))
          .strict("lockstep_jsonb_pretty", 1, a -> JsonParts.pretty(text(a[0]), "\n"));

  static {
    addTwins("json", JsonType.JSON);
    addTwins("jsonb", JsonType.JSONB);
  }

  private JsonFamily() {}

  /** Adds the functions that both types have. */
  private static void addTwins(String name, JsonType type) {
    String prefix = "lockstep_" + name;
    FUNCTIONS
        .strict("lockstep_to_" + name, 1, a -> type.convert(a[0]))
        .strict(prefix + "_typeof", 1, a -> JsonParts.typeOf(text(a[0])))
        .strict(prefix + "_rows", 2, a -> JsonParts.rows(text(a[0]), text(a[1])))
        .strict(prefix + "_extract_path", VARIADIC, JsonFamily::extract)
        .strict(prefix + "_extract_path_text", VARIADIC, a -> JsonParts.unquoted(extract(a)))
        .strict(prefix + "_strip_nulls", 1, a -> type.convert(JsonParts.withoutNulls(text(a[0]))))
        .scalar(prefix + "_build_array", VARIADIC, a -> type.convert(JsonBuilder.array(a)))
        .scalar(
            prefix + "_build_object",
            VARIADIC,
            a -> type.convert("{" + JsonBuilder.members(a) + "}"))
        .aggregate(
            prefix + "_agg",
            1,
            rows -> rows.isEmpty() ? null : type.convert(JsonBuilder.array(flat(rows))))
        .aggregate(
            prefix + "_object_agg",
            2,
            rows ->
                rows.isEmpty()
                    ? null
                    : type.convert("{ " + JsonBuilder.members(flat(rows)) + " }"));
  }

  private static Object[] flat(List<Object[]> rows) {
    return rows.stream().flatMap(Arrays::stream).toArray();
  }

  private static Object parse(Object document) throws InvalidValueException {
    return Json.parse(text(document));
  }

  private static Set<String> keys(Object array) throws InvalidValueException {
    return ArrayText.parse(array).stream().filter(Objects::nonNull).collect(Collectors.toSet());
  }

  private static String extract(Object[] arguments) throws InvalidValueException {
    List<String> path = new ArrayList<>();
    for (int i = 1; i < arguments.length; i++) {
      path.add(text(arguments[i]));
    }
    return path.isEmpty() ? null : JsonParts.at(text(arguments[0]), path);
  }

  private static String delete(Object[] arguments) throws InvalidValueException {
    Object document = parse(arguments[0]);
    if (arguments[1] instanceof String key) {
      return Json.text(JsonEdits.withoutKeys(document, Set.of(key)));
    } else if (!(document instanceof List)) {
      throw invalid("only an element of an array can be deleted by its index");
    }
    return Json.text(
        JsonEdits.edit(document, List.of(text(arguments[1])), JsonEdits.Action.DELETE, null));
  }

  private static Object edit(Object[] arguments, JsonEdits.Action action)
      throws InvalidValueException {
    Object value = action == JsonEdits.Action.DELETE ? null : parse(arguments[2]);
    Object edited =
        JsonEdits.edit(parse(arguments[0]), ArrayText.parse(arguments[1]), action, value);
    // The conversion refuses a result that is nested too deeply.
    return JsonType.JSONB.convert(Json.text(edited));
  }

  static InvalidValueException invalid(String message) {
    return new InvalidValueException(SqlState.INVALID_PARAMETER_VALUE.code(), message);
  }
}
