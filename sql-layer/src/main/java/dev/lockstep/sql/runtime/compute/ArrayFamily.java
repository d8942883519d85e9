package dev.lockstep.sql.runtime.compute;

import static dev.lockstep.sql.runtime.compute.FunctionFamily.VARIADIC;
import static dev.lockstep.sql.runtime.compute.FunctionFamily.checkLength;
import static dev.lockstep.sql.runtime.compute.FunctionFamily.integer;
import static dev.lockstep.sql.runtime.compute.FunctionFamily.text;
import static dev.lockstep.sql.runtime.value.ArrayText.parse;

import dev.lockstep.sql.runtime.value.ArrayText;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.Json;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;

/**
 * The Java functions on arrays. They take single elements as {@linkplain ArrayType items}. If the
 * type of the elements matters, the last argument names it.
 */
public final class ArrayFamily {
  public static final FunctionFamily FUNCTIONS =
      new FunctionFamily()
          .since(4)
          .strict("lockstep_array_item", 2, a -> type(a).item(a[0]))
          .scalar("lockstep_array", VARIADIC, a -> array(Arrays.asList(a)))
          .aggregate("lockstep_array_agg", 1, ArrayFamily::aggregate)
          .strict("lockstep_array_size", 1, a -> parse(a[0]).size())
          .strict("lockstep_array_get", 3, a -> type(a).value(get(parse(a[0]), integer(a[1]))))
          .strict("lockstep_array_slice", 3, a -> slice(parse(a[0]), integer(a[1]), integer(a[2])))
          .scalar("lockstep_array_set", 3, a -> set(a[0], a[1], item(a[2])))
          .scalar("lockstep_array_cat", 2, a -> concatenate(a[0], a[1]))
          .strict("lockstep_array_round", 2, a -> round(a[0], type(a)))
          .strict("lockstep_array_key", 2, a -> order(a).sortKey(a[0]))
          .strict("lockstep_array_contains", 3, a -> order(a).contains(a[0], a[1]))
          .strict("lockstep_array_overlap", 3, a -> order(a).overlap(a[0], a[1]))
          .scalar("lockstep_array_any", 4, a -> quantified(a, false))
          .scalar("lockstep_array_all", 4, a -> quantified(a, true))
          .scalar("lockstep_array_positions", 4, a -> a[0] == null ? null : positions(a))
          .scalar("lockstep_array_replace", 4, a -> a[0] == null ? null : replace(a))
          .scalar("lockstep_array_join", 3, a -> join(a[0], item(a[1]), item(a[2])))
          .scalar("lockstep_array_split", 3, a -> split(item(a[0]), item(a[1]), item(a[2])))
          .strict("lockstep_array_json", 2, a -> json(type(a).elements(a[0])))
          // To IN, a NULL array is the same as one unknown element.
          .scalar(
              "lockstep_array_members",
              2,
              a -> a[0] == null ? "[null]" : json(type(a).elements(a[0])));

  private ArrayFamily() {}

  private static ArrayType type(Object[] arguments) throws InvalidValueException {
    String name = Objects.toString(item(arguments[arguments.length - 1]), "TEXT");
    return name.equals("TEXT") ? ArrayType.TEXT : ArrayType.of(ColumnType.of(name));
  }

  private static ArrayOrder order(Object[] arguments) throws InvalidValueException {
    return new ArrayOrder(type(arguments));
  }

  private static String item(Object argument) throws InvalidValueException {
    return ArrayType.TEXT.item(argument);
  }

  private static String array(List<?> values) throws InvalidValueException {
    List<String> items = new ArrayList<>();
    for (Object value : values) {
      items.add(item(value));
    }
    return ArrayText.format(items);
  }

  private static String aggregate(List<Object[]> rows) throws InvalidValueException {
    return rows.isEmpty() ? null : array(rows.stream().map(row -> row[0]).toList());
  }

  private static String get(List<String> items, int index) {
    return index < 1 || index > items.size() ? null : items.get(index - 1);
  }

  /** Replaces an item. An array that is too short is filled up with NULL. */
  private static String set(Object array, Object subscript, String item)
      throws InvalidValueException {
    if (subscript == null) {
      throw StandardFunctions.invalidArgument("the index of an assignment must not be NULL");
    }
    int index = integer(subscript);
    List<String> items = array == null ? new ArrayList<>() : parse(array);
    if (index < 1 || (items.isEmpty() && index > 1)) {
      throw ArrayText.otherLowerBound();
    }
    ArrayText.checkSize(index, 0);
    while (items.size() < index) {
      items.add(null);
    }
    items.set(index - 1, item);
    return ArrayText.format(items);
  }

