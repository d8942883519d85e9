package dev.lockstep.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What HTTP answers differently if the database is in SQLite's mode. */
final class SqliteModeHttpIT {
  private static LocalCluster cluster;
  private static WebPort port;
  private static WebClient client;
  private static List<WebClient.Response> refusalsWhileEmpty;

  private final ClientStream stream = client.stream();

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = TestPorts.startInSqliteMode(directory);
    port = TestPorts.open(cluster);
    client = new WebClient(port.uri());
    refusalsWhileEmpty =
        List.of(
            client.with("Lockstep-Dialect", "postgresql15").attempt("SELECT 1"),
            client.with("Lockstep-Time-Zone", "Europe/Berlin").attempt("SELECT 1"));
  }

  @AfterAll
  static void stop() {
    port.close();
    cluster.close();
  }

  @BeforeEach
  void createTable() {
    client.run("DROP TABLE IF EXISTS t", "CREATE TABLE t (id INTEGER PRIMARY KEY, n INT UNIQUE)");
  }

  @AfterEach
  void closeStream() {
    stream.close();
  }

  @Test
  void headersOfTheStandardModeAreRefusedAndSwitchNothing() {
    assertThat(refusalsWhileEmpty).map(WebClient.Response::status).containsOnly(400);
    assertThat(refusalsWhileEmpty.getFirst().body()).contains("SQLite's", "55000");
    assertThat(refusalsWhileEmpty.getLast().body()).contains("SQLite's", "22023");
    assertThat(
            client
                .with("Lockstep-Time-Zone", "UTC")
                .run("SELECT count(*) FROM sqlite_schema WHERE name = 'sqlite_lockstep_mode'"))
        .isEqualTo("0");
  }

  @Test
  void valuesComeBackAsTheyWereSent() {
    JsonNode values =
        WebClient.parse(
            """
            [{"type": "null"}, {"type": "integer", "value": "-9223372036854775808"},
             {"type": "float", "value": 2.0}, {"type": "text", "value": "{d '1'} \\u0000 ü 😀"},
             {"type": "blob", "base64": "/wA"}, {"type": "blob", "base64": ""}]
            """);

    assertThat(stream.execute("SELECT ?, ?, ?, ?, ?, ?", values).at("/response/result/rows/0"))
        .isEqualTo(values);
  }

  @Test
  void dollarAndDigitsAreANameLikeAnyOther() {
    assertThat(
            stream.execute("SELECT $2, $1", ClientStream.integers(1, 2)).findValuesAsText("value"))
        .containsExactly("1", "2");
  }

  @Test
  void insertsReportTheirRowid() {
    assertThat(stream.result("INSERT INTO t VALUES (7, 1)").get("last_insert_rowid").asText())
        .isEqualTo("7");
    assertThat(stream.result("INSERT INTO t SELECT 3, 3").get("last_insert_rowid").asText())
        .isEqualTo("3");
  }

  @Test
  void transactionsAreSerializableAndSurviveAnError() {
    assertThat(stream.error("ROLLBACK")).isEqualTo("SQLITE_ERROR 25P01");
    stream.run("INSERT INTO t VALUES (1, 1)", "BEGIN");
    assertThat(stream.error("SELECT * FROM missing")).isEqualTo("SQLITE_ERROR 42P01");
    stream.run("SELECT n FROM t WHERE id = 1");
    client.run("UPDATE t SET n = 2");

    assertThat(stream.error("UPDATE t SET n = 3 WHERE id = 1")).isEqualTo("SQLITE_BUSY 40001");
    assertThat(stream.error("INSERT INTO t VALUES (9, 9)")).isEqualTo("SQLITE_ABORT 25P02");
  }

  @Test
  void aWriteWhoseResultCannotBeSentSaysWhetherItWasApplied() {
    assertThat(stream.error("SELECT 1e999")).isEqualTo("SQLITE_ERROR 22003");
    assertThat(client.post("events/query", Map.of("sql", "SELECT 1e999")).status()).isEqualTo(400);
    assertThat(stream.error("INSERT INTO t VALUES (1, 1) RETURNING 1e999"))
        .isEqualTo("APPLIED_RESULT_LOST 54L01");

    stream.run("BEGIN");
    assertThat(stream.error("INSERT INTO t VALUES (2, 2) RETURNING 1e999"))
        .isEqualTo("SQLITE_ERROR 22003");
    assertThat(stream.error("COMMIT")).isNotEmpty();
    assertThat(client.run("SELECT sum(id) FROM t")).isEqualTo("1");
  }

  @Test
  void redefinedColumnMayGetAnotherType() {
    stream.run(
        "CREATE TABLE club (note text)",
        "INSERT INTO club VALUES ('5')",
        "ALTER TABLE club ALTER COLUMN note TO note integer");

    assertThat(stream.run("SELECT typeof(note) FROM club")).isEqualTo("integer");
  }
}
