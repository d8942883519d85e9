package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.ParameterType.ANY;

import dev.lockstep.sql.lower.value.Clocks;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import java.util.List;
import java.util.stream.Stream;

/** The operators and special forms of dates, times and intervals. */
final class DateOperators {
  private static final List<Overload> FORMS =
      List.of(
          Overload.of("CURRENT_DATE").returns(SqlType.DATE).loweredBy(DateOperators::today),
          Overload.takes()
              .named("CURRENT_TIME", "CURRENT_TIMESTAMP")
              .returns(call -> Clocks.type(call.name(), call.site()))
              .loweredBy(DateOperators::clock),
          Overload.of("AT TIME ZONE", ANY, ANY)
              .returns(call -> TimeZones.type(call.argument(0)))
              .loweredBy(call -> TimeZones.lower(call, call.argument(0), call.argument(1))),
          Overload.of("floor", DateFunctions.MOMENT, ANY)
              .when(call -> call.separators().equals("TO"))
              .returns(SqlType.TEXT)
              .inLocalTime()
              .loweredBy(DateUnits::floor));

  static final List<Overload> ALL =
      Stream.of(FORMS, Intervals.ALL, IntervalOperators.ALL, DateArithmetic.ALL)
          .flatMap(List::stream)
          .toList();

  private DateOperators() {}

  private static Operand today(Call call) throws StatementException {
    return call.zones().apply()
        ? call.marked(
            "substr(" + call.zones().call("lockstep_local", "CURRENT_TIMESTAMP") + ", 1, 10)")
        : call.keep();
  }

  private static Operand clock(Call call) throws StatementException {
    if (call.zones().apply() && call.type().is(Kind.TIME)) {
      String now = Clocks.sql("CURRENT_TIMESTAMP", call.type());
      return call.marked("substr(" + call.zones().call("lockstep_local", now) + ", 12)");
    }
    return call.result(Clocks.sql(call.name(), call.type()));
  }
}
