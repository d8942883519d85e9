package dev.lockstep.jdbc.result;

import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.metadata.PostgresType;
import dev.lockstep.jdbc.metadata.PostgresType.Kind;
import dev.lockstep.jdbc.value.Cell;
import dev.lockstep.jdbc.value.Conversions;
import dev.lockstep.jdbc.value.Moment;
import dev.lockstep.jdbc.value.PgObjects;
import dev.lockstep.jdbc.value.PostgresText;
import dev.lockstep.protocol.Values;
import java.math.BigDecimal;
import java.sql.Date;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.GregorianCalendar;

/**
 * A result in PostgreSQL's kind, with pgjdbc's objects and strings. A TIMESTAMPTZ is an instant,
 * which no calendar changes. A TIMESTAMP is a wall time in the calendar's or the JVM's zone.
 */
public final class PostgresResultSet extends LockstepResultSet {
  private final ZoneId sessionZone;

  /** Looked up when first needed; stays null if the application lacks pgjdbc. */
  private PgObjects pgObjects;

  private boolean hasLookedUp;

  public PostgresResultSet(
      OwningStatement statement,
      RowStream rows,
      int fetchSize,
      ColumnFacts facts,
      boolean scrolls,
      RowEditor editor) {
    super(
        statement,
        rows,
        fetchSize,
        statement.lockstepConnection().moments(),
        facts,
        scrolls,
        editor);
    this.sessionZone = statement.lockstepConnection().sessionZone();
  }

  private PostgresType type(int column) {
    return layout.postgresType(column - 1);
  }

  @Override
  public String getString(int column) throws SQLException {
    Cell cell = cell(column);
    Kind kind = type(column).kind();
    return kind == Kind.ARRAY
        ? arrayText(cell)
        : fieldSize.fit(PostgresText.of(cell, type(column), sessionZone), cell.type());
  }

  private String arrayText(Cell cell) throws SQLException {
    return PostgresText.ofArray(cell, sessionZone, moments());
  }

  @Override
  LockstepArray array(int column) throws SQLException {
    Cell cell = cell(column);
    return cell.isNull()
        ? null
        : new LockstepArray(
            ownStatement().lockstepConnection(), cell.type().elementName(), arrayText(cell));
  }

  @Override
  public BigDecimal getBigDecimal(int column) throws SQLException {
    return PostgresText.decimal(cell(column));
  }

  @Override
  public Date getDate(int column) throws SQLException {
    return getDate(column, null);
  }

  @Override
  public Date getDate(int column, Calendar calendar) throws SQLException {
    Moment moment = moment(column);
    if (moment == null) {
      return null;
    }
    ZoneId zone = zoneOf(calendar);
    LocalDateTime local =
        moment.offset() == null
            ? moment.local()
            : Moment.local(moment.timestampAsInPgjdbc(zone), zone);
    LocalDateTime midnight = local.toLocalDate().atStartOfDay();
    return new Date(new Moment(midnight, null).byCalendar(zone).getTime());
  }

  @Override
  public Time getTime(int column) throws SQLException {
    return getTime(column, null);
  }

  @Override
  public Time getTime(int column, Calendar calendar) throws SQLException {
    Moment moment = moment(column);
    if (moment == null) {
      return null;
    } else if (moment.offset() != null) {
      // As in pgjdbc, an instant keeps its time in UTC, on the first day of 1970.
      LocalTime time = moment.localIn(ZoneOffset.UTC).toLocalTime();
      return new Time(LocalDate.EPOCH.atTime(time).toInstant(ZoneOffset.UTC).toEpochMilli());
    }
    LocalDateTime local = LocalDate.EPOCH.atTime(moment.local().toLocalTime());
    return new Time(local.atZone(zoneOf(calendar)).toInstant().toEpochMilli());
  }

  @Override
  public Timestamp getTimestamp(int column) throws SQLException {
    return getTimestamp(column, null);
  }

  @Override
  public Timestamp getTimestamp(int column, Calendar calendar) throws SQLException {
    ZoneId zone = calendar == null ? moments().localZone() : zoneOf(calendar);
    Moment moment = moment(column);
    if (moment == null) {
      return null;
    } else if (moment.offset() != null) {
      return moment.timestampAsInPgjdbc(zone);
    }
    // Like java.util.Calendar, pgjdbc takes the later of two instants with one wall time.
    LocalDateTime local =
        type(column).kind() == Kind.TIME
            ? LocalDate.EPOCH.atTime(moment.local().toLocalTime())
            : moment.local();
    return new Moment(local, null).byCalendar(zone);
  }

