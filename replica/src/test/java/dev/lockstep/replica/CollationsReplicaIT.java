package dev.lockstep.replica;

import static dev.lockstep.replica.Replicas.connect;
import static dev.lockstep.replica.Replicas.execute;
import static dev.lockstep.replica.Replicas.localRows;
import static dev.lockstep.replica.Replicas.url;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replica sorts texts as the nodes do. */
@Tag("slow")
final class CollationsReplicaIT {
  private static final String NAMES = "SELECT name FROM guest ORDER BY name";

  @Test
  void followsTheCollationsOfTheDatabaseAndOfAColumn(@TempDir Path directory) throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory.resolve("node"), 1);
        Connection node = connect(url(cluster))) {
      execute(
          node,
          "ALTER DATABASE SET default_collation = 'de-x-icu'",
          "CREATE TABLE guest (id int PRIMARY KEY, name text)",
          "INSERT INTO guest VALUES (1, 'Zimmer'), (2, 'adler'), (3, 'Öl')",
          "CREATE FEED catalog ON guest KEEP 1 DAYS");

      String url = url(url(cluster), directory.resolve("replica"));
      try (Connection local = connect(url)) {
        assertThat(localRows(local, NAMES)).containsExactly("adler", "Öl", "Zimmer");
        execute(local, "ALTER TABLE guest ALTER name TYPE text COLLATE \"sv-x-icu\"");
        assertThat(localRows(local, NAMES)).containsExactly("adler", "Zimmer", "Öl");
        execute(local, "ALTER TABLE guest ALTER name TYPE text COLLATE \"C\"");
        assertThat(localRows(local, NAMES)).containsExactly("Zimmer", "adler", "Öl");
      }
    }
  }
}
