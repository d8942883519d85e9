package dev.lockstep.calcite.standard;

import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.function.Argument;
import dev.lockstep.sql.type.function.FunctionTable;
import dev.lockstep.sql.type.function.SqlFunction;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.SqlSelectKeyword;
import org.apache.calcite.sql.fun.SqlBetweenOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.fun.SqlTrimFunction;

/** Translates standard functions and predicates, and a few of PostgreSQL's, for SQLite. */
final class Functions {
  private Functions() {}

  /** Translates LOCALTIMESTAMP and LOCALTIME, which are parsed as identifiers. */
  static SqlNode identifier(SqlIdentifier identifier) {
    if (!identifier.isSimple() || identifier.isComponentQuoted(0)) {
      return identifier;
    }
    return switch (SqlNames.upper(identifier.getSimple())) {
      case "LOCALTIMESTAMP" -> Nodes.name("CURRENT_TIMESTAMP");
      case "LOCALTIME" -> Nodes.name("CURRENT_TIME");
      default -> identifier;
    };
  }

  /** Translates a function call whose operands are already rewritten. */
  static SqlNode call(SqlCall call) throws UntranslatableException {
    switch (call.getKind()) {
      case TRIM -> {
        return trim(call);
      }
      case WITHIN_GROUP -> {
        return withinGroup(call);
      }
      case BETWEEN -> {
        return between(call);
      }
      default -> {}
    }
    String name = SqlNames.lower(call.getOperator().getName());
    List<SqlNode> operands = operands(call);
    SqlFunction function = FunctionTable.find(name);
    if (function != null && function.hasTemplate(operands.size())) {
      return fromTemplate(function, operands);
    }
    return switch (name) {
      case "year", "quarter", "month", "week", "dayofmonth", "hour", "minute", "second" ->
          operands.size() == 1
              ? DateTimes.extract(
                  name.equals("dayofmonth") ? "DAY" : SqlNames.upper(name), operands.get(0))
              : call;
      case "greatest" -> extreme("max", call);
      case "least" -> extreme("min", call);
      case "listagg" -> groupConcat(call);
      case "date_trunc" -> dateTrunc(call);

      default -> call;
    };
  }

  private static SqlNode fromTemplate(SqlFunction function, List<SqlNode> operands)
      throws UntranslatableException {
    if (function.onlyMeasuresAndCuts()) {
      operands.replaceAll(Volatility::repeatableIfRandomDigits);
    }
    List<Argument> arguments = operands.stream().map(Functions::argument).toList();
    String template = function.templateFor(arguments);
    if (function.name().startsWith("substr") && arguments.get(1).isPattern()) {
      throw new UntranslatableException("SUBSTRING with a pattern");
    } else if (function.name().equals("trunc")
        && operands.size() == 2
        && arguments.stream().anyMatch(Argument::isVolatile)) {
      return truncateOnce(template, operands.get(0), operands.get(1));
    }
    return Template.fill(template, operands.toArray(SqlNode[]::new));
  }

  private static Argument argument(SqlNode operand) {
    return new Argument(
        Volatility.isVolatile(operand), Casts.textOf(operand), isNeverNegative(operand));
  }

  /**
   * Translates {@code trunc(value, digits)}. Large random integers keep their digits; other values
   * use the given floating-point template.
   */
  private static SqlNode truncateOnce(String template, SqlNode value, SqlNode digits) {
    if (!hasFixedType(value)) {
      return Template.fill(template, value, digits);
    }
    return Template.fill(
        "CASE WHEN typeof(?3) = 'integer' AND ?2 >= -18"
            + " AND (?2 < 0 OR abs(?3 * pow(10, ?2)) >= 1e15) THEN ?1 / ?4 * ?4 ELSE "
            + template
            + " END",
        value,
        digits,
        Volatility.repeatable(value),
        Template.fill("CAST(pow(10, max(-(?1), 0)) AS BIGINT)", digits));
  }

  /** Whether one draw tells the type of the next. Products are excluded, as they often overflow. */
  private static boolean hasFixedType(SqlNode node) {
    if (!(node instanceof SqlCall call) || !Volatility.isVolatile(call)) {
      return true;
    }
    return switch (SqlNames.lower(call.getOperator().getName())) {
      case "random", "abs", "+", "-", "/", "%" ->
          call.getOperandList().stream().allMatch(Functions::hasFixedType);
      default -> false;
    };
  }

