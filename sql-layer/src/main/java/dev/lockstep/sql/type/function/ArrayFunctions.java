package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.ArraySignature.ARRAY;
import static dev.lockstep.sql.type.function.ArraySignature.ELEMENT;
import static dev.lockstep.sql.type.function.ArraySignature.INDEX;
import static dev.lockstep.sql.type.function.ArraySignature.comparing;
import static dev.lockstep.sql.type.function.SqlFunction.aggregate;
import static dev.lockstep.sql.type.function.SqlFunction.internal;
import static dev.lockstep.sql.type.function.SqlFunction.scalar;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.type.ArrayTypes;
import dev.lockstep.sql.type.CommonTypes;
import dev.lockstep.sql.type.SqlType;
import java.util.List;
import java.util.stream.Stream;

/** The section of the function table for arrays. */
final class ArrayFunctions {
  private static final ParameterType ANY_TEXT = ParameterType.TEXT.unchecked();

  static final List<SqlFunction> ALL =
      Stream.of(
              aggregate(
                      "array_agg(value)", "The values as an array, including NULL", "array_agg(7)")
                  .prefixed()
                  .with(ArraySignature.of(ELEMENT).givesArray(ArrayFunctions::collect)),
              scalar(
                      "array_append(a, value)",
                      "Adds a last element",
                      "array_append(ARRAY[id], qty)")
                  .with(ArrayOperators.append()),
              scalar("array_cat(a, b)", "Joins two arrays", "array_cat(ARRAY[id], ARRAY[qty])")
                  .with(ArrayOperators.concatenate()),
              scalar(
                      "array_length array_upper(a, dimension)",
                      "The number of elements, or NULL if there are none",
                      "array_length(ARRAY[id, qty], 1)",
                      "array_upper(ARRAY[id, qty], 1)")
                  .with(
                      ArraySignature.of(ARRAY, INDEX)
                          .gives(SqlType.INTEGER, ArrayFunctions::length)),
              scalar(
                      "array_lower(a, dimension)",
                      "1, or NULL if there are no elements",
                      "array_lower(ARRAY[id], 1)")
                  .with(
                      ArraySignature.of(ARRAY, INDEX)
                          .gives(SqlType.INTEGER, call -> "sign(" + length(call) + ")")),
              scalar(
                      "array_position(a, value[, start])",
                      "The first index of the value, or NULL",
                      "array_position(ARRAY[id, qty], qty)")
                  .with(
                      comparing(ARRAY, ELEMENT, INDEX)
                          .gives(
                              SqlType.INTEGER,
                              call -> call.plain("get", positions(call), "1", "'INTEGER'"))
                          .optional(1)),
              scalar(
                      "array_positions(a, value)",
                      "All indexes of the value",
                      "array_positions(ARRAY[id, qty], qty)")
                  .with(
                      comparing(ARRAY, ELEMENT)
                          .gives(
                              SqlType.of(new ArrayType(ColumnType.INTEGER)),
                              ArrayFunctions::positions)),
              scalar(
                      "array_prepend(value, a)",
                      "Adds a first element",
                      "array_prepend(qty, ARRAY[id])")
                  .with(ArrayOperators.prepend()),
              scalar(
                      "array_remove(a, value)",
                      "Removes the value everywhere",
                      "array_remove(ARRAY[id, qty], NULL)")
                  .with(
                      ArraySignature.of(ARRAY, ELEMENT).givesArray(call -> replace(call, "'{}'"))),
              scalar(
                      "array_replace(a, old, new)",
                      "Replaces a value everywhere",
                      "array_replace(ARRAY[id, qty], NULL, 0)")
                  .with(
                      ArraySignature.of(ARRAY, ELEMENT, ELEMENT)
                          .givesArray(call -> replace(call, call.singleton(2)))),
              scalar(
                      "array_to_string(a, separator[, null_text])",
                      "Joins the elements",
                      "array_to_string(ARRAY[id, qty], '-')")
                  .with(
                      ArraySignature.of(ARRAY, ANY_TEXT, ANY_TEXT)
                          .gives(SqlType.TEXT, ArrayFunctions::join)
                          .optional(1)),
              scalar("cardinality(a)", "The number of elements", "cardinality(ARRAY[id, qty])")
                  .with(
                      ArraySignature.of(ARRAY)
                          .gives(SqlType.INTEGER, call -> call.plain("size", call.array(0)))),
              scalar(
                      "string_to_array(s, separator[, null_text])",
                      "Splits a text",
                      "string_to_array(name, ' ')")
                  .with(
                      ArraySignature.of(ANY_TEXT, ANY_TEXT, ANY_TEXT)
                          .gives(
                              SqlType.of(ArrayType.TEXT),
                              call -> call.plain("split", call.text(0), call.text(1), call.text(2)))
                          .optional(1)))
          .map(SqlFunction::nodesOnly)
          .toList();

  /** The parts of {@code unnest}: the JSON for {@code json_each}, and the type of its values. */
  static final List<SqlFunction> UNLISTED =
      List.of(
          internal("lockstep_unnest(a)")
              .with(
                  ArraySignature.of(ARRAY).givesArray(call -> call.typed("json", call.array(0))),
                  Overload.refusal(
                      "unnest() needs the type of its array; cast it, as in ?::bigint[]",
                      call ->
                          !ArrayTypes.isArray(call.argument(0)) && call.has(CommonTypes::isOpen))),
          internal("lockstep_element(elements, value)")
              .with(
                  ArraySignature.of(ARRAY, ParameterType.ANY)
                      .givesElement(ArrayFunctions::element)));

  private ArrayFunctions() {}

  private static String collect(ArrayCall array) throws StatementException {
    Call call = array.call();
    return SortedDistinct.call(call, "lockstep_array_agg", List.of(array.item(0)));
  }

  private static String join(ArrayCall array) throws StatementException {
    String items = array.call().zones().shownArray(array.array(0), SqlType.of(array.type()));
    return array.plain("join", items, array.text(1), array.text(2));
  }

  private static String length(ArrayCall call) throws StatementException {
    return "nullif(%s * ((%s) = 1), 0)".formatted(call.plain("size", call.array(0)), call.index(1));
  }

  private static String positions(ArrayCall call) throws StatementException {
    return call.typed(
        "positions", call.array(0), call.item(1), call.size() > 2 ? call.index(2) : "1");
  }

  private static String replace(ArrayCall call, String replacement) throws StatementException {
    return call.typed("replace", call.array(0), call.item(1), replacement);
  }

  private static String element(ArrayCall array) throws StatementException {
    String value = array.call().sql(1);
    return array.type().holdsBytes() ? "unhex(" + value + ")" : value;
  }
}
