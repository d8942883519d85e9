package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.testkit.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The console of {@code lockstep dev}, started from the archive. The browser's steps are in {@code
 * web/src/test/console}.
 */
@Tag("slow")
@Tag("release")
final class DevConsoleIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String TIMEOUTS = "?loginTimeout=300s&failoverTimeout=300s";
  private static final Duration POLL = Duration.ofMillis(500);
  private static final int PORTS = 13;
  private static final List<String> ACTIONS =
      List.of("start-traffic", "stop-traffic", "start-node", "stop-node");
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private static Installation installation;

  @TempDir private Path directory;
  private Process dev;
  private URI console;
  private String jdbcUrl;

  @BeforeAll
  static void unpack(@TempDir Path home) throws Exception {
    installation = Installation.unpack(home).withQuickJava();
  }

  @AfterEach
  void stop() throws InterruptedException {
    if (dev != null) {
      dev.destroyForcibly().waitFor();
    }
  }

  @Test
  void ordersAndHistoryOutliveEveryNodeAndTheLossOfTheMajority() throws Exception {
    start(3, "standard");
    act("start-traffic", "");
    awaitMatch("api/history", "(\"write\",\"count\":[1-9])");
    awaitAllRecording();
    long beforeFailuresMillis = System.currentTimeMillis();

    for (String node : List.of("n1", "n2", "n3")) {
      awaitAllRecording();
      act("stop-node", node);
      awaitMoreCheckedOrders();
      act("start-node", node);
    }
    awaitAllRecording();
    act("stop-node", "n1");
    act("stop-node", "n2");
    assertStatus(post("stop-node", "n3"), 409);
    awaitMatch("api/history", "(does not answer)");
    long firstEventMillis = Long.parseLong(awaitMatch("api/history", "\"events\"\\D+(\\d+)"));
    assertThat(firstEventMillis).isLessThan(beforeFailuresMillis);
    act("start-node", "n1");
    awaitMoreCheckedOrders();
    act("stop-traffic", "");

    assertThat(awaitMatch("api/demo", "(\"stopped\".*)"))
        .containsPattern("\"acknowledged\":(\\d+),.*\"checked\":\\1,\"missing\":0,\"surplus\":0");
  }

  @Test
  void onlyAdministratorsOnTheConsolesOwnPageControlTheDemonstration() throws Exception {
    start(1, "standard");
    for (String action : ACTIONS) {
      assertStatus(post(action, "n1").header("Origin", "https://other.example"), 403);
      assertStatus(get("api/demo/" + action), 405);
    }
    assertStatus(post("stop-node", "n9"), 400);
    assertStatus(post("stop-node", "n1"), 409);
    assertStatus(get("api/history?after=-1"), 400);
    act("start-traffic", "");
    awaitMoreCheckedOrders();
    awaitMatch("api/history", "(n1 leads in term)");

    execute("", "CREATE USER admin SUPERUSER PASSWORD 'a'");
    execute("&user=admin&password=a", "CREATE USER reader PASSWORD 'r'");
    for (String action : ACTIONS) {
      assertStatus(post(action, "n1").header("Authorization", "Bearer reader:r"), 403);
    }
    assertStatus(get("api/history").header("Authorization", "Bearer reader:r"), 403);
    assertStatus(get("api/history").header("Authorization", "Bearer admin:a"), 200);
    assertStatus(get("api/driver"), 401);
  }

  @Test
  void newcomerSeesAFailoverAndDownloadsADriverThatNeedsOnlyTheJdk() throws Exception {
    runInBrowser("demo.test.js", 3, "standard");

    URL[] jar = {directory.resolve("driver.jar").toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(jar, ClassLoader.getPlatformClassLoader());
        Connection connection =
            ServiceLoader.load(Driver.class, loader)
                .findFirst()
                .orElseThrow()
                .connect(jdbcUrl + TIMEOUTS, new Properties())) {
      assertThat(connection.getClientInfo("sqlMode")).isEqualTo("standard");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"standard", "sqlite"})
  void tablesCanBeBrowsed(String sqlMode) throws Exception {
    runInBrowser("tables.test.js", 1, sqlMode);
  }

  private void start(int nodes, String sqlMode) throws IOException {
    Path output = directory.resolve("output.txt");
    ProcessBuilder builder =
        installation.process(
            "dev",
            "--nodes=" + nodes,
            "--sql-mode=" + sqlMode,
            "--data=" + directory.resolve("data"),
            "--port=" + FreePorts.find(PORTS).get(0),
            "--web-port=0");
    dev = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    await()
        .atMost(PATIENCE)
        .until(() -> !dev.isAlive() || Files.readString(output).contains("Ctrl-C"));
    console = URI.create(find(Files.readString(output), "Console +(\\S+)"));
    jdbcUrl = find(Files.readString(output), "JDBC URL +(\\S+)");
  }

  private void runInBrowser(String script, int nodes, String sqlMode) throws Exception {
    findProgram("console-tools");
    String chromium = findProgram("chromium");
    start(nodes, sqlMode);
    Map<String, String> environment =
        Map.of(
            "CHROMIUM",
            chromium,
            "CONSOLE_URL",
            console.toString(),
            "JDBC_URL",
            jdbcUrl,
            "SQL_MODE",
            sqlMode,
            "DRIVER_FILE",
            directory + "/driver.jar");
    Installation.Run run =
        Installation.run(
            Path.of("../web/src/test/console"),
            environment,
            "node",
            "--test-reporter=spec",
            script);
    assertThat(run.exitCode()).as("%s%s", run.out(), run.err()).isZero();
  }

  /** Skips the test with a notice if the program is not installed. */
  private static String findProgram(String name) throws Exception {
    Installation.Run run = Installation.run(Path.of("."), Map.of(), "../.ci/program", name);
    Assumptions.assumeTrue(run.exitCode() == 0, run.err());
    return run.out().strip();
  }

  /** Waits until all three nodes have a history, and all histories begin at the same time. */
  private void awaitAllRecording() {
    awaitMatch("api/cluster", "(?s)(history.sinceMillis\":\"\\d+\").*\\1.*\\1");
  }

  private void awaitMoreCheckedOrders() {
    long before = trafficCount("acknowledged");
    await().atMost(PATIENCE).pollInterval(POLL).until(() -> trafficCount("checked") > before + 1);
  }

  private long trafficCount(String name) {
    return Long.parseLong(awaitMatch("api/demo", name + "\":(\\d+)"));
  }

  /** Waits until a response contains the pattern, and returns the pattern's first group. */
  private String awaitMatch(String path, String pattern) {
    return find(
        await()
            .atMost(PATIENCE)
            .pollDelay(Duration.ZERO)
            .pollInterval(POLL)
            .until(() -> send(get(path)).body(), Pattern.compile(pattern).asPredicate()),
        pattern);
  }

  private static String find(String text, String pattern) {
    Matcher match = Pattern.compile(pattern).matcher(text);
    assertThat(match.find()).as("%s", text).isTrue();
    return match.group(1);
  }

  private void act(String action, String node) {
    assertStatus(post(action, node), 200);
  }

  /** Repeats the request while the nodes are too slow to answer. */
  private static void assertStatus(HttpRequest.Builder request, int status) {
    HttpResponse<String> response =
        await().atMost(PATIENCE).until(() -> send(request), each -> each.statusCode() != 503);
    assertThat(response.statusCode()).as("%s", response.body()).isEqualTo(status);
  }

  private HttpRequest.Builder get(String path) {
    return HttpRequest.newBuilder(console.resolve(path)).timeout(PATIENCE);
  }

  private HttpRequest.Builder post(String action, String node) {
    return get("api/demo/" + action)
        .POST(HttpRequest.BodyPublishers.ofString("{\"node\":\"" + node + "\"}"));
  }

  private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  private void execute(String login, String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(jdbcUrl + TIMEOUTS + login);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
