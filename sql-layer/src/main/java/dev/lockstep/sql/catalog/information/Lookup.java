package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.runtime.value.Json;
import dev.lockstep.sql.syntax.text.Words;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Function;

/**
 * Texts by their keys, as an expression in SQL. They travel as one JSON object, which SQLite parses
 * once for all rows. The keys are hexadecimal, so that any text makes a valid path.
 */
final class Lookup {
  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  private final Map<String, String> texts = new LinkedHashMap<>();

  static <T> Lookup of(Collection<T> objects, Function<T, ?> key, Function<T, ?> text) {
    Lookup lookup = new Lookup();
    objects.forEach(each -> lookup.add(key.apply(each), text.apply(each)));
    return lookup;
  }

  /** Adds a text, unless it is null or the key has one. */
  Lookup add(Object key, Object text) {
    if (text != null) {
      texts.putIfAbsent(key.toString(), text.toString());
    }
    return this;
  }

  /** Returns the SQL for the text of a key, which is NULL if there is none. */
  String sql(String key) {
    StringJoiner object = new StringJoiner(",", "{", "}");
    texts.forEach((each, text) ->
        object.add(
            "\"k%s\":%s"
                .formatted(
                    HEX.formatHex(each.getBytes(StandardCharsets.UTF_8)), Json.quoted(text))));
    return "CAST(json_extract(%s, '$.k' || hex(CAST(%s AS TEXT))) AS TEXT)"
        .formatted(Words.string(object.toString()), key);
  }
}
