package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.apply.TestReplica;
import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.server.log.CommittedEntry;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replicas agree whether or not they certify a transaction inside a savepoint. */
final class OmittedSavepointTest extends TransactionFixture {
  @BeforeEach
  void createTable() {
    given("CREATE TABLE t(id INTEGER PRIMARY KEY AUTOINCREMENT)");
  }

  @Test
  void batchWithDistantConflictsIsNotRepeatedForEver() throws Exception {
    TestReplica leader = cluster.leader;
    long last = leader.index + 5_000;
    leader.replica.apply(
        List.of(
                new CommittedEntry(leader.index + 1, 1, conflict().encode(), null),
                new CommittedEntry(last, 1, conflict().encode(), null))
            .iterator());

    assertThat(leader.replica.appliedIndex()).isEqualTo(last);
    assertThat(cluster.counter("lostAtCommit")).isEqualTo(2);
    assertThat(leader.query("SELECT id FROM t")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"fts4", "fts5"})
  void restartedReplicaStoresTheSameSegmentsAndRowids(String module) throws Exception {
    given("CREATE VIRTUAL TABLE f USING " + module + "(body)");
    useSavepointsOnlyOnTheLeader();

    for (int round = 0; round < 20; round++) {
      TestTransaction transaction =
          begin(alice, "INSERT INTO f VALUES ('a b')", "INSERT INTO t VALUES (NULL)");
      assertThat(transaction.step("INSERT INTO f(rowid, body) VALUES (NULL, 'c'), (1, 'd')"))
          .isInstanceOf(Failed.class);
      transaction.step("UPDATE f SET body = body || ' e' WHERE f MATCH 'a'");
      transaction.step("INSERT INTO f VALUES (total_changes() || ' ' || last_insert_rowid())");
      commit(transaction);
    }

    assertThat(stored("SELECT count(*) FROM f")).containsExactly("40");
    cluster.assertEqual();
  }

  @ParameterizedTest
  @ValueSource(strings = {"fts4", "fts5"})
  void restartedReplicaStoresASegmentForEachStep(String module) throws Exception {
    given("CREATE VIRTUAL TABLE f USING " + module + "(body)");
    useSavepointsOnlyOnTheLeader();

    commit(begin(alice, "INSERT INTO f VALUES ('a')", "INSERT INTO f VALUES ('b')"));

    cluster.assertEqual();
  }

  @Test
  void restartedReplicaChecksDeferredConstraintsAlike() throws Exception {
    given("CREATE TABLE child(id REFERENCES t DEFERRABLE INITIALLY DEFERRED)");
    useSavepointsOnlyOnTheLeader();

    commit(begin(alice, "INSERT INTO child VALUES (1)", "INSERT INTO t VALUES (1)"));
    TestTransaction orphan = begin(alice, "INSERT INTO child VALUES (2)");
    assertThat(orphan.commit()).isTrue();
    cluster.deliverAll();

    assertThat(orphan.committed()).isInstanceOf(Failed.class);
    assertThat(stored("SELECT id FROM child")).containsExactly("1");
    cluster.assertEqual();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT OR FAIL INTO t VALUES (2), (1)",
        "INSERT INTO t VALUES (2), (9223372036854775807)",
        "INSERT OR FAIL INTO t VALUES (2), (9223372036854775807), (NULL)"
      })
  void writeThatFailsHalfwayLeavesNothingOnARestartedReplica(String failing) throws Exception {
    useSavepointsOnlyOnTheLeader();
    TestTransaction transaction = begin(alice, "INSERT INTO t VALUES (1)");
    assertThat(transaction.step(failing)).isInstanceOf(Failed.class);
    transaction.step("INSERT INTO t VALUES (3)");

    commit(transaction);

    assertThat(stored("SELECT id FROM t")).containsExactly("1", "3");
  }

  @Test
  void writeThatFailsOnlyAtTheCommitIsAConflictOnAllReplicas() throws Exception {
    useSavepointsOnlyOnTheLeader();
    TestTransaction transaction = begin(alice, "INSERT OR FAIL INTO t VALUES (1), (2)");
    cluster.propose(
        TestReplica.execute(bob, cluster.nextSequence(bob), "INSERT INTO t VALUES (2)"));
    assertThat(transaction.commit()).isTrue();

    cluster.deliverAll();

    assertThat(((Failed) transaction.committed()).sqlState()).isEqualTo("40001");
    assertThat(stored("SELECT id FROM t")).containsExactly("2");
    cluster.assertEqual();
  }

  /** A conflict turns savepoints on, and a restart makes the follower forget the conflict. */
  private void useSavepointsOnlyOnTheLeader() {
    assertThat(cluster.apply(conflict())).isInstanceOf(Failed.class);
    cluster.follower.reopen();
  }

  /** Returns a commit that inserts a row, but expects another result. */
  private TransactionCommand conflict() {
    Step step =
        new Step(List.of(TestReplica.statement("INSERT INTO t VALUES (NULL)")), Digest.ZERO);
    return new TransactionCommand(
        TestReplica.DATABASE,
        bob,
        cluster.nextSequence(bob),
        cluster.clockMillis,
        1,
        0,
        List.of(step));
  }
}
