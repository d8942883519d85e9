package dev.lockstep.cli.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.cli.ProgramRun;
import dev.lockstep.cli.QuickJava;
import dev.lockstep.server.state.snapshot.StateCopy;
import dev.lockstep.server.store.StoreLocation;
import dev.lockstep.testkit.FreePorts;
import dev.lockstep.testkit.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * Follows the runbook "All machines are lost", with three processes that speak TLS, and SeaweedFS.
 * Only hosts, ports, paths and the store's endpoint differ from the page.
 */
@Tag("slow")
final class AllMachinesLostIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final List<String> DATABASES = List.of("shop", "billing", "crm", "stock", "wiki");
  private static final String TIMEOUTS = "?connectTimeout=5m&loginTimeout=5m&failoverTimeout=5m";

  /** Three nodes on one machine use ports up to 92 above the first. */
  private static final int PORTS = 93;

  @TempDir private Path directory;
  private final List<Process> nodes = new ArrayList<>();
  private int port;
  private String endpoint;

  @AfterEach
  void killNodes() throws InterruptedException {
    for (Process node : nodes) {
      node.destroyForcibly().waitFor();
    }
    nodes.clear();
  }

  @Test
  void oneCommandBringsEverythingBackFromTheBucket() throws Exception {
    port = FreePorts.find(PORTS).get(0);
    try (SeaweedServer store =
            SeaweedServer.start(directory, new TestAuthority("stores").node(directory, "store"));
        Credentials credentials = new Credentials(S3Server.KEY, S3Server.SECRET)) {
      endpoint = store.endpoint();
      try (S3Client s3 =
          S3Clients.open(new StoreLocation("backups", "", endpoint, "us-east-1", null), false)) {
        s3.createBucket(request -> request.bucket("backups"));
      }
      install();
      DATABASES.forEach(this::fill);
      run("backup db1:7400 --all s3://backups/monday @cluster/admin");
      for (String database : DATABASES) {
        sql(database, "INSERT INTO note (title) VALUES ('after the backup')");
      }
      DATABASES.forEach(this::awaitArchive);
      killNodes();
      StateCopy.remove(directory.resolve("cluster"));

      install();
      assertThat(run(runbook("restore"))).contains("5 databases are restored");

      for (String database : DATABASES) {
        assertThat(asApplication(database, "SELECT id, title FROM note ORDER BY id").lines())
            .containsExactly("id,title", "1," + database, "2,after the backup");
        assertThat(asApplication(database, "INSERT INTO note (title) VALUES ('') RETURNING id"))
            .isEqualToIgnoringWhitespace("id 3");
        eventually(() -> run("verify db1:7400 @cluster/admin --database " + database));
      }
      eventually(() -> run(runbook("status")));
      assertThat(run(runbook("restore"))).contains("wiki was restored before");
      assertThat(asApplication("wiki", "SELECT count(*) AS n FROM note")).contains("3");

      run("restore --all s3://backups/monday --into db1:7400 --set-back @cluster/admin");
      for (String database : DATABASES) {
        assertThat(asApplication(database, "SELECT title FROM note").lines())
            .containsExactly("title", database);
      }
    }
  }

  /** On one machine, {@code init} also founds the cluster. */
  private void install() throws IOException {
    run(runbook("init").replace("db1 db2 db3", hosts()) + " --dir " + directory.resolve("cluster"));
    for (String node : List.of("n1", "n2", "n3")) {
      start(directory.resolve("cluster").resolve(node));
    }
    eventually(() -> assertThat(run(runbook("status"))).contains("one node may fail"));
  }

  private void start(Path node) throws IOException {
    Path settings = node.resolve("lockstep.properties");
    List<String> command = QuickJava.command("-Xss16m", "-Xmx384m");
    command.addAll(
        List.of("start", "--config", settings.toString(), "--election-timeout-millis", "3000"));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(
                ProcessBuilder.Redirect.appendTo(
                    directory.resolve(node.getFileName() + ".log").toFile()));
    builder
        .environment()
        .putAll(
            Map.of(
                "AWS_ACCESS_KEY_ID",
                S3Server.KEY,
                "AWS_SECRET_ACCESS_KEY",
                S3Server.SECRET,
                "AWS_REGION",
                "us-east-1",
                "AWS_EC2_METADATA_DISABLED",
                "true"));
    nodes.add(builder.start());
  }

  private void fill(String database) {
    if (!database.equals("shop")) {
      sql("shop", "CREATE DATABASE " + database);
    }
    sql(
        database,
        """
        CREATE TABLE note (id SERIAL PRIMARY KEY, title TEXT NOT NULL);
        INSERT INTO note (title) VALUES ('%1$s');
        CREATE USER app PASSWORD 'secret of %1$s';
        GRANT SELECT, INSERT ON note TO app;
        """
            .formatted(database));
  }

  private void awaitArchive(String database) {
    eventually(() ->
        assertThat(run("status db1:7400 @cluster/admin --raw --database " + database))
            .containsPattern("archive.base.index: \\d")
            .matches(AllMachinesLostIT::isAllArchived));
  }

  private static boolean isAllArchived(String status) {
    return highest("archive\\.index", status) >= highest("applied\\.index", status);
  }

  private static long highest(String key, String status) {
    return Pattern.compile("\\s" + key + ": (\\d+)")
        .matcher(status)
        .results()
        .mapToLong(found -> Long.parseLong(found.group(1)))
        .max()
        .orElseThrow();
  }

  /** Returns the runbook's command that begins with this word. */
  private static String runbook(String word) {
    try {
      String page =
          Files.readString(Path.of("../docs/operations/runbooks/ALL-MACHINES-LOST.md"))
              .replaceAll("\\\\\n\\s*", "");
      int start = page.indexOf("  lockstep " + word, page.indexOf("## Steps"));
      return page.substring(page.indexOf(word, start), page.indexOf('\n', start));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private void sql(String database, String script) {
    run("sql db1:7400/" + database + TIMEOUTS + " @cluster/admin -c", script);
  }

  private String asApplication(String database, String script) throws IOException {
    Path password = Files.writeString(directory.resolve("password"), "secret of " + database);
    return run(
        "sql db1:7400/%s%s --user app --password-file %s --tls-ca %s --format csv -c"
            .formatted(database, TIMEOUTS, password, directory.resolve("cluster/ca.crt")),
        script);
  }

  private String run(String command, String... more) {
    String local =
        command
            .replace("db1:7400", "localhost:" + port)
            .replace("@cluster/", "@" + directory.resolve("cluster") + "/")
            .replaceAll("s3://\\S+", "$0?endpoint=" + endpoint);
    List<String> arguments = new ArrayList<>(List.of(local.split(" +")));
    arguments.addAll(List.of(more));
    return ProgramRun.expecting(0, arguments.toArray(String[]::new)).out();
  }

  private String hosts() {
    return "localhost:%d localhost:%d localhost:%d".formatted(port, port + 1, port + 2);
  }

  private static void eventually(Runnable assertion) {
    await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(2)).untilAsserted(assertion::run);
  }
}
