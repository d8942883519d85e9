package dev.lockstep.cli.importer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.dump.DumpCommand;
import dev.lockstep.server.cli.Main;
import dev.lockstep.testkit.LocalCluster;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Materialized views, and tables and indexes that call functions, survive dumps and backups. */
@Tag("slow")
final class ComputedObjectsImportIT {
  private static final String PATIENT = "?loginTimeout=3m";

  /** The alphabetical order of the names differs from the order of the dependencies. */
  private static final String SCHEMA =
      """
      CREATE TABLE sale (item text, net numeric(6,2));
      INSERT INTO sale VALUES ('pen', 1.5), ('pen', 2), ('ink', 4);
      CREATE MATERIALIZED VIEW total AS SELECT item, sum(net) FROM sale GROUP BY item;
      ALTER MATERIALIZED VIEW total RENAME COLUMN sum TO net;
      CREATE UNIQUE INDEX total_item ON total (item);
      COMMENT ON MATERIALIZED VIEW total IS 'per item';
      CREATE VIEW good AS SELECT item FROM total WHERE net > 3.6;
      CREATE MATERIALIZED VIEW best AS SELECT item FROM good;
      CREATE MATERIALIZED VIEW later AS SELECT item FROM sale WITH NO DATA;
      CREATE FUNCTION trimmed(t text) RETURNS text LANGUAGE sql IMMUTABLE RETURN btrim(t);
      CREATE FUNCTION tidy(t text) RETURNS text LANGUAGE sql IMMUTABLE RETURN lower(trimmed(t));
      CREATE FUNCTION sales() RETURNS bigint LANGUAGE sql AS 'SELECT count(*) FROM public.sale';
      CREATE TABLE customer (id serial PRIMARY KEY, name text CHECK (tidy(name) <> ''),
        seen bigint DEFAULT sales(), code text GENERATED ALWAYS AS (tidy(name)) STORED);
      CREATE UNIQUE INDEX customer_name ON customer (tidy(name));
      INSERT INTO customer (name) VALUES (' Ada');
      """;

  private static LocalCluster cluster;
  @TempDir private Path directory;

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    cluster = LocalCluster.start(data, 1);
    execute(cluster.jdbcUrl() + PATIENT, SCHEMA);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void ownDumpIsImported() throws Exception {
    Path file = directory.resolve("dump.sql");
    assertThat(run("dump", cluster.jdbcUrl() + PATIENT, file.toString()))
        .doesNotContain("Only Lockstep loads", "Left out");

    assertWorksAfterImport(file, "dumped");
  }

  @Test
  void backupIsImported() throws Exception {
    Path file = directory.resolve("backup.db");
    run("backup", cluster.jdbcUrl().split("/", -1)[2], file.toString());

    assertWorksAfterImport(file, "restored");
  }

  @Test
  void dumpOfPostgresqlIsImported() throws Exception {
    Path file = directory.resolve("pg_dump.sql");
    try (var dump = getClass().getResourceAsStream("computed-objects.sql")) {
      Files.copy(dump, file);
    }

    assertWorksAfterImport(file, "foreign_dump");
  }

  private static void assertWorksAfterImport(Path file, String database) throws Exception {
    String copy = cluster.createDatabase(database) + PATIENT;
    assertThat(run("import", file.toString(), copy)).doesNotContain("Left out");

    assertThat(values(copy, "SELECT matviewname || ':' || ispopulated FROM pg_matviews ORDER BY 1"))
        .isEqualTo("best:true later:false total:true");
    assertThat(values(copy, "TABLE best")).isEqualTo("ink");
    assertThat(values(copy, "SELECT obj_description('total'::regclass)")).isEqualTo("per item");
    execute(
        copy, "INSERT INTO sale VALUES ('pen', 1); REFRESH MATERIALIZED VIEW CONCURRENTLY total");
    assertThat(values(copy, "SELECT net FROM total ORDER BY net")).isEqualTo("4.00 4.50");
    execute(
        copy,
        """
        CREATE OR REPLACE FUNCTION trimmed(t text) RETURNS text IMMUTABLE RETURN btrim(t, ' _');
        INSERT INTO customer (name) VALUES ('_Ada'), ('_Bo') ON CONFLICT DO NOTHING
        """);
    assertThat(values(copy, "SELECT code || seen FROM customer ORDER BY id")).isEqualTo("ada3 bo4");
  }

  private static void execute(String url, String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static String values(String url, String query) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      StringJoiner values = new StringJoiner(" ");
      while (rows.next()) {
        values.add(rows.getString(1));
      }
      return values.toString();
    }
  }

  private static String run(String... arguments) {
    StringWriter output = new StringWriter();
    int exitCode =
        Main.commandLine(DumpCommand.class, ImportCommand.class)
            .setOut(new PrintWriter(output, true))
            .setErr(new PrintWriter(output, true))
            .execute(arguments);
    assertThat(exitCode).as(output.toString()).isZero();
    return output.toString();
  }
}
