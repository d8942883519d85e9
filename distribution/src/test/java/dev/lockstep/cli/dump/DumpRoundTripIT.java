package dev.lockstep.cli.dump;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.lockstep.cli.importer.ImportCommand;
import dev.lockstep.server.cli.Main;
import dev.lockstep.sql.syntax.text.StatementSplitter;
import dev.lockstep.testkit.LocalCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import java.util.TimeZone;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Dumps databases and imports them again, in a JVM outside UTC. {@code PostgresLoadsDumpIT} gives
 * {@code dumped.sql} to {@code psql}; {@code -Drenew=true} writes that file anew.
 */
final class DumpRoundTripIT {
  private static final Path SCRIPTS = Path.of("src/test/resources/dev/lockstep/cli/dump");
  private static final Path DUMPED = SCRIPTS.resolve("dumped.sql");
  private static final String DIALECT = "?dialect=postgresql";

  private record Run(int exitCode, String out, String err) {}

  private static LocalCluster cluster;
  private static TimeZone usualZone;
  @TempDir private Path directory;

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    usualZone = TimeZone.getDefault();
    TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
    cluster = LocalCluster.start(data, 1);
    cluster.awaitLeader(Duration.ofSeconds(60));
  }

  @AfterAll
  static void stop() {
    TimeZone.setDefault(usualZone);
    cluster.close();
  }

  /** An import from PostgreSQL gives each CHAR this collation. */
  @Test
  void paddingOfACharIsNothingThatPostgresqlLacks() throws Exception {
    String original = create("padded", "standard");
    execute(original, "CREATE TABLE bill (code CHAR(5) COLLATE RTRIM, note TEXT COLLATE RTRIM)");

    assertThat(succeeded("dump", original, directory.resolve("padded.sql").toString()))
        .contains("COLLATE RTRIM of bill.note")
        .doesNotContain("bill.code");
  }

  @Test
  void copyBehavesLikeTheOriginal() throws Exception {
    String original = create("original", "standard");
    String copy = create("copy", "standard");
    execute(original + DIALECT, script("portable.sql"));
    execute(original, script("beyond-postgresql.sql"));

    Path file = directory.resolve("original.sql");
    String report = succeeded("dump", original, file.toString());
    succeeded("import", file.toString(), copy);

    if (Boolean.getBoolean("renew")) {
      Files.writeString(DUMPED, Files.readString(file));
    }
    assertThat(Files.readString(file)).isEqualTo(Files.readString(DUMPED));
    assertThat(dump(copy)).isEqualTo(Files.readString(file));
    assertThat(report)
        .containsSubsequence(
            "Left out:",
            "the changes in feed changes",
            "Only Lockstep loads:",
            "COLLATE NOCASE of album.title",
            "feed changes",
            "index kinds_docb_idx",
            "trigger paired",
            "view latest, which uses changes",
            "view listed, which uses group_concat()",
            "virtual table search",
            "Changed for PostgreSQL:",
            "album.rating: a REAL has only 32 bits")
        .doesNotContain("will refuse");
    String queries = script("portable-queries.sql");
    List<String> answers = answers(original + DIALECT, queries);
    assertThat(answers(copy + DIALECT, queries)).isEqualTo(answers);
    assertThat(answers).contains("day=2026-02-01 a_total=14 note=it's");
    assertThat(answers).filteredOn(answer -> answer.startsWith("error")).hasSize(8);
    assertAlike(
        original,
        copy,
        """
        SELECT *, typeof(Anything), hex(Cover) FROM Album WHERE Title <> 'two' ORDER BY 1;
        SELECT * FROM Titles ORDER BY 1;
        SELECT rowid FROM search('word');
        SELECT code FROM search('word') AS s LEFT JOIN page ON page.rowid = s.rowid;
        SELECT rowid FROM titles_search('three');
        INSERT INTO Album (Title) VALUES ('New') RETURNING AlbumId, Liked;
        INSERT INTO pair VALUES ('a', 5000000000);
        SELECT * FROM pair ORDER BY 1;
        SELECT nextval('countdown');
        SELECT op, new_row ->> 'Title' FROM changes WHERE position IN (SELECT * FROM latest)
        """);
  }

  @Test
  void sqliteModeKeepsEveryValueAndItsKind() throws Exception {
    String original = create("loose", "sqlite");
    String copy = create("loose_copy", "sqlite");
    execute(
        original,
        """
        CREATE TABLE parent (id INTEGER PRIMARY KEY AUTOINCREMENT, child REFERENCES Child (v));
        CREATE TABLE Child (v UNIQUE, t TEXT, n DECIMAL(6,2), d DATE, r REAL, b BOOLEAN, [a;b] AS (n + 1));
        CREATE TABLE coded (code TEXT PRIMARY KEY CHECK (code REGEXP '^a')) WITHOUT ROWID;
        CREATE SEQUENCE ticket START WITH 5;
        CREATE VIRTUAL TABLE box USING rtree(id, low, high);
        COMMENT ON TABLE parent IS 'Kept';
        INSERT INTO Child (rowid, v, t, n, d, r, b) VALUES
          (3, 12, 12, 'many', '2026-02-30', 1e999, 'maybe'),
          (5, '12', X'00', 11.8881, 20260101, -1e999, 2),
          (8, X'', 'a' || char(0) || '1', X'31', NULL, 3, NULL),
          (9, '\\x', char(0), 'Infinity', '', 'x', -1.5e-300);
        INSERT INTO parent VALUES (1, 12), (7, NULL);
        DELETE FROM parent WHERE id = 7;
        INSERT INTO coded VALUES ('ab');
        INSERT INTO box VALUES (1, 0.1, 2);
        CREATE INDEX by_date ON Child (d);
        CREATE VIEW counted AS SELECT count(*) FROM Child;
        CREATE TRIGGER copied AFTER INSERT ON parent BEGIN INSERT INTO coded VALUES ('a' || NEW.id); END;
        CREATE FEED changes ON ALL TABLES KEEP 1 DAYS;
        PRAGMA user_version = 4
        """);
    insertRandomDoubles(original, "INSERT INTO Child (v, n, r) VALUES (?, ?, ?)");

    importDump(original, copy);

    assertAlike(
        original,
        copy,
        """
        SELECT name, sql FROM sqlite_schema WHERE name NOT LIKE 'sqlite%' ORDER BY name;
        SELECT rowid, quote(v), hex(t), typeof(t), quote(n), quote(d), quote(r), quote(b) FROM Child;
        SELECT * FROM box;
        SELECT nextval('ticket');
        INSERT INTO parent (child) VALUES (NULL) RETURNING id;
        SELECT * FROM coded;
        PRAGMA user_version
        """);
  }

  @Test
  void valuesAndNamesBeyondPostgresSurvive() throws Exception {
    String original = create("beyond", "standard");
    String copy = create("beyond_copy", "standard");
    execute(
        original,
        """
        CREATE SCHEMA app;
        CREATE TABLE t (words TEXT, x DOUBLE PRECISION, y REAL, z FLOAT, sold TIMESTAMPTZ, big BYTEA);
        CREATE INDEX by_day ON t ((sold::date));
        CREATE TABLE child (id INT, parent INT);
        CREATE TABLE parent (id INT PRIMARY KEY);
        CREATE TABLE gone (n INT);
        CREATE VIEW inner_view AS SELECT * FROM gone;
        CREATE VIEW broken AS SELECT * FROM inner_view;
        DROP VIEW inner_view;
        ALTER TABLE child ADD FOREIGN KEY (parent) REFERENCES parent;
        PRAGMA foreign_keys = OFF;
        INSERT INTO child VALUES (1, 2)
        """);
    try (Connection connection = DriverManager.getConnection(original);
        PreparedStatement insert =
            connection.prepareStatement("INSERT INTO t (words, big) VALUES (?, ?)")) {
      insert.setString(1, "\0a\0" + "7");
      insert.setBytes(2, new byte[1_100_000]);
      insert.execute();
    }
    insertRandomDoubles(original, "INSERT INTO t (x, y, z) VALUES (?, ?, ?)");

    assertThat(importDump(original, copy))
        .contains("view broken, which is invalid")
        .contains("PostgreSQL will refuse the dump because of:\n  t.words");

    assertAlike(
        original,
        copy,
        """
        SELECT hex(words), x, y, z, length(big) FROM app.t;
        SELECT * FROM child;
        SELECT name FROM sqlite_schema WHERE name = 'by_day'
        """);
  }

  @Test
  void failedImportLeavesTheDatabaseAsItWas() throws Exception {
    String target = create("target", "standard");
    execute(target, "CREATE TABLE mine (n INT); INSERT INTO mine VALUES (1)");
    String schema = "SELECT name FROM sqlite_schema WHERE name NOT LIKE 'sqlite%'";
    String dump = Files.readString(DUMPED);
    String commit = "\\if :postgresql\nCOMMIT;";

    assertThat(failedImport(dump.replace(commit, "CREATE TABLE mine (m INT);\n" + commit), target))
        .containsPattern("failing.sql:\\d+:1: .*mine.*; nothing was imported");
    assertThat(failedImport(dump.substring(0, dump.indexOf(commit)), target)).contains("cut off");
    assertThat(failedImport(dump.replace("format 1", "format 2"), target))
        .contains("later version");
    assertThat(failedImport(dump, cluster.jdbcUrl())).contains("add sqlMode=standard");

    assertThat(answers(target, schema + "; SELECT * FROM mine"))
        .containsExactly("name=mine", "n=1");
  }

  @Test
  void userWithoutRightsGetsNoFile(@TempDir Path data) throws Exception {
    try (LocalCluster secure = LocalCluster.start(data, 1)) {
      secure.awaitLeader(Duration.ofSeconds(60));
      String url = secure.jdbcUrl() + "?sqlMode=standard";
      execute(
          url,
          """
          CREATE TABLE open (id SERIAL PRIMARY KEY);
          CREATE TABLE secret (n INT REFERENCES open);
          CREATE SEQUENCE ticket;
          CREATE USER admin SUPERUSER PASSWORD 'admin-password'
          """);
      String admin = url + "&user=admin&password=admin-password";
      String reader = url + "&user=reader&password=reader-password";
      execute(
          admin,
          "CREATE USER reader PASSWORD 'reader-password'; GRANT SELECT ON open, ticket TO reader");
      String file = directory.resolve("shop.sql").toString();

      Run refused = run("dump", reader, file);

      assertThat(refused.exitCode()).isEqualTo(1);
      assertThat(refused.err()).contains("secret", "GRANT SELECT ON ALL TABLES");
      try (Stream<Path> files = Files.list(directory)) {
        assertThat(files).isEmpty();
      }
      execute(admin, "GRANT SELECT ON ALL TABLES TO reader");
      assertThat(succeeded("dump", reader, file)).contains("users and their rights");
      assertThat(run("dump", reader, file).err()).contains("exists already");
    }
  }

  @Test
  void writesDuringADumpAreNotInIt() throws Exception {
    String url = create("busy", "standard");
    execute(url, "CREATE TABLE a (n INT); CREATE TABLE b (n INT); INSERT INTO b VALUES (1)");
    String before = dump(url);

    String during =
        dumpWhile(url, "COPY \"a\"", () -> answers(url, "INSERT INTO a VALUES (2); DROP TABLE b"));

    assertThat(during).isEqualTo(before).isNotEqualTo(dump(url));
  }

  @Test
  @Tag("slow")
  void dumpOutlivesItsLeaderUnlessTheRowsThatItHasReadChange(@TempDir Path data) throws Exception {
    try (LocalCluster three = LocalCluster.start(data, 3)) {
      String url = three.jdbcUrl() + "?sqlMode=standard&failoverTimeout=3m";
      execute(
          url,
          """
          CREATE TABLE a AS SELECT n, repeat('x', 500) AS filler FROM generate_series(1, 4000) AS n;
          CREATE TABLE b AS SELECT 1 AS n
          """);
      Runnable loseLeader =
          () -> {
            String leader = three.awaitLeader(Duration.ofSeconds(60));
            three.kill(leader);
            three.awaitLeader(Duration.ofSeconds(60));
            assertThatNoException().isThrownBy(() -> three.start(leader));
          };
      Runnable writeAndLoseLeader =
          () -> {
            answers(url, "UPDATE a SET n = 0 WHERE n = 1; UPDATE b SET n = 0");
            loseLeader.run();
          };
      String before = dump(url);

      assertThat(dumpWhile(url, "100\t", loseLeader)).isEqualTo(before);
      assertThatExceptionOfType(SQLException.class)
          .isThrownBy(() -> dumpWhile(url, "COPY \"b\"", writeAndLoseLeader))
          .extracting(SQLException::getSQLState)
          .isEqualTo("40001");
    }
  }

  /** Returns a dump that has paused for an event, at the line that begins with a text. */
  private static String dumpWhile(String url, String start, Runnable event)
      throws IOException, SQLException {
    StringWriter out =
        new StringWriter() {
          @Override
          public void write(String line) {
            super.write(line);
            if (line.startsWith(start)) {
              event.run();
            }
          }
        };
    try (Snapshot snapshot = Snapshot.open(url, new Properties())) {
      DatabaseDump.write(snapshot, out, (doing, how) -> {});
    }
    return out.toString();
  }

  /** Creates a database, and returns its URL. */
  private static String create(String name, String mode) throws SQLException {
    execute(cluster.jdbcUrl(), "CREATE DATABASE " + name + " sql_mode = " + mode);
    return cluster.jdbcUrlOf(name);
  }

  private static String script(String name) throws IOException {
    return Files.readString(SCRIPTS.resolve(name));
  }

  private static void execute(String url, String script) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      for (String sql : StatementSplitter.split(script)) {
        statement.execute(sql);
      }
    }
  }

  /** SQLite does not read every double back from its shortest text. */
  private static void insertRandomDoubles(String url, String sql) throws SQLException {
    Random random = new Random(1);
    try (Connection connection = DriverManager.getConnection(url);
        PreparedStatement insert = connection.prepareStatement(sql)) {
      for (int i = 0; i < 300; i++) {
        insert.setDouble(i % 3 + 1, Math.scalb(random.nextGaussian(), random.nextInt(-1000, 1000)));
        if (i % 3 == 2) {
          insert.addBatch();
        }
      }
      insert.executeBatch();
    }
  }

  private static void assertAlike(String original, String copy, String script) {
    List<String> answers = answers(original, script);
    assertThat(answers).noneMatch(answer -> answer.startsWith("error"));
    assertThat(answers(copy, script)).isEqualTo(answers);
  }

  /** Returns a line for each row and each error. */
  private static List<String> answers(String url, String script) {
    List<String> answers = new ArrayList<>();
    try (Connection connection = DriverManager.getConnection(url)) {
      for (String sql : StatementSplitter.split(script)) {
        try (Statement statement = connection.createStatement()) {
          if (statement.execute(sql)) {
            addRows(statement.getResultSet(), answers);
          }
        } catch (SQLException e) {
          answers.add("error " + e.getSQLState() + " in " + sql);
        }
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
    return answers;
  }

  private static void addRows(ResultSet rows, List<String> answers) throws SQLException {
    while (rows.next()) {
      List<String> values = new ArrayList<>();
      for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
        values.add(rows.getMetaData().getColumnLabel(i) + "=" + rows.getString(i));
      }
      answers.add(String.join(" ", values));
    }
  }

  private String dump(String url) throws IOException {
    Path file = Files.createTempDirectory(directory, "dump").resolve("dump.sql");
    succeeded("dump", url, file.toString());
    return Files.readString(file);
  }

  /** Returns the report of the dump. */
  private String importDump(String from, String to) {
    String file = directory.resolve("dump.sql").toString();
    String report = succeeded("dump", from, file);
    succeeded("import", file, to);
    return report;
  }

  private String failedImport(String dump, String url) throws IOException {
    Run run =
        run("import", Files.writeString(directory.resolve("failing.sql"), dump).toString(), url);
    assertThat(run.exitCode()).isEqualTo(1);
    return run.err();
  }

  private static String succeeded(String... args) {
    Run run = run(args);
    assertThat(run.exitCode()).as(run.err()).isZero();
    return run.out();
  }

  private static Run run(String... args) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exitCode =
        Main.commandLine(DumpCommand.class, ImportCommand.class)
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute(args);
    return new Run(exitCode, out.toString(), err.toString());
  }
}
