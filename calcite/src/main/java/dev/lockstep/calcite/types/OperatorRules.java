package dev.lockstep.calcite.types;

import dev.lockstep.calcite.types.TypedOperator.Arguments;
import dev.lockstep.calcite.types.TypedOperator.Result;
import dev.lockstep.calcite.types.TypedOperator.Rule;
import dev.lockstep.sql.pipeline.inference.Nullability;
import dev.lockstep.sql.pipeline.inference.ParameterTypes;
import dev.lockstep.sql.pipeline.inference.TypedQueries;
import dev.lockstep.sql.pipeline.inference.UntypedException;
import dev.lockstep.sql.pipeline.inference.ValueType;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.fun.SqlCase;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * SQLite's rules for the result types of operators and functions, and for the types of parameters
 * used as their operands.
 */
final class OperatorRules {
  private final ParameterTypes parameters;

  OperatorRules(ParameterTypes parameters) {
    this.parameters = parameters;
  }

  /** Returns the rule for a call whose type depends only on its operands' types. */
  Rule of(SqlCall call, String name) {
    if (call.getOperator() instanceof SqlFunction) {
      return name.equals(TypedQueries.ASSIGN) ? this::assign : function(name, call);
    }
    return switch (call.getKind()) {
      case PLUS, MINUS, TIMES, DIVIDE, MOD -> this::arithmetic;
      case MINUS_PREFIX -> this::negative;
      case PLUS_PREFIX -> OperatorRules::first;
      case EQUALS,
          NOT_EQUALS,
          LESS_THAN,
          LESS_THAN_OR_EQUAL,
          GREATER_THAN,
          GREATER_THAN_OR_EQUAL,
          IS_DISTINCT_FROM,
          IS_NOT_DISTINCT_FROM,
          BETWEEN ->
          this::compare;
      case LIKE -> this::like;
      case AND, OR, NOT -> OperatorRules::truth;
      case IS_NULL, IS_NOT_NULL, IS_TRUE, IS_FALSE, IS_NOT_TRUE, IS_NOT_FALSE ->
          OperatorRules::test;
      default ->
          name.equals("~") && call.operand(0) instanceof SqlNumericLiteral
              ? OperatorRules::first
              : symbol(name);
    };
  }

  private Rule symbol(String name) {
    return switch (name) {
      case "||" -> this::join;
      case "%" -> this::arithmetic;
      case "~" -> this::negative;
      case "&", "|", "<<", ">>" -> this::bits;
      case "->", "->>" -> function(name, null);
      case "NOT LIKE" -> this::like;
      case "NOT BETWEEN", "BETWEEN" -> this::compare;
      default -> arguments -> new Result(ValueType.ANY, true);
    };
  }

  /** The rule for predicates such as IS NULL, which return 0 or 1 and never NULL. */
  static Result test(Arguments arguments) {
    return new Result(ValueType.INTEGER, false);
  }

  static Result first(Arguments arguments) {
    return new Result(arguments.type(0), arguments.nullable(0));
  }

  /** The rule for AND, OR and NOT, whose result is nullable if an operand is. */
  private static Result truth(Arguments arguments) {
    return TypedTree.result(ValueType.INTEGER, arguments);
  }

  private Result arithmetic(Arguments arguments) {
    meetEachOther(arguments, false);
    return new Result(arguments.type(0).computedWith(arguments.type(1)), true);
  }

  private Result negative(Arguments arguments) {
    Operands.meets(parameters, arguments.nodes().get(0), ValueType.NUMERIC);
    return new Result(arguments.type(0).number(), arguments.nullable(0));
  }

  private Result bits(Arguments arguments) {
    meetAll(arguments, 0, ValueType.BIGINT);
    return TypedTree.result(ValueType.BIGINT, arguments);
  }

  private Result join(Arguments arguments) {
    meetAll(arguments, 0, ValueType.TEXT);
    return TypedTree.result(ValueType.TEXT, arguments);
  }

  private Result like(Arguments arguments) {
    meetAll(arguments, 0, ValueType.TEXT);
    return TypedTree.result(ValueType.INTEGER, arguments);
  }

  private Result compare(Arguments arguments) {
    meetEachOther(arguments, true);
    return TypedTree.result(ValueType.INTEGER, arguments);
  }

  /**
   * Infers the types in a comparison of row values, such as {@code (a, b) = (x, y)}. The arguments
   * come in compared pairs: a, x, b, y. A parameter takes the type of the other value in its pair.
   */
  Result pairs(Arguments arguments) {
    for (int i = 0; i < arguments.size(); i += 2) {
      meetEachOther(part(arguments, i, i + 2), true);
    }
    return new Result(ValueType.INTEGER, true);
  }

  /**
   * The rule for {@code x IN (…)}: parameters take their type from the other operands, as in a
   * comparison.
   */
  Result in(Arguments arguments) {
    meetEachOther(arguments, true);
    return new Result(ValueType.INTEGER, true);
  }

  private Result assign(Arguments arguments) {
    ValueType column = arguments.type(0);
    Operands.meets(
        parameters,
        arguments.nodes().get(1),
        column,
        arguments.nullable(0) ? Nullability.POSSIBLE : Nullability.NEVER);
    return new Result(column, true);
  }

