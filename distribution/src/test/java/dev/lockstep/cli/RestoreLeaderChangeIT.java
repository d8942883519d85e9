package dev.lockstep.cli;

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
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sets a database back while its leader hands over, as it does to a preferred leader. */
@Tag("slow")
final class RestoreLeaderChangeIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir private Path directory;

  @Test
  void restoreStartsOverAtTheNewLeader() throws Exception {
    try (LocalCluster cluster =
        LocalCluster.start(
            Files.createDirectory(directory.resolve("cluster")),
            2,
            config -> config.withElectionTimeoutMillis(3_000))) {
      String other = cluster.awaitLeader(PATIENCE).equals("n1") ? "n2" : "n1";
      String url = cluster.jdbcUrl(other);
      URI node = URI.create(url.substring("jdbc:".length()));
      Path backup = directory.resolve("shop.db");
      run("sql", url, "-c", "CREATE TABLE t (v TEXT); INSERT INTO t VALUES ('older')");
      run("backup", node.getAuthority(), backup.toString(), "--with-system-tables");
      run("sql", url, "-c", "UPDATE t SET v = 'newer'");
      AtomicBoolean handedOver = new AtomicBoolean();

      new RunningDatabase(
              PeerLogin.NOBODY, new InetSocketAddress(node.getHost(), node.getPort()), "shop")
          .restore(
              backup,
              true,
              (doing, done, total) -> {
                if (!handedOver.getAndSet(true)) {
                  run("member", "transfer", node.getAuthority(), other);
                  await().atMost(PATIENCE).until(() -> cluster.awaitLeader(PATIENCE).equals(other));
                }
              });

      assertThat(run("sql", url, "-c", "SELECT v FROM t")).contains("older");
    }
  }

  private static String run(String... args) {
    return ProgramRun.expecting(0, args).out();
  }
}
