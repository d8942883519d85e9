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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The default search path begins with the user's schema, which must not hide public from tools. */
final class SchemaOfTheUserIT {
  private static final String DUMP =
      """
      -- PostgreSQL database dump
      CREATE SCHEMA app;
      CREATE TABLE app.t (name text);
      CREATE TABLE public.t (name text);
      INSERT INTO app.t VALUES ('app');
      INSERT INTO public.t VALUES ('public');
      """;

  private static final String BOTH = "SELECT a.name || ' ' || p.name FROM app.t a, public.t p";

  @Test
  void importAndDumpKeepEachTableInItsSchema(@TempDir Path directory) throws Exception {
    try (LocalCluster node = LocalCluster.start(directory.resolve("data"), 1)) {
      String url = node.jdbcUrl();
      execute(url, "CREATE USER app SUPERUSER PASSWORD 'long-enough'");
      url += "?user=app&password=long-enough";

      run("import", Files.writeString(directory.resolve("pg.sql"), DUMP).toString(), url);
      assertThat(execute(url, BOTH)).isEqualTo("app public");

      String own = directory.resolve("own.sql").toString();
      run("dump", url, own);
      execute(url, "DROP SCHEMA app, public CASCADE");
      run("import", own, url);
      assertThat(execute(url, BOTH)).isEqualTo("app public");
    }
  }

  private static void run(String... arguments) {
    StringWriter output = new StringWriter();
    int code =
        Main.commandLine(ImportCommand.class, DumpCommand.class)
            .setOut(new PrintWriter(output))
            .setErr(new PrintWriter(output))
            .execute(arguments);
    assertThat(code).as(output.toString()).isZero();
  }

  /** Returns the first value of a query, or an empty text. */
  private static String execute(String url, String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      ResultSet row = statement.execute(sql) ? statement.getResultSet() : null;
      return row != null && row.next() ? row.getString(1) : "";
    }
  }
}
