package dev.lockstep.web;

import static dev.lockstep.web.TestPorts.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.node.NodeSecurity;
import dev.lockstep.server.node.Secret;
import dev.lockstep.server.web.WebOptions;
import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.web.hrana.Hrana;
import dev.lockstep.web.hrana.TimestampFormat;
import dev.lockstep.web.server.ClusterAddress;
import dev.lockstep.web.server.WaitingConnections;
import dev.lockstep.web.server.WebLimits;
import dev.lockstep.web.server.WebServer;
import dev.lockstep.web.server.WebService;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tokens and logins, at a port behind a proxy that checks the password for each request. */
final class WebLoginIT {
  private static final String APP = "https://app.example.com";
  private static final String CLUSTER_SECRET = "the-secret-of-the-nodes";

  private static LocalCluster cluster;
  private static WebServer server;
  private static WebClient nobody;
  private static WebClient admin;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster =
        LocalCluster.start(
            directory,
            1,
            node ->
                node.withSecurity(
                    new NodeSecurity(null, new Secret(CLUSTER_SECRET), new Secret("a"), true)));
    WebLimits limits =
        new WebLimits(100, 10, 1 << 20, PATIENCE, PATIENCE, PATIENCE, PATIENCE, Duration.ZERO);
    WebService download =
        routes ->
            routes.download(
                "/file",
                exchange ->
                    exchange.respond(200, "text/plain", exchange.account().user().getBytes(UTF_8)));
    server =
        WebServer.start(
            new WebOptions("127.0.0.1", 0, null, true, false, List.of(), List.of(APP)),
            limits,
            new ClusterAddress(TestPorts.nodesOf(cluster.jdbcUrl()), null),
            List.of(
                new Hrana(limits, new WaitingConnections(limits), TimestampFormat.PLAIN),
                download));
    nobody = new WebClient(server.uri());
    admin = nobody.as("admin:a");
    await().atMost(PATIENCE).until(() -> statusOf(admin) == 200);
  }

  @AfterAll
  static void stop() {
    server.close();
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "admin",
        "admin:",
        "admin:b",
        "admin:%",
        ":a",
        "stranger:a",
        "lockstep-node:" + CLUSTER_SECRET
      })
  void aWrongTokenIsRefused(String token) {
    assertThat(statusOf(nobody.as(token))).isEqualTo(401);
  }

  @Test
  void theLoginIsCheckedBeforeTheBodyIsRead() throws IOException {
    assertThat(
            HttpSocket.statusOf(
                server.uri().getPort(),
                "POST /v2/pipeline HTTP/1.1\nHost: localhost\nContent-Length: 1000\n\n"))
        .isEqualTo(401);
  }

  @Test
  void aTokenIsPercentEncoded() {
    admin.run("CREATE USER ann PASSWORD 'a:b+c%&readOnly=ü'");

    assertThat(nobody.as("ann:a:b+c%25&readOnly=%C3%BC").run("SELECT 1")).isEqualTo("1");
  }

  @Test
  void aChangedPasswordEndsAllTokensOfTheOldOne() {
    admin.run("CREATE USER bob PASSWORD 'old'");
    List<WebClient> clients = List.of(nobody.as("bob:old"), logIn("bob", "old"));
    assertThat(clients).extracting(WebLoginIT::statusOf).containsOnly(200);

    admin.run("ALTER USER bob PASSWORD 'new'");

    assertThat(clients).extracting(WebLoginIT::statusOf).containsOnly(401);
    assertThat(statusOf(nobody.as("bob:new"))).isEqualTo(200);
  }

  @Test
  void aDroppedUserIsRefusedAtOnceAlthoughTheLoginIsRemembered() throws IOException {
    admin.run("CREATE USER eve PASSWORD 'e'");
    try (WebPort port = TestPorts.open(cluster)) {
      WebClient eve = new WebClient(port.uri()).as("eve:e");
      eve.run("SELECT 1");

      admin.run("DROP USER eve");

      assertThat(eve.stream().error("SELECT 1")).startsWith("SQLITE_AUTH");
      assertThat(statusOf(eve)).isEqualTo(401);
    }
  }

  @Test
  void aBrowserGetsTicketsForOneDownloadUntilItLogsOut() {
    WebClient browser = logIn("admin", "a");
    String ticket = browser.post("api/ticket", "").json().get("ticket").asText();

    assertThat(statusOf(nobody.as(ticket))).isEqualTo(401);
    assertThat(nobody.get("file?ticket=" + ticket).body()).isEqualTo("admin");
    assertThat(nobody.get("file?ticket=" + ticket).status()).isEqualTo(401);
    browser.post("api/logout", "");
    assertThat(statusOf(browser)).isEqualTo(401);
  }

  @Test
  void aGuesserIsThrottledAndDoesNotLockTheUserOut() throws Exception {
    admin.run("CREATE USER shop PASSWORD 's'");
    WebClient shop = nobody.as("shop:s");
    shop.run("SELECT 1");
    WebClient guesser = nobody.with("X-Forwarded-For", "127.0.0.1, 127.0.0.9");
    Set<Integer> statuses = ConcurrentHashMap.newKeySet();
    AtomicInteger guesses = new AtomicInteger();
    Callable<Void> guessing =
        () -> {
          while (!statuses.contains(429) && guesses.get() < 500) {
            statuses.add(statusOf(guesser.as("shop:" + guesses.incrementAndGet())));
          }
          return null;
        };
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      List<Future<Void>> guessers =
          Stream.generate(() -> threads.submit(guessing)).limit(12).toList();
      await().atMost(PATIENCE).until(() -> statuses.contains(429));
      assertThat(shop.run("SELECT 1")).isEqualTo("1");
      for (Future<Void> each : guessers) {
        each.get();
      }
    } finally {
      threads.shutdownNow();
    }
    assertThat(statuses).containsOnly(401, 429);
  }

  @Test
  void aListedSiteMayUseAToken() {
    WebClient.Response preflight = nobody.with("Origin", APP).send("OPTIONS", "v2/pipeline", "");
    WebClient.Response response = admin.with("Origin", APP).attempt("SELECT 1");

    assertThat(List.of(preflight, response))
        .extracting(WebClient.Response::status)
        .containsExactly(204, 200);
    assertThat(response.headers().allValues("Access-Control-Allow-Origin")).containsExactly(APP);
    assertThat(statusOf(admin.with("Origin", APP + ".example.org"))).isEqualTo(403);
  }

  private static WebClient logIn(String user, String password) {
    return nobody.as(
        nobody
            .post("api/login", Map.of("user", user, "password", password))
            .json()
            .get("token")
            .asText());
  }

  private static int statusOf(WebClient client) {
    return client.attempt("SELECT 1").status();
  }
}