  private static boolean isNeverNegative(SqlNode node) {
    if (!(node instanceof SqlCall call)) {
      return node instanceof SqlNumericLiteral number && number.bigDecimalValue().signum() >= 0;
    }
    return switch (call.getKind()) {
      case MOD -> isNeverNegative(call.operand(0));
      case PLUS, TIMES, DIVIDE ->
          call.getOperandList().stream().allMatch(Functions::isNeverNegative);
      default -> call.getOperator().isName("abs", false);
    };
  }

  private static List<SqlNode> operands(SqlCall call) {
    List<SqlNode> operands = new ArrayList<>();
    for (SqlNode operand : call.getOperandList()) {
      if (operand != null) {
        operands.add(operand);
      }
    }
    return operands;
  }

  private static SqlNode trim(SqlCall call) {
    SqlTrimFunction.Flag flag =
        ((SqlLiteral) call.operand(0)).symbolValue(SqlTrimFunction.Flag.class);
    String name =
        switch (flag) {
          case LEADING -> "ltrim";
          case TRAILING -> "rtrim";
          default -> "trim";
        };
    return Nodes.call(name, call.operand(2), call.operand(1));
  }

  private static SqlNode extreme(String name, SqlCall call) {
    // Return a single argument as it is, because SQLite would treat min(x) or max(x) as an
    // aggregate.
    return call.operandCount() == 1 ? call.operand(0) : Nodes.call(name, call.getOperandList());
  }

  /**
   * Translates {@code WITHIN GROUP (ORDER BY …)} for string aggregates such as LISTAGG and for
   * percentiles.
   */
  private static SqlNode withinGroup(SqlCall call) throws UntranslatableException {
    SqlCall aggregate = call.operand(0);
    SqlNodeList order = call.operand(1);
    String name = SqlNames.lower(aggregate.getOperator().getName());
    switch (name) {
      case "listagg", "string_agg", "group_concat" -> {
        return SqlStdOperatorTable.WITHIN_GROUP.createCall(
            Nodes.POS, groupConcat(aggregate), order);
      }
      // SQLite's function of this name rounds its position down, and the standard's up.
      case "percentile_disc" ->
          throw new UntranslatableException(
              name + " WITHIN GROUP; use ORDER BY with LIMIT and OFFSET");
      case "percentile_cont" -> {
        SqlNode item = order.get(0);
        if (order.size() != 1 || OrderItem.isDescending(item)) {
          throw new UntranslatableException(name + " in descending order");
        }
        return Nodes.call(name, OrderItem.expression(item), aggregate.operand(0));
      }
      default -> throw new UntranslatableException(name + " WITHIN GROUP");
    }
  }

  private static SqlNode groupConcat(SqlCall aggregate) throws UntranslatableException {
    SqlLiteral quantifier = aggregate.getFunctionQuantifier();
    if (quantifier != null && quantifier.getValue() == SqlSelectKeyword.DISTINCT) {
      throw new UntranslatableException(aggregate.getOperator().getName() + " with DISTINCT");
    }
    return Nodes.call("group_concat", operands(aggregate));
  }

  private static SqlNode between(SqlCall call) {
    if (((SqlBetweenOperator) call.getOperator()).flag != SqlBetweenOperator.Flag.SYMMETRIC) {
      return call;
    }
    boolean not = call.getOperator().getName().startsWith("NOT");
    String template =
        Volatility.isVolatile(call.operand(0))
            ? "(?1 BETWEEN min(?2, ?3) AND max(?2, ?3))"
            : "((?1 BETWEEN ?2 AND ?3) OR (?1 BETWEEN ?3 AND ?2))";
    return Template.fill(
        (not ? "NOT " : "") + template, call.operand(0), call.operand(1), call.operand(2));
  }

  private static SqlNode dateTrunc(SqlCall call) throws UntranslatableException {
    if (!(call.operand(0) instanceof SqlLiteral unit) || call.operandCount() != 2) {
      throw new UntranslatableException("date_trunc with a unit that is computed");
    }
    return DateTimes.truncate(call.operand(1), SqlNames.upper(unit.getValueAs(String.class)));
  }
}
