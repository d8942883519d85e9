package dev.lockstep.calcite.standard;

import dev.lockstep.sql.error.UntranslatableException;
import dev.lockstep.sql.text.SqlNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelectKeyword;
import org.apache.calcite.sql.fun.SqlBetweenOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.fun.SqlTrimFunction;

/** Translates standard functions and predicates, and a few of PostgreSQL's, for SQLite. */
final class Functions {
  /** SQLite expression templates, keyed by lower-case function name and argument count. */
  private static final Map<String, String> TEMPLATES =
      Map.ofEntries(
          Map.entry("char_length/1", "length(?1)"),
          Map.entry("character_length/1", "length(?1)"),
          Map.entry("position/2", "instr(?2, ?1)"),
          Map.entry("strpos/2", "instr(?1, ?2)"),
          Map.entry(
              "overlay/3", "(substr(?1, 1, (?3) - 1) || ?2 || substr(?1, (?3) + length(?2)))"),
          Map.entry("overlay/4", "(substr(?1, 1, (?3) - 1) || ?2 || substr(?1, (?3) + (?4)))"),
          Map.entry("substring/2", "substr(?1, max(?2, 1))"),
          Map.entry("substring/3", "substr(?1, max(?2, 1), max(0, (?2) + (?3) - max(?2, 1)))"),
          Map.entry(
              "left/2",
              "substr(?1, 1, CASE WHEN ?2 < 0 THEN max(0, length(?1) + (?2)) ELSE ?2 END)"),
          // likely() lets a negative start count from the end in the standard mode too.
          Map.entry(
              "right/2",
              "CASE WHEN ?2 > 0 THEN substr(?1, likely(-(?2))) WHEN ?2 < 0 THEN"
                  + " substr(?1, 1 - (?2)) ELSE substr(?1, 1, ?2) END"),
          Map.entry(
              "repeat/2",
              "CASE WHEN (?2) IS NOT NULL THEN replace(hex(zeroblob(max(?2, 0))), '00', ?1) END"),
          Map.entry("lpad/2", pad("' '", true)),
          Map.entry("lpad/3", pad("?3", true)),
          Map.entry("rpad/2", pad("' '", false)),
          Map.entry("rpad/3", pad("?3", false)),
          // SQLite's char() takes NULL for 0.
          Map.entry("chr/1", "CASE WHEN (?1) IS NOT NULL THEN char(?1) END"),
          Map.entry("ascii/1", "coalesce(unicode(?1), length(?1))"),
          Map.entry("truncate/1", "trunc(?1)"),
          Map.entry("truncate/2", truncate()),
          Map.entry("trunc/2", truncate()),
          Map.entry("cot/1", "(1.0 / tan(?1))"),
          Map.entry("cbrt/1", "(sign(?1) * pow(abs(?1), 1.0 / 3))"),
          Map.entry(
              "width_bucket/4",
              "CASE WHEN ?1 < min(?2, ?3) THEN CASE WHEN ?2 < ?3 THEN 0 ELSE (?4) + 1 END"
                  + " WHEN ?1 >= max(?2, ?3) THEN CASE WHEN ?2 < ?3 THEN (?4) + 1 ELSE"
                  + " CASE WHEN ?1 = ?2 THEN 1 ELSE 0 END END"
                  + " ELSE CAST(floor((((?1) - (?2)) * 1.0 * (?4)) / ((?3) - (?2))) AS INTEGER)"
                  + " + 1 END"),
          Map.entry("any_value/1", "min(?1)"),
          Map.entry("every/1", "min((?1) <> 0)"),
          Map.entry("bool_and/1", "min((?1) <> 0)"),
          Map.entry("bool_or/1", "max((?1) <> 0)"),
          Map.entry("logical_and/1", "min((?1) <> 0)"),
          Map.entry("logical_or/1", "max((?1) <> 0)"),
          Map.entry("now/0", "CURRENT_TIMESTAMP"),
          Map.entry("localtimestamp/0", "CURRENT_TIMESTAMP"),
          Map.entry("now/1", now("%Y-%m-%d %H:%M:%f", 20)),
          Map.entry("utc_timestamp/1", now("%Y-%m-%d %H:%M:%f", 20)),
          Map.entry("current_timestamp/1", now("%Y-%m-%d %H:%M:%f", 20)),
          Map.entry("localtimestamp/1", now("%Y-%m-%d %H:%M:%f", 20)),
          Map.entry("current_time/1", now("%H:%M:%f", 9)),
          Map.entry("localtime/1", now("%H:%M:%f", 9)),
          Map.entry("localtime/0", "CURRENT_TIME"));

