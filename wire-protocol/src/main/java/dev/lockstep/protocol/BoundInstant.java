package dev.lockstep.protocol;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalField;
import java.time.temporal.TemporalQueries;
import java.time.temporal.TemporalQuery;

/**
 * A parameter that the application has bound as an instant, such as a {@code Timestamp}. Only the
 * client knows on which day the instant falls, and only the node knows whether the statement needs
 * a day. So the parameter has both forms: its temporal fields are those of {@code local}, and
 * {@link #toString} gives {@code text}.
 *
 * @param text the value for every type but DATE
 * @param local the value for a DATE, in the application's time zone
 * @param losesTime whether the time of day is dropped where the parameter itself is compared with a
 *     DATE; the {@linkplain TemporalQueries#precision precision} is then a day
 */
public record BoundInstant(String text, LocalDateTime local, boolean losesTime)
    implements TemporalAccessor {

  /** The largest encoded size of {@code local} and {@code losesTime}. */
  static final int LOCAL_BYTES_MAX = 15;

  private static final int TEXT_BYTES_MAX = 64;

  void encode(WireWriter out) {
    out.writeString(text);
    out.writeSignedVarLong(local.toLocalDate().toEpochDay());
    out.writeVarLong(local.toLocalTime().toNanoOfDay());
    out.writeBoolean(losesTime);
  }

  static BoundInstant decode(WireReader in) {
    String text = in.readString(TEXT_BYTES_MAX, "bytes of an instant");
    long day = in.readSignedVarLong();
    long nanos = in.readVarLong();
    boolean losesTime = in.readBoolean();
    try {
      return new BoundInstant(
          text, LocalDate.ofEpochDay(day).atTime(LocalTime.ofNanoOfDay(nanos)), losesTime);
    } catch (DateTimeException e) {
      throw new ProtocolException("an instant at nanosecond " + nanos + " of day " + day);
    }
  }

  @Override
  public boolean isSupported(TemporalField field) {
    return local.isSupported(field);
  }

  @Override
  public long getLong(TemporalField field) {
    return local.getLong(field);
  }

  @Override
  @SuppressWarnings("unchecked")
  public <R> R query(TemporalQuery<R> query) {
    boolean isDay = losesTime && query.equals(TemporalQueries.precision());
    return isDay ? (R) ChronoUnit.DAYS : local.query(query);
  }

  @Override
  public String toString() {
    return text;
  }
}
