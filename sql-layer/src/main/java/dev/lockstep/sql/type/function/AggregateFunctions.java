package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.NumberOperators.FLOAT;
import static dev.lockstep.sql.type.function.NumberOperators.NUMBER;
import static dev.lockstep.sql.type.function.Overload.takes;
import static dev.lockstep.sql.type.function.ParameterType.ANY;
import static dev.lockstep.sql.type.function.SqlFunction.aggregate;
import static dev.lockstep.sql.type.function.SqlFunction.window;

import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.RuntimeCheck;
import dev.lockstep.sql.runtime.compute.ValueRange;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.type.CommonTypes;
import dev.lockstep.sql.type.NumberTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Trait;
import java.util.ArrayList;
import java.util.List;

/** The aggregates and window functions. The template of an aggregate is one call of another. */
final class AggregateFunctions {
  private static final ParameterType WHOLE = ParameterType.INTEGER.unchecked();

  static final List<SqlFunction> AGGREGATES =
      List.of(
          aggregate("any_value(value)", "One of the values", "any_value(name)")
              .template("min(?1)")
              .with(takes(ANY).sameAs("min", "?1")),
          aggregate("avg(x)", "The average", "avg(price)", "avg(qty)", "avg(x)")
              .partlyPortable()
              .with(takes(NUMBER).returns(Sums::typeOfAverage).loweredBy(Sums::average)),
          aggregate(
                  "bool_and every logical_and(condition)",
                  "Whether all are true",
                  "bool_and(paid)",
                  "every(qty > 0 OR paid) FILTER (WHERE id < 3)")
              .template("min(?1 <> 0)")
              .with(takes(ANY).sameAs("min", "?1 <> 0")),
          aggregate(
                  "bool_or logical_or(condition)",
                  "Whether any is true",
                  "bool_or(paid)",
                  "bool_or(DISTINCT qty < 0)",
                  "bool_or(NOT paid) OVER (ORDER BY id)")
              .template("max(?1 <> 0)")
              .with(takes(ANY).sameAs("max", "?1 <> 0")),
          ofPairs("corr", "The correlation coefficient"),
          aggregate(
                  "count([value])",
                  "The number of rows, or of values",
                  "count(*)",
                  "count(DISTINCT paid)")
              .with(
                  RowCounts.OF_COLUMNS,
                  takes(ANY).optional(1).returns(SqlType.COUNT).loweredBy(Call::keepExact),
                  RowCounts.OVERLOAD),
          ofPairs("covar_pop", "The covariance of a population"),
          ofPairs("covar_samp", "The covariance of a sample"),
          aggregate(
                  "group_concat listagg(s[, separator])",
                  "Joins texts, by default with commas",
                  "listagg(name, ';') WITHIN GROUP (ORDER BY id)")
              .withinGroup()
              .partlyPortable()
              .with(
                  takes(ANY, ANY)
                      .optional(1)
                      .returns(OrderedAggregates::typeOfJoin)
                      .loweredBy(OrderedAggregates::join)),
          aggregate("lower_quartile(x)", "The first quartile", "lower_quartile(qty)")
              .nodesOnly()
              .with(takes(FLOAT)),
          aggregate(
                  "max(value, ...)",
                  "The greatest value; of several arguments, in one row",
                  "max(price)",
                  "max(name)")
              .with(extreme(takes(ANY)), extreme(takes(ANY, ANY).variadic().scalar())),
          aggregate("median(x)", "The median", "median(x)")
              .with(takes(FLOAT).returns(SqlType.REAL).loweredBy(Floats::function)),
          aggregate(
                  "min(value, ...)",
                  "The least value; of several arguments, in one row",
                  "min(due)",
                  "min(name)")
              .with(extreme(takes(ANY)), extreme(takes(ANY, ANY).variadic().scalar())),
          aggregate("mode(x)", "The most frequent number", "mode(qty)")
              .nodesOnly()
              .with(takes(FLOAT)),
          aggregate("percentile(x, percent)", "An interpolated percentile", "percentile(x, 90)")
              .with(takes(FLOAT, FLOAT).returns(SqlType.REAL).loweredBy(Floats::function)),
          aggregate(
                  "percentile_cont(x[, fraction])",
                  "An interpolated percentile",
                  "percentile_cont(0.9) WITHIN GROUP (ORDER BY x)")
              .withinGroup()
              .with(
                  takes(FLOAT, FLOAT)
                      .optional(1)
                      .returns(OrderedAggregates::typeOfContinuous)
                      .loweredBy(OrderedAggregates::percentile)),
          aggregate(
                  "percentile_disc(x[, fraction])",
                  "The value at a literal fraction",
                  "percentile_disc(0.5) WITHIN GROUP (ORDER BY qty)")
              .withinGroup()
              .with(
                  takes(ANY, ANY)
                      .optional(1)
                      .returns(call -> OrderedAggregates.ranked(call).type())
                      .loweredBy(OrderedAggregates::discretePercentile)),
          ofPairs("regr_avgx", "The average of x"),
          ofPairs("regr_avgy", "The average of y"),
          aggregate("regr_count(y, x)", "The number of pairs", "regr_count(price, x)")
              .nodesOnly()
              .with(takes(FLOAT, FLOAT).returns(SqlType.COUNT)),
          ofPairs("regr_intercept", "The intercept of the regression line"),
          ofPairs("regr_r2", "The square of `corr`"),
          ofPairs("regr_slope", "The slope of the regression line"),
          ofPairs("regr_sxx", "The sum of the squared deviations of x"),
          ofPairs("regr_sxy", "The sum of the products of the deviations"),
          ofPairs("regr_syy", "The sum of the squared deviations of y"),
          aggregate("stddev stddev_samp(x)", "The standard deviation of a sample", "stddev(x)")
              .nodesOnly()
              .with(takes(FLOAT).returns(SqlType.REAL).loweredBy(Floats::function)),
          aggregate("stddev_pop(x)", "The standard deviation of a population", "stddev_pop(x)")
              .nodesOnly()
              .with(takes(FLOAT).returns(SqlType.REAL).loweredBy(Floats::function)),
          aggregate("stdev(x)", "Like `stddev`, but 0 for fewer than two values", "stdev(x)")
              .nodesOnly()
              .with(takes(FLOAT)),
          aggregate(
                  "string_agg(s, separator)",
                  "Joins texts",
                  "string_agg(name, ';' ORDER BY id)",
                  "string_agg(DISTINCT name, ',' ORDER BY name)")
              .withinGroup()
              .partlyPortable()
              .with(
                  takes(ANY, ANY)
                      .optional(1)
                      .returns(OrderedAggregates::typeOfJoin)
                      .loweredBy(OrderedAggregates::join)),
          aggregate("sum(x)", "The sum", "sum(price)", "sum(qty)", "sum(x)")
              .partlyPortable()
              .with(takes(NUMBER).returns(Sums::typeOfSum).loweredBy(Sums::sum)),
          aggregate("total(x)", "The sum in floating point; 0 for no rows", "total(x)")
              .with(takes(FLOAT).returns(SqlType.REAL).loweredBy(Floats::function)),
          aggregate("upper_quartile(x)", "The third quartile", "upper_quartile(qty)")
              .nodesOnly()
              .with(takes(FLOAT)),
          aggregate("var_pop(x)", "The variance of a population", "var_pop(x)")
              .nodesOnly()
              .with(takes(FLOAT).returns(SqlType.REAL).loweredBy(Floats::function)),
          aggregate("var_samp(x)", "The variance of a sample", "var_samp(x)")
              .nodesOnly()
              .with(takes(FLOAT).returns(SqlType.REAL).loweredBy(Floats::function)),
          aggregate("variance(x)", "Like `var_samp`", "variance(qty)")
              .nodesOnly()
              .with(
                  takes(FLOAT)
                      .returns(SqlType.REAL)
                      .loweredBy(call -> call.renamed("var_samp", Floats.argumentsOf(call)))));

