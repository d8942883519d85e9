package dev.lockstep.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The headers {@code Lockstep-Dialect} and {@code Lockstep-Time-Zone}. */
final class DialectHeadersIT {
  private static final String SOLD = "SELECT sold FROM sale";

  private static LocalCluster cluster;
  private static WebPort port;
  private static WebClient plain;
  private static WebClient utc;
  private static WebClient berlin;
  private static WebClient.Response inSqliteMode;
  private static String modeMarks;

  /** The pool has one connection, so that all clients would share it if the port let them. */
  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = TestPorts.startCluster(directory, 1);
    port = TestPorts.open(cluster, TestPorts.limits(1));
    plain = new WebClient(port.uri());
    utc = plain.with("Lockstep-Dialect", "postgresql15");
    berlin = utc.with("Lockstep-Time-Zone", "Europe/Berlin");
    inSqliteMode = berlin.attempt("SELECT 1");
    modeMarks = plain.run("SELECT count(*) FROM sqlite_schema WHERE name = 'sqlite_lockstep_mode'");
    plain.run("ALTER DATABASE SET sql_mode = standard");
    berlin.run(
        "CREATE TABLE sale (sold TIMESTAMPTZ, paid BOOLEAN, price NUMERIC(10, 2), raw BYTEA)",
        "INSERT INTO sale VALUES ('2026-02-01 00:30', TRUE, 12.5, '\\x00ff')");
  }

  @AfterAll
  static void stop() {
    port.close();
    cluster.close();
  }

  @Test
  void askingForTheDialectNeverSwitchesTheMode() {
    assertThat(inSqliteMode.status()).isEqualTo(400);
    assertThat(inSqliteMode.body()).contains("SQLite's mode", "55000");
    assertThat(modeMarks).isEqualTo("0");
  }

  @Test
  void eachClientGetsItsOwnDialectAndZone() throws Exception {
    assertThat(berlin.run(SOLD)).isEqualTo("2026-02-01 00:30:00+01");
    assertThat(plain.run(SOLD)).isEqualTo("2026-01-31 23:30:00");
    assertThat(utc.run(SOLD)).isEqualTo("2026-01-31 23:30:00+00");
    assertThat(berlin.run("SELECT sold::date FROM sale")).isEqualTo("2026-02-01");
    assertThat(berlin.stream().cursor(SOLD).toString()).contains("00:30:00+01");
    try (EventClient events =
        new EventClient(berlin, "events/query", "{\"sql\": \"" + SOLD + "\"}")) {
      assertThat(events.next().data().toString()).contains("00:30:00+01");
    }
  }

  @Test
  void settingLastsAsLongAsItsStream() {
    assertThat(berlin.run("SET TIME ZONE 'Asia/Tokyo'", SOLD)).isEqualTo("2026-02-01 08:30:00+09");
    assertThat(berlin.run(SOLD)).isEqualTo("2026-02-01 00:30:00+01");
  }

  @Test
  void numbersStayNumbersAndHavePostgresText() {
    JsonNode row = berlin.stream().result("SELECT paid, price, raw, count(*) OVER () FROM sale");

    assertThat(row.at("/cols/3/name").asText()).isEqualTo("count");
    assertThat(row.at("/rows/0"))
        .isEqualTo(
            WebClient.parse(
                """
                [{"type": "integer", "value": "1", "text": "t"},
                 {"type": "float", "value": 12.5, "text": "12.50"},
                 {"type": "blob", "base64": "AP8"},
                 {"type": "integer", "value": "1", "text": "1"}]
                """));
  }

  @Test
  void insertReturnsItsOwnRowsAndNoRowid() {
    berlin.run("CREATE TABLE ticket (id SERIAL PRIMARY KEY, seat INT)");

    JsonNode returning =
        berlin.stream().result("INSERT INTO ticket (seat) VALUES (7) RETURNING seat");
    JsonNode plainInsert = berlin.stream().result("INSERT INTO ticket (seat) VALUES (8)");

    assertThat(returning.at("/rows/0/0/value").asText()).isEqualTo("7");
    assertThat(List.of(returning, plainInsert))
        .allMatch(result -> result.get("last_insert_rowid").isNull())
        .allMatch(result -> result.get("affected_row_count").asInt() == 1);
  }

  @Test
  void argumentsKeepTheirTypes() {
    Map<String, Object> statement =
        Map.of(
            "sql",
            "SELECT to_jsonb(ARRAY[?, ?]), jsonb_build_object('a', ?), coalesce(?, paid) FROM sale",
            "args",
            List.of(
                Map.of("type", "integer", "value", "10"),
                Map.of("type", "integer", "value", "9"),
                Map.of("type", "float", "value", 2.5),
                Map.of("type", "null")));

    try (ClientStream stream = berlin.stream()) {
      JsonNode answer = stream.send(Map.of("type", "execute", "stmt", statement));

      assertThat(answer.at("/response/result/rows/0").findValuesAsText("value"))
          .containsExactly("[10, 9]", "{\"a\": 2.5}", "1");
    }
  }

  @Test
  void fixedLengthTextsAndArraysArePostgresTexts() {
    assertThat(berlin.run("SELECT 'ab'::char(4)")).isEqualTo("ab  ");
    assertThat(berlin.run("SELECT ARRAY[sold] FROM sale"))
        .isEqualTo("{\"2026-02-01 00:30:00+01\"}");
  }

  @Test
  void transactionInsertsWithGeneratedKeys() {
    try (ClientStream stream = berlin.stream()) {
      stream.run(
          "CREATE TABLE note (id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY, body TEXT)");
      JsonNode batch =
          stream.send(
              ClientStream.transaction(
                  "INSERT INTO note (body) VALUES ('a')", "INSERT INTO note (body) SELECT 'b'"));

      assertThat(batch.at("/response/result/step_errors")).allMatch(JsonNode::isNull);
      assertThat(stream.run("SELECT string_agg(id || body, ' ') FROM note")).isEqualTo("1a 2b");
    }
  }

  @Test
  void transactionCannotChangeItsZone() {
    try (ClientStream stream = berlin.stream()) {
      stream.run("BEGIN");

      assertThat(new ClientStream(utc, stream.baton()).post(ClientStream.execute(SOLD)).body())
          .contains("another dialect or time zone");
      assertThat(stream.run(SOLD)).endsWith("+01");
    }
  }

  @Test
  void wrongHeadersAreRefused() {
    assertThat(plain.with("Lockstep-Dialect", "mysql").attempt(SOLD).status()).isEqualTo(400);
    assertThat(plain.with("Lockstep-Time-Zone", "UTC").attempt(SOLD).status()).isEqualTo(400);
    assertThat(utc.with("Lockstep-Time-Zone", "+02:00").attempt(SOLD).status()).isEqualTo(400);
  }
}
