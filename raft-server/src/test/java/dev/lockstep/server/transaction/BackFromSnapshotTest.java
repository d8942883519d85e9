package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.LeaderAndFollower;
import dev.lockstep.server.apply.LeaderAndFollower.TestTransaction;
import dev.lockstep.server.command.CommandResult.Done;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A transaction reads on a snapshot, uses the writer without taking a step, reads again and writes.
 * The leader must have run all of its steps before it commits them in place.
 */
final class BackFromSnapshotTest {
  private static final String BALANCE = "SELECT balance FROM account WHERE id = 1";

  @TempDir Path directory;
  private LeaderAndFollower cluster;
  private SessionId alice;
  private SessionId bob;

  /** Uses of the writer that are no step of the script. */
  enum Visit {
    SCHEMA_QUERY,
    PRAGMA,
    /** Stays on the snapshot, so that only the count of steps protects the commit. */
    REPLAY;

    void make(TestTransaction transaction) throws TransactionLostException {
      switch (this) {
        case SCHEMA_QUERY -> transaction.ask("SELECT * FROM sqlite_master");
        case PRAGMA -> transaction.ask("PRAGMA foreign_keys");
        case REPLAY -> {
          transaction.request().provisional.replay();
          transaction.provisional.requestEnded();
        }
      }
    }
  }

  @BeforeEach
  void open() {
    cluster = new LeaderAndFollower(directory);
    alice = cluster.openSession(1);
    bob = cluster.openSession(2);
    cluster.execute(
        alice,
        "CREATE TABLE account(id INTEGER PRIMARY KEY, balance INTEGER)",
        "CREATE TABLE token(value TEXT DEFAULT (hex(randomblob(8))))",
        "INSERT INTO account VALUES (1, 100)");
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @ParameterizedTest
  @EnumSource
  void leaderAndFollowerStoreTheSameRandomValues(Visit visit) throws Exception {
    TestTransaction transaction = cluster.begin(alice);
    transaction.moveToSnapshot();
    visit.make(transaction);
    transaction.step(BALANCE);
    transaction.step("INSERT INTO token DEFAULT VALUES");
    transaction.commit();
    cluster.deliverAll();

    assertThat(transaction.committed()).isEqualTo(Done.INSTANCE);
    cluster.assertEqual();
  }

  @Test
  void readAfterASchemaQueryShowsWhatWasCommittedBeforeIt() throws Exception {
    TestTransaction transaction = cluster.begin(alice);
    transaction.moveToSnapshot();
    cluster.execute(bob, "UPDATE account SET balance = balance - 70");
    Visit.SCHEMA_QUERY.make(transaction);
    transaction.step(BALANCE);
    transaction.step("UPDATE account SET balance = 40");
    transaction.commit();
    cluster.deliverAll();

    assertThat(transaction.committed()).isEqualTo(Done.INSTANCE);
    cluster.assertEqual();
  }

  @Test
  void staleReadOnTheSnapshotEndsTheTransactionAtItsFirstWrite() throws Exception {
    TestTransaction transaction = cluster.begin(alice);
    transaction.moveToSnapshot();
    cluster.execute(bob, "UPDATE account SET balance = balance - 70");
    Visit.REPLAY.make(transaction);
    transaction.step(BALANCE);

    assertThatExceptionOfType(TransactionLostException.class)
        .isThrownBy(() -> transaction.step("UPDATE account SET balance = 110"))
        .satisfies(lost -> assertThat(lost.sqlState()).isEqualTo("40001"));
    assertThat(cluster.leader.query(BALANCE)).containsExactly("30");
    cluster.assertEqual();
  }
}
