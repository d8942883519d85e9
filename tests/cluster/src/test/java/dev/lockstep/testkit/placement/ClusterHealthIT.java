package dev.lockstep.testkit.placement;

import static dev.lockstep.testkit.placement.Sql.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.backup.ArchiveOptions;
import dev.lockstep.server.cli.Main;
import dev.lockstep.server.metrics.ProblemSample;
import dev.lockstep.server.monitor.ClusterWatch;
import dev.lockstep.server.monitor.MonitorServer;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.testkit.LocalCluster;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands, the metrics and the health checks see the trouble of an additional database. */
@Tag("slow")
final class ClusterHealthIT {
  private final HttpClient http = HttpClient.newHttpClient();
  private final Map<String, NodeConfig> configs = new HashMap<>();
  @TempDir Path directory;

  @Test
  void failingArchiveIsAProblemUntilItWorksAgain() throws Exception {
    Path archive = directory.resolve("archive");
    ArchiveOptions options =
        ArchiveOptions.of(archive.toString(), Duration.ofDays(1).toMillis(), 1);
    try (LocalCluster cluster =
        LocalCluster.start(directory, 1, config -> remember(config.withArchive(options)))) {
      Path place = Files.createDirectories(archive.resolve(configs.get("n1").cluster()));
      Path obstacle = Files.createFile(place.resolve("_databases"));
      Sql.run(cluster.createDatabase("billing"), "CREATE TABLE invoice (id INT)");
      String n1 = addressOfN1(cluster);

      awaitText(() -> lockstep("doctor", n1), "Database billing: n1 does not archive", "exit 1");
      awaitText(() -> lockstep("status", n1, "--json"), "\"kind\":\"archive-failing\"", "exit 1");

      Files.delete(obstacle);
      awaitText(() -> lockstep("doctor", n1), "exit 0");
    }
  }

  @Test
  void restartedNodeHasCaughtUpOnlyWithAllItsCopies() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 3, this::remember)) {
      cluster.createDatabase("billing", "n2", "n3");
      String n1 = addressOfN1(cluster);
      awaitText(() -> lockstep("can-stop", "n1", n1), "exit 0");
      awaitText(() -> lockstep("can-stop", "n2", n1), "majority:\n  billing: 1 of 2", "exit 1");
      assertThat(lockstep("can-stop", "n9", n1)).contains("no node n9").endsWith("exit 2");
      cluster.stop("n2");
      cluster.stop("n3");

      try (LockstepNode n3 = LockstepNode.start(configs.get("n3"));
          MonitorServer port = MonitorServer.open("127.0.0.1", 0, Optional.empty())) {
        ClusterWatch watch = new ClusterWatch(n3);
        port.serve(watch);
        awaitText(() -> get(port, "/health/ready"), "200");
        awaitText(() -> get(port, "/health/caught-up"), "503", "billing has not caught up");
        await()
            .atMost(PATIENCE)
            .untilAsserted(() ->
                assertThat(watch.problems().orElse(List.of()))
                    .contains(
                        new ProblemSample("no-majority", "critical", true, "", "billing"),
                        new ProblemSample("node-down", "warning", true, "n2", "")));

        cluster.start("n2");
        awaitText(() -> get(port, "/health/caught-up"), "200");
        awaitText(() -> lockstep("status", n1), "exit 0");
      }
    }
  }

  private NodeConfig remember(NodeConfig config) {
    configs.put(config.node(), config);
    return config;
  }

  private static void awaitText(Callable<String> source, String... parts) {
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(300))
        .untilAsserted(() -> assertThat(source.call()).contains(parts));
  }

  private String get(MonitorServer port, String path) throws Exception {
    HttpResponse<String> answer =
        http.send(
            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port.port() + path)).build(),
            HttpResponse.BodyHandlers.ofString());
    return answer.statusCode() + " " + answer.body();
  }

  private static String addressOfN1(LocalCluster cluster) {
    return cluster.jdbcUrl("n1").split("/", -1)[2];
  }

  /** Returns the command's output, followed by its exit code. */
  private static String lockstep(String... arguments) {
    StringWriter out = new StringWriter();
    int code =
        Main.commandLine()
            .setOut(new PrintWriter(out, true))
            .setErr(new PrintWriter(out, true))
            .execute(arguments);
    return out + "exit " + code;
  }
}
