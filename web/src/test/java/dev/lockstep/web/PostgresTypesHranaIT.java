package dev.lockstep.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.server.web.WebOptions;
import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** PostgreSQL's types and routines over HTTP. */
@Tag("slow")
final class PostgresTypesHranaIT {
  private static final List<String> TYPES =
      List.of("JSONB", "TEXT[]", "INTEGER[]", "mood", "CITEXT", "BYTEA");

  @Test
  void valuesAndTypeNamesAreThoseOfTheUser(@TempDir Path directory) throws Exception {
    try (LocalCluster cluster = TestPorts.startInSqliteMode(directory);
        WebPort port = TestPorts.open(cluster, WebOptions.loopback(0), TestPorts.limits(10))) {
      WebClient client = new WebClient(port.uri());
      client.run("CREATE TABLE old (tags TEXT[])", "ALTER DATABASE SET sql_mode = standard");
      client.run(
          "CREATE TYPE mood AS ENUM ('sad', 'ok')",
          "CREATE TABLE t (d JSONB, tags TEXT[], n INTEGER[], m mood, c CITEXT, b BYTEA)");

      JsonNode inserted =
          execute(
              client,
              "INSERT INTO t VALUES (?, ?, ?, ?, ?, ?) RETURNING *",
              "[{\"a\":1}]",
              "[\"a b\",null,\"NULL\"]",
              "{1, 2}",
              "ok",
              "Ann",
              "\\x00ff");

      assertThat(inserted.findValuesAsText("value"))
          .as("%s", inserted)
          .containsExactly("[{\"a\": 1}]", "{\"a b\",NULL,\"NULL\"}", "{1,2}", "ok", "Ann");
      assertThat(inserted.findValuesAsText("base64")).containsExactly("AP8");
      assertThat(inserted.findValuesAsText("decltype")).isEqualTo(TYPES);
      assertThat(execute(client, "SELECT * FROM t").findValuesAsText("decltype")).isEqualTo(TYPES);
      assertThat(values(client, "SELECT type FROM pragma_table_info(?)", "t")).isEqualTo(TYPES);
      assertThat(values(client, "PRAGMA table_xinfo(t)")).containsAll(TYPES);
      assertThat(
              values(
                  client,
                  "SELECT c FROM t WHERE n[1] = ANY (?) AND tags && ? AND m = ANY (?) AND d -> 0 @>"
                      + " ?",
                  "[1,5]",
                  "[\"a b\"]",
                  "[\"ok\"]",
                  "{\"a\":1}"))
          .containsExactly("Ann");
      assertThat(values(client, "SELECT * FROM unnest(?::int[])", "[3,1e1]"))
          .containsExactly("3", "10");
      assertThat(values(client, "SELECT (?::jsonb[])[1]", "[\"a\"]")).containsExactly("\"a\"");
      assertThat(execute(client, "UPDATE t SET tags = ?", "[[1]]").toString())
          .contains("several dimensions");
      assertThat(values(client, "INSERT INTO old VALUES (?) RETURNING tags", "[1]"))
          .containsExactly("[1]");
      try (EventClient events =
          new EventClient(client, "events/query", "{\"sql\": \"SELECT * FROM t\"}")) {
        assertThat(events.next().data().findValuesAsText("decltype")).isEqualTo(TYPES);
      }
    }
  }

  @Test
  void callReturnsItsOutputsNoticesAndErrors(@TempDir Path directory) throws Exception {
    try (LocalCluster cluster = TestPorts.startCluster(directory, 1);
        WebPort port = TestPorts.open(cluster, WebOptions.loopback(0), TestPorts.limits(10))) {
      WebClient client = new WebClient(port.uri());
      client.run(
          "CREATE TABLE t (n INT)",
          """
          CREATE PROCEDURE put(a int, OUT total bigint) LANGUAGE plpgsql AS $$ BEGIN
            INSERT INTO t VALUES ($1);
            IF a < 0 THEN RAISE 'negative?'; END IF;
            RAISE NOTICE 'added %', a;
            total := sum(n) FROM t;
          END $$
          """,
          "CREATE FUNCTION twice(int) RETURNS int RETURN $1 * 2");

      assertThat(execute(client, "CALL put(?, NULL)", "2").toString()).contains("total", "added 2");
      assertThat(execute(client, "CALL put(?, NULL)", "-1").toString()).contains("negative?");
      assertThat(values(client, "CALL put(twice(?), NULL)", "3")).containsExactly("8");
    }
  }

  private static List<String> values(WebClient client, String sql, String... texts) {
    JsonNode result = execute(client, sql, texts);
    assertThat(result.findValue("error")).isNull();
    return result.findValuesAsText("value");
  }

  private static JsonNode execute(WebClient client, String sql, String... texts) {
    List<?> arguments =
        Stream.of(texts).map(text -> Map.of("type", "text", "value", text)).toList();
    try (ClientStream stream = client.stream()) {
      return stream.execute(sql, arguments);
    }
  }
}
