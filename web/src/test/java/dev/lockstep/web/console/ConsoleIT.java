package dev.lockstep.web.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.backup.ArchiveOptions;
import dev.lockstep.server.cli.Main;
import dev.lockstep.server.health.ProblemKind;
import dev.lockstep.server.node.CheckOptions;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeLimits;
import dev.lockstep.server.node.NodeSecurity;
import dev.lockstep.server.node.Secret;
import dev.lockstep.server.node.WorkLimits;
import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.web.TestPorts;
import dev.lockstep.web.WebPort;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The console of three nodes with users. The browser's steps are in {@code src/test/console}. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
final class ConsoleIT {
  private static final Duration PATIENCE = Duration.ofMinutes(10);
  private static final String PASSWORD = "correct-horse-battery";
  private static final String MARKUP = "<img src=x onerror=alert(1)>";
  private static final String LOCK_ROW = "SELECT quantity FROM stock WHERE id = 1 FOR UPDATE";
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  @TempDir private static Path directory;
  private static LocalCluster cluster;
  private static WebPort web;

  @BeforeAll
  static void start() throws Exception {
    cluster = LocalCluster.start(directory, 3, ConsoleIT::settings);
    // Logins fail until the first leader has created the administrator.
    try (Connection connection =
        await()
            .atMost(PATIENCE)
            .pollInterval(Duration.ofSeconds(1))
            .ignoreExceptions()
            .until(() -> connect("setup"), Objects::nonNull)) {
      execute(
          connection,
          "CREATE TABLE stock (id INTEGER PRIMARY KEY, quantity INTEGER)",
          "INSERT INTO stock VALUES (1, 5)",
          "CREATE TABLE `%1$s` (`%1$s` TEXT UNIQUE, item INTEGER REFERENCES stock (id))"
              .formatted(MARKUP),
          "INSERT INTO `%1$s` VALUES ('%1$s', 1)".formatted(MARKUP),
          "CREATE USER reader PASSWORD '" + PASSWORD + "'");
    }
    long index = cluster.status(cluster.awaitLeader(PATIENCE)).appliedIndex();
    await()
        .atMost(PATIENCE)
        .until(() ->
            cluster.running().stream().allMatch(id -> cluster.status(id).appliedIndex() >= index));
    web = TestPorts.open(cluster);
  }

  private static NodeConfig settings(NodeConfig node) {
    WorkLimits usual = WorkLimits.DEFAULT;
    WorkLimits slowFrom20Millis =
        new WorkLimits(0, usual.writeBytesMax(), usual.resultBytesMax(), 0, 20, false);
    // An election on a busy machine would lose the locks and totals that the pages must show.
    return node.withElectionTimeoutMillis(10_000)
        .withSecurity(
            new NodeSecurity(
                null, new Secret("the secret of the nodes"), new Secret(PASSWORD), true))
        .withLimits(NodeLimits.DEFAULT.withWork(slowFrom20Millis))
        .withChecks(CheckOptions.of(5, 1_000))
        .withArchive(ArchiveOptions.of(directory + "/archive", Duration.ofDays(1).toMillis(), 1));
  }

  @AfterAll
  static void stop() {
    if (web != null) {
      web.close();
    }
    cluster.close();
  }

  @Test
  void computationsOfThePagesAreRight() throws Exception {
    findProgram("console-tools");
    runScript("data.test.js", "");
    runScript("manual.test.js", "");
  }

  @Test
  void everyPageWorksInChromium() throws Exception {
    String chromium = findBrowser();
    try (Connection waiter = connect("the waiter");
        Connection holder = connect("the holder " + MARKUP)) {
      execute(holder, "SELECT lockstep_lock('" + MARKUP + "', 0)", "BEGIN", LOCK_ROW);
      FutureTask<Void> waiting = new FutureTask<>(() -> waitForRow(waiter));
      new Thread(waiting, "waiter").start();

      runScript("pages.test.js", chromium);

      assertThat(waiting).succeedsWithin(PATIENCE);
    }
    try (ZipFile backup = new ZipFile(directory.resolve("backup.zip").toFile())) {
      for (String name : List.of("shop.db", "shop.db.manifest")) {
        Files.copy(backup.getInputStream(backup.getEntry(name)), directory.resolve(name));
      }
    }
    assertThat(Main.commandLine().execute("restore", directory + "/shop.db", "--verify")).isZero();
  }

  @Test
  @Tag("release")
  void dailyWorkWithTwoSchemasCanBeDoneInChromium() throws Exception {
    String chromium = findBrowser();
    try (LocalCluster node = LocalCluster.start(directory.resolve("open"), 1)) {
      node.awaitLeader(PATIENCE);
      try (WebPort port = TestPorts.open(node)) {
        runScript("daily-work.test.js", chromium, port);
      }
    }
  }

  @Test
  void sqliteModeWorksAndItsTimestampsStayInUtcAfterTheSwitch() throws Exception {
    String chromium = findBrowser();
    try (LocalCluster node = LocalCluster.startInSqliteMode(directory.resolve("older"), 1)) {
      node.awaitLeader(PATIENCE);
      try (Connection connection = DriverManager.getConnection(node.jdbcUrl())) {
        execute(connection, "CREATE USER admin SUPERUSER PASSWORD 'a'");
      }
      try (WebPort port = TestPorts.open(node)) {
        runScript("switched-mode.test.js", chromium, port);
      }
    }
  }