  private static final Map<String, String> FIELDS =
      Map.ofEntries(
          Map.entry("year", "YEAR"),
          Map.entry("quarter", "QUARTER"),
          Map.entry("month", "MONTH"),
          Map.entry("week", "WEEK"),
          Map.entry("dayofmonth", "DAY"),
          Map.entry("hour", "HOUR"),
          Map.entry("minute", "MINUTE"),
          Map.entry("second", "SECOND"));

  private Functions() {}

  /**
   * Returns an SQL template that formats the current time. Its placeholder {@code ?1} is the number
   * of digits wanted for fractional seconds; at most three are produced.
   *
   * @param point the length of the formatted time up to and including the decimal point
   */
  private static String now(String format, int point) {
    return "substr(strftime('%s', 'now'), 1, CASE WHEN ?1 > 0 THEN %d + ?1 ELSE %d END)"
        .formatted(format, point, point - 1);
  }

  /**
   * Returns the SQL template for {@code trunc(x, digits)}. The scaled value is rounded to 15 digits
   * before truncation, because in floating point 19.99 * 100 is slightly below 1999.
   */
  private static String truncate() {
    String units = "trunc(CAST(printf('%.15g', (?1) * pow(10, ?2)) AS REAL))";
    return "CASE WHEN (?1) + (?2) IS NULL THEN NULL WHEN typeof(?1) = 'integer' AND ?2 < 0 THEN"
        + " (?1) - (?1) % CAST(pow(10, -(?2)) AS INTEGER) WHEN abs((?1) * pow(10, ?2)) >="
        + " 1e15 THEN ?1"
        + (" WHEN ?2 < 0 THEN " + units + " * pow(10, -(?2))")
        + (" ELSE " + units + " / pow(10, ?2) END");
  }

  private static String pad(String with, boolean left) {
    String filling =
        "substr(replace(hex(zeroblob(max(0, (?2) - length(?1)))), '00', "
            + with
            + "), 1, max(0, (?2) - length(?1)))";
    String text = "substr(?1, 1, max(0, ?2))";
    return left ? "(" + filling + " || " + text + ")" : "(" + text + " || " + filling + ")";
  }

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
    String template = TEMPLATES.get(name + "/" + operands.size());
    if (template != null) {
      if (name.equals("substring") && isPattern(operands.get(1))) {
        throw new UntranslatableException("SUBSTRING with a pattern");
      }
      if (name.equals("lpad") || name.equals("overlay")) {
        operands.replaceAll(Volatility::repeatableIfRandomDigits);
      }
      if (operands.stream().anyMatch(Volatility::isVolatile)) {
        template = Objects.requireNonNullElse(SingleUseTemplates.of(name, operands), template);
        if (name.startsWith("trunc") && operands.size() == 2) {
          return SingleUseTemplates.truncate(template, operands.get(0), operands.get(1));
        }
      }
      return Template.fill(template, operands.toArray(SqlNode[]::new));
    }
    if (operands.size() == 1 && FIELDS.containsKey(name)) {
      return DateTimes.extract(FIELDS.get(name), operands.get(0));
    }
    return switch (name) {
      case "greatest" -> extreme("max", call);
      case "least" -> extreme("min", call);
      case "listagg" -> groupConcat(call);
      case "date_trunc" -> dateTrunc(call);
      case "is unknown" -> Nodes.isNull(call.operand(0));
      case "is not unknown" ->
          SqlStdOperatorTable.IS_NOT_NULL.createCall(Nodes.POS, (SqlNode) call.operand(0));

      default -> call;
    };
  }

  private static boolean isPattern(SqlNode start) {
    String text = Casts.textOf(start);
    return text != null && !text.strip().matches("[+-]?\\d+");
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
    SqlNode characters = call.operand(1);
    return characters == null
        ? Nodes.call(name, (SqlNode) call.operand(2))
        : Nodes.call(name, call.operand(2), characters);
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
      case "percentile_cont", "percentile_disc" -> {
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
