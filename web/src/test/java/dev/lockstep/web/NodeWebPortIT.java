package dev.lockstep.web;

import static dev.lockstep.web.TestPorts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.tls.NodeTls;
import dev.lockstep.server.tls.TlsFiles;
import dev.lockstep.testkit.FreePorts;
import dev.lockstep.testkit.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code lockstep start --web-port}, with TLS, users and a small heap. */
@Tag("slow")
final class NodeWebPortIT {
  private static final String ADMIN = "Authorization: Bearer admin:a\nConnection: close\n";

  @TempDir private static Path directory;
  private static LockstepProcess node;
  private static SSLSocketFactory sockets;
  private static String address;
  private static int webPort;

  @BeforeAll
  static void start() throws Exception {
    List<Integer> ports = FreePorts.find(3);
    address = "127.0.0.1:" + ports.get(1);
    webPort = ports.get(2);
    TlsFiles tls = new TestAuthority("nodes").node(directory, "n1");
    sockets = NodeTls.socketsTrusting(tls.authority());
    node =
        new LockstepProcess(
            directory,
            "start",
            "--cluster=test",
            "--node=n1",
            "--database=shop",
            "--web-zoned-timestamps",
            "--members=n1=127.0.0.1:" + ports.get(0) + ":" + ports.get(1),
            "--data=" + directory.resolve("data"),
            "--tls-cert=" + tls.certificate(),
            "--tls-key=" + tls.key(),
            "--tls-ca=" + tls.authority(),
            "--admin-password-file=" + Files.writeString(directory.resolve("admin.txt"), "a"),
            "--web-port=" + webPort);
    assertThat(node.awaitWebPort()).hasScheme("https");
    await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .until(() -> post(ADMIN, pipeline("SELECT 6 * 7")).contains("\"42\""));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void flagsChooseTheSqlModeAndTheFormOfTimestamps() throws IOException {
    assertThat(post(ADMIN, pipeline("SELECT TIMESTAMP '2026-07-01 10:00:00'")))
        .contains("2026-07-01T10:00:00+00:00");
  }

  @Test
  void theNodesCertificateGivesCallersNoRights() throws IOException {
    assertThat(post("Connection: close\n", pipeline("SELECT 1") + " ".repeat(100_000)))
        .startsWith("HTTP/1.1 401");
  }

  @Test
  void theNodeServesJdbcWhileLargeRequestsAreRefused() throws Exception {
    String manyObjects = "{\"requests\":[],\"a\":[" + "{},".repeat(320_000) + "{}]}";
    String manyRows = pipeline(HranaIT.ENDLESS + "SELECT zeroblob(20000) FROM c");
    ExecutorService threads = Executors.newCachedThreadPool();
    try (Connection jdbc =
            DriverManager.getConnection("jdbc:lockstep://" + address + "/shop", "admin", "a");
        Statement statement = jdbc.createStatement()) {
      statement.execute("CREATE TABLE t (n INT)");
      List<Future<String>> responses = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        responses.add(threads.submit(() -> post(ADMIN, manyObjects)));
      }
      responses.add(threads.submit(() -> post(ADMIN, manyRows)));
      for (Future<String> response : responses) {
        assertThat(statement.executeUpdate("INSERT INTO t VALUES (1)")).isOne();
        assertThat(response.get())
            .containsAnyOf("TOO_LARGE", "UNAVAILABLE", "SQLITE_TOOBIG", "SQLITE_NOMEM");
      }
    } finally {
      threads.shutdownNow();
    }
    assertThat(post(ADMIN, pipeline("SELECT count(*) FROM t"))).contains("\"5\"");
  }

  @Test
  void aPortInUseEndsTheProgramWithItsExitCode() throws Exception {
    try (LockstepProcess second =
        new LockstepProcess(directory, "web", address, "--web-port=" + webPort)) {
      assertThat(second.awaitExit()).isEqualTo(3);
      assertThat(second.output()).contains("lockstep: the web port " + webPort);
    }
  }

  private static String pipeline(String sql) {
    return "{\"requests\":[{\"type\":\"execute\",\"stmt\":{\"sql\":\"" + sql + "\"}}]}";
  }

  private static String post(String headers, String body) throws IOException {
    try (HttpSocket socket = new HttpSocket(sockets.createSocket("127.0.0.1", webPort))) {
      return socket
          .send(HttpSocket.post("/v2/pipeline", headers, body))
          .lines()
          .collect(Collectors.joining("\n"));
    }
  }
}
