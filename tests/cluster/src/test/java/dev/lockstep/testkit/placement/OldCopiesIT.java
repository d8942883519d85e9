package dev.lockstep.testkit.placement;

import static dev.lockstep.testkit.placement.Sql.PATIENCE;
import static dev.lockstep.testkit.placement.Sql.awaitReadyOn;
import static dev.lockstep.testkit.placement.Sql.in;
import static dev.lockstep.testkit.placement.Sql.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.cli.Main;
import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.testkit.support.Incarnations;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies with writes that the other nodes lack serve nobody, and are kept and reported. */
@Tag("slow")
final class OldCopiesIT {
  private static final String TABLE = "CREATE TABLE t (v TEXT); INSERT INTO t VALUES ('both')";
  private static final String MAY_HOLD = "may hold acknowledged writes";

  @TempDir Path directory;

  @Test
  void returningNodesReplaceTheirCopiesOfARecoveredDatabase() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 3)) {
      String first = in(cluster.jdbcUrl(), "shop");
      run(first, "CREATE DATABASE billing ON NODES (n1, n2, n3)");
      run(in(first, "billing"), TABLE);
      awaitRow(cluster, "n1", "billing");
      List.of("n1", "n2", "n3").forEach(cluster::kill);
      recover("n1", "--database", "billing");
      cluster.start("n1");
      run(in(cluster.jdbcUrl("n1"), "billing"), "INSERT INTO t VALUES ('new')");

      cluster.start("n2");
      cluster.start("n3");

      assertThat(aside("n2").resolve("billing/state")).isDirectory();
      assertThat(run(in(cluster.jdbcUrl("n2"), "billing"), "SELECT v FROM t"))
          .containsExactly("both", "new");
      awaitReadyOn(first, "billing", "n1 n2 n3");
      assertThat(status(cluster, "--database", "billing"))
          .contains(MAY_HOLD, aside("n2").toString(), aside("n3").toString())
          .endsWith("exit 1");

      new FileOperations().deleteTree(aside("n2"));
      new FileOperations().deleteTree(aside("n3"));
      await().atMost(PATIENCE).untilAsserted(() -> assertThat(status(cluster)).endsWith("exit 0"));
    }
  }

  @Test
  void oldMajorityStopsServingWhenItMeetsTheRecoveredNode() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 3)) {
      String first = in(cluster.jdbcUrl(), "shop");
      run(first, "CREATE DATABASE billing ON NODES (n2, n3)");
      run(in(first, "billing"), TABLE);
      run(first, TABLE);
      awaitRow(cluster, "n1", "shop");
      List.of("n1", "n2", "n3").forEach(cluster::kill);
      recover("n1");
      cluster.start("n2");
      cluster.start("n3");
      run(first, "INSERT INTO t VALUES ('old')");

      cluster.start("n1");

      for (String node : List.of("n2", "n3")) {
        await()
            .atMost(PATIENCE)
            .until(() -> cluster.status(node).fault().contains("has been replaced"));
      }
      assertThat(lockstep("status", addressOf(cluster, "n2")))
          .contains("different histories", "restart this node")
          .doesNotContain("lockstep rebuild")
          .endsWith("exit 1");
      assertThat(lockstep("status", addressOf(cluster, "n1") + "," + addressOf(cluster, "n2")))
          .contains("has history")
          .endsWith("exit 1");
      assertThat(run(first, "SELECT v FROM t")).containsExactly("both");

      // The nodes remember the replacement, also while the recovered node is away.
      List.of("n1", "n2", "n3").forEach(cluster::kill);
      for (String node : List.of("n2", "n3", "n1")) {
        cluster.start(node);
      }
      cluster.awaitMembers(PATIENCE, "n1", "n2", "n3");
      assertThat(run(in(first, "billing"), "SELECT v FROM t")).containsExactly("both");
      assertThat(status(cluster)).contains(MAY_HOLD).endsWith("exit 1");
      assertThat(rowsIn(aside("n2"), aside("n3"))).contains("old");
    }
  }

  @Test
  void writesThatARestoredDirectoryHasCostAreKeptAndReported() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 3)) {
      String url = in(cluster.jdbcUrl(), "shop");
      // The entry with the incarnations must not be among the lost ones.
      await().atMost(PATIENCE).until(() -> Incarnations.areLogged(cluster));
      run(url, TABLE);
      awaitRow(cluster, "n2", "shop");
      awaitRow(cluster, "n3", "shop");
      cluster.kill("n3");
      Path earlier = copyOf(directory.resolve("n3"));
      cluster.start("n3");
      cluster.kill("n2");
      for (int i = 0; i < 5; i++) {
        run(url, "INSERT INTO t VALUES ('lost')");
      }
      await()
          .atMost(PATIENCE)
          .until(() -> cluster.status("n1").digest().equals(cluster.status("n3").digest()));
      cluster.stop("n1");
      cluster.kill("n3");
      new FileOperations().deleteTree(directory.resolve("n3"));
      Files.move(earlier, directory.resolve("n3"));
      cluster.start("n2");
      cluster.start("n3");
      // The new leader must be in a later term than any that n1 has seen.
      for (int i = 0; i < 3; i++) {
        run(url, "INSERT INTO t VALUES ('new')");
        cluster.stop("n2");
        cluster.stop("n3");
        cluster.start("n2");
        cluster.start("n3");
      }

      cluster.start("n1");

      await()
          .atMost(PATIENCE)
          .pollInterval(Duration.ofSeconds(1))
          .untilAsserted(() -> assertThat(status(cluster)).contains(MAY_HOLD).endsWith("exit 1"));
      assertThat(rowsIn(cluster.databaseDirectory("n1").resolve("condemned"))).contains("lost");
    }
  }

  private Path copyOf(Path source) throws IOException {
    Path target = directory.resolve("earlier");
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file : files.toList()) {
        Files.copy(file, target.resolve(source.relativize(file)));
      }
    }
    return target;
  }

  /** Reads the table in all database files of states below these directories. */
  private static List<String> rowsIn(Path... directories) throws IOException, SQLException {
    List<String> rows = new ArrayList<>();
    for (Path each : directories) {
      try (Stream<Path> files = Files.walk(each)) {
        for (Path file :
            files
                .filter(path -> path.endsWith("data.db") && !path.toString().contains("snapshot"))
                .toList()) {
          rows.addAll(run("jdbc:sqlite:" + file, "SELECT v FROM t"));
        }
      }
    }
    return rows;
  }

  private static void awaitRow(LocalCluster cluster, String node, String database) {
    String local =
        in(cluster.jdbcUrl(node), database)
            + "&readOnly=true&targetServerType=any&readConsistency=local";
    await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .until(() -> !run(local, "SELECT v FROM t").isEmpty());
  }

  private Path aside(String node) {
    return directory.resolve(node).resolve("node.aside/1");
  }

  private void recover(String node, String... options) {
    Stream<String> command =
        Stream.of(
            "recover", "--data", directory.resolve(node).toString(), "--lose-what-the-others-had");
    assertThat(lockstep(Stream.concat(command, Stream.of(options)).toArray(String[]::new)))
        .endsWith("exit 0");
  }

  private static String status(LocalCluster cluster, String... options) {
    return lockstep(
        Stream.concat(Stream.of("status", addressOf(cluster, "n1")), Stream.of(options))
            .toArray(String[]::new));
  }

  private static String addressOf(LocalCluster cluster, String node) {
    return cluster.jdbcUrl(node).split("/", -1)[2];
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
