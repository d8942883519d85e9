package dev.lockstep.sql.lower;

import static dev.lockstep.sql.function.Rule.COALESCE;
import static dev.lockstep.sql.function.Rule.DATE_TRUNC;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.function.FunctionTable;
import dev.lockstep.sql.lower.OperandType.Kind;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ParameterCheck;
import dev.lockstep.sql.runtime.value.ParameterCheck.Rule;
import dev.lockstep.sql.runtime.value.ParameterCoercion;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.text.Span;
import dev.lockstep.sql.text.SqlTokens;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The state of one rewriting pass over an SQL string. */
final class RewriteContext {
  /** The place where the rewritten SQL is used or stored. */
  enum Destination {
    STATEMENT,
    VIEW,
    TRIGGER,
    /**
     * The SQL is stored in a table or index definition: a CHECK constraint, a default, a generated
     * column or an index expression.
     */
    TABLE
  }

  final EditedText text;
  final Set<String> tables = new HashSet<>();
  Destination destination;

  /** Whether the SQL is the condition of a CHECK constraint. */
  boolean isCheck;

  /** Whether the SQL is in the schema already, and so is not refused for its operators. */
  boolean isStored;

  /** The number of RAISE arguments around the current expression. */
  int messageDepth;

  boolean clockHasFraction = true;

  private final Set<Integer> unconvertedParameters;

  /**
   * The type conversion needed at each occurrence of each parameter. The outer key is the
   * parameter's number, and the inner key is its position in the SQL. A null value means no
   * conversion.
   */
  private final Map<Integer, Map<Span, ParameterCoercion>> parameters = new TreeMap<>();

  /**
   * The parameters for which no type has been inferred. Maps each one's character offset in the SQL
   * to its parameter number.
   */
  private final NavigableMap<Integer, Integer> untypedParameters = new TreeMap<>();

  /**
   * The numbers of the parameters that an expression may return instead of an integer. An example
   * is the parameter in {@code coalesce(qty, ?)}, where {@code qty} is an integer column.
   */
  private final Set<Integer> integerAlternatives = new TreeSet<>();

  /** The character offsets of the references to columns whose type is unknown. */
  private final NavigableSet<Integer> untypedColumns = new TreeSet<>();

  private final Set<ParameterCheck> checks = new LinkedHashSet<>();

  /**
   * Creates the context for one rewriting pass.
   *
   * @param unconvertedParameters the parameters that must be converted in the SQL instead of when
   *     they are bound; these are the {@link #conflictingParameters} of the previous pass
   */
  RewriteContext(String sql, Destination destination, Set<Integer> unconvertedParameters) {
    this.text = new EditedText(sql);
    this.destination = destination;
    this.unconvertedParameters = unconvertedParameters;
  }

  /**
   * Returns whether the SQL should avoid Lockstep's functions, because it is stored in the schema
   * and other programs must evaluate it to read the file.
   */
  boolean isPortable() {
    return destination == Destination.VIEW || destination == Destination.TABLE;
  }

  /** Whether SQLite would store the SQL without looking up its functions. */
  boolean isNewViewOrTrigger() {
    return !isStored && (destination == Destination.VIEW || destination == Destination.TRIGGER);
  }

  /**
   * Returns a node as an operand without rewriting the node itself. Edits to its children are
   * included.
   */
  Operand keep(Expression node, OperandType type) {
    return new Operand(node, text.current(node.span()), type);
  }

  /**
   * Replaces the SQL of the operand's syntax node with the operand's SQL, and returns the operand.
   */
  Operand put(Operand operand) {
    if (operand.node() != null) {
      text.replace(operand.node().span(), operand.sql());
    }
    return operand;
  }

  /** Returns the current SQL of a call, with the function name replaced. */
  String renamed(Expression call, String function) {
    String sql = text.current(call.span());
    return function + sql.substring(SqlTokens.of(sql).get(0).end());
  }

  /** Gives an error the position of a node, if the text is the client's whole statement. */
  StatementException located(StatementException error, Expression node) {
    return isNewViewOrTrigger() ? error.at(node.span()) : error;
  }

  void noteParameter(Expression parameter) {
    occurrences(parameter).putIfAbsent(parameter.span(), null);
    untypedParameters.put(parameter.span().start(), Integer.valueOf(parameter.name()));
  }

  /**
   * Guards against comparing a date with a timestamp when no operand's type is known yet, as in
   * {@code ? = ?}. Adds a check that rejects such a mix when the parameter values are bound.
   */
  void requireOneDateType(List<Operand> compared) {
    if (compared.stream().allMatch(operand -> operand.is(Kind.ANY) && operand.column() == null)) {
      List<Integer> numbers =
          compared.stream().flatMap(operand -> parametersOf(operand).stream()).toList();
      if (numbers.size() > 1) {
        checks.add(new ParameterCheck(Rule.ONE_DATE_TYPE, numbers));
      }
    }
  }

  /**
   * Registers a rule to be checked when parameter values are bound. The rule applies to the
   * parameters on which the operand's type depends.
   */
  void checkParameters(Operand operand, Rule rule) {
    checks.add(new ParameterCheck(rule, List.copyOf(parametersOf(operand))));
  }

