package dev.lockstep.testkit.dialect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sessions with different time zones, and without one, on one database. The scripts {@code
 * time-zones*.sql} compare a single session with PostgreSQL.
 */
@Tag("slow")
final class TimeZonesIT {
  private static LocalCluster node;

  private static Connection utc;
  private static Connection tokyo;

  @BeforeAll
  static void connect(@TempDir Path data) throws Exception {
    node = LocalCluster.start(data, 1);
    utc = sessionIn("UTC");
    tokyo = sessionIn("Asia/Tokyo");
  }

  private static Connection sessionIn(String zone) throws SQLException {
    Connection connection = DriverManager.getConnection(node.jdbcUrl());
    execute(connection, "SET TIME ZONE '" + zone + "'");
    return connection;
  }

  @AfterAll
  static void close() throws Exception {
    utc.close();
    tokyo.close();
    node.close();
  }

  @Test
  void definitionsHaveTheZoneOfTheSessionThatRunsThem() throws SQLException {
    execute(
        utc,
        "CREATE TABLE run (id INT, at TIMESTAMPTZ DEFAULT now(), noted TIMESTAMP DEFAULT now(), day"
            + " DATE)",
        "CREATE VIEW run_hour AS SELECT id, extract(hour FROM at) AS hour FROM run",
        "CREATE TRIGGER run_day AFTER INSERT ON run BEGIN UPDATE run SET day = '2026-01-31"
            + " 20:00Z'::timestamptz WHERE id = NEW.id; END");
    // A session in UTC must not take the zone out of a definition.
    execute(
        utc,
        "ALTER TABLE run RENAME COLUMN at TO a",
        "ALTER TABLE run RENAME COLUMN a TO at",
        "ALTER TABLE run ALTER COLUMN id TYPE NUMERIC(4,0)");
    execute(tokyo, "INSERT INTO run (id) VALUES (1)");
    execute(utc, "INSERT INTO run (id) VALUES (2)");

    assertThat(values(utc, "SELECT (noted - at) || ' ' || day FROM run ORDER BY id"))
        .containsExactly("09:00:00 2026-02-01", "00:00:00 2026-01-31");
    execute(utc, "UPDATE run SET at = '2026-01-31 20:00'");
    assertThat(values(tokyo, "SELECT max(hour) FROM run_hour")).containsExactly("5");

    assertThat(values(utc, "SELECT max(hour) FROM run_hour")).containsExactly("20");
    assertThat(warningOf(tokyo, "INSERT INTO run (id) SELECT id FROM run_hour")).isEmpty();
  }

  @Test
  void manualConvertsTimestampsThatWereStoredInUtc() throws SQLException {
    execute(
        utc,
        "CREATE TABLE orders (placed TIMESTAMP DEFAULT now(), shipped TIMESTAMP, due TIMESTAMPTZ)",
        "INSERT INTO orders VALUES ('2026-07-01 10:00', '2026-07-01 10:00', '2026-07-01 12:00')");

    execute(
        tokyo,
        "ALTER TABLE orders ALTER COLUMN placed TYPE TIMESTAMPTZ USING placed AT TIME ZONE 'UTC'",
        "UPDATE orders SET shipped = shipped AT TIME ZONE 'UTC' AT TIME ZONE 'Europe/Berlin'",
        "UPDATE orders SET due = due AT TIME ZONE 'UTC' AT TIME ZONE 'Europe/Berlin'");

    assertThat(values(tokyo, "SELECT placed || ' ' || shipped || ' ' || due FROM orders"))
        .containsExactly("2026-07-01 19:00:00+09 2026-07-01 12:00:00 2026-07-01 19:00:00+09");
    assertThat(values(tokyo, "INSERT INTO orders DEFAULT VALUES RETURNING (placed = now())::text"))
        .containsExactly("true");
  }