  static final List<SqlFunction> WINDOWS =
      List.of(
          window(
                  "cume_dist()",
                  "The share of rows up to this one's peers",
                  "cume_dist() OVER (ORDER BY paid)")
              .with(takes().returns(SqlType.REAL)),
          window("dense_rank()", "The rank, without gaps", "dense_rank() OVER (ORDER BY paid)")
              .with(takes().returns(SqlType.COUNT)),
          window(
                  "first_value(value)",
                  "The value in the frame's first row",
                  "first_value(name) OVER (ORDER BY qty)")
              .with(ofOtherRow(takes(ANY))),
          window(
                  "lag(value[, n[, default]])",
                  "The value n rows earlier",
                  "lag(price) OVER (ORDER BY id)",
                  "lag(qty, 2, 0) OVER (ORDER BY id)")
              .with(offsetRow()),
          window(
                  "last_value(value)",
                  "The value in the frame's last row",
                  "last_value(due) OVER (ORDER BY id)")
              .with(ofOtherRow(takes(ANY))),
          window(
                  "lead(value[, n[, default]])",
                  "The value n rows later",
                  "lead(name, 2) OVER (ORDER BY id)")
              .with(offsetRow()),
          window(
                  "nth_value(value, n)",
                  "The value in the frame's nth row",
                  "nth_value(name, 2) OVER (ORDER BY id)")
              .with(ofOtherRow(takes(ANY, WHOLE))),
          window("ntile(n)", "Which of n equal groups holds the row", "ntile(4) OVER (ORDER BY id)")
              .with(takes(WHOLE).returns(SqlType.INTEGER)),
          window("percent_rank()", "The rank, from 0 to 1", "percent_rank() OVER (ORDER BY paid)")
              .with(takes().returns(SqlType.REAL)),
          window("rank()", "The rank, with gaps", "rank() OVER (ORDER BY paid)")
              .with(takes().returns(SqlType.COUNT)),
          window("row_number()", "The row's number, from 1", "row_number() OVER (ORDER BY name)")
              .with(takes().returns(SqlType.COUNT)));