  private static String slice(List<String> items, int first, int last)
      throws InvalidValueException {
    int start = Math.max(first, 1) - 1;
    int end = Math.min(last, items.size());
    return ArrayText.format(start < end ? items.subList(start, end) : List.of());
  }

  private static Object concatenate(Object left, Object right) throws InvalidValueException {
    if (left == null || right == null) {
      return left == null ? right : left;
    }
    List<String> items = parse(left);
    items.addAll(parse(right));
    return ArrayText.format(items);
  }

  /** Turns numbers or booleans into integers. A floating-point half goes to the even neighbour. */
  private static String round(Object array, ArrayType type) throws InvalidValueException {
    boolean isFloat = type.element().equals(ColumnType.REAL);
    List<Object> integers = new ArrayList<>();
    for (Object value : type.elements(array)) {
      Object number = isFloat && value instanceof Double real ? (Object) Math.rint(real) : value;
      integers.add(Coercion.cast(number, ColumnType.BIGINT));
    }
    return array(integers);
  }

  /** Takes an item, an operator and an array. */
  private static Boolean quantified(Object[] a, boolean all) throws InvalidValueException {
    return a[1] == null ? null : order(a).quantified(item(a[0]), text(a[1]), all, a[2]);
  }

  /** Takes an array, an item, and the index at which the search starts. */
  private static String positions(Object[] a) throws InvalidValueException {
    if (a[2] == null) {
      throw StandardFunctions.invalidArgument("the start of a search must not be NULL");
    }
    List<String> keys = order(a).keys(a[0]);
    String wanted = order(a).key(item(a[1]));
    List<String> positions = new ArrayList<>();
    for (int i = Math.max(1, integer(a[2])); i <= keys.size(); i++) {
      if (Objects.equals(keys.get(i - 1), wanted)) {
        positions.add(Integer.toString(i));
      }
    }
    return ArrayText.format(positions);
  }

  /** Takes an array, an item, and an array with the item's replacement, or an empty one. */
  private static String replace(Object[] a) throws InvalidValueException {
    ArrayOrder order = order(a);
    String wanted = order.key(item(a[1]));
    List<String> replacement = parse(a[2]);
    List<String> items = new ArrayList<>();
    for (String item : parse(a[0])) {
      if (!Objects.equals(order.key(item), wanted)) {
        items.add(item);
      } else if (!replacement.isEmpty()) {
        items.add(replacement.get(0));
      }
    }
    return ArrayText.format(items);
  }

  private static String join(Object array, String separator, String forNull)
      throws InvalidValueException {
    if (array == null || separator == null) {
      return null;
    }
    StringJoiner joined = new StringJoiner(separator);
    for (String item : parse(array)) {
      if (item != null || forNull != null) {
        checkLength(joined.add(item == null ? forNull : item).length());
      }
    }
    return joined.toString();
  }

  /** Splits a text at a separator, or into its characters if the separator is null. */
  private static String split(String text, String separator, String forNull)
      throws InvalidValueException {
    if (text == null) {
      return null;
    }
    List<String> items = new ArrayList<>();
    for (int start = 0, end = 0; end < text.length(); ) {
      int found =
          separator == null
              ? text.offsetByCodePoints(start, 1)
              : separator.isEmpty() ? -1 : text.indexOf(separator, start);
      end = found < 0 ? text.length() : found;
      String item = text.substring(start, end);
      items.add(item.equals(forNull) ? null : item);
      ArrayText.checkSize(items.size(), 0);
      start = end + (separator == null ? 0 : separator.length());
    }
    return ArrayText.format(items);
  }

  /** Returns the values for {@code json_each}. Bytes become hexadecimal digits. */
  private static String json(List<Object> values) throws InvalidValueException {
    StringJoiner json = new StringJoiner(",", "[", "]");
    for (Object value : values) {
      if (value instanceof Number) {
        json.add(Coercion.literal(value));
      } else if (value instanceof byte[] bytes) {
        json.add(Json.quoted(HexFormat.of().formatHex(bytes)));
      } else {
        json.add(value == null ? "null" : Json.quoted(text(value)));
      }
      checkLength(json.length());
    }
    return json.toString();
  }
}
