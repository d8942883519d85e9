package dev.lockstep.web;

import static dev.lockstep.web.TestPorts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.web.WebOptions;
import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.web.server.WebLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Other sites and input beyond the limits are refused, on a cluster without users. */
@Tag("slow")
final class WebGuardsIT {
  private static final String POST = "POST /v2/pipeline HTTP/1.1\nHost: localhost\n";
  private static final String GET = "GET /v2 HTTP/1.1\nHost: localhost\n";
  private static final String EMPTY = "{\"requests\":[]}";
  private static final String APP = "https://app.example.com";

  private static LocalCluster cluster;
  private static WebPort port;
  private static WebClient client;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = TestPorts.startCluster(directory, 1);
    port =
        TestPorts.open(
            cluster,
            new WebOptions(
                "127.0.0.1", 0, null, false, false, List.of("db.example.com"), List.of(APP)),
            TestPorts.limits(10));
    client = new WebClient(port.uri());
  }

  @AfterAll
  static void stop() {
    port.close();
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource({
    "localhost:1, 200",
    "127.0.0.1, 200",
    "[::1]:1, 200",
    "DB.example.com, 200",
    "other.example.com, 403",
    "localhost.example.com, 403",
    "127.0.0.1.example.com, 403",
    "'', 403"
  })
  void onlyKnownHostNamesAreAnswered(String host, int status) throws IOException {
    assertThat(statusOf("GET /v2 HTTP/1.1\nHost: " + host + "\n\n")).isEqualTo(status);
  }

  @Test
  void onlyThePortsOwnPagesMayUseAClusterWithoutUsers() {
    for (String origin :
        List.of("null", "http://127.0.0.1:" + (port.port() + 1), "https://example.com", APP)) {
      WebClient page = client.with("Origin", origin).as("any:thing");
      assertThat(page.attempt("CREATE TABLE planted (a)").status()).isEqualTo(403);
      assertThat(page.post("api/login", Map.of("user", "", "password", "")).status())
          .isEqualTo(403);
    }

    assertThat(
            client
                .with("Origin", "http://127.0.0.1:" + port.port())
                .run("SELECT count(*) FROM sqlite_schema WHERE name = 'planted'"))
        .isEqualTo("0");
  }

  @ParameterizedTest
  @CsvSource({"false, 403", "true, 200"})
  void behindAProxyAClusterNeedsUsersUnlessItIsDeclaredInsecure(boolean insecure, int status)
      throws IOException {
    try (WebPort proxied =
        TestPorts.open(
            cluster,
            new WebOptions("127.0.0.1", 0, null, true, insecure, List.of(), List.of()),
            TestPorts.limits(1))) {
      assertThat(new WebClient(proxied.uri()).as("any:thing").attempt("SELECT 1").status())
          .isEqualTo(status);
    }
  }

  @Test
  void browsersMayNeitherRunNorStoreAResponse() {
    Map<String, List<String>> headers = client.attempt("SELECT '<script>'").headers().map();

    assertThat(headers.get("content-security-policy").get(0))
        .contains("default-src 'self'", "frame-ancestors 'none'");
    assertThat(headers)
        .containsEntry("x-content-type-options", List.of("nosniff"))
        .containsEntry("cache-control", List.of("no-store"));
  }

  @Test
  void malformedOrOversizedHttpIsRefused() throws IOException {
    assertThat(statusOf("hello\n\n")).isEqualTo(400);
    assertThat(statusOf("GET /%zz HTTP/1.1\nHost: localhost\n\n")).isEqualTo(400);
    assertThat(statusOf(POST + "Transfer-Encoding: chunked\n\nzz\n")).isEqualTo(400);
    assertThat(statusOf(GET + "Long: " + "a".repeat(17 << 10) + "\n\n")).isEqualTo(431);
    assertThat(statusOf(POST + "Content-Length: 16777217\n\n")).isEqualTo(413);
    assertThat(statusOf(POST + "Transfer-Encoding: chunked\n\n1000001\n" + " ".repeat(0x1000001)))
        .isEqualTo(413);
    assertThat(client.post("api/login", " ".repeat(17 << 10)).status()).isEqualTo(413);
  }

  @Test
  void malformedOrOversizedJsonIsRefused() {
    String deep = "{\"requests\":[],\"a\":" + "[".repeat(32) + "]".repeat(32) + "}";
    assertThat(List.of("", "[]", "{", "{\"requests\":[", "{}", EMPTY + "1", deep))
        .extracting(body -> client.post("v2/pipeline", body).status())
        .containsOnly(400);

    List<Object> tooMany = Collections.nCopies(10_001, Map.of());
    assertThat(client.post("v2/pipeline", Map.of("requests", tooMany)).status()).isEqualTo(413);
    assertThat(client.post("v3/cursor", Map.of("batch", Map.of("steps", tooMany))).status())
        .isEqualTo(413);
  }

  @Test
  void aClientMayWaitForContinueAndSendRequestsAhead() throws IOException {
    try (HttpSocket socket = new HttpSocket(port.port())) {
      assertThat(
              socket
                  .send(POST + "Expect: 100-continue\nContent-Length: " + EMPTY.length() + "\n\n")
                  .status())
          .isEqualTo(100);

      socket.send(EMPTY + GET + "\nGET /missing HTTP/1.0\nHost: localhost\n\n");

      assertThat(socket.lines().collect(Collectors.joining()))
          .containsSubsequence("results", "Hrana over HTTP", "NOT_FOUND");
    }
  }

  @Test
  void aClientThatSendsNoHeadersIsDisconnected() throws IOException {
    try (WebPort hasty =
            TestPorts.open(
                cluster,
                new WebLimits(
                    10,
                    1,
                    1 << 20,
                    Duration.ofMillis(50),
                    PATIENCE,
                    PATIENCE,
                    PATIENCE,
                    PATIENCE));
        HttpSocket silent = new HttpSocket(hasty.port())) {
      assertThat(silent.lines()).isEmpty();
    }
  }

  @Test
  void clientsThatStopSendingOrReadingLoseWhatTheyHold() throws IOException {
    try (WebPort hasty =
            TestPorts.open(
                cluster,
                new WebLimits(
                    10,
                    1,
                    32 << 20,
                    PATIENCE,
                    PATIENCE,
                    Duration.ofSeconds(1),
                    PATIENCE,
                    PATIENCE));
        HttpSocket stalled = new HttpSocket(hasty.port())) {
      stalled.send(
          HttpSocket.post(
              "/v3/cursor",
              "",
              "{\"batch\":{\"steps\":[{\"stmt\":{\"sql\":\""
                  + HranaIT.ENDLESS
                  + "SELECT zeroblob(9999) FROM c\"}}]}}"));
      assertThat(stalled.status()).isEqualTo(200);

      assertThat(HttpSocket.statusOf(hasty.port(), POST + "Content-Length: 9\n\n{")).isEqualTo(408);
      await()
          .atMost(PATIENCE)
          .ignoreExceptions()
          .until(() -> new WebClient(hasty.uri()).attempt("SELECT 1").status() == 200);
    }
  }

  @Test
  void aSocketBeyondTheLimitIsRefused() throws IOException {
    try (WebPort small =
        TestPorts.open(
            cluster,
            new WebLimits(1, 1, 1 << 20, PATIENCE, PATIENCE, PATIENCE, PATIENCE, PATIENCE))) {
      try (HttpSocket first = new HttpSocket(small.port())) {
        assertThat(first.send(GET + "\n").status()).isEqualTo(200);
        assertThat(HttpSocket.statusOf(small.port(), "")).isEqualTo(503);
      }
      await()
          .atMost(PATIENCE)
          .ignoreExceptions()
          .until(() -> HttpSocket.statusOf(small.port(), GET + "\n") == 200);
    }
  }

  @Test
  void aTransactionCommitsWhileOthersLackConnectionsAndMemory() throws IOException {
    try (WebPort small =
        TestPorts.open(
            cluster,
            new WebLimits(10, 1, 1 << 20, PATIENCE, Duration.ZERO, PATIENCE, PATIENCE, PATIENCE))) {
      WebClient others = new WebClient(small.uri());
      String large = EMPTY + " ".repeat(160_000);
      try (ClientStream holder = others.stream()) {
        holder.send(
            ClientStream.execute("BEGIN"),
            Map.of("type", "store_sql", "sql_id", 1, "sql", " ".repeat(100_000)));

        assertThat(others.attempt("SELECT 1").status()).isEqualTo(503);
        assertThat(others.post("v2/pipeline", large).status()).isEqualTo(503);
        assertThat(others.post("v2/pipeline", large + large).status()).isEqualTo(413);
        holder.run("COMMIT");
      }
      assertThat(others.run("SELECT 1")).isEqualTo("1");
      assertThat(others.post("v2/pipeline", large).status()).isEqualTo(200);
    }
  }

  private static int statusOf(String request) throws IOException {
    return HttpSocket.statusOf(port.port(), request);
  }
}
