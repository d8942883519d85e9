package dev.lockstep.sql.type.function;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.lower.value.IntervalValues;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.Padding;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.IntervalTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.TypeErrors;
import dev.lockstep.sql.type.Typed;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Types and lowers the aggregates that take WITHIN GROUP: those that join texts, and percentiles.
 */
final class OrderedAggregates {
  private OrderedAggregates() {}

  static SqlType typeOfJoin(Application call) throws StatementException {
    for (Typed argument : call.arguments()) {
      TypeErrors.refuseInterval(argument.type());
    }
    return SqlType.TEXT;
  }

  static Operand join(Call call) throws StatementException {
    Detail.Call options = call.application().options();
    if (options.distinct() && call.size() == 2) {
      return joinDistinct(call);
    }
    List<Operand> texts = new ArrayList<>();
    for (Operand argument : call.arguments()) {
      texts.add(textOf(call, argument));
    }
    if (!options.withinGroup() && !call.name().equals("listagg")) {
      return call.keep(texts);
    }
    String arguments = texts.stream().map(Operand::sql).collect(Collectors.joining(", "));
    return call.result(groupConcat(call, arguments, sortKeys(call)));
  }

  /**
   * SQLite joins distinct texts only with commas. For another separator, their own commas are
   * escaped until it has replaced the others.
   */
  private static Operand joinDistinct(Call call) throws StatementException {
    Operand value = call.argument(0);
    List<String> keys = sortKeys(call);
    if (keys.isEmpty() && call.name().equals("string_agg")) {
      // PostgreSQL sorts the values to find the duplicates.
      keys = List.of(Objects.requireNonNullElse(call.context().sortKey(value), value.sql()));
    }
    if (",".equals(call.argument(1).literal())) {
      return call.result(groupConcat(call, textOf(call, value).sql(), keys));
    }
    String text = escaped(call.conversions().cast(value, "TEXT").sql());
    String separator = escaped("coalesce(" + textOf(call, call.argument(1)).sql() + ", '')");
    return call.result(
        "replace(replace(replace(%s, ',', %s), '^c', ','), '^e', '^')"
            .formatted(groupConcat(call, text, keys), separator));
  }

  private static String escaped(String sql) {
    return "replace(replace(" + sql + ", '^', '^e'), ',', '^c')";
  }

  /** PostgreSQL's functions that join texts write booleans as t and f. */
  private static Operand textOf(Call call, Operand value) throws StatementException {
    Operand text = call.conversions().toText(Padding.withoutPadding(value));
    return value.is(Kind.BOOLEAN)
        ? text.with("substr(" + text.sql() + ", 1, 1)", text.type())
        : text;
  }

  private static List<String> sortKeys(Call call) throws StatementException {
    return call.clauses().stream()
        .filter(clause -> clause.is(Form.SORT_KEY))
        .map(Operand::sql)
        .toList();
  }

  private static String groupConcat(Call call, String arguments, List<String> keys)
      throws StatementException {
    return call.aggregate(
        "group_concat",
        keys.isEmpty() ? arguments : arguments + " ORDER BY " + String.join(", ", keys),
        null);
  }

  /** Returns the value whose percentile is wanted. */
  static Typed ranked(Application call) throws StatementException {
    if (!call.options().withinGroup() && call.size() == 2) {
      return call.argument(0);
    } else if (!call.options().withinGroup() || call.size() + call.sortKeys().size() != 2) {
      throw call.wrongArgumentCount();
    }
    Bound key = call.sortKeys().get(0);
    if (key.detail() instanceof Detail.Order order && order.descending()) {
      throw call.unsupported("a descending order");
    }
    return key.operand(0);
  }

  static SqlType typeOfContinuous(Application call) throws StatementException {
    if (ranked(call).type().isInterval()) {
      throw call.unsupported("intervals, in place of their EXTRACT(EPOCH FROM …),");
    }
    return SqlType.REAL;
  }

  /** Computes a percentile of the lowered values. */
  private interface Percentile {
    Operand of(Call call, Operand value) throws StatementException;
  }

  static Operand percentile(Call call) throws StatementException {
    return percentile(call, OrderedAggregates::bySqlite);
  }

  private static Operand percentile(Call call, Percentile percentile) throws StatementException {
    Operand value =
        call.size() == 2
            ? call.argument(0)
            : call.conversions()
                .withoutOverflow(call.lower(call.node().clauses().get(0).operand(0)));
    if (!value.type().matches(IntervalTypes.INTERVAL)) {
      boolean isReal = call.type().is(Kind.REAL);
      return percentile.of(call, isReal ? call.context().longDecimals().nearestReal(value) : value);
    }
    Operand duration = IntervalValues.duration(value);
    if (duration == null) {
      throw call.application().unsupported("intervals, in place of their EXTRACT(EPOCH FROM …),");
    }
    return IntervalValues.ofReleased(
        percentile.of(call, duration).withType(duration.type()).marked());
  }

  private static Operand bySqlite(Call call, Operand value) throws StatementException {
    return call.size() == 2
        ? call.keep(List.of(value, call.argument(1)))
        : call.result(call.aggregate(call.name(), value.sql() + ", " + call.sql(0), null));
  }

  static Operand discretePercentile(Call call) throws StatementException {
    Operand result = percentile(call, pickerOf(call));
    return result.type().matches(IntervalTypes.INTERVAL) ? result : result.marked();
  }

  /** SQLite's own function picks PostgreSQL's row only at the fractions 0, 0.5 and 1. */
  private static Percentile pickerOf(Call call) throws StatementException {
    if (call.argument(call.size() - 1).literal() instanceof Number literal) {
      double fraction = literal.doubleValue();
      if (fraction == 0 || fraction == 0.5 || fraction == 1) {
        return OrderedAggregates::bySqlite;
      } else if (fraction > 0 && fraction < 1 && isSortedNumber(call)) {
        return (same, value) -> byPosition(same, value, fraction);
      }
    }
    throw Refusal.unsupported(
        "percentile_disc() takes only numbers, WITHIN GROUP, and a literal fraction from 0 to 1;"
            + " use percentile_cont(), or select the least value whose cume_dist() reaches the"
            + " fraction");
  }

  private static boolean isSortedNumber(Call call) throws StatementException {
    if (call.size() != 1) {
      return false;
    }
    Bound key = call.node().clauses().get(0).operand(0);
    return (key.type().isNumber() || key.type().isInterval()) && !Operands.isVolatile(key.syntax());
  }

  /** Picks from the sorted values the first one whose position reaches the fraction. */
  private static Operand byPosition(Call call, Operand value, double fraction)
      throws StatementException {
    String sql = "(" + value.sql() + ")";
    String sorted = call.aggregate("json_group_array", sql + " ORDER BY " + sql, sql + " NOTNULL");
    return call.result(
        "json_extract(%s, '$[' || max(CAST(ceil(%s * %s) AS INTEGER) - 1, 0) || ']')"
            .formatted(sorted, fraction, call.aggregate("count", sql, null)));
  }
}