  private Rule function(String name, SqlCall call) {
    FunctionType function = FunctionType.of(name);
    boolean whole = SqlNames.same(name, "unixepoch") && !TimeModifiers.mayBeSubsecond(call);
    return arguments -> {
      if (function.alike()) {
        meetEachOther(arguments, true);
      } else if (SqlNames.same(name, "iif") || SqlNames.same(name, "if")) {
        meetBranches(arguments);
      } else {
        List<ValueType> expected = function.argument();
        for (int i = 0; i < arguments.size() && !expected.isEmpty(); i++) {
          ValueType type = expected.get(Math.min(i, expected.size() - 1));
          Operands.meets(parameters, arguments.nodes().get(i), type);
        }
        if (SqlNames.same(name, "lag") || SqlNames.same(name, "lead")) {
          meetAll(arguments, 2, arguments.type(0));
        }
      }
      ValueType type = whole ? ValueType.BIGINT : function.result().apply(arguments.types());
      return new Result(type, !function.notNull() && nullable(name, arguments));
    };
  }

  /** Whether a call may return NULL. COALESCE and IFNULL cannot if any argument is non-nullable. */
  private static boolean nullable(String name, Arguments arguments) {
    if (SqlNames.same(name, "coalesce") || SqlNames.same(name, "ifnull")) {
      for (int i = 0; i < arguments.size(); i++) {
        if (!arguments.nullable(i)) {
          return false;
        }
      }
    }
    return true;
  }

  /** Infers the types of parameter operands from the other operands. */
  private void meetEachOther(Arguments arguments, boolean exactly) {
    ValueType met = ValueType.NULL;
    for (int i = 0; i < arguments.size(); i++) {
      if (!Operands.isParameter(arguments.nodes().get(i))) {
        ValueType type = arguments.type(i);
        met = exactly || type.family().isNumber() ? firstKnown(met, type) : met;
      }
    }
    if (!exactly && !met.isKnown() && arguments.size() == 2) {
      met = hasOther(arguments) ? ValueType.NUMERIC : ValueType.ANY;
    }
    meetAll(arguments, 0, met);
  }

  private static boolean hasOther(Arguments arguments) {
    return arguments.nodes().stream().anyMatch(node -> !Operands.isParameter(node));
  }

  private static ValueType firstKnown(ValueType first, ValueType second) {
    return first.isKnown() ? first : second;
  }

  private void meetBranches(Arguments arguments) {
    ValueType met = FunctionType.of("iif").result().apply(arguments.types());
    for (int i = 0; i < arguments.size(); i++) {
      if (i % 2 == 1 || i == arguments.size() - 1) {
        Operands.meets(parameters, arguments.nodes().get(i), met);
      }
    }
  }

  private void meetAll(Arguments arguments, int from, ValueType type) {
    for (int i = from; i < arguments.size(); i++) {
      Operands.meets(parameters, arguments.nodes().get(i), type);
    }
  }

  /** Returns the result type of a CAST, which SQLite derives from the type name's affinity. */
  static ValueType cast(String declaration) {
    return switch (ValueType.declared(declaration).family()) {
      case INTEGER -> SqlNames.same(declaration, "LONG") ? ValueType.NUMERIC : ValueType.BIGINT;
      case TEXT -> ValueType.TEXT;
      case REAL -> ValueType.REAL;
      case BLOB -> blob(declaration);
      case NUMERIC -> ValueType.NUMERIC;
      // BOOLEAN, DATE and unknown type names have numeric affinity.
      case BOOLEAN, TEMPORAL, ANY, NULL -> ValueType.NUMERIC;
    };
  }

  /**
   * Returns the result type of a cast to a binary type. Only names containing BLOB have blob
   * affinity in SQLite; BINARY has numeric affinity.
   */
  private static ValueType blob(String declaration) {
    return SqlNames.upper(declaration).contains("BLOB") ? ValueType.BLOB : ValueType.NUMERIC;
  }

  /** Converts a CASE expression to a call whose result has the common type of the branches. */
  SqlNode caseOf(SqlCase node, TypedTree.Expressions expressions)
      throws UntypedException, SQLException {
    List<SqlNode> operands = new ArrayList<>();
    int tests = 0;
    if (node.getValueOperand() != null) {
      operands.addAll(expressions.of(List.of(node.getValueOperand())));
      tests++;
    }
    operands.addAll(expressions.of(node.getWhenOperands().getList()));
    tests += node.getWhenOperands().size();
    operands.addAll(expressions.of(node.getThenOperands().getList()));
    if (node.getElseOperand() != null) {
      operands.addAll(expressions.of(List.of(node.getElseOperand())));
    }
    boolean compares = node.getValueOperand() != null;
    boolean complete = node.getElseOperand() != null;
    int firstResult = tests;
    return new TypedOperator(
            "case", arguments -> caseType(arguments, firstResult, compares, complete))
        .createCall(SqlParserPos.ZERO, operands.toArray(SqlNode[]::new));
  }

  private Result caseType(
      Arguments arguments, int firstResult, boolean compares, boolean complete) {
    if (compares) {
      meetEachOther(part(arguments, 0, firstResult), true);
    }
    Arguments results = part(arguments, firstResult, arguments.size());
    ValueType type = FunctionType.common(results.types());
    meetAll(results, 0, type);
    return new Result(type, !complete || results.anyNullable());
  }

  private static Arguments part(Arguments arguments, int from, int to) {
    return new Arguments(
        arguments.nodes().subList(from, to), arguments.relTypes().subList(from, to));
  }
}
