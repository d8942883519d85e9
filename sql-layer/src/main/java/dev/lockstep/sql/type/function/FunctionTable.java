package dev.lockstep.sql.type.function;

import dev.lockstep.sql.runtime.function.FunctionFamilies;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.AggregateNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
          new Section("Conditions", ConditionFunctions.ALL),
          new Section("JSON", JsonbFunctions.ALL),
          new Section("SQLite's JSON", JsonFunctions.ALL),
          new Section("Arrays", ArrayFunctions.ALL),
          new Section("Byte strings", BytesFunctions.ALL),
          new Section("IP addresses", InetOverloads.FUNCTIONS),
          new Section("Ranges", RangeOverloads.FUNCTIONS),
          new Section("Aggregates", AggregateFunctions.AGGREGATES),
          new Section("Window functions", AggregateFunctions.WINDOWS),
          new Section("Bytes and identifiers", OtherFunctions.BYTES),
          new Section("Sessions and triggers", OtherFunctions.SESSIONS),
          new Section("Full-text search", OtherFunctions.FULL_TEXT));

  /**
   * The operators, and the overloads that a type adds to other functions. Special ones come first.
   */
  private static final List<List<Overload>> OPERATORS =
      List.of(
          DomainCasts.ALL,
          SequenceFunctions.FORMS,
          InetOverloads.OPERATORS,
          RangeOverloads.OPERATORS,
          JsonOperators.ALL,
          ArrayOperators.ALL,
          EnumOverloads.ALL,
          BytesOverloads.ALL,
          CitextOverloads.ALL,
          CollationOverloads.ALL,
          DateOperators.ALL,
          TextOperators.ALL,
          NumberOperators.ALL,
          SpecialForms.ALL);

  private static final Map<String, SqlFunction> BY_NAME = new HashMap<>();
  private static final Map<String, List<Overload>> OVERLOADS = new HashMap<>();

  static {
    List<SqlFunction> all = new ArrayList<>();
    SECTIONS.forEach(section -> all.addAll(section.functions()));
    all.addAll(UnlistedFunctions.ALL);
    all.add(AggregateFunctions.GROUPING);
    all.addAll(EnumOverloads.UNLISTED);
    all.addAll(SequenceFunctions.UNLISTED);
    all.addAll(RangeOverloads.UNLISTED);
    all.add(InvertedKeys.FUNCTION);
    all.addAll(RegexFunctions.UNLISTED);
    all.addAll(DateFunctions.UNLISTED);
    all.addAll(JsonbFunctions.UNLISTED);
    all.addAll(ArrayFunctions.UNLISTED);
    all.forEach(FunctionTable::add);
    for (String name : FunctionFamilies.NAMES) {
      BY_NAME.computeIfAbsent(name, FunctionTable::helper);
    }
    OPERATORS.stream().flatMap(List::stream).forEach(FunctionTable::addNamed);
    for (Map.Entry<String, SqlFunction> entry : BY_NAME.entrySet()) {
      for (Overload overload : entry.getValue().overloads()) {
        if (overload.names().isEmpty() || overload.names().contains(entry.getKey())) {
          register(entry.getKey(), overload);
        }
      }
    }
  }

  private FunctionTable() {}

  /** Returns the entry of a Java function that only stored SQL calls. */
  private static SqlFunction helper(String name) {
    String signature = name + "([value, ...])";
    SqlFunction function =
        AggregateNames.contains(name)
            ? SqlFunction.aggregate(signature, "").nodesOnly()
            : SqlFunction.internal(signature);
    return function.with(Overload.takes(ParameterType.ANY).optional(1).variadic());
  }

  private static void add(SqlFunction function) {
    for (String name :
        Stream.concat(function.names().stream(), Stream.ofNullable(function.javaName())).toList()) {
      if (BY_NAME.put(name, function) != null) {
        throw new IllegalStateException("two entries for " + name);
      }
    }
  }

  /** Adds an overload that stands outside an entry. It belongs to the entry of its first name. */
  private static void addNamed(Overload overload) {
    Optional.ofNullable(find(overload.names().get(0))).ifPresent(overload::in);
    overload.names().forEach(name -> register(name, overload));
  }

  private static void register(String name, Overload overload) {
    OVERLOADS.computeIfAbsent(name, key -> new ArrayList<>()).add(overload);
  }

  /** Returns the function with this lower-case name, or null. */
  public static @Nullable SqlFunction find(String name) {
    return BY_NAME.get(name);
  }

  /** Returns the overloads of a function or an {@linkplain Operators#nameOf operator}. */
  public static List<Overload> overloadsOf(String name) {
    return OVERLOADS.getOrDefault(name, List.of());
  }

  /** Whether the node calls a function that passes a test. */
  public static boolean isCallOf(Expression node, Predicate<SqlFunction> test) {
    SqlFunction function = node.form() == Form.CALL ? find(node.name()) : null;
    return function != null && test.test(function);
  }

  /** Whether the node calls a function that has side effects, or another result each time. */
  public static boolean isVolatileCall(Expression node) {
    return isCallOf(node, SqlFunction::isVolatile);
  }

  /** Whether the node calls an aggregate, with or without OVER. */
  public static boolean isAggregateCall(Expression node) {
    // With several arguments, min and max are scalar functions.
    return isCallOf(
        node,
        function ->
            function.kind() == SqlFunction.Kind.AGGREGATE
                && (!function.name().matches("min|max") || node.operands().size() <= 1));
  }
}
