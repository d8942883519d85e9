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
    return aggregate(
        call,
        "group_concat",
        keys.isEmpty() ? arguments : arguments + " ORDER BY " + String.join(", ", keys));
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

  static Operand percentile(Call call) throws StatementException {
    Operand value =
        call.size() == 2
            ? call.argument(0)
            : call.conversions()
                .withoutOverflow(call.lower(call.node().clauses().get(0).operand(0)));
    if (!value.type().matches(IntervalTypes.INTERVAL)) {
      return percentile(call, value);
    }
    Operand duration = IntervalValues.duration(value);
    if (duration == null) {
      throw call.application().unsupported("intervals, in place of their EXTRACT(EPOCH FROM …),");
    }
    return IntervalValues.ofReleased(percentile(call, duration).withType(duration.type()).marked());
  }

  private static Operand percentile(Call call, Operand value) throws StatementException {
    return call.size() == 2
        ? call.keep(List.of(value, call.argument(1)))
        : call.result(aggregate(call, call.name(), value.sql() + ", " + call.sql(0)));
  }

  /** Accepts the fractions at which SQLite picks PostgreSQL's row. */
  static Operand discretePercentile(Call call) throws StatementException {
    if (call.argument(call.size() - 1).literal() instanceof Number fraction
        && List.of(0.0, 0.5, 1.0).contains(fraction.doubleValue())) {
      Operand result = percentile(call);
      return result.type().matches(IntervalTypes.INTERVAL) ? result : result.marked();
    }
    throw Refusal.unsupported(
        "percentile_disc() supports only 0, 0.5 and 1; use percentile_cont(), or select the least"
            + " value whose cume_dist() reaches the fraction");
  }

  /** Returns a call of another aggregate with this call's DISTINCT, FILTER and OVER. */
  private static String aggregate(Call call, String name, String arguments)
      throws StatementException {
    StringBuilder sql = new StringBuilder(name);
    sql.append(call.application().options().distinct() ? "(DISTINCT " : "(")
        .append(arguments)
        .append(')');
    for (int i = 0; i < call.clauses().size(); i++) {
      Form form = call.node().clauses().get(i).form();
      if (form != Form.SORT_KEY) {
        sql.append(
            (form == Form.WINDOW ? " OVER %s" : " FILTER (WHERE %s)")
                .formatted(call.clauses().get(i).sql()));
      }
    }
    return sql.toString();
  }
}
