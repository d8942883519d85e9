package dev.lockstep.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The client's side of a Hrana stream, which passes the baton on. */
final class ClientStream implements AutoCloseable {
  static final Object CLOSE = Map.of("type", "close");

  private final WebClient client;
  private String baton;

  ClientStream(WebClient client, String baton) {
    this.client = client;
    this.baton = baton;
  }

  static Object execute(String sql) {
    return Map.of("type", "execute", "stmt", Map.of("sql", sql));
  }

  /** The batch that libSQL's clients send for a transaction. */
  static Object transaction(String... statements) {
    List<Object> steps = new ArrayList<>(List.of(Map.of("stmt", Map.of("sql", "BEGIN IMMEDIATE"))));
    for (String sql : statements) {
      steps.add(step(lastIsOk(steps), sql));
    }
    steps.add(step(lastIsOk(steps), "COMMIT"));
    steps.add(step(Map.of("type", "not", "cond", lastIsOk(steps)), "ROLLBACK"));
    return Map.of("type", "batch", "batch", Map.of("steps", steps));
  }

  private static Object lastIsOk(List<Object> steps) {
    return Map.of("type", "ok", "step", steps.size() - 1);
  }

  private static Object step(Object condition, String sql) {
    return Map.of("condition", condition, "stmt", Map.of("sql", sql));
  }

  String baton() {
    return baton;
  }

  void continueWith(String next) {
    baton = next;
  }

  WebClient.Response post(Object... requests) {
    return client.post("v3/pipeline", withBaton("requests", List.of(requests)));
  }

  /** Sends a pipeline that must be accepted, and returns its first result. */
  JsonNode send(Object... requests) {
    JsonNode response = accepted(post(requests)).json();
    baton = response.get("baton").textValue();
    return response.at("/results/0");
  }

  /** Sends a statement with positional arguments, and returns its result or error. */
  JsonNode execute(String sql, Object arguments) {
    return send(Map.of("type", "execute", "stmt", Map.of("sql", sql, "args", arguments)));
  }

  static List<?> integers(int... values) {
    return IntStream.of(values)
        .mapToObj(value -> Map.of("type", "integer", "value", Integer.toString(value)))
        .toList();
  }

  JsonNode sendJson(String request) {
    return send(WebClient.parse(request));
  }

  /** The entries of a cursor. */
  List<JsonNode> cursor(String... statements) {
    Object steps = Stream.of(statements).map(sql -> Map.of("stmt", Map.of("sql", sql))).toList();
    List<JsonNode> lines =
        accepted(client.post("v3/cursor", withBaton("batch", Map.of("steps", steps))))
            .body()
            .lines()
            .map(WebClient::parse)
            .toList();
    baton = lines.get(0).get("baton").textValue();
    return lines.subList(1, lines.size());
  }

  /** The result of a statement that must succeed. */
  JsonNode result(String sql) {
    JsonNode result = send(execute(sql));
    assertThat(result.get("error")).as(sql).isNull();
    return result.at("/response/result");
  }

  /** Runs statements that must succeed, and returns the last one's first value. */
  String run(String... statements) {
    String value = null;
    for (String sql : statements) {
      value = result(sql).at("/rows/0/0/value").asText();
    }
    return value;
  }

  /** The code and SQLSTATE of a statement's error; empty if it succeeds. */
  String error(String sql) {
    return errorOf(send(execute(sql)));
  }

  static String errorOf(JsonNode result) {
    return (result.at("/error/code").asText() + " " + result.at("/error/sqlstate").asText())
        .strip();
  }

  boolean isAutocommit() {
    return send(Map.of("type", "get_autocommit")).get("response").get("is_autocommit").asBoolean();
  }

  private Object withBaton(String name, Object value) {
    return baton == null ? Map.of(name, value) : Map.of(name, value, "baton", baton);
  }

  private static WebClient.Response accepted(WebClient.Response response) {
    assertThat(response.status()).as(response::body).isEqualTo(200);
    return response;
  }

  @Override
  public void close() {
    if (baton != null) {
      send(CLOSE);
    }
  }
}
