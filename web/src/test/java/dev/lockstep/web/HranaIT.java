package dev.lockstep.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.testkit.LocalCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The requests of Hrana, on one node without users. */
final class HranaIT {
  static final String ENDLESS = "WITH RECURSIVE c(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM c) ";

  private static LocalCluster cluster;
  private static WebPort port;
  private static WebClient client;

  private final ClientStream stream = client.stream();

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
  void createTable() {
    client.run("DROP TABLE IF EXISTS t", "CREATE TABLE t (id INTEGER PRIMARY KEY, n INT UNIQUE)");
  }

  @AfterEach
  void closeStream() {
    stream.close();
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

    JsonNode result =
        stream.send(
            Map.of(
                "type",
                "execute",
                "unknown",
                1,
                "stmt",
                Map.of("sql", "SELECT ?, ?, ?, ?, ?, ?", "args", values)));

    result.findParents("text").forEach(number -> ((ObjectNode) number).remove("text"));
    assertThat(result.at("/response/result/rows/0")).isEqualTo(values);
  }

  @Test
  void declaredTypesConvertAndCheckArguments() {
    stream.run("CREATE TABLE sale (price DECIMAL(5,2), at TIMESTAMP, amount INT)");

    // JavaScript sends every number as a float.
    JsonNode result =
        stream.sendJson(
            """
            {"type": "execute", "stmt": {"sql": "INSERT INTO sale VALUES (?, ?, ?) RETURNING *",
              "args": [{"type": "float", "value": 0.104},
                       {"type": "text", "value": "2024-02-29T12:00:00.000Z"},
                       {"type": "float", "value": 3}]}}
            """);

    assertThat(result.findValuesAsText("value")).containsExactly("0.1", "2024-02-29 12:00:00", "3");
    assertThat(stream.run("SELECT price * amount FROM sale")).isEqualTo("0.3");
    assertThat(stream.error("UPDATE sale SET price = 1000")).endsWith("22003");
  }

  @Test
  void columnsHaveTheirDeclaredTypesAndStoredValues() {
    stream.run(
        "CREATE TABLE typed (b BOOLEAN, d DATE)", "INSERT INTO typed VALUES (1, '2024-02-29')");

    JsonNode result = stream.result("SELECT b, d FROM typed");

    assertThat(result.get("cols").findValuesAsText("decltype")).containsExactly("BOOLEAN", "DATE");
    assertThat(result.get("rows").findValuesAsText("value")).containsExactly("1", "2024-02-29");
  }

  @Test
  void namedArgumentsMayLackTheirPrefix() {
    JsonNode result =
        stream.sendJson(
            """
            {"type": "execute", "stmt": {"sql": "SELECT :b, @a, ?1", "named_args": [
              {"name": "a", "value": {"type": "text", "value": "A"}},
              {"name": ":b", "value": {"type": "text", "value": "B"}}]}}
            """);

    assertThat(result.findValuesAsText("value")).containsExactly("B", "A", "B");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          INSERT INTO t SELECT 8, 2 UNION ALL SELECT 3, 3                       | 3 | 3
          WITH c AS (SELECT 8, 2) INSERT INTO t SELECT * FROM c                 | 8 | 8
          INSERT INTO t VALUES (8, 2) RETURNING n                               | 8 | 0
          INSERT INTO t SELECT 8, 2 WHERE 1 = 0                                 | 0 | 0
          INSERT OR IGNORE INTO t VALUES (5, 2)                                 | 0 | 0
          INSERT INTO t VALUES (5, 2) ON CONFLICT DO UPDATE SET n = 2           | 5 | 5
          INSERT INTO t SELECT 5, 2 WHERE 1 = 1 ON CONFLICT DO UPDATE SET n = 2 | 0 | 0
          INSERT INTO words (rowid, word) VALUES (9, 'a')                       | 9 | 9
          INSERT INTO keyed VALUES ('a')                                        | 0 | 0
          """)
  void noInsertReportsAnEarlierRowid(String insert, String alone, String inTransaction) {
    stream.run(
        "CREATE VIRTUAL TABLE IF NOT EXISTS words USING fts5(word)",
        "CREATE TABLE IF NOT EXISTS keyed (name TEXT PRIMARY KEY) WITHOUT ROWID",
        "INSERT INTO t VALUES (5, 0), (7, 1)",
        "BEGIN IMMEDIATE");
    assertThat(stream.result(insert).get("last_insert_rowid").asText()).isEqualTo(inTransaction);
    stream.run("ROLLBACK");
    assertThat(stream.result(insert).get("last_insert_rowid").asText()).isEqualTo(alone);
  }

  @Test
  void readingTheRowidDoesNotConflictWithWritesToOtherTables() {
    stream.run(
        "CREATE TABLE other (id INTEGER PRIMARY KEY)", "BEGIN", "INSERT INTO t (n) SELECT 1");

    client.run("BEGIN", "INSERT INTO other SELECT 5", "COMMIT");

    assertThat(stream.run("COMMIT", "SELECT count(*) FROM t")).isEqualTo("1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          id BIGSERIAL PRIMARY KEY                      | VALUES (1) | 2
          id SERIAL PRIMARY KEY                         | SELECT 1   | 2
          id UUID PRIMARY KEY DEFAULT gen_random_uuid() | VALUES (1) | 0
          note TEXT                                     | VALUES (1) | 0
          note TEXT                                     | SELECT 1   | 0
          """)
  void insertsAtReadCommittedDoNotConflictOverTheirRowids(
      String column, String rows, String rowid) {
    String insert = "INSERT INTO shared (n) " + rows;
    stream.run("DROP TABLE IF EXISTS shared", "CREATE TABLE shared (" + column + ", n INT)");
    stream.run("BEGIN", insert);
    try (ClientStream other = client.stream()) {
      other.run("BEGIN");
      assertThat(other.result(insert).get("last_insert_rowid").asText()).isEqualTo(rowid);
      other.run("COMMIT");
    }

    assertThat(stream.run("COMMIT", "SELECT count(*) FROM shared")).isEqualTo("2");
  }

