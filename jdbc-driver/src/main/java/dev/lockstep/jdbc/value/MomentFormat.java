package dev.lockstep.jdbc.value;

import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.protocol.Values;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.Calendar;

/**
 * A connection's format for writing and reading dates and times.
 *
 * @param zone the zone for writing instants, and for reading texts without an offset
 * @param form the storage format, which also determines how numbers are read
 * @param pattern a custom text format, or null; SQLite's formats are always readable too
 * @param asText whether {@code getObject} returns the stored text
 * @param hasSessionZone whether the node reads a bound text without an offset as a local time
 * @param staysInUtc whether the {@link #localZone} is UTC, whatever zone the JVM has
 */
public record MomentFormat(
    ZoneId zone,
    DateTimeForm form,
    DateTimeFormatter pattern,
    boolean asText,
    boolean hasSessionZone,
    boolean staysInUtc) {
  /** The date added to a time of day in formats that cannot store a time alone. */
  private static final LocalDate FIRST_DAY = LocalDate.EPOCH;

  public MomentFormat(ZoneId zone, DateTimeForm form, DateTimeFormatter pattern) {
    this(zone, form, pattern, false, false, false);
  }

  /** Returns the default format: SQLite's date and time text. */
  public static MomentFormat text(ZoneId zone) {
    return new MomentFormat(zone, DateTimeForm.TEXT, null);
  }

  public MomentFormat in(ZoneId other) {
    return new MomentFormat(other, form, pattern, asText, hasSessionZone, staysInUtc);
  }

  /** Returns this format for a database whose TIMESTAMP columns hold times in UTC. */
  public MomentFormat stayingInUtc() {
    return new MomentFormat(zone, form, pattern, asText, hasSessionZone, true);
  }

  /** Returns the zone in which PostgreSQL's kind converts between an instant and a TIMESTAMP. */
  public ZoneId localZone() {
    return staysInUtc ? ZoneOffset.UTC : ZoneId.systemDefault();
  }

  /** Returns this format in the calendar's zone, or unchanged if the calendar is null. */
  public MomentFormat in(Calendar calendar) {
    return calendar == null ? this : in(calendar.getTimeZone().toZoneId());
  }

  /**
   * Returns whether this format matches how the standard SQL mode stores dates: as SQLite date
   * strings in UTC.
   */
  public boolean suitsStandardMode() {
    return isPlainText() && zone.normalized().equals(ZoneOffset.UTC);
  }

  // ---- writing

  private boolean isPlainText() {
    return pattern == null && (form == DateTimeForm.TEXT || form == DateTimeForm.TEXT_MILLIS);
  }

  /** Appends ".000" to a time without a fraction if this format always has milliseconds. */
  private String withFraction(String text) {
    return form == DateTimeForm.TEXT_MILLIS && text.indexOf('.') < 0 ? text + ".000" : text;
  }

  /** Converts an instant to the value to store in the database. */
  public Object stored(Instant instant) throws SQLException {
    if (!isPlainText()) {
      return number(instant);
    }
    try {
      LocalDateTime local = LocalDateTime.ofInstant(instant, zone);
      String text = withFraction(checked(Moment.text(local), instant));
      // When clocks go back, two instants share a local time. The later one gets an explicit
      // offset.
      return local.atZone(zone).toInstant().equals(instant)
          ? text
          : withOffset(text, instant, zone.getRules().getOffset(instant));
    } catch (DateTimeException e) {
      throw beyond(instant, e);
    }
  }

  /**
   * Converts a {@code java.util.Date} to the value to store in the database. A text has the date
   * and time that the object shows in this zone. For old dates, java.time would compute others: it
   * knows local mean time, and has no Julian calendar.
   */
  public Object stored(java.util.Date date) throws SQLException {
    Instant instant = Instant.ofEpochMilli(date.getTime()).plusNanos(nanosOf(date));
    LocalDateTime shown = Moment.local(date, zone);
    if (!isPlainText()) {
      Object stored = number(instant);
      Moment read = stored instanceof String text ? read(text) : null;
      return read != null && read.offset() == null ? stored(shown) : stored;
    }
    String text = withFraction(checked(Moment.text(shown), date));
    boolean isUnambiguous =
        Moment.isJulian(date)
            || new Moment(shown, null).timestamp(zone).getTime() == date.getTime();
    return isUnambiguous ? text : withOffset(text, instant, Moment.offsetOf(date, zone));
  }

  /** Returns a timestamp's nanoseconds within its millisecond. */
  private static int nanosOf(java.util.Date date) {
    return date instanceof Timestamp timestamp ? timestamp.getNanos() % 1_000_000 : 0;
  }

  private String withOffset(String text, Instant instant, ZoneOffset offset) {
    return offset.getTotalSeconds() % 60 == 0
        ? text + offset.getId()
        : withFraction(Moment.text(LocalDateTime.ofInstant(instant, ZoneOffset.UTC))) + "Z";
  }

  /** Converts a date and time without a zone to the value to store in the database. */
  public Object stored(LocalDateTime moment) throws SQLException {
    return isPlainText()
        ? withFraction(checked(Moment.text(moment), moment))
        : number(moment.atZone(zone).toInstant());
  }

  /** Converts a date to the value to store in the database. */
  public Object stored(LocalDate date) throws SQLException {
    return isPlainText() ? checked(Moment.text(date), date) : stored(date.atStartOfDay());
  }

  /** Converts a time of day to the value to store in the database. */
  public Object stored(LocalTime time) throws SQLException {
    return isPlainText() ? withFraction(Moment.text(time)) : stored(FIRST_DAY.atTime(time));
  }

  /**
   * Converts a time of day with an offset to the value to store in the database. Only the text
   * format preserves the offset.
   */
  public Object stored(OffsetTime time) throws SQLException {
    if (!isPlainText()) {
      return number(time.atDate(FIRST_DAY).toInstant());
    }
    if (time.getOffset().getTotalSeconds() % 60 != 0) {
      throw DriverSqlState.INVALID_DATE.exception("the offset of " + time + " has seconds");
    }
    return withFraction(Moment.text(time.toLocalTime()))
        + (time.getOffset().equals(ZoneOffset.UTC) ? "Z" : time.getOffset().getId());
  }

  private Object number(Instant instant) throws SQLException {
    try {
      return switch (form) {
        case TEXT, TEXT_MILLIS -> pattern.format(instant.atZone(zone));
        case EPOCH_MILLIS -> instant.toEpochMilli();
        case EPOCH_SECONDS -> instant.getEpochSecond();
        case JULIAN_DAY -> Moment.julianDay(instant.toEpochMilli());
      };
    } catch (DateTimeException | ArithmeticException e) {
      throw beyond(instant, e);
    }
  }

  private static String checked(String text, Object value) throws SQLException {
    if (text == null) {
      throw beyond(value, null);
    }
    return text;
  }

  private static SQLException beyond(Object value, Exception cause) {
    return DriverSqlState.INVALID_DATE.exception(
        value + " is outside the years that can be stored, 0 to 9999", cause);
  }

  // ---- reading

  /** Parses a cell as a date or time, or returns null if it is neither. */
  public Moment read(Cell cell) {
    return switch (cell.storageClass()) {
      case Values.INTEGER ->
          switch (form) {
            case TEXT, TEXT_MILLIS -> Moment.of(cell.integer());
            // A Julian day is normally a REAL. At noon, however, it is a whole number, which SQLite
            // stores as an INTEGER in columns such as TIMESTAMP.
            case JULIAN_DAY -> Moment.ofJulianDay(cell.integer());
            case EPOCH_MILLIS -> Moment.ofMillis(cell.integer());
            case EPOCH_SECONDS -> Moment.ofSeconds(cell.integer());
          };
      case Values.REAL ->
          form == DateTimeForm.JULIAN_DAY
              ? Moment.ofJulianDay(cell.real())
              : Moment.of(cell.real());
      case Values.TEXT -> read(cell.text());
      default -> null;
    };
  }

  /**
   * Records how a date was stored, if the driver would write the same date differently (for
   * example, without the T in {@code 2026-01-31T10:00:00}). When the application later uses the
   * date in a WHERE clause, the driver can then send the stored form, which matches the row.
   *
   * @param object the date that was read from {@code cell}
   * @return {@code object}
   */
  <T extends java.util.Date> T remembered(T object, Cell cell) throws SQLException {
    boolean text = cell.storageClass() == Values.TEXT;
    boolean quick = text && pattern == null && form == DateTimeForm.TEXT;
    if (quick && Moment.isWritten(cell.text(), object)) {
      return object;
    }
    Object written;
    try {
      written = Parameters.of(object, this);
    } catch (SQLException e) {
      // The date is outside the range that the driver can write.
      return object;
    }
    Moment again = text && written instanceof String form ? read(form) : null;
    boolean whole = again == null || again.instant(zone).equals(read(cell).instant(zone));
    if (whole && !cell.table().isEmpty() && !written.equals(cell.value())) {
      ReadMoment.remember(
          object, new ReadMoment(cell.table(), cell.nameInTable(), cell.value(), written));
    }
    return object;
  }

  /** Parses a text as a date or time, or returns null if it is neither. */
  public Moment read(String text) {
    Moment moment = pattern == null ? null : byPattern(text);
    return moment == null ? Moment.of(text) : moment;
  }

  private Moment byPattern(String text) {
    try {
      TemporalAccessor parsed = pattern.parse(text);
      LocalDate date = parsed.query(TemporalQueries.localDate());
      LocalTime time = parsed.query(TemporalQueries.localTime());
      LocalDateTime local =
          (date == null ? FIRST_DAY : date).atTime(time == null ? LocalTime.MIDNIGHT : time);
      ZoneId written = parsed.query(TemporalQueries.zone());
      ZoneOffset offset =
          parsed.isSupported(ChronoField.OFFSET_SECONDS)
              ? ZoneOffset.ofTotalSeconds(parsed.get(ChronoField.OFFSET_SECONDS))
              : written == null ? null : ZonedDateTime.of(local, written).getOffset();
      return new Moment(local, offset);
    } catch (DateTimeException e) {
      return null;
    }
  }
}
