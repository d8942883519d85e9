package dev.lockstep.sql.runtime.value;

import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.List;

/**
 * Turns bound dates and times into texts as PostgreSQL and its driver do, for a session that has a
 * time zone.
 *
 * <p>That driver sends a {@code Timestamp} without a type, as the local time of the JVM or of a
 * {@code Calendar} with its offset. A TIMESTAMP or DATE ignores the offset. An {@code
 * OffsetDateTime} is a TIMESTAMPTZ, so its local time is that of the session.
 */
final class BoundMoments {
  private BoundMoments() {}

  /** Returns a copy of a row that is ready for conversions that know only UTC. */
  static Object[] asTexts(Object[] row, List<ParameterCoercion> coercions, SessionZone zone)
      throws InvalidValueException {
    Object[] texts = row.clone();
    for (ParameterCoercion coercion : coercions) {
      int index = coercion.number() - 1;
      texts[index] =
          row[index] instanceof TemporalAccessor instant
              ? text(instant, coercion, zone)
              : zone.prepare(row[index], coercion.type());
    }
    for (int i = 0; i < texts.length; i++) {
      if (texts[i] instanceof TemporalAccessor instant) {
        // SQLite's date functions need the minutes of an offset.
        texts[i] = withOffset(instant, zone, true);
      }
    }
    return texts;
  }

  private static String text(TemporalAccessor instant, ParameterCoercion target, SessionZone zone)
      throws InvalidValueException {
    ColumnType type = target.type();
    if (type.variant() == ColumnType.Variant.WITH_ZONE) {
      return instant.toString();
    } else if (type.kind() != ColumnType.Kind.DATE && type.kind() != ColumnType.Kind.TIMESTAMP) {
      return withOffset(instant, zone, false);
    }
    LocalDateTime local =
        !isUntyped(instant) && target.use() == Use.COMPARE
            ? zone.toComparand(inUtc(instant))
            : local(instant, zone);
    return type.kind() == ColumnType.Kind.DATE && isUntyped(instant)
        ? Timestamps.text(local.toLocalDate())
        : Timestamps.text(local);
  }

  /** Returns the local time with its offset. A {@code java.sql.Date} gives only its day. */
  private static String withOffset(
      TemporalAccessor instant, SessionZone zone, boolean showsZeroMinutes)
      throws InvalidValueException {
    LocalDateTime local = local(instant, zone);
    if (Timestamps.isStoredDate(Timestamps.withoutOffset(instant.toString()))) {
      return Timestamps.text(local.toLocalDate());
    }
    int offset = (int) ChronoUnit.SECONDS.between(inUtc(instant), local);
    return SessionZone.text(local, offset, showsZeroMinutes);
  }

  private static LocalDateTime local(TemporalAccessor instant, SessionZone zone)
      throws InvalidValueException {
    return isUntyped(instant) ? LocalDateTime.from(instant) : zone.toLocal(inUtc(instant));
  }

  private static LocalDateTime inUtc(TemporalAccessor instant) throws InvalidValueException {
    return Timestamps.parse(instant.toString());
  }

  /** Whether the value is of a class of {@code java.util} or {@code java.sql}. */
  private static boolean isUntyped(TemporalAccessor instant) {
    return ChronoUnit.DAYS.equals(instant.query(TemporalQueries.precision()));
  }
}
