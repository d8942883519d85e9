package dev.lockstep.replica;

import static dev.lockstep.replica.Replicas.connect;
import static dev.lockstep.replica.Replicas.execute;
import static dev.lockstep.replica.Replicas.localRows;
import static dev.lockstep.replica.Replicas.remoteRows;
import static dev.lockstep.replica.Replicas.rows;
import static dev.lockstep.replica.Replicas.url;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.jdbc.Change;
import dev.lockstep.jdbc.ChangeFeed;
import dev.lockstep.jdbc.spi.RemoteReason;
import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Feeds and replicas in a database whose schemas have tables of one name. */
@Tag("slow")
final class SchemasReplicaIT {
  private static final String NAME = "SELECT name FROM item";

  @Test
  void namesMeanWhatTheyMeanOnANode(@TempDir Path directory) throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory.resolve("node"), 1);
        Connection node = connect(url(cluster))) {
      execute(node, "CREATE SCHEMA north", "CREATE SCHEMA south");
      for (String schema : new String[] {"public", "south", "north"}) {
        node.setSchema(schema);
        execute(
            node,
            "CREATE TABLE item (id int PRIMARY KEY, name text)",
            "INSERT INTO item VALUES (1, '" + schema + "')");
      }
      execute(
          node,
          "CREATE FEED public.catalog ON item, public.item KEEP 1 DAYS",
          "CREATE FEED own ON ALL TABLES KEEP 1 DAYS");
      long start = ChangeFeed.endPosition(node, "north.own");

      String url = url(url(cluster), directory.resolve("replica"));
      try (Connection local = connect(url, "currentSchema", "north")) {
        assertThat(localRows(local, NAME)).containsExactly("north");
        assertThat(localRows(local, "SELECT name FROM public.item")).containsExactly("public");
        execute(local, "UPDATE item SET name = 'changed'");
        assertThat(rows(local, NAME)).containsExactly("changed");

        execute(local, "SET search_path = absent, public");
        assertThat(localRows(local, NAME)).containsExactly("public");
        assertThat(localRows(local, "SELECT name FROM north.item")).containsExactly("changed");
        execute(local, "SET search_path = south, public");
        assertThat(remoteRows(local, RemoteReason.UNSUPPORTED, NAME)).containsExactly("south");
        execute(local, "RESET search_path");
        assertThat(localRows(local, NAME)).containsExactly("changed");

        execute(local, "SET search_path = absent, public", "CREATE SCHEMA absent");
        execute(local, "CREATE TABLE item AS SELECT 'new' AS name");
        assertThat(rows(local, NAME)).containsExactly("new");
      }

      try (ChangeFeed feed = ChangeFeed.open(node, "north.own", start)) {
        Change change = feed.poll(Duration.ZERO).get(0);
        assertThat(change.schemaName() + " " + change.tableName()).isEqualTo("north item");
        assertThat(change.toJson()).contains("\"table_name\":\"north.item\"");
      }
    }
  }
}
