package dev.lockstep.cli.dump;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.importer.ImportCommand;
import dev.lockstep.server.cli.Main;
import dev.lockstep.testkit.LocalCluster;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A dump carries the collations of a database, of its users and of its columns. */
@Tag("slow")
final class CollationsInDumpsIT {
  private static final String PATIENT = "?loginTimeout=3m";

  @Test
  void copySortsLikeTheOriginal(@TempDir Path directory) throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory.resolve("node"), 1)) {
      String original = cluster.jdbcUrl() + PATIENT;
      try (Connection connection = DriverManager.getConnection(original);
          Statement statement = connection.createStatement()) {
        statement.execute(
            """
            ALTER DATABASE SET default_collation = 'de-x-icu';
            CREATE COLLATION numbers (provider = icu, locale = 'en-u-kn');
            CREATE TABLE file (name TEXT PRIMARY KEY, code TEXT COLLATE numbers, plain TEXT);
            ALTER TABLE file ALTER plain TYPE TEXT COLLATE "C";
            INSERT INTO file VALUES ('a', 'a10', 'a'), ('B', 'a9', 'B')
            """);
      }
      String copy = cluster.createDatabase("copy") + PATIENT;
      String file = directory.resolve("dump.sql").toString();

      assertThat(run("dump", original, file)).doesNotContain("Only Lockstep loads");
      run("import", file, copy);

      try (Connection connection = DriverManager.getConnection(copy);
          Statement statement = connection.createStatement();
          ResultSet least =
              statement.executeQuery(
                  "SELECT concat_ws(' ', min(name), min(code), min(plain)) FROM file")) {
        assertThat(least.next()).isTrue();
        assertThat(least.getString(1)).isEqualTo("a a9 B");
      }
    }
  }

  @Test
  void psqlSkipsAnIndexOnUnaccent(@TempDir Path directory) throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory.resolve("node"), 1)) {
      String url = cluster.jdbcUrl() + PATIENT;
      try (Connection connection = DriverManager.getConnection(url);
          Statement statement = connection.createStatement()) {
        statement.execute(
            "CREATE TABLE guest (name TEXT); CREATE INDEX plain ON guest (lower(unaccent(name)))");
      }

      assertThat(run("dump", url, directory.resolve("dump.sql").toString()))
          .contains("Only Lockstep loads", "index plain, which uses unaccent()");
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
