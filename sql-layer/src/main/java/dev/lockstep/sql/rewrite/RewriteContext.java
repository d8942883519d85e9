package dev.lockstep.sql.rewrite;

import dev.lockstep.sql.rewrite.OperandType.Kind;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Span;
import dev.lockstep.sql.text.SqlTokens;
import dev.lockstep.sql.value.ColumnType;
import dev.lockstep.sql.value.ParameterCheck;
import dev.lockstep.sql.value.ParameterCheck.Rule;
import dev.lockstep.sql.value.ParameterCoercion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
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
    /** A CHECK, default, generated column or index. */
    TABLE
  }

  final EditedText text;
  final Set<String> tables = new HashSet<>();
  Destination destination;

  private final Set<Integer> unconvertedParameters;

  /**
   * Maps each parameter number to the conversion that each occurrence needs, or to null for none.
   */
  private final Map<Integer, Map<Span, ParameterCoercion>> parameters = new TreeMap<>();

  /**
   * The numbers of the parameters that no conversion gives a type, by their offsets in the text.
   */
  private final NavigableMap<Integer, Integer> untypedParameters = new TreeMap<>();

  /** The parameters that stand in for an integer, as in {@code coalesce(qty, ?)}. */
  private final Set<Integer> integerAlternatives = new TreeSet<>();

  private final List<ParameterCheck> checks = new ArrayList<>();

  /**
   * @param unconvertedParameters the {@link #conflictingParameters} of an earlier pass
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

  void noteParameter(Expression parameter) {
    occurrences(parameter).putIfAbsent(parameter.span(), null);
    untypedParameters.put(parameter.span().start(), Integer.valueOf(parameter.name()));
  }

  /**
   * Refuses bound dates that meet bound timestamps, unless one of the compared operands has a type.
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

  void noteAlternativeToInteger(Operand alternative) {
    integerAlternatives.addAll(parametersOf(alternative));
  }

  /**
   * Refuses decimals for all parameters that stand in for integers so far. Any of them may reach a
   * division through a subquery.
   */
  void requireIntegerAlternatives() {
    if (!integerAlternatives.isEmpty()) {
      checks.add(new ParameterCheck(Rule.NO_DECIMAL, List.copyOf(integerAlternatives)));
      integerAlternatives.clear();
    }
  }

  /** The parameters whose values may decide the type of an operand. */
  private Collection<Integer> parametersOf(Operand operand) {
    Expression node = operand.node();
    if (operand.is(Expression.Form.PARAMETER)) {
      return List.of(Integer.valueOf(node.ungrouped().name()));
    }
    // An operand without a node is a column of a subquery, whose place in the text is unknown.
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
    untypedParameters.remove(parameter.span().start());
    if (unconvertedParameters.contains(number)
        || occurrences(parameter).get(parameter.span()) != null) {
      return false;
    }
    occurrences(parameter).put(parameter.span(), new ParameterCoercion(number, type, use, column));
    return true;
  }

  private Map<Span, ParameterCoercion> occurrences(Expression parameter) {
    return parameters.computeIfAbsent(
        Integer.parseInt(parameter.name()), number -> new LinkedHashMap<>());
  }

  /** The parameters that occur several times and need different conversions. */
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
