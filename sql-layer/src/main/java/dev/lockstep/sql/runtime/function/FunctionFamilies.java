package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.compute.ArrayFamily;
import dev.lockstep.sql.runtime.compute.BytesFamily;
import dev.lockstep.sql.runtime.compute.CitextFamily;
import dev.lockstep.sql.runtime.compute.CollationFamily;
import dev.lockstep.sql.runtime.compute.ConversionFamily;
import dev.lockstep.sql.runtime.compute.DateFamily;
import dev.lockstep.sql.runtime.compute.DecimalFamily;
import dev.lockstep.sql.runtime.compute.FunctionFamily;
import dev.lockstep.sql.runtime.compute.InetFamily;
import dev.lockstep.sql.runtime.compute.IntervalFamily;
import dev.lockstep.sql.runtime.compute.JsonFamily;
import dev.lockstep.sql.runtime.compute.PackedRows;
import dev.lockstep.sql.runtime.compute.RaisedError;
import dev.lockstep.sql.runtime.compute.RangeFamily;
import dev.lockstep.sql.runtime.compute.StandardFunctions;
import dev.lockstep.sql.runtime.compute.UuidFamily;
import dev.lockstep.sql.runtime.format.TextFamily;
import dev.lockstep.sql.runtime.inverted.TermFamily;
import dev.lockstep.sql.runtime.regex.RegexFamily;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import org.sqlite.Function;

/** The Java functions that log formats have added from format 4 on, each with its first format. */
public final class FunctionFamilies {
  private static final List<FunctionFamily> ALL =
      List.of(
          ArrayFamily.FUNCTIONS,
          BytesFamily.FUNCTIONS,
          CitextFamily.FUNCTIONS,
          CollationFamily.FUNCTIONS,
          ConversionFamily.FUNCTIONS,
          DateFamily.FUNCTIONS,
          DecimalFamily.FUNCTIONS,
          InetFamily.FUNCTIONS,
          IntervalFamily.FUNCTIONS,
          JsonFamily.FUNCTIONS,
          PackedRows.FUNCTIONS,
          RaisedError.FUNCTIONS,
          RangeFamily.FUNCTIONS,
          RegexFamily.FUNCTIONS,
          StandardFunctions.PLACEHOLDERS,
          TermFamily.FUNCTIONS,
          TextFamily.FUNCTIONS,
          UuidFamily.FUNCTIONS,
          ZoneFunctions.FIXED);

  /** The first format of each function, by its name. */
  private static final Map<String, Integer> FORMATS = formats();

  public static final Set<String> NAMES = FORMATS.keySet();

  /** The newest format that has added a function. */
  static final int NEWEST_FORMAT = Collections.max(FORMATS.values());

  private FunctionFamilies() {}

  private static Map<String, Integer> formats() {
    Map<String, Integer> formats = new HashMap<>();
    formats.put(CurrentValueFunctions.GET, FirstFormat.CURRVAL);
    formats.put(CurrentValueFunctions.SET, FirstFormat.CURRVAL);
    formats.put(SerialKeyFunction.NAME, FirstFormat.SERIAL_KEYS);
    formats.put(SerialKeyFunction.OF_STATEMENT, FirstFormat.SERIAL_KEYS);
    formats.put(HeldValues.HOLD, FirstFormat.HELD_VALUES);
    formats.put(HeldValues.HELD, FirstFormat.HELD_VALUES);
    formats.put(RolesFunction.NAME, FirstFormat.ROLES);
    AccessFunctions.NAMES.forEach(name -> formats.put(name, FirstFormat.OWNERS));
    formats.put(SettingFunction.NAME, FirstFormat.SESSION_SETTINGS);
    formats.put(SkipsFunction.NAME, FirstFormat.RANGES);
    formats.put(ForeignKeysFunction.NAME, FirstFormat.FOREIGN_KEYS_FUNCTION);
    formats.putAll(ZoneFunctions.FORMATS);
    for (FunctionFamily family : ALL) {
      family.scalars().forEach(each -> add(formats, each.name(), each.format()));
      family.aggregates().forEach(each -> add(formats, each.name(), each.format()));
      family.runningAggregates().forEach(each -> add(formats, each.name(), each.format()));
    }
    return Map.copyOf(formats);
  }

  /** The {@link FormatGate} sees only names, so all signatures of a name share one format. */
  private static void add(Map<String, Integer> formats, String name, int format) {
    Integer other = formats.put(name, format);
    if (other != null && other != format) {
      throw new IllegalStateException(
          "%s has the formats %d and %d; rename the newer one".formatted(name, other, format));
    }
  }

  /** Returns the first format of a function, or 0 if no family has it. */
  static int formatOf(String name) {
    return FORMATS.getOrDefault(name, 0);
  }

  /** Registers the functions of all families whose first format passes a test. */
  public static void register(Connection connection, IntPredicate formats) throws SQLException {
    for (FunctionFamily family : ALL) {
      for (FunctionFamily.Scalar each : family.scalars()) {
        if (formats.test(each.format())) {
          ScalarFunction.register(
              connection,
              each.name(),
              each.argumentCount(),
              arguments -> storable(each.body().apply(arguments)));
        }
      }
      for (FunctionFamily.Running each : family.runningAggregates()) {
        if (formats.test(each.format())) {
          Function.create(connection, each.name(), each.state().get(), 1, 0);
        }
      }
      for (FunctionFamily.Aggregate each : family.aggregates()) {
        if (formats.test(each.format())) {
          Function.create(
              connection,
              each.name(),
              new CollectingAggregate(rows -> storable(each.body().apply(rows))),
              each.argumentCount(),
              0);
        }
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