  /**
   * Registers a rule for the parameters that {@link ParameterRules} has followed to the operand.
   */
  void restrictParameters(Operand operand, Rule rule) {
    if (!operand.type().parameters().isEmpty()) {
      checks.add(new ParameterCheck(rule, List.copyOf(operand.type().parameters())));
    }
  }

  void noteUntypedColumn(Expression column) {
    untypedColumns.add(column.span().start());
  }

  void noteAlternativeToInteger(Operand alternative) {
    integerAlternatives.addAll(parametersOf(alternative));
  }

  /**
   * Ensures that an integer division does not receive a decimal through a parameter, as it could in
   * {@code coalesce(qty, ?) / 2}. Adds a check that rejects decimals when such parameters are
   * bound. Normally only parameters inside the division are checked. If it contains an untyped
   * column or a subquery, values from elsewhere in the statement could reach it, so those
   * parameters are checked too.
   */
  void requireIntegerAlternatives(Expression division) {
    Span span = division.span();
    List<Integer> numbers = new ArrayList<>(integerAlternatives);
    if (untypedColumns.subSet(span.start(), span.end()).isEmpty()
        && !division.contains(part -> part.query() != null)) {
      numbers.removeIf(number -> !occursIn(number, span));
    }
    if (!numbers.isEmpty()) {
      checks.add(new ParameterCheck(Rule.NO_DECIMAL, List.copyOf(numbers)));
    }
  }

  private boolean occursIn(int parameter, Span span) {
    return parameters.get(parameter).keySet().stream()
        .anyMatch(place -> place.start() >= span.start() && place.end() <= span.end());
  }

  /**
   * Returns the numbers of the parameters on which the operand's type may depend. For example, the
   * type of {@code coalesce(?1, ?2)} is known only when both parameters are bound.
   */
  private Collection<Integer> parametersOf(Operand operand) {
    Expression node = operand.node();
    if (operand.is(Expression.Form.PARAMETER)) {
      return List.of(Integer.valueOf(node.ungrouped().name()));
    }
    // Return the untyped parameters that appear within the operand's SQL. A column of a subquery
    // has no syntax node and thus no known position, so it may depend on any of them.
    return node == null
        ? untypedParameters.values()
        : untypedParameters.subMap(node.span().start(), node.span().end()).values();
  }

  List<ParameterCheck> parameterChecks() {
    return List.copyOf(checks);
  }

  /**
   * Requests that a parameter be converted when it is bound. Returns false if that is impossible,
   * in which case the SQL must do the conversion.
   */
  boolean convertParameter(
      Expression parameter, ColumnType type, ParameterCoercion.Use use, String column) {
    int number = Integer.parseInt(parameter.name());
    if (use != ParameterCoercion.Use.COMPUTE) {
      untypedParameters.remove(parameter.span().start());
    }
    if (unconvertedParameters.contains(number)
        || occurrences(parameter).get(parameter.span()) != null) {
      return false;
    }
    occurrences(parameter).put(parameter.span(), new ParameterCoercion(number, type, use, column));
    return true;
  }

  /** Changes the use of a parameter, if the parameter is converted when it is bound. */
  void changeUse(Expression parameter, ParameterCoercion.Use use) {
    occurrences(parameter)
        .computeIfPresent(
            parameter.span(),
            (span, old) -> new ParameterCoercion(old.number(), old.type(), use, old.column()));
  }

  /**
   * Notes that a timestamp becomes a date or is compared with one. If the timestamp is the cast of
   * a parameter, as jOOQ writes it, a bound instant then keeps its local day.
   *
   * @param timestamp null if the value has no syntax node
   */
  void useAsDate(Expression timestamp) {
    if (timestamp == null) {
      return;
    }
    Expression node = timestamp.ungrouped();
    if (node.form() == Expression.Form.PARAMETER) {
      ParameterCoercion coercion = occurrences(node).get(node.span());
      if (coercion != null
          && coercion.use() == ParameterCoercion.Use.CAST
          && coercion.type().kind() == ColumnType.Kind.TIMESTAMP) {
        changeUse(node, ParameterCoercion.Use.CAST_FOR_DATE);
      }
    } else if (node.form() == Expression.Form.CAST
        || FunctionTable.hasRule(node, COALESCE, DATE_TRUNC)) {
      node.operands().forEach(this::useAsDate);
    }
  }

  private Map<Span, ParameterCoercion> occurrences(Expression parameter) {
    return parameters.computeIfAbsent(
        Integer.parseInt(parameter.name()), number -> new LinkedHashMap<>());
  }

  /**
   * Returns the numbers of the parameters that occur several times and need different conversions,
   * as in {@code due_date = ?1 OR name = ?1}.
   */
  Set<Integer> conflictingParameters() {
    Set<Integer> conflicting = new HashSet<>();
    parameters.forEach(
        (number, uses) -> {
          if (uses.values().stream().map(RewriteContext::effect).distinct().count() > 1) {
            conflicting.add(number);
          }
        });
    return conflicting;
  }

  private static List<Object> effect(ParameterCoercion coercion) {
    return coercion == null ? List.of() : List.of(coercion.use(), coercion.type());
  }

  List<ParameterCoercion> parameterCoercions() {
    return parameters.values().stream()
        .map(uses -> uses.values().iterator().next())
        .filter(Objects::nonNull)
        .toList();
  }
}