  @Test
  void comparisonsSearchIndexesButNoIndexOfUtcDays() throws SQLException {
    execute(
        utc,
        "CREATE TABLE sale (sold TIMESTAMPTZ, noted TIMESTAMP, due DATE)",
        "CREATE INDEX by_sold ON sale (sold)",
        "CREATE INDEX by_noted ON sale (noted)",
        "CREATE INDEX by_due ON sale (due)",
        "CREATE INDEX by_day ON sale (((sold AT TIME ZONE 'UTC')::date))",
        "CREATE INDEX by_month ON sale (date_trunc('month', sold AT TIME ZONE 'UTC'))",
        "INSERT INTO sale (sold) VALUES ('2026-01-31 20:00')");
    execute(tokyo, "ALTER TABLE sale ALTER COLUMN noted TYPE TIMESTAMP(3)");

    for (String condition :
        List.of(
            "sold >= '2026-02-01'",
            "sold = DATE '2026-02-01'",
            "sold BETWEEN current_date AND localtimestamp",
            "sold > now() - INTERVAL '1 day'",
            "noted > now() - INTERVAL '1 day'",
            "due < now()")) {
      assertThat(values(tokyo, "EXPLAIN QUERY PLAN SELECT * FROM sale WHERE " + condition))
          .as(condition)
          .anyMatch(step -> step.matches("SEARCH sale USING INDEX by_(sold|noted|due) .*"));
    }
    String day = "SELECT count(*) FROM sale WHERE sold::date = '2026-02-01'";
    String month = "SELECT count(*) FROM sale WHERE date_trunc('month', sold) = '2026-02-01'";
    assertThat(values(tokyo, day)).containsExactly("1");
    assertThat(values(tokyo, month)).containsExactly("1");
    assertThat(values(utc, day)).containsExactly("0");
    assertThat(
            values(utc, "EXPLAIN QUERY PLAN " + month.replace("sold", "sold AT TIME ZONE 'UTC'")))
        .anyMatch(step -> step.contains("by_month"));
  }

  @Test
  void transactionAndUpdatableResultUseTheZone() throws SQLException {
    execute(utc, "CREATE TABLE shift (at TIMESTAMPTZ PRIMARY KEY, ends TIMESTAMPTZ, day DATE)");
    try (Connection session = sessionIn("Asia/Tokyo");
        Statement statement =
            session.createStatement(ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_UPDATABLE)) {
      session.setAutoCommit(false);
      execute(session, "INSERT INTO shift (at) VALUES ('2026-02-01 05:00')");
      assertThat(values(session, "SELECT at::time FROM shift WHERE at >= '2026-02-01' FOR UPDATE"))
          .containsExactly("05:00:00");
      execute(session, "UPDATE shift SET day = at WHERE at::date = '2026-02-01'");
      try (ResultSet row = statement.executeQuery("SELECT * FROM shift")) {
        row.next();
        row.updateTimestamp("ends", Timestamp.from(Instant.parse("2026-02-01T04:00:00Z")));
        row.updateRow();
      }
      session.commit();
    }

    assertThat(values(utc, "SELECT concat_ws(', ', at, ends, day) FROM shift"))
        .containsExactly("2026-01-31 20:00:00+00, 2026-02-01 04:00:00+00, 2026-02-01");
  }

  @Test
  void definitionOfAnUnknownZoneIsNotTranslatedAgain() throws SQLException {
    execute(
        tokyo,
        "CREATE TABLE zoned_index (seat INT, at TIMESTAMPTZ)",
        "CREATE UNIQUE INDEX ON zoned_index (seat) WHERE at > '2026-07-01 12:00'",
        "CREATE TABLE zoned_literal (at TIMESTAMPTZ CHECK (at > '2026-07-01 12:00'))",
        "CREATE TABLE zoned_call (at TIMESTAMPTZ CHECK (extract(hour FROM at) < 12))");
    try (Connection berlin = sessionIn("Europe/Berlin")) {
      for (String table : List.of("zoned_index", "zoned_literal", "zoned_call")) {
        for (String change :
            List.of(
                "ALTER TABLE %s ALTER at TYPE TIMESTAMPTZ(3)".formatted(table),
                "CREATE TABLE %1$s_copy (LIKE %1$s INCLUDING ALL)".formatted(table))) {
          for (Connection other : List.of(utc, berlin)) {
            assertThatThrownBy(() -> execute(other, change), change)
                .hasMessageContaining("another time zone");
          }
          execute(tokyo, change);
        }
      }
    }
  }

