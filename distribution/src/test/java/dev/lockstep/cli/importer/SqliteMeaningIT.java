package dev.lockstep.cli.importer;

import static dev.lockstep.cli.importer.ImportedValuesIT.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.TimeZone;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What was written for SQLite keeps its meaning in PostgreSQL's kind, in a JVM far from UTC. */
final class SqliteMeaningIT {
  private static final List<String> MUSIC =
      List.of(
          "CREATE TABLE Album (Title TEXT COLLATE NOCASE CHECK (LENGTH(Title) > 1),"
              + " AlbumId INTEGER PRIMARY KEY, Date TEXT, Live BOOLEAN DEFAULT TRUE)",
          "CREATE TABLE Track (Seconds INT, AlbumId INT REFERENCES Album (AlbumId))",
          "CREATE INDEX ByAlbum ON Track (albumid)",
          "INSERT INTO Album VALUES ('One', 7, 'then', 1), ('Two', 8, NULL, 0)",
          "INSERT INTO Track VALUES (40, 7), (41, NULL)",
          "CREATE TRIGGER Counted AFTER INSERT ON Album BEGIN"
              + " INSERT INTO Track SELECT * FROM (SELECT 1 AS Seconds, NEW.AlbumId); END");

  private static final List<String> QUERIES =
      List.of(
          "SELECT Title AS AlbumTitle, COUNT(*), max(Date) FROM Album GROUP BY Title",
          "SELECT title, A.Date FROM album A",
          "SELECT \"count(*)\" + 1 FROM (SELECT count(*) FROM Track)",
          "SELECT * FROM Track JOIN (SELECT Title, AlbumId FROM Album) USING (AlbumId)",
          "SELECT * FROM Track NATURAL FULL JOIN (SELECT upper(Title), AlbumId FROM Album) AS b",
          "WITH Long AS (SELECT Seconds + 1 AS More, AlbumId FROM Track)"
              + " SELECT * FROM Track T JOIN Long USING (AlbumId) UNION ALL SELECT 1, 2, 3",
          "SELECT Title FROM Album a WHERE EXISTS (SELECT * FROM Track"
              + " JOIN (SELECT a.AlbumId) USING (AlbumId))");

