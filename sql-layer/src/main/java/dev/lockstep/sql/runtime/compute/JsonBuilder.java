package dev.lockstep.sql.runtime.compute;

import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.BytesType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.Decimals;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.Json;
import dev.lockstep.sql.runtime.value.JsonType;
import java.math.BigDecimal;
import java.util.StringJoiner;

/** Builds JSON texts, in the spelling of PostgreSQL's {@code json_} functions. */
final class JsonBuilder {
  private JsonBuilder() {}

  /** Returns a stored value of the given type as JSON. */
  static String value(Object value, ColumnType type) throws InvalidValueException {
    if (value == null) {
      return "null";
    } else if (value instanceof byte[] bytes) {
      return Json.quoted(BytesType.text(bytes));
    } else if (value instanceof Number number) {
      return number(number, type);
    } else if (type.custom() instanceof ArrayType array) {
      StringJoiner elements = new StringJoiner(",", "[", "]");
      for (Object element : array.elements(value)) {
        elements.add(value(element, array.element()));
      }
      return elements.toString();
    }
    return type.custom() instanceof JsonType
        ? (String) value
        : Json.quoted(string((String) value, type));
  }

  private static String number(Number number, ColumnType type) throws InvalidValueException {
    if (type.kind() == ColumnType.Kind.BOOLEAN) {
      return String.valueOf(number.longValue() != 0);
    } else if (type.kind() == ColumnType.Kind.DECIMAL) {
      BigDecimal decimal = Decimals.of(number).stripTrailingZeros();
      return decimal.setScale(Math.max(decimal.scale(), type.scale())).toPlainString();
    } else if (number instanceof Double real) {
      return Double.isFinite(real) ? Decimals.realText(real) : Json.quoted(real.toString());
    }
    return number.toString();
  }

  private static String string(String text, ColumnType type) {
    if (type.kind() != ColumnType.Kind.TIMESTAMP && type.kind() != ColumnType.Kind.TIME) {
      return text;
    }
    String moment = text.contains(".") ? text.replaceFirst("0{1,9}$", "") : text;
    return moment.replace(' ', 'T')
        + (type.variant() == ColumnType.Variant.WITH_ZONE ? "+00:00" : "");
  }

  /** Joins JSON texts and NULLs to an array. */
  static String array(Object[] elements) throws InvalidValueException {
    StringJoiner array = new StringJoiner(", ", "[", "]");
    for (Object element : elements) {
      FunctionFamily.checkLength(array.add(json(element)).length());
    }
    return array.toString();
  }

  /** Joins JSON texts, which are keys and values in turn, to the inside of an object. */
  static String members(Object[] pairs) throws InvalidValueException {
    if (pairs.length % 2 != 0) {
      throw JsonFamily.invalid("each key of a JSON object needs a value");
    }
    StringJoiner members = new StringJoiner(", ");
    for (int i = 0; i < pairs.length; i += 2) {
      FunctionFamily.checkLength(
          members.add(key(json(pairs[i])) + " : " + json(pairs[i + 1])).length());
    }
    return members.toString();
  }

  private static String key(String json) throws InvalidValueException {
    return switch (JsonParts.typeOf(json)) {
      case "string" -> json;
      case "number", "boolean" -> Json.quoted(json);
      default ->
          throw JsonFamily.invalid("the key of a JSON object must be a scalar, and not NULL");
    };
  }

  private static String json(Object argument) throws InvalidValueException {
    return argument == null ? "null" : FunctionFamily.text(argument);
  }
}
