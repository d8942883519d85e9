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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** PostgreSQL's parameters, types, time zones and isolation levels over HTTP. */
final class StandardModeHttpIT {
  private static final String SOLD = "SELECT sold FROM sale";
  private static final String LEVEL = "SHOW transaction_isolation";

  private static LocalCluster cluster;
  private static WebPort port;
  private static WebClient plain;
  private static WebClient berlin;
  private static WebClient named;

  /** The pool has one connection, so that all clients would share it if the port let them. */
  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = TestPorts.startCluster(directory, 1);
    port = TestPorts.open(cluster, TestPorts.limits(1));
    plain = new WebClient(port.uri());
    berlin = plain.with("Lockstep-Time-Zone", "Europe/Berlin");
    named = berlin.with("Lockstep-Dialect", "postgresql15");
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
  void eachClientGetsItsOwnZone() throws Exception {
    assertThat(berlin.run(SOLD)).isEqualTo("2026-02-01 00:30:00+01");
    assertThat(named.run(SOLD)).isEqualTo("2026-02-01 00:30:00+01");
    assertThat(plain.run(SOLD)).isEqualTo("2026-01-31 23:30:00+00");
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
    assertThat(plain.run("SET TIME ZONE 'Asia/Tokyo'", SOLD)).endsWith("+09");
    assertThat(plain.run(SOLD)).endsWith("+00");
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
  void insertReturnsItsOwnRowsAndItsRowid() {
    berlin.run("CREATE TABLE ticket (id SERIAL PRIMARY KEY, seat INT)");

    JsonNode returning =
        berlin.stream().result("INSERT INTO ticket (seat) VALUES (7) RETURNING seat");
    JsonNode plainInsert = berlin.stream().result("INSERT INTO ticket (seat) VALUES (8)");

    assertThat(returning.at("/rows/0/0/value").asText()).isEqualTo("7");
    assertThat(plainInsert.get("cols")).isEmpty();
    assertThat(List.of(returning, plainInsert))
        .map(result -> result.get("last_insert_rowid").asText())
        .containsExactly("1", "2");
    assertThat(List.of(returning, plainInsert))
        .allMatch(result -> result.get("affected_row_count").asInt() == 1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          avg(n)                    | text
          sum(n)                    | integer
          avg(n)::numeric(15, 2)    | float
          avg(n)::numeric(16, 2)    | text
          avg(n)::numeric(18)       | integer
          avg(n)::numeric(19)       | text
          avg(n)::float8            | float
          make_interval(0, max(n))  | text
          """)
  void typeOfTheColumnDecidesBetweenNumbersAndTexts(String value, String type) {
    String query =
        "SELECT %s FROM (VALUES (1, 1), (1, 2), (2, 1), (2, 1), (2, 2), (3, 4)) v (g, n) GROUP BY"
            + " g";
    try (ClientStream stream = plain.stream()) {
      assertThat(stream.result(query.formatted(value)).get("rows").findValuesAsText("type"))
          .containsExactly(type, type, type);
    }
  }

  @Test
  void dollarParametersTakeTheArgumentOfTheirNumber() throws Exception {
    String query = "SELECT $3, $1, $3, '$2'";
    List<?> arguments = ClientStream.integers(1, 2, 3);
    try (ClientStream stream = plain.stream()) {
      assertThat(stream.execute(query, arguments).findValuesAsText("value"))
          .containsExactly("3", "1", "3", "$2");
      assertThat(describe(stream, query).get("params").findValuesAsText("name"))
          .containsExactly("$1", "null", "$3");
    }
    String body = WebClient.toJson(Map.of("sql", query, "args", arguments));
    try (EventClient events = new EventClient(plain, "events/query", body)) {
      assertThat(events.next().data().findValuesAsText("value"))
          .containsExactly("3", "1", "3", "$2");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SELECT $3                    | 07001
          SELECT $1                    | 07001
          SELECT $2, ?                 | 42601
          SELECT :name, $1             | 42601
          SELECT $0, $2                | 42P02
          SELECT $99999999999999999999 | 42P02
          """)
  void dollarParametersThatFitNoTwoArgumentsAreRefused(String query, String state) {
    try (ClientStream stream = plain.stream()) {
      assertThat(ClientStream.errorOf(stream.execute(query, ClientStream.integers(1, 2))))
          .endsWith(state);
    }
  }

  @Test
  void typesThatDependOnAnArgumentHavePlainNames() {
    String query = "SELECT ?, 2 * ?";
    try (ClientStream stream = plain.stream()) {
      assertThat(describe(stream, query).findValuesAsText("decltype"))
          .containsExactly("null", "INTEGER");
      assertThat(stream.execute(query, ClientStream.integers(1, 2)).findValuesAsText("decltype"))
          .containsExactly("BIGINT", "BIGINT");
    }
  }

  private static JsonNode describe(ClientStream stream, String sql) {
    return stream.send(Map.of("type", "describe", "sql", sql)).at("/response/result");
  }

  @ParameterizedTest
  @CsvSource({
    "BEGIN, read committed",
    "BEGIN DEFERRED, read committed",
    "START TRANSACTION, read committed",
    "BEGIN IMMEDIATE, serializable",
    "begin exclusive transaction, serializable",
    "BEGIN TRANSACTION READONLY, serializable",
    "BEGIN ISOLATION LEVEL SERIALIZABLE, serializable"
  })
  void beginChoosesTheLevelOfItsTransactionAlone(String begin, String level) {
    try (ClientStream stream = plain.stream()) {
      stream.cursor(begin);

      assertThat(stream.run(LEVEL)).isEqualTo(level);
      assertThat(stream.run("COMMIT", "BEGIN", LEVEL)).isEqualTo("read committed");
    }
  }

  @Test
  void namingTheDialectAsksForReadCommitted() {
    assertThat(named.run("BEGIN IMMEDIATE", LEVEL)).isEqualTo("read committed");
  }

  @Test
  void commitAfterAnErrorFailsAndStoresNothing() {
    try (ClientStream stream = plain.stream()) {
      stream.run("BEGIN", "INSERT INTO sale (paid) VALUES (FALSE)");
      assertThat(stream.error("SELECT 1 / 0")).endsWith("22012");

      assertThat(stream.error("COMMIT")).isNotEmpty();
      assertThat(stream.run("ROLLBACK", "SELECT count(*) FROM sale")).isEqualTo("1");
    }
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

      assertThat(new ClientStream(plain, stream.baton()).post(ClientStream.execute(SOLD)).body())
          .contains("another time zone");
      assertThat(stream.run(SOLD)).endsWith("+01");
    }
  }

  @Test
  void wrongHeadersAreRefused() {
    assertThat(plain.with("Lockstep-Dialect", "mysql").attempt(SOLD).status()).isEqualTo(400);
    assertThat(plain.with("Lockstep-Time-Zone", "+02:00").attempt(SOLD).status()).isEqualTo(400);
  }
}