  /** The view that stays has a name that means another column by PostgreSQL's rules. */
  @Test
  void definitionsFromSqlitesKindAreMigratedOrRefused(@TempDir Path data) throws Exception {
    try (LocalCluster other = LocalCluster.startInSqliteMode(data, 1)) {
      try (Connection before = DriverManager.getConnection(other.jdbcUrl())) {
        execute(
            before,
            "CREATE TABLE old (id INT, at TIMESTAMPTZ, noted TIMESTAMP DEFAULT CURRENT_TIMESTAMP,"
                + " day DATE)",
            "CREATE TRIGGER old_day AFTER INSERT ON old BEGIN UPDATE old SET day = CURRENT_DATE;"
                + " END",
            "CREATE VIEW today AS SELECT count(*) FROM old WHERE at >= '2026-02-01'",
            "CREATE VIEW staying AS SELECT CURRENT_DATE AS d FROM old WHERE EXISTS (SELECT n AS id"
                + " FROM (SELECT 1 AS n) WHERE id > 0)",
            "CREATE VIEW outer_view AS SELECT d FROM staying",
            "ALTER DATABASE SET sql_mode = standard");
      }
      try (Connection session =
          DriverManager.getConnection(
              other.jdbcUrl() + "?options=-c%20TimeZone=UTC&dialect=postgresql15")) {
        assertThat(warningOf(session, "SELECT * FROM outer_view")).isEmpty();
        execute(session, "SET TIME ZONE 'Asia/Tokyo'");

        assertThat(warningOf(session, "INSERT INTO old (id, at) VALUES (1, '2026-01-31 20:00Z')"))
            .isEmpty();

        assertThat(values(session, "SELECT * FROM today")).containsExactly("1");
        assertThat(
                values(session, "SELECT count(*) FROM old WHERE noted <= now() AT TIME ZONE 'UTC'"))
            .containsExactly("1");
        assertThatThrownBy(() -> execute(session, "SELECT * FROM outer_view"))
            .hasMessageContaining("the view staying computes in UTC")
            .hasFieldOrPropertyWithValue("SQLState", "55000");
      }
    }
  }

  @Test
  void checksWrittenInUtcKeepIt() throws SQLException {
    execute(
        utc,
        "CREATE TABLE early (at TIMESTAMPTZ CHECK (extract(hour FROM at) < 12), late BOOLEAN"
            + " GENERATED ALWAYS AS (at > '2026-07-01 12:00') STORED)");
    execute(
        tokyo,
        "ALTER TABLE early ALTER at TYPE TIMESTAMPTZ(3)",
        "CREATE TABLE early_copy (LIKE early INCLUDING CONSTRAINTS)",
        "INSERT INTO early (at) VALUES ('2026-07-01 11:00Z')",
        "INSERT INTO early_copy (at) VALUES ('2026-07-01 11:00Z')");

    assertThat(values(tokyo, "SELECT count(*) FROM early WHERE NOT late")).containsExactly("1");
    assertThatThrownBy(() -> execute(tokyo, "CREATE TABLE moved (LIKE early INCLUDING ALL)"))
        .hasMessageContaining("SET TIME ZONE 'UTC'");
  }

  private static void execute(Connection connection, String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  /** Returns the last column of each row. */
  private static List<String> values(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      List<String> values = new ArrayList<>();
      while (rows.next()) {
        values.add(rows.getString(rows.getMetaData().getColumnCount()));
      }
      return values;
    }
  }

  private static String warningOf(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
      SQLWarning warning = statement.getWarnings();
      return warning == null ? "" : warning.getMessage();
    }
  }
}
