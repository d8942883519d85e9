package dev.lockstep.server.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.TestNodes;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Health as Kubernetes sees it. */
final class MonitorServerIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  @TempDir Path data;

  private final HttpClient http = HttpClient.newHttpClient();
  private MonitorServer server;

  @BeforeEach
  void open() throws IOException {
    server = MonitorServer.open("127.0.0.1", 0, Optional.empty());
  }

  @AfterEach
  void close() {
    server.close();
  }

  private HttpResponse<String> get(String path) throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + server.port() + path);
    return http.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
  }

  private void assertHealth(String path, int code, String text) throws Exception {
    HttpResponse<String> answer = get(path);
    assertThat(answer.body()).contains(text);
    assertThat(answer.statusCode()).isEqualTo(code);
  }

  @Test
  void nodeIsLiveWhileItStartsAndReadyWhenItServes() throws Exception {
    assertHealth("/health/live", 200, "starting");
    assertHealth("/health/ready", 503, "starting");
    assertHealth("/health/caught-up", 503, "starting");

    try (LockstepNode node = LockstepNode.start(TestNodes.single(data))) {
      server.serve(new ClusterWatch(node));
      await()
          .atMost(PATIENCE)
          .untilAsserted(() -> assertHealth("/health/ready", 200, "{\"status\":\"up\""));
      await().atMost(PATIENCE).untilAsserted(() -> assertHealth("/health/caught-up", 200, "up"));

      // Nobody else has a state for it.
      node.rebuild("said by the test");
      assertHealth("/health/live", 200, "out of service: said by the test");
      assertHealth("/health/ready", 503, "\"down\"");
      assertHealth("/health/caught-up", 503, "said by the test");
    }
  }

  @Test
  void nodeWithoutMajorityIsNotReady() throws Exception {
    try (LockstepNode node = LockstepNode.start(TestNodes.firstOf(data, 3))) {
      server.serve(new ClusterWatch(node));
      assertHealth("/health/ready", 503, "no leader is known");
      assertHealth("/health/caught-up", 503, "down");
      assertHealth("/health/live", 200, "up");
    }
  }

  @Test
  void strangePathsAndMethodsAreRefused() throws Exception {
    assertThat(get("/").statusCode()).isEqualTo(404);
    assertThat(get("/metrics").body()).contains("lockstep-metrics");
    URI uri = URI.create("http://127.0.0.1:" + server.port() + "/metrics");
    HttpRequest post =
        HttpRequest.newBuilder(uri).POST(HttpRequest.BodyPublishers.ofString("x")).build();
    assertThat(http.send(post, BodyHandlers.ofString()).statusCode()).isEqualTo(405);
  }
}
