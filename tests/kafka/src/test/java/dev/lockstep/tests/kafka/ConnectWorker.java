package dev.lockstep.tests.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.testkit.FreePorts;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** A Kafka Connect worker in its own process, which knows Lockstep only by the plug-in archive. */
final class ConnectWorker implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final HttpClient HTTP =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();

  private final Map<String, Map<String, String>> connectors = new HashMap<>();
  private final Path settings;
  private final URI api;
  private Process process;

  ConnectWorker(Path directory, KafkaBroker broker) throws IOException {
    Path plugins = directory.resolve("plugins");
    unpack(System.getProperty("plugin.archive"), plugins);
    api = URI.create("http://127.0.0.1:" + FreePorts.find(1).get(0));
    // The timeouts of sessions and transactions are shorter than the others, because a killed
    // worker's successor waits for both. A stalled worker rejoins, and its tasks are restarted.
    settings =
        Files.writeString(
            directory.resolve("worker.properties"),
            """
            bootstrap.servers=%s
            listeners=%s
            plugin.path=%s
            plugin.discovery=service_load
            group.id=connect
            exactly.once.source.support=enabled
            key.converter=org.apache.kafka.connect.json.JsonConverter
            key.converter.schemas.enable=false
            value.converter=org.apache.kafka.connect.json.JsonConverter
            value.converter.schemas.enable=false
            value.converter.decimal.format=NUMERIC
            config.storage.topic=connect-config
            config.storage.replication.factor=1
            offset.storage.topic=connect-offsets
            offset.storage.replication.factor=1
            offset.storage.partitions=1
            status.storage.topic=connect-status
            status.storage.replication.factor=1
            status.storage.partitions=1
            scheduled.rebalance.max.delay.ms=0
            session.timeout.ms=30000
            request.timeout.ms=120000
            default.api.timeout.ms=300000
            worker.sync.timeout.ms=120000
            worker.unsync.backoff.ms=1000
            task.shutdown.graceful.timeout.ms=120000
            producer.transaction.timeout.ms=90000
            """
                .formatted(broker.address(), api, plugins));
  }

  private static void unpack(String archive, Path directory) throws IOException {
    try (ZipFile zip = new ZipFile(archive)) {
      for (ZipEntry entry : zip.stream().filter(each -> !each.isDirectory()).toList()) {
        Path file = directory.resolve(entry.getName());
        Files.createDirectories(file.getParent());
        Files.copy(zip.getInputStream(entry), file);
      }
    }
  }

  /** Adds a connector, which {@link #supervise} creates. */
  void declare(String name, Map<String, String> config) {
    connectors.put(name, config);
  }

  /**
   * Does an operator's work once: starts the process, creates missing connectors, and restarts
   * tasks that Kafka has fenced or timed out. A failure in the connector's own code fails the test.
   */
  void supervise() throws IOException, InterruptedException {
    if (process == null || !process.isAlive()) {
      start();
    }
    for (String name : connectors.keySet()) {
      try {
        supervise(name);
      } catch (IOException e) {
        // The worker is still starting.
        return;
      }
    }
  }

  private void supervise(String name) throws IOException, InterruptedException {
    HttpResponse<String> status = send("GET", name + "/status", "");
    assertThat(status.body()).doesNotContain("LockstepSourceTask.poll");
    if (status.statusCode() == 404) {
      HttpResponse<String> created =
          send("PUT", name + "/config", JSON.writeValueAsString(connectors.get(name)));
      assertThat(created.statusCode()).as(created::body).isNotEqualTo(400);
    } else if (status.body().contains("FAILED")) {
      send("POST", name + "/restart?includeTasks=true&onlyFailed=true", "");
    }
  }

  private HttpResponse<String> send(String method, String path, String body)
      throws IOException, InterruptedException {
    return HTTP.send(
        HttpRequest.newBuilder(api.resolve("/connectors/" + path))
            .timeout(Duration.ofMinutes(2))
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private void start() throws IOException {
    String libraries =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> new File(entry).getName().matches("(?!lockstep-).*\\.jar"))
            .collect(Collectors.joining(File.pathSeparator));
    process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dlogback.configurationFile=src/test/resources/logback-test.xml",
                "-cp",
                libraries,
                "org.apache.kafka.connect.cli.ConnectDistributed",
                settings.toString())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(new File("target/worker.log")))
            .start();
  }

  void kill() {
    if (process != null) {
      process.destroyForcibly().onExit().join();
    }
  }

  @Override
  public void close() {
    kill();
  }
}
