package dev.lockstep.cli;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.RunningDatabase;
import dev.lockstep.testkit.LocalCluster;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands while the database has no leader, or is about to lose it. */
@Tag("slow")
final class CommandsDuringElectionIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir private Path directory;

  @Test
  void commandsWaitForTheNextLeader() throws Exception {
    ExecutorService threads = Executors.newCachedThreadPool();
    try (LocalCluster cluster =
        LocalCluster.start(
            Files.createDirectory(directory.resolve("cluster")),
            2,
            config -> config.withElectionTimeoutMillis(2_000))) {
      run("sql", cluster.jdbcUrl(), "-c", "CREATE TABLE t (v TEXT)");
      String leader = cluster.awaitLeader(PATIENCE);
      String follower = leader.equals("n1") ? "n2" : "n1";
      URI node = nodeOf(cluster, leader);
      String address = node.getAuthority();
      RunningDatabase database = databaseAt(node);
      assertThat(database.isEmpty()).isFalse();

      cluster.partition(follower);
      Future<Boolean> isEmpty = threads.submit(database::isEmpty);
      await().atMost(PATIENCE).until(() -> cluster.leader().isEmpty());
      Path file = directory.resolve("shop.db");
      Path set = directory.resolve("all");
      Future<String> backup = threads.submit(() -> run("backup", address, file.toString()));
      Future<String> all = threads.submit(() -> run("backup", address, "--all", set.toString()));
      Future<String> reset =
          threads.submit(() -> ProgramRun.expecting(1, "reset-clock", address).err());
      await()
          .during(Duration.ofSeconds(3))
          .atMost(Duration.ofSeconds(15))
          .until(() -> !backup.isDone() && !all.isDone() && !reset.isDone());
      cluster.heal(follower);

      assertThat(isEmpty.get(2, MINUTES)).isFalse();
      assertThat(reset.get(2, MINUTES)).contains("is not ahead");
      backup.get(2, MINUTES);
      all.get(2, MINUTES);
      assertThat(run("restore", file.toString(), "--verify")).contains("is whole");
      assertThat(run("restore", "--all", set.toString(), "--verify")).contains("is whole");
    } finally {
      threads.shutdownNow();
      assertThat(threads.awaitTermination(2, MINUTES)).isTrue();
    }
  }

  @Test
  void commandsWaitForTheSuccessorOfADeadLeader() throws Exception {
    ExecutorService threads = Executors.newCachedThreadPool();
    try (LocalCluster cluster =
        LocalCluster.start(directory, 3, config -> config.withElectionTimeoutMillis(3_000))) {
      run("sql", cluster.jdbcUrl(), "-c", "CREATE TABLE t (v TEXT)");
      String leader = cluster.awaitLeader(PATIENCE);
      String follower = leader.equals("n1") ? "n2" : "n1";
      URI node = nodeOf(cluster, follower);

      // A follower that is cut off cannot see that the leader's port has closed.
      cluster.partition(follower);
      cluster.kill(leader);
      Future<Boolean> isEmpty = threads.submit(databaseAt(node)::isEmpty);
      Future<String> verify =
          threads.submit(() -> ProgramRun.expecting(2, "verify", node.getAuthority()).err());
      await()
          .during(Duration.ofSeconds(2))
          .atMost(Duration.ofSeconds(15))
          .until(() -> !isEmpty.isDone() && !verify.isDone());
      cluster.heal(follower);

      assertThat(isEmpty.get(2, MINUTES)).isFalse();
      assertThat(verify.get(2, MINUTES)).contains(leader + " was not compared");
    } finally {
      threads.shutdownNow();
      assertThat(threads.awaitTermination(2, MINUTES)).isTrue();
    }
  }

  private static URI nodeOf(LocalCluster cluster, String id) {
    return URI.create(cluster.jdbcUrl(id).substring("jdbc:".length()));
  }

  private static RunningDatabase databaseAt(URI node) {
    return new RunningDatabase(
        PeerLogin.NOBODY, new InetSocketAddress(node.getHost(), node.getPort()), "shop");
  }

  private static String run(String... args) {
    return ProgramRun.expecting(0, args).out();
  }
}