  /** Calcite replaces a call with a number in each grouping set. */
  static final SqlFunction GROUPING =
      aggregate("grouping grouping_id(key, ...)", "")
          .unreserved()
          .with(
              Overload.takes(ParameterType.ANY)
                  .variadic()
                  .returns(
                      call -> NumberTypes.of((1L << Math.min(call.size(), Integer.SIZE - 1)) - 1)));

  private AggregateFunctions() {}

  private static SqlFunction ofPairs(String name, String description) {
    return aggregate(name + "(y, x)", description, name + "(price, x)")
        .nodesOnly()
        .with(takes(FLOAT, FLOAT).returns(SqlType.REAL).loweredBy(Floats::function));
  }

  private static Overload extreme(Overload overload) {
    return overload
        .returns(call -> Choices.orderedType(call).with(Trait.VARYING, false))
        .loweredBy(AggregateFunctions::extremeOf);
  }

  private static Operand extremeOf(Call call) throws StatementException {
    List<Operand> values = Choices.ordered(call);
    return call.size() == 1 && WideExtremes.areNeeded(call, values)
        ? WideExtremes.ofRows(call, values.get(0))
        : call.keep(values);
  }

  private static Overload ofOtherRow(Overload overload) {
    return overload.returns(call -> call.type(0)).loweredBy(AggregateFunctions::firstArgument);
  }

  private static Operand firstArgument(Call call) throws StatementException {
    return Choices.handOn(call, call.arguments(), List.of(0), call::keep);
  }

  /** Returns {@code lag} or {@code lead}, which miss rows in SQLite if the offset is negative. */
  private static Overload offsetRow() {
    return takes(ANY, ANY.describedAs(SqlType.BIGINT), ANY)
        .optional(2)
        .returns(call ->
            call.size() == 1 ? call.type(0) : CommonTypes.of(withoutOffset(call.arguments())))
        .loweredBy(call -> call.size() == 1 ? firstArgument(call) : withCheckedOffset(call));
  }

  private static Operand withCheckedOffset(Call call) throws StatementException {
    Operand offset = call.argument(1);
    List<Operand> values =
        new ArrayList<>(call.context().comparisons().unify(withoutOffset(call.arguments())));
    values.add(
        1,
        RuntimeCheck.isRangeCheck(offset.bound())
            ? offset
            : RuntimeCheck.within(offset, ValueRange.ROW_OFFSET));
    return Choices.handOn(call, values, call.size() == 2 ? List.of(0) : List.of(0, 2), call::keep);
  }

  private static <T> List<T> withoutOffset(List<T> arguments) {
    List<T> results = new ArrayList<>(arguments);
    results.remove(1);
    return results;
  }
}
