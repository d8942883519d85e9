package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.List;
import java.util.TimeZone;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An instant keeps its local day in the standard mode. The expected values are PostgreSQL's. */
@Tag("slow")
final class BoundDaysIT {
  private static final String DAY = "1990-05-17";
  private static final TimeZone HOME = TimeZone.getDefault();

  private static final List<String> GIVING_THE_DAY =
      List.of(
          "INSERT INTO person (born) VALUES (?) RETURNING born",
          "INSERT INTO person (born) SELECT ? RETURNING born",
          "UPDATE person SET born = ? WHERE id = 1 RETURNING born",
          "UPDATE person SET born = coalesce(?, born) WHERE id = 1 RETURNING born",
          "INSERT INTO person (born) VALUES (CAST(? AS TIMESTAMP)) RETURNING born",
          "UPDATE person SET born = ?::timestamptz WHERE id = 1 RETURNING born",
          "UPDATE person SET born = coalesce(?::timestamp, born) WHERE id = 1 RETURNING born",
          "SELECT CAST(? AS DATE)",
          "SELECT date(?)",
          "SELECT date(?::timestamp)",
          "SELECT date_trunc('day', ?::timestamp)::date",
          "SELECT same_day(?::timestamp::date)",
          "SELECT same_day(?)",
          "CALL keep_day(?)");

  private static final List<String> FINDING_THE_DAY =
      List.of(
          "SELECT born FROM person WHERE born = ?",
          "SELECT born FROM person WHERE born IN (?, '2000-01-01')",
          "SELECT born FROM person WHERE born BETWEEN ? AND '1990-05-17'");

  private interface Binding {
    void bind(PreparedStatement statement) throws SQLException;
  }

  @RegisterExtension
  static final LockstepExtension NODE = LockstepExtension.oneNode().keepingData();

  private Connection connection;

  @BeforeEach
  void createPerson() throws SQLException {
    connection = DriverManager.getConnection(NODE.jdbcUrl());
    execute(
        """
        DROP TABLE IF EXISTS person;
        CREATE TABLE person (id SERIAL PRIMARY KEY, born DATE, seen TIMESTAMPTZ, met TIMESTAMP);
        INSERT INTO person (born) VALUES ('1990-05-17')
        """);
    execute("CREATE OR REPLACE FUNCTION same_day(d DATE) RETURNS DATE LANGUAGE sql AS 'SELECT d'");
    execute("CREATE OR REPLACE PROCEDURE keep_day(INOUT d DATE) LANGUAGE plpgsql AS 'BEGIN END'");
  }

  @AfterEach
  void restoreZone() throws SQLException {
    TimeZone.setDefault(HOME);
    connection.close();
  }

  @ParameterizedTest
  @CsvSource({
    "Europe/Berlin, 00:00:00",
    "Pacific/Auckland, 09:30:00",
    "America/New_York, 23:30:00"
  })
  void everyWayToBindKeepsTheDay(String zone, String time) throws SQLException {
    Timestamp moment = enter(zone, time);
    Calendar calendar = Calendar.getInstance();
    calendar.setTime(moment);
    List<Binding> withoutType =
        List.of(
            each -> each.setTimestamp(1, moment),
            each -> each.setTimestamp(1, moment, null),
            each -> each.setTimestamp(1, moment, calendar),
            each -> each.setObject(1, moment),
            each -> each.setObject(1, moment, Types.TIMESTAMP),
            each -> each.setObject(1, moment, Types.OTHER),
            each -> each.setObject(1, moment, Types.DATE),
            each -> each.setObject(1, moment.toInstant(), Types.DATE),
            each -> each.setObject(1, calendar.getTime()),
            each -> each.setObject(1, calendar));
    for (Binding binding : withoutType) {
      for (String sql : GIVING_THE_DAY) {
        assertThat(first(sql, binding)).as(sql).isEqualTo(DAY);
      }
      for (String sql : FINDING_THE_DAY) {
        assertThat(first(sql, binding)).as(sql).isEqualTo(DAY);
      }
    }
    Binding offset = each -> each.setObject(1, moment.toInstant().atOffset(ZoneOffset.UTC));
    assertThat(first("SELECT CAST(? AS DATE)", offset)).isEqualTo(DAY);
    Binding array =
        each -> each.setArray(1, connection.createArrayOf("date", new Object[] {moment}));
    assertThat(first("SELECT born FROM person WHERE born = ANY(?)", array)).isEqualTo(DAY);
  }

