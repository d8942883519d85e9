package dev.lockstep.cli.dev;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.cli.QuickJava;
import dev.lockstep.testkit.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code lockstep dev} as a process of its own. */
final class DevCommandIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  @TempDir private Path directory;
  private int port;
  private Process process;

  @BeforeEach
  void findPorts() throws IOException {
    port = FreePorts.find(DevCluster.RAFT_PORT_OFFSET + 3).get(0);
  }

  @AfterEach
  void killProcess() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  @Test
  @Tag("slow")
  void sampleIsLoadedOnceAndKeptWithTheNumberOfNodes() throws Exception {
    String url = printed(start("--nodes=3", "--sample", "--data=kept"), "JDBC URL");
    assertThat(query(url, "SELECT count(*) FROM Track")).isEqualTo("3503");
    assertThat(query(url, SampleShop.FIRST_QUERY)).startsWith("For Those About To Rock");
    stop();

    assertThat(start("--nodes=2", "--data=kept")).contains("was created with --nodes 3");
    assertThat(process.exitValue()).isEqualTo(2);

    assertThat(start("--sample", "--data=kept")).contains("3 nodes", url, "not loaded");
    assertThat(query(url, "SELECT count(*) FROM Track")).isEqualTo("3503");
  }

  @Test
  void temporaryDatabaseHasAConsoleAndTheStandardModeAndIsDeleted() throws Exception {
    String greeting = start();

    try (InputStream page = URI.create(printed(greeting, "Console")).toURL().openStream()) {
      assertThat(page).asString(StandardCharsets.UTF_8).contains("<title>Lockstep");
    }
    String url = printed(greeting, "JDBC URL");
    assertThat(url).doesNotContain("?");
    try (Connection connection = DriverManager.getConnection(url + "?loginTimeout=300s")) {
      assertThat(connection.getClientInfo("sqlMode")).isEqualTo("standard");
    }
    assertThat(directory).isDirectoryContaining("glob:**/lockstep-dev*");
    stop();
    assertThat(directory).isDirectoryNotContaining("glob:**/lockstep-dev*");
  }

  @Test
  @Tag("slow")
  void sqlModeIsKeptWithTheDataAlsoIfThereAreUsers() throws Exception {
    String url = printed(start("--sql-mode=sqlite", "--sample", "--data=kept"), "JDBC URL");
    try (Connection connection = DriverManager.getConnection(url + "?loginTimeout=300s");
        Statement statement = connection.createStatement()) {
      assertThat(connection.getClientInfo("sqlMode")).isEqualTo("sqlite");
      statement.execute("CREATE USER admin SUPERUSER PASSWORD 'a'");
    }
    stop();

    assertThat(start("--sql-mode=standard", "--data=kept"))
        .contains("was created with --sql-mode sqlite");
    assertThat(process.exitValue()).isEqualTo(2);
    assertThat(printed(start("--data=kept"), "JDBC URL")).isEqualTo(url);
  }

  @Test
  @Tag("slow")
  void slowStatementsAreListedButNotPrinted() throws Exception {
    String url = printed(start(), "JDBC URL");
    String endless =
        "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i FROM n) SELECT count(*) FROM n";

    // The query is repeated, because on a stalled machine it can time out before it is sent.
    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> {
          try (Connection connection = DriverManager.getConnection(url + "?loginTimeout=300s");
              Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(2);
            assertThatThrownBy(() -> statement.executeQuery(endless))
                .isInstanceOf(SQLException.class);
          }
          assertThat(query(url, "SELECT count(*) FROM lockstep.slow_statements")).isNotEqualTo("0");
        });

    stop();
    assertThat(directory.resolve("output.txt")).content().doesNotContain("WARN  slow");
  }

  @Test
  void portInUseIsReportedBeforeAnyDataIsWritten() throws Exception {
    try (ServerSocket taken = new ServerSocket(port + 1, 1, InetAddress.getByName("127.0.0.1"))) {
      assertThat(start("--nodes=2", "--data=kept"))
          .contains("port " + taken.getLocalPort(), "is in use", "--port");
    }
    assertThat(process.exitValue()).isEqualTo(3);
    assertThat(directory.resolve("kept")).doesNotExist();
  }

  @Test
  void directoryWithOtherFilesIsRefused() throws Exception {
    assertThat(start("--data=.")).contains("neither an empty directory");
    assertThat(process.exitValue()).isEqualTo(4);
  }

  /** Returns the output when the command has greeted or ended. */
  private String start(String... options) throws IOException {
    Path output = directory.resolve("output.txt");
    List<String> command = QuickJava.command("-Djava.io.tmpdir=" + directory);
    command.addAll(List.of("dev", "--port=" + port, "--web-port=0"));
    command.addAll(List.of(options));
    process =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    await()
        .atMost(PATIENCE)
        .until(() -> !process.isAlive() || Files.readString(output).contains("Ctrl-C"));
    return Files.readString(output);
  }

  private void stop() {
    process.destroy();
    await().atMost(PATIENCE).until(() -> !process.isAlive());
  }

  private static String printed(String greeting, String label) {
    Matcher line = Pattern.compile(label + " +(\\S+)").matcher(greeting);
    assertThat(line.find()).as("%s", greeting).isTrue();
    return line.group(1);
  }

  private static String query(String url, String sql) throws SQLException {
    try (Connection connection =
            DriverManager.getConnection(url + "?loginTimeout=300s&failoverTimeout=300s");
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      assertThat(rows.next()).isTrue();
      return rows.getString(1);
    }
  }
}
