package dev.lockstep.cli.s3;

import static org.awaitility.Awaitility.await;

import dev.lockstep.testkit.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * S3Proxy, which speaks S3's protocol, checks signatures and MD5s, and keeps each object in a file.
 * A process of its own: its libraries have other versions than ours.
 */
final class S3Server implements AutoCloseable {
  static final String KEY = "test-key";
  static final String SECRET = "test-secret";
  private static final Path PROGRAM = Path.of("target", "s3proxy", "s3proxy.jar");
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final Path directory;
  private final int port;
  private final Process process;

  private S3Server(Path directory, int port, Process process) {
    this.directory = directory;
    this.port = port;
    this.process = process;
  }

  /** Starts a server with these buckets; returns when it answers. */
  static S3Server start(Path directory, String... buckets) throws Exception {
    if (!Files.exists(PROGRAM)) {
      throw new IOException("there is no " + PROGRAM + ": mvn package brings it");
    }
    int port = FreePorts.find(1).get(0);
    Path objects = Files.createDirectories(directory.resolve("objects"));
    for (String bucket : buckets) {
      Files.createDirectory(objects.resolve(bucket));
    }
    Path settings = directory.resolve("s3proxy.properties");
    Files.write(
        settings,
        List.of(
            "s3proxy.endpoint=http://127.0.0.1:" + port,
            "s3proxy.authorization=aws-v4",
            "s3proxy.identity=" + KEY,
            "s3proxy.credential=" + SECRET,
            "jclouds.provider=filesystem-nio2",
            "jclouds.identity=unused",
            "jclouds.credential=unused",
            "jclouds.filesystem.basedir=" + objects));
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                PROGRAM.toAbsolutePath().toString(),
                "org.gaul.s3proxy.Main",
                "--properties",
                settings.toString())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("s3proxy.log").toFile())
            .start();
    S3Server server = new S3Server(objects, port, process);
    try {
      server.awaitAnswer();
      return server;
    } catch (Exception e) {
      server.close();
      throw e;
    }
  }

  private void awaitAnswer() throws IOException {
    String log = "its log is beside " + directory;
    await("S3Proxy answers; " + log).atMost(PATIENCE).until(() -> !process.isAlive() || answers());
    if (!process.isAlive()) {
      throw new IOException("S3Proxy has ended; " + log);
    }
  }

  private boolean answers() {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      OutputStream out = socket.getOutputStream();
      out.write("GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      InputStream in = socket.getInputStream();
      return in.read() == 'H';
    } catch (IOException e) {
      return false;
    }
  }

  String endpoint() {
    return "http://127.0.0.1:" + port;
  }

  /** Where the objects of a bucket are, by their keys. */
  Path bucket(String name) {
    return directory.resolve(name);
  }

  /** What tells a process of the server. */
  Map<String, String> environment() {
    return Map.of(
        "AWS_ENDPOINT_URL_S3",
        endpoint(),
        "AWS_ACCESS_KEY_ID",
        KEY,
        "AWS_SECRET_ACCESS_KEY",
        SECRET,
        "AWS_REGION",
        "us-east-1",
        "AWS_EC2_METADATA_DISABLED",
        "true");
  }

  @Override
  public void close() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }
}
