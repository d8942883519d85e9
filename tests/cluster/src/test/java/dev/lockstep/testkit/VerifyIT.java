package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.cli.Main;
import dev.lockstep.server.node.CheckOptions;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command {@code lockstep verify}, while writers go on. */
@Tag("slow")
final class VerifyIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  @TempDir Path directory;
  private LocalCluster cluster;
  private SteadyWriters writers;

  private record Run(int exitCode, String output) {}

  @BeforeEach
  void start() throws Exception {
    // No checkpoints, which would find the differences first.
    CheckOptions never = new CheckOptions(Integer.MAX_VALUE, Integer.MAX_VALUE, 1, 1, 1);
    cluster = LocalCluster.start(directory, 3, config -> config.withChecks(never));
    cluster.awaitLeader(PATIENCE);
    execute(
        cluster.jdbcUrl(),
        "CREATE TABLE noise (a TEXT, b INTEGER, n, PRIMARY KEY (a, b)) WITHOUT ROWID",
        "INSERT INTO noise WITH RECURSIVE k(i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM k"
            + " WHERE i < 3000) SELECT 'a' || (i % 7), i, i FROM k");
    writers = SteadyWriters.start(cluster.jdbcUrl(), 2);
    await().atMost(PATIENCE).until(() -> writers.written() >= 50);
    CatchUp.await(cluster, PATIENCE);
  }

  @AfterEach
  void stop() throws InterruptedException {
    writers.close();
    cluster.close();
  }

  @Test
  void sameContentIsFoundTheSameAndAnotherRowIsNamed() throws Exception {
    Run same = verify("n1");
    assertThat(same.output()).contains("the content is the same at index", " on n1, n2, n3: ");
    assertThat(same.exitCode()).isEqualTo(0);

    behindTheBackOf("n2", "UPDATE noise SET n = 'other' WHERE a = 'a3' AND b = 1501");
    behindTheBackOf("n2", "UPDATE noise SET n = 'later' WHERE a = 'a4' AND b = 1502");
    Run differs = verify("n3");

    assertThat(differs.output())
        .contains("the content differs at index")
        .contains("n1: table noise, row a='a3', b=1501: a='a3', b=1501, n=1501")
        .contains("n2: table noise, row a='a3', b=1501: a='a3', b=1501, n='other'")
        .contains("n3: table noise, row a='a3', b=1501: a='a3', b=1501, n=1501")
        .doesNotContain("later");
    assertThat(differs.exitCode()).isEqualTo(1);

    cluster.kill("n2");
    cluster.awaitLeader(PATIENCE);
    Run others = verify("n3");
    assertThat(others.output())
        .contains("the content is the same at index", " on n1, n3: ")
        .contains("n2 was not compared: 127.0.0.1:");
    assertThat(others.exitCode()).isEqualTo(2);
    writers.endAndCheck();
    cluster.kill("n1");
    Run impossible = verify("n3");
    assertThat(impossible.output()).contains("the nodes could not be compared: too few nodes");
    assertThat(impossible.exitCode()).isEqualTo(2);
  }

  @Test
  void nodeThatWaitsForItsRebuildIsLeftOut() throws Exception {
    behindTheBackOf("n2", "UPDATE noise SET n = 'other' WHERE a = 'a3' AND b = 1501");
    cluster.rebuild("n3", "the test says so");
    await()
        .atMost(PATIENCE)
        .until(() -> cluster.status("n3").values().get("rebuild").contains("nodes differed"));

    assertThat(verify("n1").output())
        .contains("the content differs", "n3 was not compared: it is out of service");
  }

  private Run verify(String node) {
    String address = cluster.jdbcUrl(node).replace("jdbc:lockstep://", "").replaceAll("/.*", "");
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output, true);
    int exitCode = Main.commandLine().setOut(writer).setErr(writer).execute("verify", address);
    return new Run(exitCode, output.toString());
  }

  private void behindTheBackOf(String node, String sql) throws SQLException {
    try (Connection connection =
            DriverManager.getConnection("jdbc:sqlite:" + cluster.stateFile(node));
        Statement statement = connection.createStatement()) {
      statement.execute("PRAGMA busy_timeout = 30000");
      assertThat(statement.executeUpdate(sql)).isEqualTo(1);
    }
  }

  private static void execute(String url, String... sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      for (String each : sql) {
        statement.execute(each);
      }
    }
  }
}