  private static ImportCluster cluster;
  private static TimeZone usualZone;
  @TempDir private Path directory;

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    usualZone = TimeZone.getDefault();
    TimeZone.setDefault(TimeZone.getTimeZone("Pacific/Kiritimati"));
    cluster = new ImportCluster(data);
  }

  @AfterAll
  static void stop() {
    TimeZone.setDefault(usualZone);
    cluster.close();
  }

  @AfterEach
  void dropAll() throws SQLException {
    cluster.dropAll();
  }

  /** A script that computes rows runs statement by statement. */
  @ParameterizedTest
  @ValueSource(strings = {"file", "script", "computing script"})
  void namesAndColumnsAreThoseOfSqlite(String form) throws Exception {
    List<String> statements = new ArrayList<>(MUSIC);
    for (int i = 0; i < QUERIES.size(); i++) {
      statements.add("CREATE VIEW View" + i + " AS " + QUERIES.get(i));
    }
    if (form.startsWith("computing")) {
      statements.add(
          "INSERT INTO Track SELECT * FROM Track JOIN (SELECT 7 AS AlbumId) USING (AlbumId)");
    }
    Path file = ImportCluster.database(directory.resolve("music.db"), statements);
    Path script =
        Files.writeString(directory.resolve("a.sql"), String.join(";\n", statements) + ";");

    succeeded(cluster.load(form.equals("file") ? file : script));

    List<String> checks = new ArrayList<>();
    checks.add(
        "SELECT name FROM sqlite_schema WHERE name NOT GLOB 'sqlite*' AND name NOT GLOB 'lockstep*'"
            + " ORDER BY 1");
    checks.add("SELECT name FROM pragma_table_info('album')");
    checks.add("SELECT * FROM track ORDER BY 1");
    for (int i = 0; i < QUERIES.size(); i++) {
      checks.add("SELECT * FROM view" + i + " ORDER BY 1 NULLS LAST");
    }
    for (String query : checks) {
      assertThat(answer(cluster.jdbcUrl(), query))
          .as(query)
          .isEqualTo(answer("jdbc:sqlite:" + file, query));
    }
  }

  @Test
  void clocksAndIndexesStayInUtc() throws Exception {
    Path file =
        ImportCluster.database(
            directory.resolve("log.db"),
            List.of(
                "CREATE TABLE log (n INT, added DATETIME DEFAULT CURRENT_TIMESTAMP,"
                    + " noted TEXT DEFAULT (datetime('now')), day DATE DEFAULT CURRENT_DATE,"
                    + " noon TIME DEFAULT CURRENT_TIME, changed DATETIME)",
                "INSERT INTO log (n, added) VALUES (1, '2026-07-01 23:30:00')",
                "CREATE TRIGGER touch AFTER INSERT ON log BEGIN UPDATE log"
                    + " SET changed = datetime('now', '+0 days') WHERE n = NEW.n; END",
                "CREATE TABLE sale (sold TIMESTAMPTZ DEFAULT CURRENT_TIMESTAMP,"
                    + " day TEXT AS (date(sold)) STORED)",
                "CREATE INDEX by_day ON sale (date(sold), sold)",
                "INSERT INTO sale VALUES ('2026-07-01 23:30:00')"));

    assertThat(succeeded(cluster.load(file))).contains("--sql-mode sqlite");

    cluster.execute("INSERT INTO log (n) VALUES (2)", "INSERT INTO sale DEFAULT VALUES");
    assertThat(cluster.query("SELECT added FROM log WHERE n = 1")).isEqualTo("2026-07-01 23:30:00");
    assertThat(cluster.query("SELECT min(day) FROM sale")).isEqualTo("2026-07-01");
    assertThat(
            cluster.query(
                """
                SELECT added = changed AND added::text = noted AND added = day + noon
                  AND abs(extract(epoch FROM added - (SELECT max(sold) AT TIME ZONE 'UTC' FROM sale))) < 3600
                  AND abs(extract(epoch FROM added - (now() AT TIME ZONE 'UTC'))) < 3600
                FROM log WHERE n = 2
                """))
        .isEqualTo("t");
  }

  @Test
  void timesOfOtherFilesDoNotShift() throws Exception {
    cluster.execute("CREATE TABLE t (seen TIMESTAMP, sold TIMESTAMPTZ)");
    String rows =
        "2026-07-01 10:00:00,2026-07-01 10:00:00\n2026-07-01 12:00+02,2026-07-01 12:00+02";
    String mySql =
        """
        SET NAMES utf8mb4;
        SET time_zone = '+00:00';
        CREATE TABLE `m` (`seen` datetime, `sold` timestamp);
        INSERT INTO `m` VALUES ('2026-07-01 10:00:00', '2026-07-01 10:00:00');
        """;

    succeeded(cluster.load(Files.writeString(directory.resolve("t.csv"), "seen,sold\n" + rows)));
    succeeded(cluster.load(Files.writeString(directory.resolve("m.sql"), mySql)));

    for (String table : List.of("t", "m")) {
      assertThat(cluster.query("SELECT DISTINCT seen || ', ' || sold FROM " + table))
          .isEqualTo("2026-07-01 10:00:00, 2026-07-02 00:00:00+14");
    }
  }

  /** Returns the labels, and then the values. */
  private static List<String> answer(String url, String query) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      Stream.Builder<String> answer = Stream.builder();
      int columns = rows.getMetaData().getColumnCount();
      for (int i = 1; i <= columns; i++) {
        answer.add(rows.getMetaData().getColumnLabel(i));
      }
      while (rows.next()) {
        for (int i = 1; i <= columns; i++) {
          answer.add(rows.getString(i));
        }
      }
      return answer.build().toList();
    }
  }
}
