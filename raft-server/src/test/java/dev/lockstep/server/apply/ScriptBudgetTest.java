package dev.lockstep.server.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Done;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.legacy.OperationBudget;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Transactions whose statements take long, or have no end, on what others have written. */
final class ScriptBudgetTest {
  /** Follows the edges from node 1, and never ends if they form a cycle. */
  private static final String WALK =
      "INSERT INTO seen SELECT 1 WHERE 0 < (WITH RECURSIVE w(x) AS (SELECT 1 UNION ALL SELECT b"
          + " FROM edge, w WHERE a = x) SELECT count(*) FROM w)";

  /** Counts up to a number that is stored in a table, at about ten operations per increment. */
  private static final String COUNT =
      "INSERT INTO seen SELECT 1 WHERE 0 < (WITH RECURSIVE i(x) AS (SELECT 1 UNION ALL SELECT x + 1"
          + " FROM i WHERE x < (SELECT n FROM size)) SELECT count(*) FROM i)";

  @TempDir private Path directory;
  private LeaderAndFollower cluster;
  private SessionId alice;
  private SessionId bob;

  @BeforeEach
  void open() {
    cluster = new LeaderAndFollower(directory);
    cluster.apply(new RaiseFormat(TestReplica.DATABASE, 2));
    alice = cluster.openSession(1);
    bob = cluster.openSession(2);
    cluster.execute(alice, "CREATE TABLE edge(a INTEGER, b INTEGER)");
    cluster.execute(alice, "CREATE TABLE seen(n INTEGER)");
    cluster.execute(alice, "CREATE TABLE size(n INTEGER)");
    cluster.execute(alice, "INSERT INTO edge VALUES (1, 2), (2, 3)");
    cluster.execute(alice, "INSERT INTO size VALUES (10)");
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private void propose(String sql) {
    cluster.propose(TestReplica.execute(bob, cluster.nextSequence(bob), sql));
  }

  private static void assertLost(CommandResult result) {
    assertThat(result)
        .isInstanceOfSatisfying(
            Failed.class, failed -> assertThat(failed.sqlState()).isEqualTo("40001"));
  }

  @Test
  void commitThatHasNoEndOnWhatOthersHaveWrittenIsLostOnAllReplicas() throws Exception {
    TestTransaction transaction = cluster.begin(alice);
    transaction.step(WALK);
    propose("INSERT INTO edge VALUES (3, 1)");
    transaction.commit();
    propose("INSERT INTO seen VALUES (7)");
    cluster.deliverAll();

    assertLost(transaction.committed());
    assertThat(cluster.follower.query("SELECT n FROM seen")).containsExactly("7");
    cluster.assertEqual();
  }

  /** A leader of format 2 gave a costly commit a budget from what its steps had taken. */
  @Test
  @Tag("slow")
  void commitMayTakeAsMuchAsItsEntryAllows() throws Exception {
    TestTransaction transaction = cluster.begin(alice);
    transaction.step("SELECT count(*) FROM edge");
    transaction.step(COUNT);
    transaction.commit();
    TransactionCommand commit = (TransactionCommand) Command.decode(transaction.commit.command());
    cluster.deliverAll();
    cluster.execute(alice, "UPDATE size SET n = 1500000");

    assertLost(repeat(commit, 0));
    assertThat(repeat(commit, 20 * OperationBudget.SCRIPT_LEAST)).isEqualTo(Done.INSTANCE);
    cluster.assertEqual();
  }

  private CommandResult repeat(TransactionCommand commit, long operationsMax) {
    return cluster.apply(
        new TransactionCommand(
            commit.database(),
            alice,
            cluster.nextSequence(alice),
            commit.clock(),
            commit.seed(),
            commit.seenIndex(),
            operationsMax,
            commit.foreignKeys(),
            commit.steps()));
  }

  /**
   * The leader replays the transaction before its entry is delivered, and must not commit that
   * replay in place.
   */
  @Test
  void leaderKeepsNothingInPlaceThatOtherReplicasGiveUp() throws Exception {
    TestTransaction transaction = cluster.begin(alice);
    transaction.step(COUNT);
    propose("UPDATE size SET n = 1500000");
    transaction.commit();
    cluster.deliver(1);
    TestTransaction next = cluster.begin(bob);
    next.step("SELECT n FROM size");
    cluster.deliverAll();

    assertLost(transaction.committed());
    assertThat(next.step("SELECT count(*) FROM seen")).isNotNull();
    cluster.assertEqual();
  }

  @Test
  void smallOnesAreReadByOlderVersions() throws Exception {
    TestTransaction transaction = cluster.begin(alice);
    transaction.step(WALK);
    transaction.commit();
    assertThat(Command.formatOf(transaction.commit.command())).isEqualTo(1);
    cluster.deliverAll();
    assertThat(transaction.committed()).isEqualTo(Done.INSTANCE);
  }
}
