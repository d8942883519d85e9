package dev.lockstep.sql.type.function;

import dev.lockstep.sql.runtime.compute.CalendarInterval;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.TypeErrors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Defines {@code date_bin}, and {@code date_trunc} with a time zone, by simpler SQL. */
final class DateBuckets {
  private DateBuckets() {}

  /**
   * Defines {@code date_trunc} with a zone. A unit shorter than a day keeps the instant's offset,
   * which matters in the hour that the end of summer time repeats.
   */
  static String truncatedInZone(Application call) throws StatementException {
    if (!(call.argument(0).literal() instanceof String unit)) {
      throw call.unsupported("a time zone and a unit that is no literal");
    }
    String instant = "CAST(?2 AS TIMESTAMPTZ)";
    String local = "(" + instant + " AT TIME ZONE ?3)";
    String start = "date_trunc(?1, " + local + ")";
    return Stream.of("hour", "minute", "second").anyMatch(SqlNames.lower(unit)::contains)
        ? "(%s - (%s - %s))".formatted(instant, local, start)
        : "(" + start + " AT TIME ZONE ?3)";
  }

  /** Defines {@code date_bin} as the value minus its distance from the start of its bucket. */
  static String bin(Application call) throws StatementException {
    boolean isLocal =
        call.type(1).is(Kind.TIMESTAMP) && !call.type(1).hasZone() && !call.type(2).hasZone();
    String type = isLocal ? "TIMESTAMP" : "TIMESTAMPTZ";
    String value = "CAST(?2 AS " + type + ")";
    String sinceOrigin =
        "CAST(extract(epoch FROM %s - CAST(?3 AS %s)) * 1000000 AS BIGINT)".formatted(value, type);
    return "(%1$s - ((%2$s %% %3$s + %3$s) %% %3$s) * INTERVAL '1 microsecond')"
        .formatted(value, sinceOrigin, strideMicros(call));
  }

  private static long strideMicros(Application call) throws StatementException {
    String text = literalOf(call.operand(0).written().ungrouped());
    if (text == null) {
      throw call.unsupported("a stride that is no literal");
    }
    try {
      CalendarInterval stride = CalendarInterval.parse(text);
      if (stride.months() != 0 || stride.micros() <= 0) {
        throw call.unsupported("a stride that has months or is not positive");
      }
      return stride.micros();
    } catch (InvalidValueException e) {
      throw TypeErrors.invalid(e);
    }
  }

  private static @Nullable String literalOf(Expression interval) {
    return switch (interval.form()) {
      case STRING -> interval.name();
      case CAST, POSTFIX_CAST, TYPED_LITERAL ->
          SqlNames.same("INTERVAL", interval.name()) ? literalOf(interval.operand(0)) : null;
      case INTERVAL ->
          interval.name().isEmpty()
              ? literalOf(interval.operand(0))
              : IntervalSyntax.textOf(interval);
      default -> null;
    };
  }
}
