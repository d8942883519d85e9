package dev.lockstep.sql.function;

import static dev.lockstep.sql.function.ResultType.ANY;
import static dev.lockstep.sql.function.ResultType.ARGUMENT;
import static dev.lockstep.sql.function.ResultType.BOOLEAN;
import static dev.lockstep.sql.function.ResultType.COUNT;
import static dev.lockstep.sql.function.ResultType.INTEGER;
import static dev.lockstep.sql.function.ResultType.NUMBER;
import static dev.lockstep.sql.function.ResultType.REAL;
import static dev.lockstep.sql.function.ResultType.TEXT;
import static dev.lockstep.sql.function.SqlFunction.aggregate;
import static dev.lockstep.sql.function.SqlFunction.window;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Expression;
import java.util.List;
import java.util.stream.Collectors;

/** The aggregates and window functions. The template of an aggregate is one call of another. */
final class AggregateFunctions {
  static final List<SqlFunction> AGGREGATES =
      List.of(
          aggregate("any_value(value)", ARGUMENT, "One of the values", "any_value(name)")
              .template("min(?1)"),
          aggregate("avg(x)", NUMBER, "The average", "avg(price)", "avg(qty)", "avg(x)")
              .with(Rule.AVERAGE)
              .partlyPortable(),
          aggregate(
                  "bool_and every logical_and(condition)",
                  BOOLEAN,
                  "Whether all are true",
                  "bool_and(paid)",
                  "every(qty > 0 OR paid) FILTER (WHERE id < 3)")
              .template("min(?1 <> 0)"),
          aggregate(
                  "bool_or logical_or(condition)",
                  BOOLEAN,
                  "Whether any is true",
                  "bool_or(paid)",
                  "bool_or(DISTINCT qty < 0)",
                  "bool_or(NOT paid) OVER (ORDER BY id)")
              .template("max(?1 <> 0)"),
          ofPairs("corr", "The correlation coefficient"),
          aggregate(
                  "count([value])",
                  COUNT,
                  "The number of rows, or of values",
                  "count(*)",
                  "count(DISTINCT paid)")
              .with(Rule.COUNT),
          ofPairs("covar_pop", "The covariance of a population"),
          ofPairs("covar_samp", "The covariance of a sample"),
          aggregate(
                  "group_concat listagg(s[, separator])",
                  TEXT,
                  "Joins texts, by default with commas",
                  "listagg(name, ';') WITHIN GROUP (ORDER BY id)")
              .withinGroup(AggregateFunctions::join)
              .with(Rule.CONCAT)
              .partlyPortable(),
          aggregate("lower_quartile(x)", ANY, "The first quartile", "lower_quartile(qty)")
              .nodesOnly(),
          aggregate(
                  "max(value, ...)",
                  ARGUMENT,
                  "The greatest value; of several arguments, in one row",
                  "max(price)",
                  "max(name)")
              .with(Rule.MIN_MAX),
          aggregate("median(x)", REAL, "The median", "median(x)"),
          aggregate(
                  "min(value, ...)",
                  ARGUMENT,
                  "The least value; of several arguments, in one row",
                  "min(due)",
                  "min(name)")
              .with(Rule.MIN_MAX),
          aggregate("mode(x)", ANY, "The most frequent number", "mode(qty)").nodesOnly(),
          aggregate(
              "percentile(x, percent)", REAL, "An interpolated percentile", "percentile(x, 90)"),
          aggregate(
                  "percentile_cont(x[, fraction])",
                  REAL,
                  "An interpolated percentile",
                  "percentile_cont(0.9) WITHIN GROUP (ORDER BY x)")
              .withinGroup(AggregateFunctions::percentile),
          aggregate(
                  "percentile_disc(x[, fraction])",
                  ARGUMENT,
                  "The value at the fraction 0, 0.5 or 1",
                  "percentile_disc(0.5) WITHIN GROUP (ORDER BY qty)")
              .withinGroup(AggregateFunctions::percentile)
              .with(Rule.PERCENTILE_DISC),
          ofPairs("regr_avgx", "The average of x"),
          ofPairs("regr_avgy", "The average of y"),
          aggregate("regr_count(y, x)", COUNT, "The number of pairs", "regr_count(price, x)")
              .nodesOnly(),
          ofPairs("regr_intercept", "The intercept of the regression line"),
          ofPairs("regr_r2", "The square of `corr`"),
          ofPairs("regr_slope", "The slope of the regression line"),
          ofPairs("regr_sxx", "The sum of the squared deviations of x"),
          ofPairs("regr_sxy", "The sum of the products of the deviations"),
          ofPairs("regr_syy", "The sum of the squared deviations of y"),
          aggregate(
                  "stddev stddev_samp(x)", REAL, "The standard deviation of a sample", "stddev(x)")
              .nodesOnly(),
          aggregate(
                  "stddev_pop(x)", REAL, "The standard deviation of a population", "stddev_pop(x)")
              .nodesOnly(),
          aggregate("stdev(x)", ANY, "Like `stddev`, but 0 for fewer than two values", "stdev(x)")
              .nodesOnly(),
          aggregate(
                  "string_agg(s, separator)",
                  TEXT,
                  "Joins texts",
                  "string_agg(name, ';' ORDER BY id)",
                  "string_agg(DISTINCT name, ',' ORDER BY name)")
              .withinGroup(AggregateFunctions::join)
              .with(Rule.CONCAT)
              .partlyPortable(),
          aggregate("sum(x)", NUMBER, "The sum", "sum(price)", "sum(qty)", "sum(x)")
              .with(Rule.SUM)
              .partlyPortable(),
          aggregate("total(x)", REAL, "The sum in floating point; 0 for no rows", "total(x)"),
          aggregate("upper_quartile(x)", ANY, "The third quartile", "upper_quartile(qty)")
              .nodesOnly(),
          aggregate("var_pop(x)", REAL, "The variance of a population", "var_pop(x)").nodesOnly(),
          aggregate("var_samp(x)", REAL, "The variance of a sample", "var_samp(x)").nodesOnly(),
          aggregate("variance(x)", REAL, "Like `var_samp`", "variance(qty)")
              .with(Rule.VARIANCE)
              .nodesOnly());

