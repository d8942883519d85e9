package dev.lockstep.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** libSQL's {@code ALTER COLUMN name TO name definition}. */
@Tag("slow")
final class RedefinedColumnIT {
  private static final String ALTER = "ALTER TABLE club ALTER COLUMN ";
  private static final String SCHEMA =
      "SELECT group_concat(sql) FROM sqlite_schema WHERE name NOT GLOB 'sqlite_*'";

  private static LocalCluster cluster;
  private static WebPort port;
  private static WebClient client;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = TestPorts.startCluster(directory, 1);
    port = TestPorts.open(cluster);
    client = new WebClient(port.uri());
  }

  @AfterAll
  static void stop() {
    port.close();
    cluster.close();
  }

  @BeforeEach
  void createTables() {
    client.run(
        "DROP FEED IF EXISTS club_feed",
        "DROP TABLE IF EXISTS team",
        "DROP TABLE IF EXISTS club",
        "CREATE TABLE club (id integer PRIMARY KEY, name text, rival integer, note text)",
        "CREATE UNIQUE INDEX club_name ON club (name)",
        "CREATE TABLE team (club integer REFERENCES club ON DELETE CASCADE)",
        "INSERT INTO club VALUES (1, 'a', 7, NULL), (2, 'b', 7, '5')",
        "INSERT INTO team VALUES (1), (2)");
  }

  @Test
  void definitionIsReplacedAndEverythingElseStays() {
    client.run("CREATE FEED club_feed ON club KEEP 1 DAY");

    client.run(ALTER + "\"name\" TO \"name\" text NOT NULL DEFAULT 'none'");

    assertThat(client.run("SELECT count(*) FROM team")).isEqualTo("2");
    assertThat(client.run("INSERT INTO club (id) VALUES (3) RETURNING name")).isEqualTo("none");
    assertThat(
            client.run(
                "SELECT count(*) FROM club_feed WHERE op = 'insert' AND new_row LIKE '%none%'"))
        .isEqualTo("1");
    assertThat(client.stream().error("UPDATE club SET name = NULL")).endsWith("23502");
    assertThat(client.stream().error("UPDATE club SET name = 'a'")).endsWith("23505");
    client.run(ALTER + "name TO name text", "UPDATE club SET name = NULL");
    assertThat(client.run("DELETE FROM club", "SELECT count(*) FROM team")).isEqualTo("0");
  }

  @Test
  void omittedForeignKeyIsRemoved() {
    client.run("ALTER TABLE team ALTER COLUMN club TO club integer", "DELETE FROM club");

    assertThat(client.run("SELECT count(*) FROM team")).isEqualTo("2");
  }

  @Test
  void valuesKeepFittingTheirType() {
    client.run(ALTER + "rival TO rival integer NOT NULL");

    assertThat(client.run("SELECT sql FROM sqlite_schema AS stored_schema WHERE name = 'club'"))
        .containsPattern("rival integer[^,]*CHECK");
    assertThat(client.stream().error("UPDATE club SET rival = 'x'")).endsWith("22P02");
    assertThat(client.attempt(ALTER + "note TO note integer").body()).contains("another type");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          note TO note text NOT NULL                        | 23502
          rival TO rival integer REFERENCES club            | 23503
          rival TO rival integer UNIQUE ON CONFLICT REPLACE | 23505
          rival TO rival integer CHECK (rival < 7)          | 23514
          missing TO missing text                           | 42703
          name TO title text                                | RENAME COLUMN
          id TO id integer NOT NULL                         | primary key
          note TO note text AS (name)                       | generated
          note TO note text, more text                      | 42601
          note TO note text CHECK (sqlite_version() > '')   | sqlite_version
          """)
  void refusalChangesNothing(String change, String error) {
    String schema = client.run(SCHEMA);

    assertThat(client.attempt(ALTER + change).body()).contains(error);
    assertThat(client.run(SCHEMA)).isEqualTo(schema);
    assertThat(client.run("SELECT count(*) FROM team JOIN club ON club = id")).isEqualTo("2");
  }
}