  @Test
  void headIsAnsweredLikeAPublicGet() {
    assertThat(client.send("HEAD", "/", "").status()).isEqualTo(200);
    assertThat(client.send("HEAD", "/console/none.js", "").status()).isEqualTo(404);
    assertThat(client.send("HEAD", "/events/feeds/f", "").status()).isEqualTo(405);
  }

  @Test
  void writesReportTheirRowsAndRowid() {
    JsonNode insert = stream.result("INSERT INTO t VALUES (7, 1), (5, 2)");
    assertThat(insert.get("affected_row_count").asInt()).isEqualTo(2);
    assertThat(insert.get("last_insert_rowid").textValue()).isEqualTo("5");
    assertThat(insert.get("cols")).isEmpty();
    assertThat(stream.run("SELECT last_insert_rowid() || changes()")).isEqualTo("52");

    JsonNode update =
        stream
            .sendJson(
                """
                {"type": "execute", "stmt": {"sql": "UPDATE t SET n = -n RETURNING n", "max_rows": 1}}
                """)
            .at("/response/result");
    assertThat(update.get("affected_row_count").asInt()).isEqualTo(2);
    assertThat(update.get("rows")).hasSize(1);
    assertThat(update.get("last_insert_rowid").isNull()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          INSERT INTO t VALUES (1, 1), (2, 1) | SQLITE_CONSTRAINT 23505
          SELECT * FROM missing               | SQLITE_ERROR 42P01
          DELETE FROM t; SELECT 2             | SQLITE_ERROR 42601
          SELECT ?                            | SQLITE_RANGE 07001
          COMMIT                              | SQLITE_ERROR 25P01
          SELECT total_changes()              | SQLITE_ERROR 0AL01
          """)
  void errorsHaveCodeAndSqlState(String sql, String error) {
    assertThat(stream.error(sql)).isEqualTo(error);
  }

  @Test
  void aSkippedStepIsNeitherOkNorAnError() {
    JsonNode result =
        stream
            .sendJson(
                """
                {"type": "batch", "batch": {"steps": [
                  {"stmt": {"sql": "SELECT * FROM missing"}},
                  {"stmt": {"sql": "SELECT 1"}, "condition": {"type": "ok", "step": 0}},
                  {"stmt": {"sql": "SELECT 2"}, "condition": {"type": "or", "conds": [
                    {"type": "ok", "step": 1}, {"type": "error", "step": 1}]}},
                  {"stmt": {"sql": "SELECT 3"}, "condition": {"type": "and", "conds": [
                    {"type": "error", "step": 0}, {"type": "is_autocommit"}]}}]}}
                """)
            .at("/response/result");

    assertThat(result.get("step_results"))
        .extracting(JsonNode::isNull)
        .containsExactly(true, true, true, false);
    assertThat(result.get("step_errors"))
        .extracting(JsonNode::isNull)
        .containsExactly(false, true, true, true);
  }

  @Test
  void aFailedSequenceKeepsItsEarlierStatements() {
    JsonNode result =
        stream.send(
            Map.of(
                "type",
                "sequence",
                "sql",
                "INSERT INTO t VALUES (1, 1); INSERT INTO t VALUES (1, 2); DELETE FROM t"));

    assertThat(result.at("/error/message").asText()).endsWith("(SQLSTATE 23505)");
    assertThat(client.run("SELECT count(*) FROM t")).isEqualTo("1");
  }

  @Test
  void storedSqlCanBeDescribedUntilItIsClosed() {
    Object describe = Map.of("type", "describe", "sql_id", 4);
    stream.send(
        Map.of("type", "store_sql", "sql_id", 4, "sql", "SELECT id FROM t WHERE n IN (:a, ?3)"));

    assertThat(stream.send(describe).at("/response/result"))
        .isEqualTo(
            WebClient.parse(
                """
                {"params": [{"name": ":a"}, {"name": null}, {"name": "?3"}],
                 "cols": [{"name": "id", "decltype": "INTEGER"}],
                 "is_explain": false, "is_readonly": true}
                """));
    stream.send(Map.of("type", "close_sql", "sql_id", 4));
    assertThat(ClientStream.errorOf(stream.send(describe))).isEqualTo("SQLITE_ERROR 26000");
  }

  @Test
  void aReadOnlyTransactionRefusesWritesUntilItEnds() {
    stream.run("BEGIN TRANSACTION READONLY");
    assertThat(stream.error("DELETE FROM t")).isEqualTo("SQLITE_READONLY 25006");

    stream.send(
        ClientStream.execute("COMMIT"), ClientStream.execute("INSERT INTO t VALUES (1, 1)"));
    assertThat(client.run("SELECT count(*) FROM t")).isEqualTo("1");
  }

  @Test
  void aLostTransactionRefusesEverythingUntilRollback() {
    stream.run("INSERT INTO t VALUES (1, 1)", "BEGIN IMMEDIATE", "SELECT n FROM t WHERE id = 1");
    client.run("UPDATE t SET n = 2");

    assertThat(stream.error("UPDATE t SET n = 3 WHERE id = 1")).isEqualTo("SQLITE_BUSY 40001");
    assertThat(stream.error("INSERT INTO t VALUES (9, 9)")).isEqualTo("SQLITE_ABORT 25P02");
    assertThat(stream.isAutocommit()).isFalse();
    assertThat(stream.run("ROLLBACK", "SELECT sum(n) FROM t")).isEqualTo("2");
  }

  @Test
  void aFailedCommitMustBeFollowedByRollback() {
    stream.run(
        "INSERT INTO t VALUES (1, 1)",
        "BEGIN IMMEDIATE",
        "SELECT n FROM t WHERE id = 1",
        "INSERT INTO t VALUES (9, 9)");
    client.run("UPDATE t SET n = 2 WHERE id = 1");

    assertThat(stream.error("COMMIT")).isEqualTo("SQLITE_BUSY 40001");
    assertThat(stream.error("COMMIT")).isEqualTo("SQLITE_ABORT 25P02");
    assertThat(stream.error("INSERT INTO t VALUES (8, 8)")).isEqualTo("SQLITE_ABORT 25P02");
    assertThat(stream.isAutocommit()).isFalse();
    assertThat(stream.run("ROLLBACK", "SELECT sum(n) FROM t")).isEqualTo("2");
  }

  @Test
  void aBatchThatIsOneTransactionIsRepeatedAfterAConflict() {
    stream.run("CREATE TABLE seat (id INTEGER PRIMARY KEY, n INT)");
    stream.run(
        "INSERT INTO seat VALUES (1, 1), (2, 20)",
        "BEGIN",
        "SELECT n FROM seat WHERE id = 2 FOR UPDATE");
    Object batch =
        ClientStream.transaction(
            "SELECT n FROM seat WHERE id = 1",
            "SELECT n FROM seat WHERE id = 2 FOR UPDATE",
            "UPDATE seat SET n = n + 1 WHERE id = 2");
    CompletableFuture<JsonNode> result =
        CompletableFuture.supplyAsync(() -> client.stream().send(batch, ClientStream.CLOSE));
    awaitValue("SELECT count(waits_on) FROM lockstep.transactions", "1");

    client.run("UPDATE seat SET n = 5 WHERE id = 1");
    stream.run("ROLLBACK");

    assertThat(result.join().findValues("sqlstate")).isEmpty();
    assertThat(result.join().findValuesAsText("value")).containsExactly("5", "20");
    assertThat(client.run("SELECT n FROM seat WHERE id = 2")).isEqualTo("21");
  }

  @Test
  void aPipelineRefusesMoreThan16MibOfResults() {
    assertThat(stream.error(ENDLESS + "SELECT zeroblob(100000) FROM c"))
        .isEqualTo("SQLITE_TOOBIG 54000");
  }

  @Test
  void aCursorSendsEachStepAndKeepsItsTransaction() {
    List<JsonNode> entries =
        stream.cursor(
            "BEGIN",
            "INSERT INTO t VALUES (1, 1) RETURNING n",
            "SAVEPOINT inserted",
            "SELECT * FROM missing");

    assertThat(entries)
        .extracting(entry -> entry.get("type").asText())
        .containsExactly(
            "step_begin",
            "step_end",
            "step_begin",
            "row",
            "step_end",
            "step_begin",
            "step_end",
            "step_error");
    assertThat(client.run("SELECT count(*) FROM t")).isEqualTo("0");
    stream.cursor("ROLLBACK TO inserted", "COMMIT");
    assertThat(stream.isAutocommit()).isTrue();
    assertThat(client.run("SELECT count(*) FROM t")).isEqualTo("1");
  }

  @Test
  void aTransactionOutlivesACursorThatItsClientDrops() throws IOException {
    stream.run("BEGIN TRANSACTION READONLY");
    String body =
        "{\"baton\":\""
            + stream.baton()
            + "\",\"batch\":{\"steps\":[{\"stmt\":{\"sql\":\""
            + ENDLESS
            + "SELECT n FROM c\"}}]}}";
    try (HttpSocket socket = new HttpSocket(port.port())) {
      String first =
          socket
              .send(HttpSocket.post("/v3/cursor", "", body))
              .lines()
              .filter(line -> line.contains("baton"))
              .findFirst()
              .orElseThrow();
      stream.continueWith(WebClient.parse(first).get("baton").asText());
    }

    assertThat(stream.run("SELECT 7")).isEqualTo("7");
    assertThat(stream.isAutocommit()).isFalse();
  }

  @Test
  void aSecondRequestCancelsTheFirstAndItsLaterStatements() {
    CompletableFuture<WebClient.Response> first =
        CompletableFuture.supplyAsync(() ->
            client.with("Lockstep-Request-Id", "r1").stream()
                .post(
                    ClientStream.execute(ENDLESS + "SELECT count(*) FROM c"),
                    ClientStream.execute("INSERT INTO t VALUES (1, 1)")));

    await()
        .atMost(TestPorts.PATIENCE)
        .until(() ->
            client.post("api/cancel", Map.of("id", "r1")).json().get("cancelled").asBoolean());

    assertThat(first.join().json().findValuesAsText("sqlstate")).containsExactly("57014", "57014");
    assertThat(client.run("SELECT count(*) FROM t")).isEqualTo("0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'type': 'dance'}",
        "{'type': 'execute', 'stmt': {}}",
        "{'type': 'execute', 'stmt': {'sql': '', 'args': [{'type': 'integer', 'value': '1.5'}]}}",
        "{'type': 'execute', 'stmt': {'sql': '', 'args': [{'type': 'blob', 'base64': '*'}]}}",
        "{'type': 'batch', 'batch': {'steps': [{'condition': {'type': 'ok', 'step': 0}}]}}"
      })
  void aMalformedPipelineExecutesNothing(String request) {
    WebClient.Response response =
        stream.post(
            ClientStream.execute("INSERT INTO t VALUES (1, 1)"),
            WebClient.parse(request.replace('\'', '"')));

    assertThat(response.status()).isEqualTo(400);
    assertThat(response.headers().allValues("Content-Type")).containsExactly("application/json");
    assertThat(client.run("SELECT count(*) FROM t")).isEqualTo("0");
  }

  @Test
  void pathsNameTheVersionAndPerhapsTheDatabase() {
    String database = "db/" + NodeConfig.DEFAULT_DATABASE + "/";

    assertThat(List.of("v2", "v3", database + "v3", "v3-protobuf", "v2/pipeline"))
        .extracting(path -> client.get(path).status())
        .containsExactly(200, 200, 200, 404, 405);
    assertThat(List.of(database, "db/other/", "db/"))
        .extracting(path -> new WebClient(port.uri().resolve(path)).attempt("SELECT 1").status())
        .containsExactly(200, 404, 404);
  }

  private static void awaitValue(String sql, String value) {
    await().atMost(TestPorts.PATIENCE).until(() -> client.run(sql), value::equals);
  }
}
