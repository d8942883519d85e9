package dev.lockstep.sql.type.function;

import dev.lockstep.sql.lower.value.Calculation;
import dev.lockstep.sql.lower.value.IntervalValues;
import dev.lockstep.sql.lower.value.LocalDay;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.Zones;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.TypeErrors;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Set;

/** EXTRACT, which gives a decimal as in PostgreSQL, and {@code date_part}, which gives a REAL. */
final class DateFields {
  /** The position and length of each field in a date, which is stored as YYYY-MM-DD. */
  private static final Map<String, String> OF_DATE =
      Map.of("year", "1, 4", "month", "6, 2", "day", "9, 2");

  /** The fields that can have a fraction, with the lengths of their units in microseconds. */
  private static final Map<String, Long> FRACTIONAL =
      Map.of("epoch", 1_000_000L, "second", 1_000_000L, "millisecond", 1_000L);

  /** The SQL that follows a number of microseconds to give each field. */
  private static final Map<String, String> OF_DURATION =
      Map.of(
          "epoch", "",
          "day", " / 86400000000",
          "hour", " / 3600000000 % 24",
          "minute", " / 60000000 % 60",
          "microsecond", " % 60000000");

  /** The SQL that follows the seconds of an offset from UTC to give each field. */
  private static final Map<String, String> OF_OFFSET =
      Map.of("timezone", "", "timezone_hour", " / 3600", "timezone_minute", " / 60 % 60");

  private static final SqlType WHOLE = SqlType.decimal(0, SqlType.largest(8, 0));

  /** The days and hours of an interval are not limited by a larger unit. */
  private static final SqlType WHOLE_OF_INTERVAL = SqlType.decimal(0, SqlType.largest(10, 0));

  /** The fields that {@code lockstep_period_field} knows. */
  private static final Set<String> OF_AGE =
      Set.of("year", "month", "day", "hour", "minute", "microsecond", "epoch");

  private DateFields() {}

  static SqlType decimalType(Application call) throws StatementException {
    String field = field(call);
    SqlType source = call.type(1);
    if (!source.isMoment() && !source.isInterval() && !source.isUntyped()) {
      throw TypeErrors.noFunction("EXTRACT", call.argument(1));
    }
    return FRACTIONAL.containsKey(field)
        ? SqlType.NUMERIC
        : source.isInterval() && field.matches("day|hour") ? WHOLE_OF_INTERVAL : WHOLE;
  }

  static SqlType realType(Application call) throws StatementException {
    decimalType(call);
    return SqlType.REAL;
  }

  static Operand decimal(Call call) throws StatementException {
    String field = field(call.application());
    Operand whole = wholeField(call, whole(field), call.argument(1));
    Long unitMicros = FRACTIONAL.get(field);
    if (unitMicros == null) {
      return whole.marked();
    }
    // The seconds since 1970 have 16 digits. As a quotient, they are rounded where 15 must do.
    return Calculation.of(new Operand(call.node(), whole.sql(), SqlType.BIGINT))
        .apply("/", Calculation.constant(BigDecimal.valueOf(unitMicros).setScale(6)))
        .withPlaces(Long.toString(unitMicros).length() - 1)
        .write(call.node(), call.site().isPortable());
  }

  static Operand real(Call call) throws StatementException {
    return call.marked(
        call.context()
            .longDecimals()
            .nearestReal(call.context().longDecimals().complete(decimal(call)))
            .sql());
  }

  /** Returns the field in lower case and in the singular. */
  private static String field(Application call) throws StatementException {
    if (call.name().equals("extract")) {
      call.requireSeparators("FROM");
    } else if (!(call.argument(0).literal() instanceof String)) {
      throw Refusal.unsupported("the field of date_part must be a literal");
    }
    return SqlNames.lower(call.operand(0).ungrouped().name()).replaceFirst("s$", "");
  }

  /** Returns the field without a fraction from which a field is computed. */
  private static String whole(String field) {
    return FRACTIONAL.containsKey(field) && !field.equals("epoch") ? "microsecond" : field;
  }

  private static Operand wholeField(Call call, String field, Operand source)
      throws StatementException {
    if (!source.type().isInterval()) {
      return Operand.of(ofMoment(call, field, source), WHOLE);
    }
    Operand released = IntervalValues.released(source);
    if (released != null && tellsField(released.type(), field)) {
      return Operand.of(
          released.is(Kind.DURATION)
              ? "(" + released.sql() + ")" + OF_DURATION.get(field)
              : inJava("lockstep_period_field", field, released),
          WHOLE);
    }
    return Operand.of(
        inJava("lockstep_interval_field", field, Intervals.of(call, source)),
        field.matches("day|hour") ? WHOLE_OF_INTERVAL : WHOLE);
  }

  private static String ofMoment(Call call, String field, Operand source)
      throws StatementException {
    Zones zones = call.zones();
    if (zones.applyTo(source) && OF_OFFSET.containsKey(field)) {
      return "(" + zones.call("lockstep_local_offset", source.sql()) + OF_OFFSET.get(field) + ")";
    }
    Operand moment = field.equals("epoch") ? source : zones.toWallClock(source);
    if (moment.type().hasDate() && OF_DATE.containsKey(field)) {
      return "substr(" + LocalDay.of(moment, call.context()) + ", " + OF_DATE.get(field) + ")";
    }
    String text = DateText.field(call, field, moment);
    return text == null ? inJava("lockstep_field", field, moment) : text;
  }

  /** Most released forms cannot tell a day from 24 hours. */
  private static boolean tellsField(SqlType released, String field) {
    return released.is(Kind.DURATION)
        ? field.equals("epoch")
            || (released.equals(Intervals.DIFFERENCE) && OF_DURATION.containsKey(field))
        : released.equals(Intervals.AGE) && OF_AGE.contains(field);
  }

  private static String inJava(String function, String field, Operand source) {
    return function + "(" + Coercion.literal(field) + ", " + source.sql() + ")";
  }
}
