package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.state.snapshot.StateCopy;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.stored.SqlMode;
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
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Unusual schemas reach a new cluster unchanged, with indexes that fit their rows. */
@Tag("slow")
final class RestoredSchemasIT {
  private static final String STANDARD = "/* standard mode */ ";
  private static final String NUMBERS =
      "CREATE TABLE log AS WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i <"
          + " 500) SELECT CAST(i / 7.0 AS REAL) AS x, CAST(i AS TEXT) AS s FROM n;";
  private static final String DEFINITIONS =
      "SELECT group_concat(sql ORDER BY name) FROM sqlite_schema AS stored_schema WHERE name NOT"
          + " GLOB 'sqlite_*'";

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE UNIQUE INDEX i ON log (exp(x))",
        "ALTER TABLE log ADD g AS (exp(x)); CREATE INDEX i ON log (g); CREATE INDEX j ON log"
            + " (sin(x))",
        "CREATE TABLE lockstep_removed_rows (v)",
        STANDARD
            + "CREATE FUNCTION f(a text) RETURNS text RETURN lower(a); CREATE VIEW v AS SELECT f(s)"
            + " FROM log",
        "CREATE TABLE u (x, g AS (exp(x)), h AS (-g) UNIQUE); INSERT INTO u SELECT x FROM log",
        STANDARD
            + "CREATE INDEX i ON log (sqrt(power(x, 2) + 1)); CREATE INDEX j ON log (lower(s))",
        STANDARD
            + "CREATE VIEW v AS SELECT x FROM log; CREATE VIEW w AS SELECT x FROM v; DROP VIEW v"
      })
  void plainBackupIsRestored(String script) throws Exception {
    String backup = directory + "/backup.db";
    String definitions;
    boolean isStandard = script.startsWith(STANDARD);
    try (LocalCluster cluster =
            isStandard
                ? LocalCluster.start(directory, 1)
                : LocalCluster.startInSqliteMode(directory, 1);
        Connection connection = DriverManager.getConnection(cluster.jdbcUrl());
        Statement statement = connection.createStatement()) {
      for (String sql : (NUMBERS + script).split(";", -1)) {
        statement.execute(sql);
      }
      definitions = value(connection, DEFINITIONS);
      run("backup", cluster.jdbcUrl().replaceAll(".*//|/.*", ""), backup);
    }

    try (SqliteWriter restored = newNode("restore", backup)) {
      assertThat(value(restored.connection(), "PRAGMA integrity_check")).isEqualTo("ok");
      assertThat(value(restored.connection(), DEFINITIONS)).isEqualTo(definitions);
      assertThat(SqlMode.isStandard(restored.connection())).isEqualTo(isStandard);
    }
  }

  @Test
  void mismatchedForeignKeyIsImportedOnRequest() throws Exception {
    Path file = directory.resolve("foreign.db");
    try (SqliteWriter source = SqliteWriter.open(file)) {
      source.execute("CREATE TABLE parent AS SELECT 7 AS x");
      source.execute("CREATE TABLE child (x REFERENCES parent (x))");
    }

    try (SqliteWriter imported = newNode("import", file.toString(), "--accept-dangling-rows")) {
      assertThat(value(imported.connection(), "SELECT x FROM parent")).isEqualTo("7");
    }
  }

  /** Runs a command that makes a node, and opens the database with which that node would start. */
  private SqliteWriter newNode(String... command) throws Exception {
    Path data = directory.resolve("new");
    Stream<String> node =
        Stream.of("--data=" + data, "--cluster=new", "--node=n1", "--address=127.0.0.1:7410:7400");
    run(Stream.concat(Stream.of(command), node).toArray(String[]::new));
    try (Stream<Path> files = Files.walk(data)) {
      SqliteWriter writer =
          SqliteWriter.open(
              files
                  .filter(file -> file.equals(StateCopy.fileIn(file.getParent())))
                  .findAny()
                  .orElseThrow());
      writer.offerAllFunctions();
      return writer;
    }
  }

  private static String value(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      assertThat(row.next()).isTrue();
      return row.getString(1);
    }
  }

  private static void run(String... arguments) {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output);
    int exitCode = Main.commandLine().setOut(writer).setErr(writer).execute(arguments);
    assertThat(exitCode).as("%s", output).isZero();
  }
}