  static final List<SqlFunction> WINDOWS =
      List.of(
          window(
              "cume_dist()",
              REAL,
              "The share of rows up to this one's peers",
              "cume_dist() OVER (ORDER BY paid)"),
          window(
              "dense_rank()", COUNT, "The rank, without gaps", "dense_rank() OVER (ORDER BY paid)"),
          window(
              "first_value(value)",
              ARGUMENT,
              "The value in the frame's first row",
              "first_value(name) OVER (ORDER BY qty)"),
          window(
                  "lag(value[, n[, default]])",
                  ARGUMENT,
                  "The value n rows earlier",
                  "lag(price) OVER (ORDER BY id)",
                  "lag(qty, 2, 0) OVER (ORDER BY id)")
              .with(Rule.OFFSET_ROW),
          window(
              "last_value(value)",
              ARGUMENT,
              "The value in the frame's last row",
              "last_value(due) OVER (ORDER BY id)"),
          window(
                  "lead(value[, n[, default]])",
                  ARGUMENT,
                  "The value n rows later",
                  "lead(name, 2) OVER (ORDER BY id)")
              .with(Rule.OFFSET_ROW),
          window(
              "nth_value(value, n)",
              ARGUMENT,
              "The value in the frame's nth row",
              "nth_value(name, 2) OVER (ORDER BY id)"),
          window(
              "ntile(n)",
              INTEGER,
              "Which of n equal groups holds the row",
              "ntile(4) OVER (ORDER BY id)"),
          window(
              "percent_rank()",
              REAL,
              "The rank, from 0 to 1",
              "percent_rank() OVER (ORDER BY paid)"),
          window("rank()", COUNT, "The rank, with gaps", "rank() OVER (ORDER BY paid)"),
          window(
              "row_number()",
              COUNT,
              "The row's number, from 1",
              "row_number() OVER (ORDER BY name)"));

  private AggregateFunctions() {}

  private static SqlFunction ofPairs(String name, String description) {
    return aggregate(name + "(y, x)", REAL, description, name + "(price, x)").nodesOnly();
  }

  private static String join(Call call) throws StatementException {
    // With DISTINCT, SQLite takes no separator, and uses a comma.
    boolean omitsSeparator = call.options().distinct() && call.size() == 2;
    if (omitsSeparator && !",".equals(call.argument(1).literal())) {
      throw call.unsupported("DISTINCT and another separator than ','");
    } else if (!omitsSeparator
        && !call.options().withinGroup()
        && !call.node().isCallOf("listagg")) {
      return null;
    }
    String keys =
        call.sortKeys().stream()
            .map(key -> call.text().current(key.span()))
            .collect(Collectors.joining(", "));
    return "group_concat("
        + call.sql(0)
        + (call.size() == 1 || omitsSeparator ? "" : ", " + call.sql(1))
        + (keys.isEmpty() ? "" : " ORDER BY " + keys)
        + ")";
  }

  private static String percentile(Call call) throws StatementException {
    if (!call.options().withinGroup() && call.size() == 2) {
      return null;
    } else if (!call.options().withinGroup() || call.size() + call.sortKeys().size() != 2) {
      throw Call.wrongArgumentCount(call.node());
    }
    Expression key = call.sortKeys().get(0);
    if (key.detail() instanceof Detail.Order order && order.descending()) {
      throw call.unsupported("a descending order");
    }
    return call.node().name()
        + "("
        + call.text().current(key.operand(0).span())
        + ", "
        + call.sql(0)
        + ")";
  }
}
