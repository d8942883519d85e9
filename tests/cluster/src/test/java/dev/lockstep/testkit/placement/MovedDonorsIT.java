package dev.lockstep.testkit.placement;

import static dev.lockstep.testkit.placement.Sql.PATIENCE;
import static dev.lockstep.testkit.placement.Sql.in;
import static dev.lockstep.testkit.placement.Sql.listed;
import static dev.lockstep.testkit.placement.Sql.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.node.admin.AdminClient;
import dev.lockstep.testkit.LocalCluster;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A repair finds the members that a database has got while the damaged copy was away. */
@Tag("slow")
final class MovedDonorsIT {
  @TempDir Path directory;

  @Test
  void damagedStateIsFetchedFromNodesThatTheCopyDoesNotKnow() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 5)) {
      String first = in(cluster.jdbcUrl(), "shop");
      cluster.awaitMembers(PATIENCE, "n1", "n2", "n3", "n4", "n5");
      run(first, "CREATE DATABASE stock ON NODES (n1, n2, n3)");
      run(in(first, "stock"), "CREATE TABLE t (v TEXT); INSERT INTO t VALUES ('old')");
      awaitStatus(cluster, "n3", "stock", "members.version", version -> !version.equals("0"));
      Path state = stateOfStock();
      cluster.stop("n3");
      Files.writeString(state, "no database".repeat(999));
      run(first, "ALTER DATABASE stock SET NODES (n3, n4, n5)");
      await()
          .atMost(PATIENCE)
          .untilAsserted(() -> assertThat(listed(first, "stock", "nodes")).isEqualTo("n3 n4 n5"));

      cluster.start("n3");

      awaitStatus(cluster, "n3", "stock", "rebuild.count", "1"::equals);
      awaitStatus(cluster, "n3", "stock", "fault", String::isEmpty);
      assertThat(run(in(first, "stock"), "SELECT v FROM t")).containsExactly("old");
    }
  }

  private Path stateOfStock() throws IOException {
    try (Stream<Path> files = Files.walk(directory.resolve("n3/node.databases"))) {
      return files
          .filter(file -> file.toString().matches(".*/stock/state/.*data.db"))
          .findAny()
          .get();
    }
  }

  private static void awaitStatus(
      LocalCluster cluster, String node, String database, String key, Predicate<String> test) {
    URI address = URI.create(cluster.jdbcUrl(node).substring("jdbc:".length()));
    await(key + " of " + node)
        .atMost(PATIENCE)
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(
            () -> {
              try (AdminClient client =
                  AdminClient.open(address.getHost(), address.getPort(), database, 5_000)
                      .client()) {
                return client.status().get(key);
              }
            },
            test);
  }
}
