package dev.lockstep.server.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.SessionId;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What follows a statement that has changed many rows. */
final class ManyChangesTest {
  @TempDir Path directory;
  private LeaderAndFollower cluster;
  private SessionId alice;

  @BeforeEach
  void insertManyRows() {
    cluster = new LeaderAndFollower(directory);
    alice = cluster.openSession(1);
    cluster.execute(alice, "CREATE TABLE many(v)", "CREATE TABLE seen(v)");
    cluster.execute(
        alice,
        "INSERT INTO many WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 5000) SELECT i"
            + " FROM n");
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void theNextWriteDoesNotWriteAsManyRowsAgain() throws Exception {
    cluster.execute(alice, "INSERT INTO seen VALUES (last_insert_rowid())");

    assertThat(cluster.leader.query("SELECT v FROM seen")).containsExactly("5000");
    assertThat(cluster.leader.query("PRAGMA freelist_count")).containsExactly("0");
  }

  @Test
  void aStatementThatAsksGetsTheCount() throws Exception {
    cluster.execute(alice, "CREATE TABLE other(v)");
    cluster.execute(alice, "INSERT INTO seen VALUES (CHANGES())");

    assertThat(cluster.leader.query("SELECT v FROM seen")).containsExactly("5000");
  }

  @Test
  void aTriggerThatAsksGetsTheCount() throws Exception {
    cluster.execute(
        cluster.openSession(2),
        "CREATE TRIGGER asks BEFORE INSERT ON many BEGIN INSERT INTO seen VALUES (changes()); END");
    cluster.execute(alice, "INSERT INTO many VALUES (0)");

    assertThat(cluster.leader.query("SELECT v FROM seen")).containsExactly("5000");
    cluster.assertEqual();
  }
}
