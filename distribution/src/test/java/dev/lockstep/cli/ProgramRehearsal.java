package dev.lockstep.cli;

import static org.awaitility.Awaitility.await;

import dev.lockstep.testkit.ClassArchive;
import dev.lockstep.testkit.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;

/** Loads the classes that the processes of these tests need, for {@link ClassArchive}. */
public final class ProgramRehearsal {
  private static final String TIMEOUTS = "?connectTimeout=3m&loginTimeout=3m&failoverTimeout=3m";

  /** Nodes on one machine use ports up to 92 above the first. */
  private static final int PORTS = 93;

  private ProgramRehearsal() {}

  public static void main(String[] args) {
    int exitCode = 1;
    try {
      rehearse(Path.of(args[0]));
      exitCode = 0;
    } catch (Exception e) {
      System.err.println(e);
    } finally {
      Runtime.getRuntime().halt(exitCode);
    }
  }

  private static void rehearse(Path directory) throws IOException {
    int port = FreePorts.find(PORTS).get(0);
    int webPort = FreePorts.find(1).get(0);
    int devPort = FreePorts.find(13).get(0);
    begin("dev", "--port=" + devPort, "--web-port=" + webPort);
    eventually(() -> get("http://127.0.0.1:" + webPort + "/api/cluster").length > 0);

    String first = "localhost:" + port;
    Path cluster = directory.resolve("cluster");
    run(
        "init",
        first,
        "localhost:" + (port + 1),
        "localhost:" + (port + 2),
        "--database=shop",
        "--archive=" + directory.resolve("archive"),
        "--dir=" + cluster);
    for (String node : List.of("n1", "n2")) {
      Path settings = cluster.resolve(node).resolve("lockstep.properties");
      begin("start", "--config", settings.toString(), "--election-timeout-millis=3000");
    }
    String admin = "@" + cluster.resolve("admin");
    String url = first + "/shop" + TIMEOUTS;
    eventually(() -> run("sql", url, admin, "-c", "SELECT 1") == 0);
    run(
        "sql",
        url,
        admin,
        "-c",
        """
        CREATE TABLE t (id SERIAL PRIMARY KEY, price NUMERIC(8, 2));
        CREATE USER app PASSWORD 'secret';
        BEGIN;
        INSERT INTO t (price) VALUES (1.50);
        UPDATE t SET price = price * 2 WHERE id = 1;
        COMMIT;
        SELECT sum(price) FROM t
        """);
    run("status", first, admin);
    run("backup", first, admin, directory.resolve("shop.db").toString());
  }

  private static byte[] get(String url) throws IOException {
    try (InputStream body = URI.create(url).toURL().openStream()) {
      return body.readAllBytes();
    }
  }

  private static void begin(String... arguments) {
    new Thread(() -> Main.main(arguments)).start();
  }

  private static void eventually(Callable<Boolean> condition) {
    await()
        .atMost(Duration.ofMinutes(3))
        .pollInterval(Duration.ofSeconds(1))
        .ignoreExceptions()
        .until(condition);
  }

  private static int run(String... arguments) {
    return Main.commandLine().execute(arguments);
  }
}