  @ParameterizedTest
  @CsvSource({
    "Europe/Berlin, 00:00:00, born = CAST(? AS TIMESTAMP)",
    "Europe/Berlin, 00:00:00, ?::timestamp BETWEEN born AND born + 1",
    "Europe/Berlin, 00:30:00, born < CAST(? AS TIMESTAMP)",
    "America/New_York, 23:30:00, born + 1 > ?::timestamptz",
    "UTC, 12:00:00, born <> CAST(? AS TIMESTAMP)"
  })
  void castToTimestampMeetsADateInLocalTime(String zone, String time, String condition)
      throws SQLException {
    Timestamp moment = enter(zone, time);

    assertThat(
            first("SELECT born FROM person WHERE " + condition, each -> each.setObject(1, moment)))
        .isEqualTo(DAY);
  }

  @Test
  void castThatMeetsNoDateKeepsTheLocalTimeOrTheInstant() throws SQLException {
    Timestamp moment = enter("Europe/Berlin", "00:30:00");
    Binding binding = each -> each.setTimestamp(1, moment);

    assertThat(first("UPDATE person SET met = ?::timestamp RETURNING met::text", binding))
        .isEqualTo("1990-05-17 00:30:00");
    assertThat(first("SELECT (?::timestamptz AT TIME ZONE 'UTC')::date", binding))
        .isEqualTo("1990-05-16");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void batchKeepsTheDayAndTheInstant(boolean autoCommit) throws SQLException {
    Timestamp moment = enter("Europe/Berlin", "00:30:00");
    connection.setAutoCommit(autoCommit);
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO person (born, seen, met) VALUES (?, ?, ?)")) {
      for (int row = 0; row < 100; row++) {
        for (int i = 1; i <= 3; i++) {
          insert.setTimestamp(i, moment);
        }
        insert.addBatch();
      }
      insert.executeBatch();
    }
    connection.setAutoCommit(true);

    assertThat(
            first(
                "SELECT count(*) FROM person WHERE born = '1990-05-17' AND seen = '1990-05-16"
                    + " 22:30Z' AND met = '1990-05-17 00:30'",
                each -> {}))
        .isEqualTo("100");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Europe/Berlin", "America/New_York"})
  void dayThatIsReadAsAnInstantIsWrittenBackUnchanged(String zone) throws SQLException {
    Timestamp midnight = enter(zone, "00:00:00");
    try (Statement statement =
            connection.createStatement(ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_UPDATABLE);
        ResultSet row = statement.executeQuery("SELECT id, born FROM person")) {
      row.next();
      Timestamp read = row.getTimestamp(2);
      assertThat(read).isEqualTo(midnight);
      assertThat(row.getObject(2, Instant.class)).isEqualTo(midnight.toInstant());
      row.updateTimestamp(2, read);
      row.updateRow();
      assertThat(first(FINDING_THE_DAY.get(0), each -> each.setTimestamp(1, read))).isEqualTo(DAY);
    }
  }

  @Test
  void calendarShiftsOnlyATimestampWithoutZone() throws SQLException {
    Timestamp noon = Timestamp.from(Instant.parse("2026-01-15T12:00:00Z"));
    Calendar berlin = Calendar.getInstance(TimeZone.getTimeZone("Europe/Berlin"));
    try (PreparedStatement update =
        connection.prepareStatement("UPDATE person SET met = ?, seen = ?")) {
      update.setTimestamp(1, noon, berlin);
      update.setTimestamp(2, noon, berlin);
      update.executeUpdate();
    }
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT met, seen FROM person")) {
      row.next();
      assertThat(row.getString(1)).isEqualTo("2026-01-15 13:00:00");
      assertThat(row.getTimestamp(1, berlin)).isEqualTo(noon);
      assertThat(row.getTimestamp(2, berlin)).isEqualTo(noon);
      assertThat(row.getTimestamp(2)).isEqualTo(noon);
    }
  }

  /** Moves the JVM into a zone, connects there, and returns a time of the birthday. */
  private Timestamp enter(String zone, String time) throws SQLException {
    TimeZone.setDefault(TimeZone.getTimeZone(zone));
    connection.close();
    connection = DriverManager.getConnection(NODE.jdbcUrl());
    return Timestamp.valueOf(DAY + " " + time);
  }

  private String first(String sql, Binding binding) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      binding.bind(statement);
      try (ResultSet rows = statement.executeQuery()) {
        return rows.next() ? rows.getString(1) : null;
      }
    }
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
