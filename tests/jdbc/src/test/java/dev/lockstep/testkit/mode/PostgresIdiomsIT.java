package dev.lockstep.testkit.mode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** SQL that SQLite would misread has PostgreSQL's meaning in the standard mode, or is refused. */
@Tag("slow")
final class PostgresIdiomsIT {
  private static LocalCluster cluster;
  private static TypedSession sql;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = LocalCluster.start(directory, 1);
    cluster.awaitLeader(Duration.ofMinutes(5));
    sql = TypedSession.open(cluster.jdbcUrl());
    sql.run("CREATE TABLE device (name TEXT, settings JSONB, tags TEXT[], sizes INTEGER ARRAY)");
    sql.run("INSERT INTO device VALUES ('n', '{\"a\":1}', '{red}', '{1}')");
    sql.run("CREATE VIEW shown AS SELECT * FROM device");
  }

  @AfterAll
  static void stop() throws SQLException {
    try {
      sql.close();
    } finally {
      cluster.close();
    }
  }

  @Test
  void jobThatWasDueAMomentAgoIsDue() throws SQLException {
    sql.run("CREATE TABLE job (id INT PRIMARY KEY, due TIMESTAMPTZ CHECK (due <= now()))");
    sql.run("CREATE VIEW ready AS SELECT id FROM job WHERE due <= CURRENT_TIMESTAMP");
    for (int id = 0; id < 5; id++) {
      OffsetDateTime due = OffsetDateTime.now().truncatedTo(ChronoUnit.MILLIS);
      sql.run("INSERT INTO job VALUES (?, ?)", id, due);

      assertThat(sql.run("SELECT * FROM ready")).hasSize(1);
      assertThat(sql.run("DELETE FROM job WHERE due <= now() RETURNING id")).hasSize(1);
    }
    sql.assertRefused("23514", "INSERT INTO job VALUES (9, now() + INTERVAL '1 second')");
  }

  @Test
  void defaultsEqualTheClockInTheirPrecision() throws SQLException {
    sql.run(
        """
        CREATE TABLE event (a TIMESTAMPTZ DEFAULT now(), b TIMESTAMP(6) DEFAULT LOCALTIMESTAMP,
          c TIMESTAMP DEFAULT CURRENT_TIMESTAMP(3), d TIMESTAMP(0) DEFAULT now(), e TIMESTAMP,
          rounded TIMESTAMP(0) DEFAULT now(), whole TIMESTAMP DEFAULT CURRENT_TIMESTAMP(0),
          written TEXT DEFAULT CURRENT_TIMESTAMP, day DATE DEFAULT now())
        """);
    sql.run("ALTER TABLE event ALTER d TYPE TIMESTAMP(6), ALTER e SET DEFAULT now()");
    sql.run("ALTER TABLE event ADD f TIMESTAMP DEFAULT now()");
    sql.run("ALTER TABLE event ADD CHECK (a <= now())");

    assertThat(
            sql.run(
                """
                INSERT INTO event DEFAULT VALUES RETURNING
                  a = now(), b = a, abs(extract(epoch FROM c - a)) < 0.001, d = a, e = a, f = a,
                  rounded = a::timestamp(0), whole = rounded, written::timestamptz = a, day = a::date
                """))
        .containsExactly("true ".repeat(10).strip());
    try (ResultSet column = sql.connection().getMetaData().getColumns(null, null, "event", "a")) {
      column.next();
      assertThat(column.getString("COLUMN_DEF")).isEqualTo("now()");
    }
  }

  @Test
  void sliceAfterABlankIsNotTakenForAnAlias() {
    assertThatThrownBy(() -> sql.run("SELECT d.sizes [1:2] FROM shown d"))
        .hasMessageContaining("not supported");
  }

  @Test
  void similarSqlStillWorks() throws SQLException {
    sql.run("CREATE TABLE vote (like INTEGER)");

    assertThat(
            sql.run(
                "SELECT (settings ->> 'a') || '!', settings::text || '!', name || settings,"
                    + " tags AS [t], name [n] FROM device"))
        .containsExactly("1! {\"a\": 1}! n{\"a\": 1} {red} n");
  }

  @Test
  void standardSyntaxKeepsItsMeaningBesideSystemTablesAndTheSchema() throws SQLException {
    for (String table : List.of("lockstep.nodes", "sqlite_schema")) {
      assertThat(sql.run("SELECT DISTINCT '2026-03-04'::date FROM " + table))
          .containsExactly("2026-03-04");
      assertThat(sql.run("SELECT DISTINCT 'Ab' ILIKE 'a%' FROM " + table)).containsExactly("true");
    }
  }

  @Test
  void patternCanComeFromJson() throws SQLException {
    assertThat(sql.run("SELECT name FROM device WHERE '1' ILIKE settings ->> 'a'"))
        .containsExactly("n");
  }

  @Test
  void columnNamedLocalTimeIsNotTheClock() throws SQLException {
    sql.run("CREATE TABLE alarm AS SELECT 7 AS localTime");
    assertThat(sql.run("SELECT localTime FROM alarm")).containsExactly("7");
    assertThat(sql.run("SELECT LOCALTIME = CURRENT_TIME")).containsExactly("true");
  }

  @Test
  void tableFromQueryDrawsFromASequence() throws SQLException {
    sql.run("CREATE SEQUENCE label START WITH 7");
    sql.run("CREATE TABLE one AS SELECT nextval('label') AS id");
    sql.run("CREATE TABLE labelled AS SELECT name || nextval('label') AS code FROM device");

    assertThat(sql.run("SELECT id FROM one")).containsExactly("7");
    assertThat(sql.run("SELECT code FROM labelled")).containsExactly("n8");
  }

  @Test
  void errorPointsAtItsCauseInTheWrittenText() {
    sql.assertRefused("42601", "SELECT 1::int, FROM device").hasMessageContaining("offset 15");
    sql.assertRefused("42703", "SELECT lpad(nmae, 3) FROM device")
        .hasMessageContaining("offset 12; did you mean name?");
    sql.assertRefused("42703", "CREATE VIEW v AS SELECT 1::int, nmae FROM device")
        .hasMessageContaining("offset 32");
    sql.assertRefused("0AL01", "SELECT word_similarity(name, 'a') FROM device")
        .hasMessageContaining("ILIKE");
    sql.assertRefused("22023", "SELECT 1 FETCH FIRST -1 ROWS ONLY")
        .hasMessageContaining("offset 21");
  }

  @Test
  void arithmeticAfterAComputedJsonIndexNeedsParentheses() throws SQLException {
    String row = " FROM (SELECT 1 AS n, 'a' AS k, settings FROM device) AS d";
    sql.assertRefused("0AL01", "SELECT '[5,7]' ->> n - 1" + row);
    assertThat(sql.run("SELECT '[5,7]' ->> (n - 1), ('[5,7]' ->> n) - 1, settings ->> k * 2" + row))
        .containsExactly("5 6 2");
  }
}
