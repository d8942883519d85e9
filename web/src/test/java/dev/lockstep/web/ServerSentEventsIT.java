package dev.lockstep.web;

import static dev.lockstep.web.TestPorts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.node.NodeSecurity;
import dev.lockstep.server.node.Secret;
import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.web.EventClient.ReceivedEvent;
import dev.lockstep.web.server.WebLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each test has a port with one pooled and two waiting connections, which caches no login. */
final class ServerSentEventsIT {
  private static final WebLimits LIMITS =
      new WebLimits(1_000, 1, 16 << 20, PATIENCE, PATIENCE, PATIENCE, PATIENCE, Duration.ZERO);
  private static final String FEED = "events/feeds/f";
  private static final String QUERY = "events/query";

  private static LocalCluster cluster;
  private WebPort port;
  private WebClient admin;

  @BeforeAll
  static void startNode(@TempDir Path directory) throws Exception {
    NodeSecurity users =
        new NodeSecurity(null, new Secret("the-secret-of-the-nodes"), new Secret("a"), true);
    cluster = LocalCluster.start(directory, 1, node -> node.withSecurity(users));
  }

  @AfterAll
  static void stopNode() {
    cluster.close();
  }

  @BeforeEach
  void createFeed() throws IOException {
    openPort();
    admin.run(
        "DROP FEED IF EXISTS f",
        "DROP TABLE IF EXISTS t",
        "CREATE TABLE t (id INTEGER PRIMARY KEY, note TEXT)",
        "CREATE FEED f ON t KEEP 1 DAY");
  }

  private void openPort() throws IOException {
    port = TestPorts.open(cluster, LIMITS);
    admin = new WebClient(port.uri()).as("admin:a");
    await().atMost(PATIENCE).until(() -> admin.attempt("SELECT 1").status() == 200);
  }

  @AfterEach
  void closePort() {
    port.close();
  }

  @Test
  void feedResumesAtAnotherPortInTheMiddleOfATransaction() throws IOException {
    String note = "a\n\ndata: \"b\"\r" + "🎹".repeat(20_000);
    admin.run("INSERT INTO t VALUES (0, 'before the stream')");
    ReceivedEvent first;
    try (EventClient events = new EventClient(admin, FEED, "")) {
      assertThat(events.next())
          .extracting(ReceivedEvent::type, ReceivedEvent::id)
          .containsExactly("ready", admin.run("SELECT max(position) FROM f"));
      admin.run("INSERT INTO t VALUES (1, '" + note + "'), (2, NULL), (3, NULL)");
      first = events.next();
    }
    assertThat(first.data().at("/new_row/note").asText()).isEqualTo(note);
    assertThat(first.data().get("position").textValue()).isEqualTo(first.id());
    closePort();
    openPort();

    try (EventClient events =
        new EventClient(admin.with("Last-Event-ID", first.id()), FEED + "?after=start", "")) {
      assertThat(events.next().id()).isEqualTo(first.id());
      assertThat(events.next().data().toString())
          .endsWith("{\"id\":2,\"note\":null},\"ends_tx\":false}");
      assertThat(events.next().data().toString())
          .endsWith("{\"id\":3,\"note\":null},\"ends_tx\":true}");
    }
  }

  @Test
  void liveQuerySkipsTheResultThatTheClientHas() throws IOException {
    String count =
        """
        {"sql": "SELECT count(*) FROM t WHERE note = ?", "args": [{"type": "text", "value": "new"}]}
        """;
    ReceivedEvent first;
    try (EventClient events = new EventClient(admin, QUERY, count)) {
      first = events.next();
    }
    assertThat(first.data().at("/rows/0/0/value").asText()).isEqualTo("0");

    try (EventClient events =
        new EventClient(admin.with("Last-Event-ID", first.id()), QUERY, count)) {
      admin.run("INSERT INTO t VALUES (1, 'old')", "INSERT INTO t VALUES (2, 'new')");
      assertThat(events.next().data().at("/rows/0/0/value").asText()).isEqualTo("1");
    }
  }

  @Test
  void liveQueryTakesNamedArguments() throws IOException {
    String query =
        """
        {"sql": "SELECT :a || :b || :a", "named_args": [
          {"name": "b", "value": {"type": "text", "value": "B"}},
          {"name": ":a", "value": {"type": "text", "value": "A"}}]}
        """;
    try (EventClient events = new EventClient(admin, QUERY, query)) {
      assertThat(events.next().data().at("/rows/0/0/value").asText()).isEqualTo("ABA");
    }
  }

