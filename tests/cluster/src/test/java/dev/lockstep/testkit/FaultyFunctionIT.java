package dev.lockstep.testkit;

import static dev.lockstep.testkit.VoidedWriteIT.outcome;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Three supervised processes meet faults that no guard knows. See {@link FaultyFunctionNode}. */
@Timeout(900)
@Tag("slow")
@EnabledOnOs(OS.LINUX)
final class FaultyFunctionIT {
  private static final Duration PATIENCE = Duration.ofMinutes(7);

  @TempDir private Path directory;
  private final List<ProcessNode> nodes = new ArrayList<>();
  private String url;

  @AfterEach
  void killAll() throws InterruptedException {
    for (ProcessNode node : nodes) {
      node.kill();
    }
  }

  @Test
  void writeFailsExactlyIfNoMemberCanApplyIt() throws Exception {
    startCluster();
    assertThat(run("CREATE TABLE t (id INTEGER PRIMARY KEY, v)")).isEqualTo("ok");
    for (String file : List.of("n1.full", "n2.full", "n3.full", "n1.halt", "n2.halt", "n3.halt")) {
      Files.createFile(directory.resolve(file));
    }

    assertThat(run("INSERT INTO t VALUES (1, unicode('full'))")).startsWith("58000");
    assertThat(run("INSERT INTO t VALUES (1, subtype(0))")).startsWith("58000");
    assertThat(run("INSERT INTO t VALUES (1, subtype(0) || unicode('full'))")).startsWith("58000");
    assertThat(run("INSERT INTO t VALUES (2, 0)")).isEqualTo("ok");
    assertThat(run("INSERT INTO t VALUES (3, unicode('halt'))")).startsWith("58000");
    assertThat(run("INSERT INTO t VALUES (4, 0)")).isEqualTo("ok");

    Files.delete(directory.resolve("n1.full"));
    assertThat(run("INSERT INTO t VALUES (5, subtype(0) || unicode('full'))"))
        .as("only one member has a result")
        .startsWith("58000");

    // As after a commit in place, one member has applied what a majority cannot.
    CompletableFuture<String> author = begin("INSERT INTO t VALUES (5, unicode('full'))");
    superviseUntil(() ->
        !status(nodes.get(1), "disk.full").isEmpty()
            || !status(nodes.get(2), "disk.full").isEmpty());
    Files.delete(directory.resolve("n2.full"));
    Files.delete(directory.resolve("n3.full"));
    assertThat(author.get()).isEqualTo("ok");

    for (ProcessNode node : nodes) {
      superviseUntil(() -> "2,4,5".equals(rows(node)));
    }
  }

  private void startCluster() throws IOException {
    List<Integer> ports = FreePorts.find(6);
    List<Member> members = FaultyFunctionNode.members(ports);
    for (Member member : members) {
      List<String> command =
          new ArrayList<>(
              ProcessNode.command(
                  List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"), List.of()));
      command.set(command.size() - 1, FaultyFunctionNode.class.getName());
      command.add(directory.resolve(member.id()).toString());
      ports.forEach(port -> command.add(port.toString()));
      nodes.add(
          new ProcessNode(member, directory.resolve(member.id() + ".log"), Map.of(), command));
    }
    url =
        members.stream()
            .map(member -> member.host() + ":" + member.clientPort())
            .collect(
                Collectors.joining(",", "jdbc:lockstep://", "/" + NodeConfig.DEFAULT_DATABASE));
    superviseUntil(() -> !status(nodes.get(0), "leader").isEmpty());
  }

  private CompletableFuture<String> begin(String sql) {
    return CompletableFuture.supplyAsync(() -> outcome(url, sql));
  }

  private String run(String sql) {
    CompletableFuture<String> outcome = begin(sql);
    superviseUntil(outcome::isDone);
    return outcome.join();
  }

  private void superviseUntil(Callable<Boolean> condition) {
    await()
        .atMost(PATIENCE)
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(() -> {
          for (ProcessNode node : nodes) {
            if (!node.isRunning()) {
              node.start();
            }
          }
          return condition.call();
        });
  }

  private static String status(ProcessNode node, String key) throws IOException {
    return NodeStatusClient.ask(
            node.member().host(), node.member().clientPort(), NodeConfig.DEFAULT_DATABASE)
        .get(key);
  }

  private static String rows(ProcessNode node) throws IOException, SQLException {
    try (Connection connection =
            DriverManager.getConnection("jdbc:sqlite:" + status(node, "file"));
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT group_concat(id) FROM t")) {
      return row.getString(1);
    }
  }
}
