package dev.lockstep.sql.type.function;

import dev.lockstep.sql.runtime.value.JsonType;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.stream.Stream;

/** The set-returning functions of JSON and JSONB. {@code json_each} remains SQLite's. */
final class JsonSets {
  private static final String KEY = "CAST(json_extract(value, '$[0]') AS TEXT)";
  private static final String TEXT = "CAST(json_extract(value, '$[2]') AS TEXT)";

  private JsonSets() {}

  static Stream<SetFunction> all() {
    return Stream.of(JsonType.values())
        .flatMap(JsonSets::of)
        .filter(function -> !function.name().equals("json_each"));
  }

  private static Stream<SetFunction> of(JsonType type) {
    String prefix = SqlNames.lower(type.name());
    String elements = "lockstep_" + prefix + "_rows($*, 'array')";
    String members = "lockstep_" + prefix + "_rows($*, 'object')";
    String json = "CAST(CAST(json_extract(value, '$[1]') AS TEXT) AS " + type.storedName() + ")";
    return Stream.of(
        SetFunction.each(prefix + "_array_elements", elements, SetFunction.column("value", json)),
        SetFunction.each(
            prefix + "_array_elements_text", elements, SetFunction.column("value", TEXT)),
        SetFunction.each(
            prefix + "_each",
            members,
            SetFunction.column("key", KEY),
            SetFunction.column("value", json)),
        SetFunction.each(
            prefix + "_each_text",
            members,
            SetFunction.column("key", KEY),
            SetFunction.column("value", TEXT)),
        SetFunction.each(
            prefix + "_object_keys", members, SetFunction.column(prefix + "_object_keys", KEY)));
  }
}
