package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What SQLite refuses and Lockstep translates has its standard meaning, in SQLite's mode too. */
@Tag("slow")
final class TranslatedValuesIT {
  @TempDir static Path directory;
  private static LocalCluster cluster;
  private SqlSession sql;

  @BeforeAll
  static void start() throws Exception {
    cluster = LocalCluster.startInSqliteMode(directory, 1);
    cluster.awaitLeader(Duration.ofMinutes(5));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @BeforeEach
  void connect() throws SQLException {
    sql = SqlSession.open(cluster.jdbcUrl());
  }

  @AfterEach
  void disconnect() throws SQLException {
    sql.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          '7C9E6679742540DE944BE07FC1F90AE7'::uuid | 7c9e6679-7425-40de-944b-e07fc1f90ae7
          '[1, 2]'::jsonb | [1, 2]
          trim('2026-03-01 10:00:00')::date | 2026-03-01
          '2026-03-01'::timestamp(3) without time zone | 2026-03-01 00:00:00
          '2026-03-01 10:00:00.12+02'::timestamptz | 2026-03-01 08:00:00.120
          1::numeric / 4 | 0.25
          1 / 4 :: double precision | 0.25
          9007199254740993::numeric | 9007199254740993
          1.005::numeric(10, 2) | 1.01
          2 * 1.6::int | 4
          5 - '-3'::int | 8
          12::text::int + 1 | 13
          NULL::date | null
          2::int BETWEEN 3 AND 1 | 0
          2::int NOT BETWEEN 3 AND 1 | 1
          2 BETWEEN SYMMETRIC 3 AND 1 | 1
          'yes'::boolean + 0 | 1
          'abcdef'::character varying(3) | abc
          hex('\\x01ff'::bytea) | 01FF
          TRUNCATE(19.99, 2) | 19.99
          TRUNCATE(-19.999, 2) | -19.99
          TRUNCATE(1234567.5, -5) | 1200000.0
          TRUNCATE(9007199254740993, 2) | 9007199254740993
          TRUNCATE(9007199254740993, -1) | 9007199254740990
          TRUNCATE(NULL, 2) | null
          TIMESTAMP WITH TIME ZONE '2026-03-01 01:00:00+02:00' | 2026-02-28 23:00:00
          DATE '2026-03-08' - INTERVAL '7 days' | 2026-03-01
          DATE '2026-01-31' + INTERVAL '1 mon 1 day 01:30' | 2026-03-01 01:30:00
          DATE '2026-03-01' + 2 * '1.5 hours'::interval | 2026-03-01 03:00:00
          EXTRACT(EPOCH FROM ('2026-03-01 11:00:00.5' - '2026-03-01 10:00:00')) | 3600.5
          N'Łódź' | Łódź
          LEFT(N'Łódź', 2) | Łó
          'Łódź' REGEXP '(?i)^ł\\pL{3}$' | 1
          'ᲀ' REGEXP '(?i)x' | 0
          LEFT('abc', 2) NOT REGEXP 'c' | 1
          NULL REGEXP 'a' | null
          hex(zeroblob(1000)) REGEXP '^(0+)+x' | 0
          '' REGEXP '(?:a?){300}b{0,150}' | 1
          """)
  void expressionHasItsValue(String expression, String value) throws SQLException {
    assertThat(sql.query("SELECT (" + expression + ")")).isEqualTo(value);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          SELECT 'abc'::int | 22P02 | abc
          SELECT trim('2026-02-30')::date | 22008 | no such day
          SELECT 'a'::mood | 42704 | cast to text
          SELECT '{1}'::int[] | 42704 | INT[]
          SELECT '2026-03-01'::date + 7 | 0AL01 | INTERVAL
          SELECT DATE '2026-03-01' + INTERVAL '1 month' - 1 | 0AL01 | INTERVAL
          SELECT DATE '2026-03-01' + NULL * INTERVAL '1 day' | 42601 | computed or fractional
          SELECT now() - INTERVAL '7 moons' | 22007 | 7 moons
          SELECT 'a' REGEXP '(' | 2201B | missing closing
          SELECT 'a' REGEXP '((a{999}){999}){999}' | 2201B | repetitions
          SELECT 'a' REGEXP '(?i)ᲀ' | 2201B | letters only
          SELECT 1 WHERE 'a' SIMILAR TO 'a' | 42601 | SIMILAR
          SELECT 1 WHERE 'a' ILIKE 'A' | 42601 | standard mode
          INSERT INTO t VALUES (1) ON CONFLICT ON CONSTRAINT k DO NOTHING | 42601 | name the columns
          MERGE INTO t KEY (id) VALUES (1) | 42601 | ON CONFLICT
          ALTER TABLE t ALTER COLUMN id RESTART WITH 100 | 0AL01 | sqlite_sequence
          """)
  void refusalSaysWhy(String text, String sqlState, String message) {
    sql.assertRefused(text, sqlState, message);
  }

  @Test
  void upsertIsTranslatedWithItsParameters() throws Exception {
    sql.run("CREATE TABLE hit (id INT PRIMARY KEY, n INT, changed TIMESTAMP)");
    String upsert =
        "INSERT INTO hit VALUES (?::int, ?, NULL) ON CONFLICT (id) DO UPDATE SET changed = now(), n"
            + " = greatest(hit.n, excluded.n) + ?::int WHERE hit.n < ? RETURNING n, changed ="
            + " now()";
    assertThat(sql.query(upsert, "1", 5, "10", 99)).isEqualTo("5 null");
    assertThat(sql.query(upsert, "1", 7, "10", 99)).isEqualTo("17 1");
    assertThat(sql.query(upsert, "1", 7, "10", 17)).isEmpty();
  }

  @Test
  void literalWithAZoneEqualsWhatTheDriverStores() throws Exception {
    try (SqlSession berlin = SqlSession.open(cluster.jdbcUrl() + "?timeZone=Europe/Berlin")) {
      String literal = "TIMESTAMP WITH TIME ZONE '1970-01-01 03:00:00+02:00'";
      assertThat(
              berlin.query(
                  "SELECT ? = " + literal + ", EXTRACT(EPOCH FROM " + literal + ")",
                  Instant.ofEpochSecond(3600)))
          .isEqualTo("1 3600");
    }
  }
}