  @Test
  void eventSourceGetsATemporaryErrorAsAnEvent() throws IOException {
    WebClient browser = admin.with("Accept", "text/event-stream").with("Last-Event-ID", "1");
    assertThat(browser.get(FEED).status()).isEqualTo(410);
    try (EventClient one = new EventClient(admin, FEED, "");
        EventClient two = new EventClient(admin, FEED, "")) {
      WebClient.Response refused = browser.get(FEED);

      assertThat(refused.status()).isEqualTo(200);
      assertThat(refused.headers().firstValue("Content-Type")).hasValue("text/event-stream");
      assertThat(refused.body()).matches("event: error\nid: 1\ndata: .*UNAVAILABLE.*\n\n");
    }
  }

  @Test
  void badRequestsGetAStatusAndWriteNothing() {
    assertThat(new WebClient(port.uri()).get(FEED).status()).isEqualTo(401);
    assertThat(admin.get(FEED + "?after=1").status()).isEqualTo(410);
    assertThat(admin.get(FEED + "?after=" + Long.MAX_VALUE).status()).isEqualTo(410);
    for (String path :
        List.of(FEED + "?after=soon", "events/feeds/none", "events/feeds/t", "events/feeds/")) {
      assertThat(admin.get(path).status()).as(path).isEqualTo(400);
    }
    for (String sql :
        List.of("", "SELECT ?", "SELECT 1 / 0", "INSERT INTO t VALUES (1, ''); SELECT 1")) {
      assertThat(admin.post(QUERY, Map.of("sql", sql)).status()).as(sql).isEqualTo(400);
    }
    assertThat(admin.with("Last-Event-ID", "7").post(QUERY, Map.of("sql", "SELECT 1")).status())
        .isEqualTo(400);
    assertThat(admin.run("SELECT count(*) FROM t")).isEqualTo("0");
  }

  @ParameterizedTest
  @CsvSource({
    "ann,REVOKE SELECT ON f FROM ann,FORBIDDEN",
    "bob,ALTER USER bob PASSWORD 'another',UNAUTHORIZED"
  })
  void streamEndsWhenItsUserLosesAccess(String user, String statement, String code)
      throws IOException {
    admin.run("CREATE USER " + user + " PASSWORD 'p'", "GRANT SELECT ON f TO " + user);
    try (EventClient events = new EventClient(admin.as(user + ":p"), FEED, "")) {
      events.next();
      admin.run(statement, "INSERT INTO t VALUES (1, 'secret')");

      ReceivedEvent last = events.next();
      assertThat(last.type()).isEqualTo("error");
      assertThat(last.data().path("code").asText()).isEqualTo(code);
      assertThat(events.next()).isNull();
    }
  }

  @Test
  void streamsHaveTheirOwnLimitAndReleaseItWhenTheClientLeaves() throws IOException {
    try (EventClient one = new EventClient(admin, FEED, "");
        EventClient two = new EventClient(admin, FEED, "")) {
      assertThat(admin.get(FEED).status()).isEqualTo(503);
      assertThat(admin.attempt("SELECT 1 WAIT 1 SECONDS").body()).contains("53300");
      assertThat(admin.run("SELECT 1 AS wait, 2 seconds")).isEqualTo("1");
    }
    try (EventClient events = new EventClient(admin, FEED, "")) {
      assertThat(events.next().type()).isEqualTo("ready");
    }
  }

  @Test
  void waitingQueryLeavesThePoolToTheWriteThatWakesIt() {
    for (int id = 1; id <= 3; id++) {
      Object announce = ClientStream.execute("INSERT INTO t (id) VALUES (" + -id + ")");
      Object wait =
          ClientStream.execute("SELECT note FROM t WHERE id = " + id + " WAIT 30 MINUTES");
      FutureTask<String> waiter =
          new FutureTask<>(() -> admin.stream().post(announce, wait, ClientStream.CLOSE).body());
      new Thread(waiter, "waiter").start();
      await()
          .atMost(PATIENCE)
          .until(() -> admin.run("SELECT -min(id) FROM t"), String.valueOf(id)::equals);

      admin.run("INSERT INTO t VALUES (" + id + ", 'woken')");

      assertThat(waiter).succeedsWithin(PATIENCE).asString().contains("woken");
    }
  }
}
