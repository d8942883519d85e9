package dev.lockstep.sql.type.function;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.lower.value.IntervalValues;
import dev.lockstep.sql.lower.value.LocalDay;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.Parameters;
import dev.lockstep.sql.runtime.compute.CalendarInterval;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.TypeErrors;
import dev.lockstep.sql.type.Typed;

/**
 * AT TIME ZONE, which turns an instant into a local timestamp, and a local timestamp into an
 * instant.
 */
final class TimeZones {
  private TimeZones() {}

  static SqlType type(Typed value) throws StatementException {
    SqlType moment = asTimestamp(value);
    return (moment.hasZone() ? SqlType.TIMESTAMP : SqlType.TIMESTAMPTZ).withScale(moment.scale());
  }

  private static SqlType asTimestamp(Typed value) throws StatementException {
    if (value.is(Kind.TIMESTAMP)) {
      return value.type();
    } else if (value.is(Kind.DATE) || value.is(Kind.NULL) || value.is(Form.STRING)) {
      return SqlType.TIMESTAMPTZ;
    }
    throw TypeErrors.mismatch(
        value, "the operand of AT TIME ZONE; cast it to TIMESTAMP or TIMESTAMPTZ");
  }

  static Operand lower(Call call, Operand value, Operand zone) throws StatementException {
    String moment =
        value.is(Kind.TIMESTAMP)
            ? value.sql()
            : call.conversions().convert(value, SqlType.TIMESTAMPTZ.toColumnType(), Use.CAST, null);
    String history = history(zone, call.context().parameters());
    if (history.equals("'0'")) {
      // Instants are stored in UTC, so only the type changes.
      return call.marked(moment);
    }
    if (call.type().hasZone()) {
      return call.callOf("lockstep_from_time_zone", moment, history);
    }
    Operand local = call.callOf("lockstep_to_time_zone", moment, history);
    return value.is(Kind.TIMESTAMP) && history.startsWith("'")
        ? local.with(new LocalDay(value, history.substring(1, history.length() - 1)))
        : local;
  }

  /** Returns SQL for the zone's offsets. */
  private static String history(Operand zone, Parameters parameters) throws StatementException {
    Bound name = zone.bound().ungrouped();
    Operand offset = IntervalValues.duration(zone);
    if (zone.is(Kind.NULL)) {
      return zone.sql();
    } else if (offset != null) {
      return "(" + offset.sql() + ") / " + CalendarInterval.SECOND_MICROS;
    } else if (name.form() == Form.CAST && zone.is(Kind.TEXT)) {
      name = name.operand(0).ungrouped();
    }
    if (name.form() == Form.STRING) {
      try {
        return Coercion.literal(ZoneName.TYPE.convert(name.name()));
      } catch (InvalidValueException e) {
        throw TypeErrors.invalid(e);
      }
    } else if (name.form() == Form.PARAMETER
        && parameters.convert(name, ColumnType.of(ZoneName.TYPE), Use.CAST, null)) {
      return zone.sql();
    }
    throw Refusal.unsupported(
        "a time zone must be a literal, or a parameter without a cast or another use; for zones in"
            + " a column, write a CASE with one AT TIME ZONE for each");
  }
}
