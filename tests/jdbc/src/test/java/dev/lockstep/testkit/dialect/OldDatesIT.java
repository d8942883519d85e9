package dev.lockstep.testkit.dialect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.Date;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Objects;
import java.util.TimeZone;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.jdbc.TimestampUtils;

/**
 * Dates of java.sql are stored as pgjdbc's own conversions write them, and come back unchanged.
 * Before 1900, java.time has other offsets than those classes, and before 1582 another calendar.
 */
final class OldDatesIT {
  private static final List<String> TIMES =
      List.of(
          "0001-01-02 00:00:00",
          "1500-06-01 00:00:00",
          "1582-10-04 23:30:00",
          "1582-10-15 00:00:00",
          "1879-03-14 11:30:00",
          "1889-04-16 00:00:00",
          "1899-12-31 23:59:59",
          "1900-01-01 00:00:00",
          "1920-01-01 00:00:00",
          "2050-06-01 00:00:00");

  @RegisterExtension static final LockstepExtension LOCKSTEP = LockstepExtension.oneNode();

  private final TimeZone original = TimeZone.getDefault();
  private final TimestampUtils pgjdbc = new TimestampUtils(true, TimeZone::getDefault);
  private final List<String> differences = new ArrayList<>();
  private String place = "";

  @AfterEach
  void restoreZone() {
    TimeZone.setDefault(original);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Europe/Berlin", "America/Los_Angeles", "Asia/Kolkata", "Pacific/Apia"})
  void oldDatesStay(String zone) throws SQLException {
    compareIn(zone);

    assertThat(differences).isEmpty();
  }

  @Test
  @Tag("slow")
  void oldDatesStayInEveryZone() throws SQLException {
    for (String zone : new TreeSet<>(ZoneId.getAvailableZoneIds())) {
      compareIn(zone);
    }

    assertThat(differences).isEmpty();
  }

  private void compareIn(String id) throws SQLException {
    TimeZone zone = TimeZone.getTimeZone(id);
    TimeZone.setDefault(zone);
    try (Connection connection = DriverManager.getConnection(LOCKSTEP.jdbcUrl())) {
      for (String time : TIMES) {
        TimeZone.setDefault(zone);
        Timestamp timestamp = Timestamp.valueOf(time);
        Date date = Date.valueOf(time.substring(0, 10));
        place = time + " in " + id;
        compareDays(connection, date, timestamp, null);
        compareTimes(connection, timestamp, null);
        compareInstants(connection, date, timestamp);
        compareArrays(connection, date, timestamp);

        TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
        Calendar calendar = new GregorianCalendar(zone);
        place = time + " with a calendar of " + id;
        compareDays(connection, date, timestamp, calendar);
        compareTimes(connection, timestamp, calendar);
      }
    }
  }

  private void compareDays(Connection connection, Date date, Timestamp time, Calendar calendar)
      throws SQLException {
    try (PreparedStatement query =
        connection.prepareStatement("SELECT CAST(? AS DATE), CAST(? AS DATE)")) {
      query.setDate(1, date, calendar);
      query.setTimestamp(2, time, calendar);
      ResultSet row = first(query);
      String day = pgjdbc.toString(calendar, date).substring(0, 10);
      expect("setDate", day, row.getString(1));
      expect(
          "setTimestamp as a day",
          pgjdbc.toString(calendar, time).substring(0, 10),
          row.getString(2));
      expect("getDate", date.getTime(), row.getDate(1, calendar).getTime());
      expect("getTimestamp of a day", date.getTime(), row.getTimestamp(1, calendar).getTime());
    }
  }

  private void compareTimes(Connection connection, Timestamp time, Calendar calendar)
      throws SQLException {
    try (PreparedStatement query = connection.prepareStatement("SELECT CAST(? AS TIMESTAMP)")) {
      query.setTimestamp(1, time, calendar);
      ResultSet row = first(query);
      String text = pgjdbc.toString(calendar, time).substring(0, 19);
      expect("setTimestamp", text, row.getString(1).substring(0, 19));
      expect("getTimestamp", time, row.getTimestamp(1, calendar));
      expect(
          "getDate of a time",
          pgjdbc.toDate(calendar, text.substring(0, 10).getBytes(StandardCharsets.UTF_8)).getTime(),
          row.getDate(1, calendar).getTime());
    }
  }

  private void compareInstants(Connection connection, Date date, Timestamp time)
      throws SQLException {
    try (PreparedStatement query =
        connection.prepareStatement(
            "SELECT CAST(? AS TIMESTAMPTZ), CAST(? AS TIMESTAMPTZ), CAST(? AS DATE)")) {
      query.setObject(1, time);
      query.setObject(2, date);
      query.setObject(3, new java.util.Date(date.getTime()), Types.DATE);
      ResultSet row = first(query);
      expect("an instant", time, row.getObject(1));
      // Where clocks skip midnight, pgjdbc sends the day with the later offset.
      byte[] day = pgjdbc.toString(null, date).getBytes(StandardCharsets.UTF_8);
      expect("a day as an instant", pgjdbc.toTimestamp(null, day), row.getTimestamp(2));
      expect("getDate of an instant", time.toString().substring(0, 10), row.getDate(1).toString());
      expect("a java.util.Date", date, row.getObject(3));
    }
  }

  private void compareArrays(Connection connection, Date date, Timestamp time) throws SQLException {
    try (PreparedStatement query =
        connection.prepareStatement(
            "SELECT CAST(? AS DATE[]), CAST(? AS TIMESTAMP[]), CAST(? AS TIMESTAMPTZ[])")) {
      query.setArray(1, connection.createArrayOf("date", new Object[] {date}));
      query.setArray(2, connection.createArrayOf("timestamp", new Object[] {time}));
      query.setArray(3, connection.createArrayOf("timestamptz", new Object[] {time}));
      ResultSet row = first(query);
      expect("an array of days", date, ((Object[]) row.getArray(1).getArray())[0]);
      expect("an array of times", time, ((Object[]) row.getArray(2).getArray())[0]);
      expect("an array of instants", time, ((Object[]) row.getArray(3).getArray())[0]);
    }
  }

  private static ResultSet first(PreparedStatement query) throws SQLException {
    ResultSet row = query.executeQuery();
    assertThat(row.next()).isTrue();
    return row;
  }

  private void expect(String what, Object expected, Object actual) {
    if (!Objects.equals(expected, actual)) {
      differences.add("%s, %s: %s instead of %s%n".formatted(what, place, actual, expected));
    }
  }
}
