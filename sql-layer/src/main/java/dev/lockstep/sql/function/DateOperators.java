package dev.lockstep.sql.function;

import static dev.lockstep.sql.function.ParameterType.ANY;

import dev.lockstep.sql.lower.value.Clocks;
import dev.lockstep.sql.type.SqlType;
import java.util.List;
import java.util.stream.Stream;

/** The operators and special forms of dates, times and intervals. */
final class DateOperators {
  private static final List<Overload> FORMS =
      List.of(
          Overload.of("CURRENT_DATE").returns(SqlType.DATE),
          Overload.takes()
              .named("CURRENT_TIME", "CURRENT_TIMESTAMP")
              .returns(call -> Clocks.type(call.name(), call.site().clockHasFraction()))
              .loweredBy(call -> call.result(Clocks.sql(call.name(), call.type()))),
          Overload.of("AT TIME ZONE", ANY, ANY)
              .returns(call -> TimeZones.type(call.argument(0)))
              .loweredBy(call -> TimeZones.lower(call, call.argument(0), call.argument(1))),
          Overload.of("floor", DateFunctions.MOMENT, ANY)
              .when(call -> call.separators().equals("TO"))
              .returns(SqlType.TEXT)
              .loweredBy(DateUnits::floor));

  static final List<Overload> ALL =
      Stream.of(FORMS, Intervals.ALL, IntervalOperators.ALL, DateArithmetic.ALL)
          .flatMap(List::stream)
          .toList();

  private DateOperators() {}
}