  private static ZoneId zoneOf(Calendar calendar) {
    return calendar == null ? ZoneId.systemDefault() : calendar.getTimeZone().toZoneId();
  }

  /** Returns null for NULL. Only an instant has an offset. */
  private Moment moment(int column) throws SQLException {
    Cell cell = cell(column);
    if (cell.isNull()) {
      return null;
    }
    Moment moment = Conversions.toMoment(cell, moments());
    return moment.offset() == null && type(column).kind() == Kind.TIMESTAMPTZ
        ? new Moment(moment.local(), ZoneOffset.UTC)
        : moment;
  }

  @Override
  public Object getObject(int column) throws SQLException {
    Cell cell = cell(column);
    int stored = cell.storageClass();
    boolean isNumber = stored == Values.INTEGER || stored == Values.REAL;
    if (stored == Values.NULL) {
      return null;
    }
    // A value that lacks its column's type is returned as it is stored, and never cut.
    return switch (type(column).kind()) {
      case BIGINT -> stored == Values.INTEGER ? (Object) cell.integer() : super.getObject(column);
      case NUMERIC ->
          stored == Values.BLOB || (stored == Values.REAL && Double.isInfinite(cell.real()))
              ? cell.value()
              : getBigDecimal(column);
      case REAL ->
          isNumber
                  && (Float.isFinite((float) getDouble(column))
                      || Double.isInfinite(getDouble(column)))
              ? (Object) getFloat(column)
              : cell.value();
      case DATE -> givesObject(cell) ? getDate(column) : cell.value();
      case TIME -> givesObject(cell) ? getTime(column) : cell.value();
      case TIMESTAMP, TIMESTAMPTZ -> givesObject(cell) ? getTimestamp(column) : cell.value();
      case UUID -> stored == Values.TEXT ? Conversions.uuidOrText(cell.text()) : cell.value();
      case INTERVAL, OTHER -> hasPgObjects() ? pgObject(pgObjects, column) : getString(column);
      case ARRAY -> array(column);
      case BOOLEAN, SMALLINT, INTEGER, DOUBLE, CHAR, TEXT, BYTES, UNKNOWN ->
          super.getObject(column);
    };
  }

  private boolean givesObject(Cell cell) {
    return !moments().asText() && moments().read(cell) != null;
  }

  private Object pgObject(PgObjects classes, int column) throws SQLException {
    String name = type(column).name();
    Class<?> subclass = ownStatement().lockstepConnection().dataTypes().get(name);
    return classes.create(name, getString(column), subclass);
  }

  private boolean hasPgObjects() {
    if (!hasLookedUp) {
      pgObjects = PgObjects.find();
      hasLookedUp = true;
    }
    return pgObjects != null;
  }

  @Override
  public <T> T getObject(int column, Class<T> wanted) throws SQLException {
    if (cell(column).isNull() && wanted != null) {
      return null;
    } else if (PgObjects.includes(wanted)) {
      Object value = pgObject(PgObjects.in(wanted.getClassLoader()), column);
      if (!wanted.isInstance(value)) {
        throw DriverSqlState.INVALID_CAST.exception(
            "a value of type " + type(column).name() + " cannot be read as " + wanted.getName());
      }
      return wanted.cast(value);
    }
    Object value = wanted == null ? null : asInPgjdbc(column, wanted);
    return value == null ? super.getObject(column, wanted) : wanted.cast(value);
  }

  /** Returns null for a class that is read as it is in SQLite's kind. */
  private Object asInPgjdbc(int column, Class<?> wanted) throws SQLException {
    if (wanted == Object.class) {
      return getObject(column);
    } else if (wanted == String.class) {
      return getString(column);
    } else if (wanted == BigDecimal.class) {
      return getBigDecimal(column);
    } else if (wanted == Date.class) {
      return getDate(column);
    } else if (wanted == Time.class) {
      return getTime(column);
    } else if (wanted == Timestamp.class) {
      return getTimestamp(column);
    } else if (wanted == java.util.Date.class) {
      return new java.util.Date(getTimestamp(column).getTime());
    } else if (wanted == Calendar.class) {
      Calendar calendar = new GregorianCalendar();
      calendar.setTimeInMillis(getTimestamp(column).getTime());
      return calendar;
    } else if (wanted == Instant.class) {
      return moment(column).instant(moments().localZone());
    } else if (wanted == LocalDateTime.class) {
      return moment(column).localIn(sessionZone);
    } else if (wanted == LocalDate.class) {
      return moment(column).localIn(sessionZone).toLocalDate();
    }
    return wanted == LocalTime.class ? moment(column).localIn(sessionZone).toLocalTime() : null;
  }
}