  /** Outlasts the time limit for locks, however long the browser takes to start. */
  private static Void waitForRow(Connection waiter) throws SQLException {
    while (true) {
      try {
        execute(waiter, "BEGIN", LOCK_ROW, "ROLLBACK");
        return null;
      } catch (SQLException e) {
        if (!"55P03".equals(e.getSQLState())) {
          throw e;
        }
        execute(waiter, "ROLLBACK");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"api/leader", "api/verify", "api/backups"})
  void onlyAdministratorsMayAct(String path) throws Exception {
    HttpRequest.Builder post =
        request(path).POST(HttpRequest.BodyPublishers.ofString("{\"node\":\"n2\"}"));

    assertThat(send(post).statusCode()).isEqualTo(401);
    // While the leader changes, the answer is 503 before any right is checked.
    post.header("Authorization", "Bearer reader:" + PASSWORD);
    assertThat(
            await().atMost(PATIENCE).until(() -> send(post).statusCode(), status -> status != 503))
        .isEqualTo(403);
  }

  @ParameterizedTest
  @ValueSource(strings = {"console/lib", "console/none.js", "console/%2e%2e/console/main.js"})
  void onlyTheFilesOfTheConsoleAreServed(String path) throws Exception {
    assertThat(send(request(path)).statusCode()).isEqualTo(404);
  }

  @ParameterizedTest
  @EnumSource
  void runbookOfAProblemIsServedFromTheManual(ProblemKind kind) throws Exception {
    String page = kind.runbook().split("#", 2)[0];

    assertThat(send(request("console/" + page)).body())
        .isEqualTo(Files.readString(Path.of("..", page)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"start-traffic", "stop-traffic", "start-node", "stop-node"})
  void demonstrationExistsOnlyForDevelopment(String action) throws Exception {
    HttpRequest.Builder post =
        request("api/demo/" + action)
            .header("Authorization", "Bearer admin:" + PASSWORD)
            .POST(HttpRequest.BodyPublishers.ofString("{\"node\":\"n2\"}"));

    assertThat(send(post).statusCode()).isEqualTo(404);
  }

  @Test
  void statusNeedsALoginAndOnlyAdministratorsGetItsDetails() throws Exception {
    HttpRequest.Builder get = request("api/cluster");

    assertThat(send(get).statusCode()).isEqualTo(401);
    get.setHeader("Authorization", "Bearer reader:" + PASSWORD);
    String limited =
        await().atMost(PATIENCE).until(() -> send(get).body(), body -> body.contains("LEADER"));
    assertThat(limited).doesNotContain("requests.", "clock");
    get.setHeader("Authorization", "Bearer admin:" + PASSWORD);
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () -> assertThat(send(get).body()).containsPattern("requests.write.count\":\"[1-9]"));
  }

  @Test
  @Order(Integer.MAX_VALUE - 1)
  void selectorSwitchesBetweenDatabases() throws Exception {
    String chromium = findBrowser();
    try (Connection connection = connect("setup")) {
      execute(connection, "CREATE DATABASE billing ON NODES (n3)");
      runScript("databases.test.js", chromium);
      execute(connection, "DROP DATABASE billing WITH (FORCE)");
    }
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void loginAndClusterPageWorkWithoutALeader() throws Exception {
    String chromium = findBrowser();
    cluster.kill("n1");
    cluster.kill("n2");
    await().atMost(PATIENCE).until(() -> cluster.leader().isEmpty());

    runScript("no-leader.test.js", chromium);
  }

  private static String findBrowser() throws Exception {
    findProgram("console-tools");
    return findProgram("chromium");
  }

  /** Skips the test with a notice if the program is not installed. */
  private static String findProgram(String name) throws Exception {
    Process process = new ProcessBuilder("../.ci/program", name).redirectErrorStream(true).start();
    String output =
        new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    Assumptions.assumeTrue(process.waitFor() == 0, output);
    return output;
  }

  private static void runScript(String name, String chromium) throws Exception {
    runScript(name, chromium, web);
  }

  private static void runScript(String name, String chromium, WebPort port) throws Exception {
    Path output = directory.resolve(name + ".txt");
    ProcessBuilder builder =
        new ProcessBuilder("node", "--test-reporter=spec", "src/test/console/" + name);
    builder
        .environment()
        .putAll(
            Map.of(
                "CHROMIUM",
                chromium,
                "CONSOLE_URL",
                port.uri().toString(),
                "PASSWORD",
                PASSWORD,
                "MARKUP",
                MARKUP,
                "BACKUP_FILE",
                directory + "/backup.zip"));
    Process process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      boolean passed =
          process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS) && process.exitValue() == 0;
      assertThat(passed).withFailMessage("%s", Files.readString(output)).isTrue();
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }

  private static HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(web.uri().resolve(path)).timeout(PATIENCE);
  }

  private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  private static Connection connect(String application) throws SQLException {
    Properties properties = new Properties();
    properties.putAll(
        Map.of("user", "admin", "password", PASSWORD, "ApplicationName", application));
    return DriverManager.getConnection(
        cluster.jdbcUrl() + "?loginTimeout=300s&failoverTimeout=300s", properties);
  }

  private static void execute(Connection connection, String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }
}
