package dev.lockstep.sql.function;

import static dev.lockstep.sql.function.ResultType.ANY;
import static dev.lockstep.sql.function.ResultType.ARGUMENT;
import static dev.lockstep.sql.function.ResultType.INTEGER;
import static dev.lockstep.sql.function.ResultType.TEXT;
import static dev.lockstep.sql.function.SqlFunction.aggregate;
import static dev.lockstep.sql.function.SqlFunction.scalar;

import java.util.List;

/** The section of the function table for arrays. */
final class ArrayFunctions {
  static final List<SqlFunction> ALL =
      List.of(
          aggregate(
                  "array_agg(value)", ANY, "The values as an array, including NULL", "array_agg(7)")
              .inJava(),
          typed(
              "array_append(a, value)",
              ARGUMENT,
              "Adds a last element",
              "array_append(ARRAY[id], qty)"),
          typed(
              "array_cat(a, b)", ARGUMENT, "Joins two arrays", "array_cat(ARRAY[id], ARRAY[qty])"),
          typed(
              "array_length array_upper(a, dimension)",
              INTEGER,
              "The number of elements, or NULL if there are none",
              "array_length(ARRAY[id, qty], 1)",
              "array_upper(ARRAY[id, qty], 1)"),
          typed(
              "array_lower(a, dimension)",
              INTEGER,
              "1, or NULL if there are no elements",
              "array_lower(ARRAY[id], 1)"),
          typed(
              "array_position(a, value[, start])",
              INTEGER,
              "The first index of the value, or NULL",
              "array_position(ARRAY[id, qty], qty)"),
          typed(
              "array_positions(a, value)",
              ANY,
              "All indexes of the value",
              "array_positions(ARRAY[id, qty], qty)"),
          typed(
              "array_prepend(value, a)",
              ARGUMENT,
              "Adds a first element",
              "array_prepend(qty, ARRAY[id])"),
          typed(
              "array_remove(a, value)",
              ARGUMENT,
              "Removes the value everywhere",
              "array_remove(ARRAY[id, qty], NULL)"),
          typed(
              "array_replace(a, old, new)",
              ARGUMENT,
              "Replaces a value everywhere",
              "array_replace(ARRAY[id, qty], NULL, 0)"),
          typed(
              "array_to_string(a, separator[, null_text])",
              TEXT,
              "Joins the elements",
              "array_to_string(ARRAY[id, qty], '-')"),
          typed("cardinality(a)", INTEGER, "The number of elements", "cardinality(ARRAY[id, qty])"),
          typed(
              "string_to_array(s, separator[, null_text])",
              ANY,
              "Splits a text",
              "string_to_array(name, ' ')"));

  private ArrayFunctions() {}

  /** Returns a function that the binder implements like an operator of the function's name. */
  private static SqlFunction typed(
      String signature, ResultType result, String description, String... examples) {
    SqlFunction function = scalar(signature, result, description, examples).nodesOnly();
    return function.expandedBy(
        call -> "lockstep_operator('" + function.name() + "', " + call.callOf("").substring(1));
  }
}
