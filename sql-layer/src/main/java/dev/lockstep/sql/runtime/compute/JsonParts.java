package dev.lockstep.sql.runtime.compute;

import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.Json;
import dev.lockstep.sql.runtime.value.JsonParser;
import dev.lockstep.sql.runtime.value.JsonParser.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/** Takes JSON texts apart. A part keeps its spelling, so the same code serves JSON and JSONB. */
final class JsonParts {
  private static final Pattern INDEX = Pattern.compile(" *+[+-]?\\d{1,10}");

  private JsonParts() {}

  static String typeOf(String document) {
    String text = document.trim();
    return switch (text.isEmpty() ? 'n' : text.charAt(0)) {
      case '{' -> "object";
      case '[' -> "array";
      case '"' -> "string";
      case 't', 'f' -> "boolean";
      case 'n' -> "null";
      default -> "number";
    };
  }

  /** Returns the parts of a document that must be of the given type. */
  static List<Part> of(String document, String type) throws InvalidValueException {
    if (!typeOf(document).equals(type)) {
      throw JsonFamily.invalid(
          "expected a JSON " + type + ", but found a JSON " + typeOf(document));
    }
    return JsonParser.parts(document);
  }

  /** Returns a value as {@code ->>} gives it. The value may be null. */
  static String unquoted(String value) throws InvalidValueException {
    if (value == null || typeOf(value).equals("null")) {
      return null;
    }
    return typeOf(value).equals("string") ? (String) Json.parse(value) : value;
  }

  /** Returns the value at a path, or null. */
  static String at(String document, List<String> path) throws InvalidValueException {
    String value = document;
    for (String step : path) {
      value = value == null || step == null ? null : child(value, step);
    }
    return value;
  }

  private static String child(String parent, String step) throws InvalidValueException {
    List<Part> parts = JsonParser.parts(parent);
    Long index = typeOf(parent).equals("array") ? index(step, parts.size()) : null;
    for (int i = parts.size() - 1; i >= 0; i--) {
      if (index == null ? step.equals(parts.get(i).key()) : index == i) {
        return parts.get(i).text();
      }
    }
    return null;
  }

  /** Reads a step as an index, which counts from the end if negative. Returns null for a word. */
  static Long index(String step, int size) {
    if (!INDEX.matcher(step).matches()) {
      return null;
    }
    long index = Long.parseLong(step.trim());
    return index < 0 ? size + index : index;
  }

  /** Returns a JSON array with three strings for each part: its key, its JSON and its text. */
  static String rows(String document, String type) throws InvalidValueException {
    List<Object> rows = new ArrayList<>();
    for (Part part : of(document, type)) {
      rows.add(
          List.of(
              Objects.toString(part.key(), ""),
              part.text(),
              Objects.requireNonNullElse(unquoted(part.text()), Json.NULL)));
    }
    return Json.text(rows);
  }

  static String withoutNulls(String document) throws InvalidValueException {
    String brackets = bracketsOf(document);
    if (brackets == null) {
      return document.trim();
    }
    StringJoiner kept = new StringJoiner(",", brackets.substring(0, 1), brackets.substring(1));
    for (Part part : JsonParser.parts(document)) {
      if (part.key() == null || !part.text().equals("null")) {
        kept.add(label(part, ":") + withoutNulls(part.text()));
      }
    }
    return kept.toString();
  }

  /**
   * Returns a document on indented lines, given the line break and indentation of its last line.
   */
  static String pretty(String document, String lineStart) throws InvalidValueException {
    String brackets = bracketsOf(document);
    if (brackets == null) {
      return document;
    }
    String inner = lineStart + "    ";
    StringJoiner lines =
        new StringJoiner(",", brackets.substring(0, 1), lineStart + brackets.substring(1));
    for (Part part : JsonParser.parts(document)) {
      FunctionFamily.checkLength(
          lines.add(inner + label(part, ": ") + pretty(part.text(), inner)).length());
    }
    return lines.toString();
  }

  private static String bracketsOf(String document) {
    return switch (typeOf(document)) {
      case "object" -> "{}";
      case "array" -> "[]";
      default -> null;
    };
  }

  private static String label(Part part, String colon) {
    return part.key() == null ? "" : Json.quoted(part.key()) + colon;
  }
}
