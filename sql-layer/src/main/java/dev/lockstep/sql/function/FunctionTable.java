package dev.lockstep.sql.function;

import dev.lockstep.sql.runtime.function.FunctionFamilies;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.text.AggregateNames;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Every SQL function that a statement can call. To add one, add an entry to its section. */
public final class FunctionTable {
  /** The columns that the examples use. */
  public static final String EXAMPLE_COLUMNS =
      "id INTEGER PRIMARY KEY, name VARCHAR(40), qty INTEGER, price DECIMAL(10,2),"
          + " x DOUBLE PRECISION, paid BOOLEAN, due DATE, seen TIMESTAMP, doc JSON";

  /** The functions under one heading of the manual. */
  public record Section(String title, List<SqlFunction> functions) {}

  public static final List<Section> SECTIONS =
      List.of(
          new Section("Texts", TextFunctions.ALL),
          new Section("Regular expressions", RegexFunctions.ALL),
          new Section("Formatting", FormatFunctions.ALL),
          new Section("Numbers", NumberFunctions.ALL),
          new Section("Dates and times", DateFunctions.ALL),
          new Section("Conditions", OtherFunctions.CONDITIONS),
          new Section("JSON", JsonbFunctions.ALL),
          new Section("SQLite's JSON", JsonFunctions.ALL),
          new Section("Arrays", ArrayFunctions.ALL),
          new Section("Byte strings", BytesFunctions.ALL),
          new Section("Aggregates", AggregateFunctions.AGGREGATES),
          new Section("Window functions", AggregateFunctions.WINDOWS),
          new Section("Bytes and identifiers", OtherFunctions.BYTES),
          new Section("Sessions and triggers", OtherFunctions.SESSIONS),
          new Section("Full-text search", OtherFunctions.FULL_TEXT));

  private static final Map<String, SqlFunction> BY_NAME = new HashMap<>();

  static {
    SECTIONS.forEach(section -> section.functions().forEach(FunctionTable::add));
    OtherFunctions.UNLISTED.forEach(FunctionTable::add);
    RegexFunctions.UNLISTED.forEach(FunctionTable::add);
    FunctionFamilies.NAMES.forEach(name -> BY_NAME.computeIfAbsent(name, FunctionTable::helper));
  }

  private FunctionTable() {}

  /** Returns the entry of a Java function that only generated SQL calls. */
  private static SqlFunction helper(String name) {
    String signature = name + "([value, ...])";
    return AggregateNames.contains(name)
        ? SqlFunction.aggregate(signature, ResultType.ANY, "").nodesOnly()
        : SqlFunction.internal(signature, ResultType.ANY);
  }

  private static void add(SqlFunction function) {
    for (String name :
        Stream.concat(function.names().stream(), Stream.ofNullable(function.placeholder()))
            .toList()) {
      if (BY_NAME.put(name, function) != null) {
        throw new IllegalStateException("two entries for " + name);
      }
    }
  }

  /** Returns the function with this lower-case name, or null. */
  public static SqlFunction find(String name) {
    return BY_NAME.get(name);
  }

  /** Whether the node calls a function that passes a test. */
  public static boolean isCallOf(Expression node, Predicate<SqlFunction> test) {
    SqlFunction function = node.form() == Form.CALL ? find(node.name()) : null;
    return function != null && test.test(function);
  }

  /** Whether the node calls a function that has one of these rules. */
  public static boolean hasRule(Expression node, Rule... rules) {
    return isCallOf(node, function -> Arrays.asList(rules).contains(function.rule()));
  }

  /** Whether the node calls an aggregate, with or without OVER. */
  public static boolean isAggregateCall(Expression node) {
    // With several arguments, min and max are scalar functions.
    return isCallOf(
        node,
        function ->
            function.kind() == SqlFunction.Kind.AGGREGATE
                && (function.rule() != Rule.MIN_MAX || node.operands().size() <= 1));
  }
}
