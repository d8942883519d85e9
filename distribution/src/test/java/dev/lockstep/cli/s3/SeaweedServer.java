package dev.lockstep.cli.s3;

import static org.awaitility.Awaitility.await;

import dev.lockstep.cli.ToolProgram;
import dev.lockstep.server.tls.TlsFiles;
import dev.lockstep.testkit.FreePorts;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** SeaweedFS, an object store that others run, too; at the loopback address, as a process. */
final class SeaweedServer implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final List<String> command;
  private final Path directory;
  private final int port;
  private final int tlsPort;
  private Process process;

  private SeaweedServer(List<String> command, Path directory, int port, int tlsPort) {
    this.command = command;
    this.directory = directory;
    this.port = port;
    this.tlsPort = tlsPort;
  }

  /**
   * Starts it without a bucket; skips the test if the program cannot be had.
   *
   * @param tls certificate and key for the port with TLS
   */
  static SeaweedServer start(Path directory, TlsFiles tls) throws Exception {
    String program = ToolProgram.find("weed");
    List<Integer> ports = FreePorts.find(9);
    Path users =
        Files.writeString(
            directory.resolve("users.json"),
            """
            {"identities": [{"name": "test", "actions": ["Admin", "Read", "Write", "List"],
              "credentials": [{"accessKey": "%s", "secretKey": "%s"}]}]}
            """
                .formatted(S3Server.KEY, S3Server.SECRET));
    List<String> command =
        new ArrayList<>(
            List.of(
                program,
                "server",
                "-dir=" + Files.createDirectory(directory.resolve("weed")),
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                // Each bucket takes seven volumes, and so does the log that the filer writes
                // itself.
                "-volume.max=32",
                "-master.volumeSizeLimitMB=64",
                "-master.telemetry=false",
                "-filer",
                "-s3",
                "-s3.iam=false",
                "-s3.port.iceberg=0",
                "-s3.localSocket=" + directory.resolve("weed.sock"),
                "-s3.config=" + users,
                "-s3.cert.file=" + tls.certificate(),
                "-s3.key.file=" + tls.key()));
    String[] names = {
      "s3.port",
      "s3.port.https",
      "s3.port.grpc",
      "master.port",
      "master.port.grpc",
      "volume.port",
      "volume.port.grpc",
      "filer.port",
      "filer.port.grpc"
    };
    for (int i = 0; i < names.length; i++) {
      command.add("-" + names[i] + "=" + ports.get(i));
    }
    SeaweedServer server = new SeaweedServer(command, directory, ports.get(0), ports.get(1));
    try {
      server.start();
      return server;
    } catch (Exception e) {
      server.close();
      throw e;
    }
  }

  /** Starts it with what it has; returns when it answers. */
  void start() throws IOException {
    process =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(
                ProcessBuilder.Redirect.appendTo(directory.resolve("weed.log").toFile()))
            .start();
    String log = "its log is in " + directory;
    await("SeaweedFS answers; " + log)
        .atMost(PATIENCE)
        .until(() -> !process.isAlive() || answers());
    if (!process.isAlive()) {
      throw new IOException("SeaweedFS has ended; " + log);
    }
  }

  private boolean answers() {
    try {
      HttpURLConnection asked =
          (HttpURLConnection) URI.create(endpoint() + "/status").toURL().openConnection();
      asked.setConnectTimeout(1_000);
      asked.setReadTimeout(1_000);
      return asked.getResponseCode() == HttpURLConnection.HTTP_OK;
    } catch (IOException e) {
      return false;
    }
  }

  String endpoint() {
    return "http://127.0.0.1:" + port;
  }

  String tlsEndpoint() {
    return "https://127.0.0.1:" + tlsPort;
  }

  /** As a failure of its machine. */
  void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  @Override
  public void close() throws InterruptedException {
    if (process != null) {
      kill();
    }
  }
}
