package dev.lockstep.jdbc.result;

import dev.lockstep.jdbc.cache.SqlCache;
import dev.lockstep.jdbc.error.DriverLog;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.metadata.StandardTypes;
import dev.lockstep.protocol.ValueInfo;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Timestamp;
import java.sql.Types;
import java.util.BitSet;
import java.util.Calendar;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Warns that a {@link Calendar} shifts a TIMESTAMPTZ in the standard SQL mode. PostgreSQL's driver
 * ignores the calendar for that type. This driver applies it, because released programs read their
 * shifted values back with it. Thread-safe.
 */
public final class CalendarShift {
  /** The results of {@link #zonedMarkers}. An outdated entry affects only a warning. */
  private static final SqlCache<BitSet> ZONED_MARKERS = new SqlCache<>();

  private static final AtomicBoolean LOGGED = new AtomicBoolean();

  private CalendarShift() {}

  public static boolean shifts(Calendar calendar, Timestamp value) {
    return calendar.getTimeZone().getOffset(value.getTime()) != 0;
  }

  /** Returns the zero-based positions of a text's TIMESTAMPTZ parameters. Asks a node once. */
  public static BitSet zonedMarkers(OwningConnection connection, String sql) {
    String key = connection.settings().url() + " " + sql;
    BitSet zoned = ZONED_MARKERS.get(key);
    if (zoned == null) {
      zoned = describe(connection, sql);
      ZONED_MARKERS.put(key, zoned);
    }
    return zoned;
  }

  private static BitSet describe(OwningConnection connection, String sql) {
    BitSet zoned = new BitSet();
    try {
      List<ValueInfo> types =
          connection.client().describe(sql, 0, connection.transactions().isReadOnly()).parameters();
      for (int i = 0; i < types.size(); i++) {
        zoned.set(
            i, StandardTypes.of(types.get(i).type()).jdbcType() == Types.TIMESTAMP_WITH_TIMEZONE);
      }
    } catch (SQLException e) {
      // The execution reports what is wrong with the statement or the connection.
      DriverLog.fine("the types of the parameters are unknown", e);
    }
    return zoned;
  }

  /**
   * Returns the warning, and logs the first one of the process.
   *
   * @param place the parameter or column
   */
  public static SQLWarning warning(String place) {
    String message =
        "the Calendar shifts the TIMESTAMPTZ of "
            + place
            + " by the offset of its time zone, unlike in PostgreSQL; to keep the instant, use an"
            + " OffsetDateTime, or no Calendar";
    if (!LOGGED.getAndSet(true)) {
      DriverLog.LOGGER.warning(message);
    }
    return new SQLWarning(message, DriverSqlState.WARNING.code());
  }
}
