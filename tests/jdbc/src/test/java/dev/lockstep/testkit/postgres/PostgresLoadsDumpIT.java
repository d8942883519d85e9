package dev.lockstep.testkit.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.syntax.text.StatementSplitter;
import dev.lockstep.testkit.support.PostgresServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Loads a script of {@code lockstep dump} with {@code psql}. The result must behave like a database
 * that PostgreSQL has built from the same statements as Lockstep. {@code DumpRoundTripIT} checks
 * that the script is what the command writes today.
 */
@Tag("slow")
final class PostgresLoadsDumpIT {
  private static final Path SCRIPTS =
      Path.of("../../distribution/src/test/resources/dev/lockstep/cli/dump");

  @Test
  void loadedDumpBehavesLikeADatabaseThatPostgresHasBuilt(@TempDir Path directory)
      throws Exception {
    try (PostgresServer server = PostgresServer.start(directory)) {
      String built = server.jdbcUrl();
      String loaded = built.replace("/postgres?", "/loaded?");
      assertThat(answers(built, "CREATE DATABASE loaded; CREATE EXTENSION citext")).isEmpty();
      server.psql("postgres", SCRIPTS.resolve("portable.sql"));

      server.psql("loaded", SCRIPTS.resolve("dumped.sql"));

      String queries = Files.readString(SCRIPTS.resolve("portable-queries.sql"));
      List<String> expected = answers(built, queries);
      assertThat(answers(loaded, queries)).isEqualTo(expected);
      assertThat(expected).filteredOn(answer -> answer.startsWith("error")).hasSize(9);
      assertThat(answers(loaded, "SELECT albumid, twice, cover, anything FROM album ORDER BY 1"))
          .containsExactly(
              "2|4|\\x|1", "3|6|null|1.0", "4|8|null|\\x31", "5000000000|10000000000|\\x00ff|1");
      assertThat(answers(loaded, "SELECT code FROM commented ORDER BY 1"))
          .containsExactly("found", "other");
      assertThat(answers(loaded, "SELECT name, lo_get(content), plain FROM attachment ORDER BY id"))
          .containsExactly(
              "it's a \\ name|\\x00ff|7", "null|\\x61205c2074657874|null", "none|null|null");

      server.psql("postgres", SCRIPTS.resolve("schemas.sql"));
      server.psql("loaded", SCRIPTS.resolve("schemas-dumped.sql"));
      String ofSchemas = Files.readString(SCRIPTS.resolve("schemas-queries.sql"));
      assertThat(answers(loaded, ofSchemas)).isEqualTo(answers(built, ofSchemas));

      assertRightsAreKept(server);
    }
  }

  /** {@code DumpedRightsIT} expects the same outcomes of a copy in Lockstep. */
  private static void assertRightsAreKept(PostgresServer server) throws Exception {
    assertThat(answers(server.jdbcUrl(), "CREATE DATABASE rights")).isEmpty();
    server.psql("rights", SCRIPTS.resolve("rights-dumped.sql"));
    String url = server.jdbcUrl().replace("/postgres?", "/rights?");
    for (String line : Files.readAllLines(SCRIPTS.resolve("rights-probes.txt"))) {
      String[] probe = line.split("\\|", -1);
      assertThat(answers(url, "SET ROLE \"" + probe[0] + "\";" + probe[2]))
          .filteredOn(answer -> answer.startsWith("error"))
          .as(line)
          .isEqualTo(
              probe[1].equals("ok") ? List.of() : List.of("error " + probe[1] + " in " + probe[2]));
    }
  }

  /** Returns a line for each row and each error. */
  private static List<String> answers(String url, String script) throws SQLException {
    List<String> answers = new ArrayList<>();
    try (Connection connection = DriverManager.getConnection(url)) {
      for (String sql : StatementSplitter.split(script)) {
        try (Statement statement = connection.createStatement()) {
          ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null;
          while (rows != null && rows.next()) {
            List<String> values = new ArrayList<>();
            for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
              values.add(rows.getString(i));
            }
            answers.add(String.join("|", values));
          }
        } catch (SQLException e) {
          answers.add("error " + e.getSQLState() + " in " + sql);
        }
      }
    }
    return answers;
  }
}
