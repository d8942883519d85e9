package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.Overload.takes;
import static dev.lockstep.sql.type.function.ParameterType.ANY;
import static dev.lockstep.sql.type.function.ParameterType.BIGINT;
import static dev.lockstep.sql.type.function.ParameterType.REAL;
import static dev.lockstep.sql.type.function.ParameterType.TEXT;
import static dev.lockstep.sql.type.function.SqlFunction.scalar;
import static dev.lockstep.sql.type.function.TextParameters.STRING;

import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.Zones;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ParameterCheck.Rule;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import java.util.List;

/** The functions that format values as texts, or read them from texts. */
final class FormatFunctions {
  static final List<SqlFunction> ALL =
      List.of(
          scalar("pg_size_pretty(bytes)", "A size with its unit", "pg_size_pretty(qty * 1e6)")
              .unreserved()
              .inJava(takes(ParameterType.NUMERIC).returns(SqlType.TEXT)),
          scalar("quote_ident(s)", "The text as an SQL name", "quote_ident(name)")
              .inJava(takes(TEXT).returns(SqlType.TEXT)),
          scalar("quote_literal(value)", "The value as an SQL string", "quote_literal(name)")
              .prefixed()
              .nodesOnly()
              .with(
                  takes(ANY)
                      .named("quote_literal")
                      .definedAs("lockstep_quote_literal(CAST(?1 AS TEXT))"),
                  takes(STRING).named("lockstep_quote_literal").returns(SqlType.TEXT)),
          scalar(
                  "quote_nullable(value)",
                  "Like `quote_literal`, but spells NULL out",
                  "quote_nullable(qty)")
              .nodesOnly()
              .with(
                  takes(ANY)
                      .definedAs("coalesce(lockstep_quote_literal(CAST(?1 AS TEXT)), 'NULL')")),
          scalar(
                  "to_char(value, template)",
                  "Formats a date, time or number",
                  "to_char(seen, 'YYYY-MM-DD HH24:MI')",
                  "to_char(price, 'FM9,990.00')")
              .prefixed()
              .nodesOnly()
              .with(
                  toChar(
                      "lockstep_float_to_char",
                      TextParameters.only(SqlType.REAL, type -> type.is(Kind.REAL))),
                  toChar(
                      TextParameters.only(
                          SqlType.TIMESTAMPTZ, type -> type.hasZone() || type.is(Kind.DATE)),
                      FormatFunctions::instantToChar),
                  toChar(
                      "lockstep_to_char",
                      TextParameters.only(SqlType.TIMESTAMP, SqlType::isMoment)),
                  toChar(
                      "lockstep_to_char",
                      TextParameters.only(SqlType.NUMERIC, FormatFunctions::mayBeExactNumber))),
          scalar("to_date(s, template)", "Reads a date", "to_date('31.01.2026', 'DD.MM.YYYY')")
              .inJava(takes(TEXT, TEXT).returns(SqlType.DATE)),
          scalar("to_hex(n)", "The integer in hexadecimal digits", "to_hex(qty)")
              .prefixed()
              .nodesOnly()
              .with(takes(BIGINT).returns(SqlType.TEXT).loweredBy(FormatFunctions::toHex)),
          scalar("to_number(s, template)", "Reads a number", "to_number('1,234.50', '9,999.99')")
              .inJava(takes(TEXT, TEXT).returns(SqlType.NUMERIC)),
          scalar(
                  "to_timestamp(value[, template])",
                  "Reads a timestamp, or converts the seconds since 1970",
                  "to_timestamp(qty) < seen",
                  "to_timestamp('2021 13', 'YYYY HH24') < seen")
              .inJava(takes(REAL).returns(SqlType.TIMESTAMPTZ))
              .with(
                  takes(TEXT, TEXT)
                      .returns(SqlType.TIMESTAMPTZ)
                      .loweredBy(FormatFunctions::toTimestamp)));

  private FormatFunctions() {}

  private static Overload toChar(String function, ParameterType value) {
    return toChar(value, call -> toChar(function, call));
  }

  private static Overload toChar(ParameterType value, Overload.Lowering lowering) {
    return takes(value.describedAs(SqlType.DYNAMIC), TEXT)
        .returns(SqlType.TEXT)
        .loweredBy(lowering);
  }

  private static Operand toChar(String function, Call call) throws StatementException {
    call.context().parameters().restrict(call.argument(0), Rule.NO_FLOATING_POINT);
    Operand value = call.zones().toWallClock(call.argument(0));
    if (value.isLong()) {
      return call.callOf(
          "lockstep_decimal_to_char",
          value.exact().sql(),
          call.converted(call.argument(1), SqlType.TEXT));
    }
    String text = DateText.formatted(call, value);
    return text == null
        ? call.callOf(function, value.sql(), call.converted(call.argument(1), SqlType.TEXT))
        : call.marked(text);
  }

  private static Operand instantToChar(Call call) throws StatementException {
    Zones zones = call.zones();
    if (!zones.apply() || (zones.areRefused() && isSameInAllZones(call))) {
      return toChar("lockstep_instant_to_char", call);
    }
    Operand moment = call.argument(0);
    String usual =
        zones.call(
            "lockstep_local_to_char",
            zones.toInstant(moment).sql(),
            call.converted(call.argument(1), SqlType.TEXT));
    String inUtc = zones.maySkip(moment) ? DateText.formatted(call, moment) : null;
    return call.marked(zones.unlessUtc(moment, inUtc, usual));
  }

  /** Whether a call formats a date without the time or the zone of its midnight. */
  private static boolean isSameInAllZones(Call call) throws StatementException {
    return call.argument(0).is(Kind.DATE)
        && call.argument(1).literal() instanceof String template
        && !template.matches("(?is).*(TZ|OF|HH|MI|SS).*");
  }

  private static Operand toTimestamp(Call call) throws StatementException {
    List<String> texts = call.converted();
    return call.zones().apply()
        ? call.marked(call.zones().call("lockstep_local_to_timestamp", texts.get(0), texts.get(1)))
        : call.callOf(call.javaName(), texts);
  }

  private static boolean mayBeExactNumber(SqlType type) {
    return type.is(Kind.INTEGER)
        || type.is(Kind.DECIMAL)
        || type.is(Kind.DYNAMIC)
        || type.is(Kind.NULL);
  }

  /** A negative number has as many digits as its type. */
  private static Operand toHex(Call call) throws StatementException {
    Operand number = call.argument(0);
    String sql = call.converted(number, SqlType.BIGINT);
    boolean has32Bits = number.is(Kind.INTEGER) && number.type().size() < Long.SIZE;
    return call.callOf(call.javaName(), has32Bits ? "(" + sql + ") & 4294967295" : sql);
  }
}
