package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.runtime.compute.ArrayFamily;
import dev.lockstep.sql.runtime.compute.BytesFamily;
import dev.lockstep.sql.runtime.compute.CitextFamily;
import dev.lockstep.sql.runtime.compute.ConversionFamily;
import dev.lockstep.sql.runtime.compute.DateFamily;
import dev.lockstep.sql.runtime.compute.FunctionFamily;
import dev.lockstep.sql.runtime.compute.JsonFamily;
import dev.lockstep.sql.runtime.compute.RaisedError;
import dev.lockstep.sql.runtime.compute.StandardFunctions;
import dev.lockstep.sql.runtime.format.TextFamily;
import dev.lockstep.sql.runtime.regex.RegexFamily;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.sqlite.Function;

/** The Java functions that exist from log format 4 on. */
public final class FunctionFamilies {
  public static final int FORMAT = 4;

  private static final List<FunctionFamily> ALL =
      List.of(
          ArrayFamily.FUNCTIONS,
          BytesFamily.FUNCTIONS,
          CitextFamily.FUNCTIONS,
          ConversionFamily.FUNCTIONS,
          DateFamily.FUNCTIONS,
          JsonFamily.FUNCTIONS,
          RaisedError.FUNCTIONS,
          RegexFamily.FUNCTIONS,
          StandardFunctions.PLACEHOLDERS,
          TextFamily.FUNCTIONS);

  public static final Set<String> NAMES =
      Stream.concat(
              Stream.of(
                  CurrentValueFunctions.GET, CurrentValueFunctions.SET, ForeignKeysFunction.NAME),
              ALL.stream()
                  .flatMap(
                      family ->
                          Stream.concat(
                              family.scalars().stream().map(FunctionFamily.Scalar::name),
                              family.aggregates().stream().map(FunctionFamily.Aggregate::name))))
          .collect(Collectors.toUnmodifiableSet());

  private FunctionFamilies() {}

  public static void register(Connection connection) throws SQLException {
    for (FunctionFamily family : ALL) {
      for (FunctionFamily.Scalar each : family.scalars()) {
        ScalarFunction.register(
            connection,
            each.name(),
            each.argumentCount(),
            arguments -> storable(each.body().apply(arguments)));
      }
      for (FunctionFamily.Aggregate each : family.aggregates()) {
        Function.create(
            connection,
            each.name(),
            new CollectingAggregate(rows -> storable(each.body().apply(rows))),
            each.argumentCount(),
            0);
      }
    }
  }

  /** Converts a function's result to one of SQLite's storage classes. */
  private static Object storable(Object result) {
    if (result instanceof Boolean truth) {
      return truth ? 1L : 0L;
    } else if (result instanceof Integer integer) {
      return integer.longValue();
    } else if (result == null
        || result instanceof Long
        || result instanceof Double
        || result instanceof String
        || result instanceof byte[]) {
      return result;
    }
    throw new IllegalStateException("SQLite cannot store a " + result.getClass().getName());
  }
}
