package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.apply.TestReplica;
import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.transaction.script.StepRequest;
import dev.lockstep.server.transaction.shared.SnapshotReader;
import dev.lockstep.server.transaction.shared.SnapshotReaders;
import dev.lockstep.server.transaction.state.TransactionLostException;
import java.sql.Statement;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each step of a transaction sees one committed state, and one that only reads commits. */
final class SnapshotWorkspaceTest extends TransactionFixture {
  private static final String TRANSFER =
      "UPDATE account SET balance = balance + iif(id = 1, -70, 70) WHERE id < 3";

  @BeforeEach
  void createAccounts() {
    given(
        "CREATE TABLE account(id INTEGER PRIMARY KEY, balance INTEGER)",
        "CREATE TABLE token(value TEXT DEFAULT (hex(randomblob(8))))",
        "INSERT INTO account VALUES (1, 100), (2, 100), (3, 100), (4, 100)");
  }

  private static String balance(int id) {
    return "SELECT balance FROM account WHERE id = " + id;
  }

  /** So many readers keep a snapshot that the next ones get none. */
  private void useUpThePins() throws Exception {
    for (int i = 0; i < SnapshotReaders.PINS_MAX + 6; i++) {
      beginOptimistic(carol, "SELECT 1", "SELECT 2");
    }
  }

  @Test
  void readerSeesNothingOfAnOpenOrProposedTransaction() throws Exception {
    TestTransaction writer = begin(alice, "DELETE FROM account");
    assertThat(rowsOf(beginOptimistic(bob).step(balance(1)))).containsExactly("100");

    writer.commit();
    assertThat(rowsOf(beginOptimistic(carol).step(balance(1)))).containsExactly("100");
  }

  @Test
  void snapshotMovesWhileTheEarlierStepsShowTheSame() throws Exception {
    TestTransaction reader = begin(alice, balance(3));
    given(TRANSFER);

    assertThat(rowsOf(reader.step(balance(2)))).containsExactly("170");
    given("UPDATE account SET balance = 0");
    assertThat(reader.commit()).isFalse();
    assertThat(cluster.registry().count()).isZero();
  }

  @Test
  void readerStaysOnItsSnapshotAndCommitsIfAnEarlierStepWouldDiffer() throws Exception {
    TestTransaction reader = begin(alice, balance(1));
    given(TRANSFER);

    assertThat(rowsOf(reader.step(balance(2)))).containsExactly("100");
    assertThat(rowsOf(reader.step(balance(1)))).containsExactly("100");
    assertThat(reader.commit()).isFalse();
  }

  private void changeRowsUnderAReader() throws Exception {
    TestTransaction reader = begin(alice, balance(3));
    given("UPDATE account SET balance = 0 WHERE id = 3");
    reader.step(balance(3));
    reader.commit();
  }

  @Test
  void readerKeepsItsSnapshotWhileTheWalIsLong() throws Exception {
    changeRowsUnderAReader();
    beginOptimistic(bob, "SELECT 1");
    given("INSERT INTO token DEFAULT VALUES");
    for (int i = 0; !cluster.leader.replica.storage().isWalLong(); i++) {
      assertThat(i).isLessThan(200);
      given("UPDATE token SET value = printf('%.*c', 1000000, '" + i % 10 + "')");
    }
    TestTransaction reader = begin(alice, balance(1));
    given(TRANSFER);
    assertThat(rowsOf(reader.step(balance(2)))).containsExactly("100");
    assertThat(reader.commit()).isFalse();
  }

  @Test
  void hundredthReaderOfChangingRowsKeepsItsSnapshot() throws Exception {
    changeRowsUnderAReader();
    for (int i = 0; i < 99; i++) {
      beginOptimistic(carol, "SELECT 1", "SELECT 2");
    }
    TestTransaction reader = begin(alice, balance(1));
    given(TRANSFER);
    assertThat(rowsOf(reader.step(balance(2)))).containsExactly("100");
  }

  @Test
  void connectionWithHalfOfTheSystemSchemaIsNotReused() throws Exception {
    SnapshotReaders readers = cluster.registry().context().readers;
    SnapshotReader spoiled = readers.take();
    try (Statement statement = spoiled.connection().connection().createStatement()) {
      statement.execute("ATTACH ':memory:' AS lockstep");
    }
    assertThatThrownBy(() -> spoiled.connection().showSystem(Set.of(), null))
        .hasMessageContaining("already in use");
    readers.giveBack(spoiled);
    SnapshotReader next = readers.take();
    readers.giveBack(next);
    assertThat(next).isNotSameAs(spoiled);
  }

  @Test
  void writerNeverSeesHalfOfAnotherWrite() throws Exception {
    TestTransaction writer = begin(alice, "INSERT INTO token DEFAULT VALUES", balance(1));
    given(TRANSFER);

    assertLost("40001", () -> writer.step(balance(2)));
  }

  @Test
  void singleQueryCommitsWhateverOthersHaveProposedOrChanged() throws Exception {
    begin(carol, "INSERT INTO token DEFAULT VALUES").commit();
    TestTransaction reader = begin(alice, balance(1));
    given(TRANSFER);

    assertThat(reader.provisional.hasReadOneState()).isTrue();
    assertThat(reader.commit()).isFalse();
  }

  @Test
  void onlyAReaderOfOneSnapshotCommitsAtOnce() throws Exception {
    TestTransaction reader = begin(alice, balance(3), balance(4));
    assertThat(reader.provisional.commitsAtOnce()).isTrue();

    reader.step("INSERT INTO token DEFAULT VALUES");
    assertThat(reader.provisional.commitsAtOnce()).isFalse();
  }

  @Test
  void readerOfTwoSnapshotsDoesNotCommitAtOnce() throws Exception {
    useUpThePins();
    TestTransaction reader = begin(alice, balance(3));
    given(TRANSFER);
    reader.step(balance(2));

    assertThat(reader.provisional.commitsAtOnce()).isFalse();
  }

  /** Others may have seen the write, at another node, before the transaction began. */
  @Test
  void firstQueryWaitsForTheReadIndexOnce() throws Exception {
    TestTransaction reader = begin(alice);
    List<StatementCommand> query = List.of(TestReplica.statement(balance(1)));
    for (int i = 0; i < 2; i++) {
      reader.send(() -> {
        reader.provisional.refresh(
            query,
            () -> {
              given(TRANSFER);
              return true;
            });
        return reader.take(query);
      });
      assertThat(rowsOf(reader.answer())).containsExactly("30");
    }
    assertThat(stored(balance(1))).containsExactly("30");
  }

  @Test
  void queryWithoutAReadIndexMustHoldAtTheCommit() throws Exception {
    TestTransaction reader = begin(alice);
    reader.send(() ->
        reader
            .provisional
            .statements()
            .run(StepRequest.of(List.of(TestReplica.statement(balance(1)))))
            .result());
    given(TRANSFER);

    assertThat(reader.provisional.commitsAtOnce()).isFalse();
    assertThat(reader.provisional.hasReadOneState()).isFalse();
    assertLost("40001", reader::commit);
  }

  @Test
  void readerWithoutAPinCommitsBesideWritesOfOtherRows() throws Exception {
    useUpThePins();
    TestTransaction reader = begin(alice, balance(3));
    given(TRANSFER);

    assertThat(rowsOf(reader.step(balance(2)))).containsExactly("170");
    assertThat(reader.commit()).isFalse();
  }

  @Test
  void readerWithoutAPinIsLostRatherThanShownHalfOfAWrite() throws Exception {
    useUpThePins();
    TestTransaction reader = begin(alice, balance(1));
    given(TRANSFER);

    assertLost("40001", () -> reader.step(balance(2)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"SELECT * FROM sqlite_master", "PRAGMA foreign_keys"})
  void questionOnTheWriterBetweenReadsChangesNoRandomValue(String question) throws Exception {
    TestTransaction transaction = begin(alice, "SELECT random()");
    transaction.ask(question);
    transaction.step(balance(1));
    transaction.step("SAVEPOINT a");
    transaction.step("INSERT INTO token DEFAULT VALUES");

    commit(transaction);
  }

  @Test
  void readAfterASchemaQueryShowsWhatWasCommittedBeforeIt() throws Exception {
    TestTransaction transaction = begin(alice, "SELECT 1");
    given(TRANSFER);
    transaction.ask("SELECT * FROM sqlite_master");

    assertThat(rowsOf(transaction.step(balance(1)))).containsExactly("30");
    transaction.step("UPDATE account SET balance = 40");
    commit(transaction);
  }

  @Test
  void staleReadEndsTheTransactionAtItsFirstWrite() throws Exception {
    TestTransaction transaction = begin(alice, balance(2));
    given(TRANSFER);
    transaction.ask("SELECT * FROM sqlite_master");
    assertThat(rowsOf(transaction.step(balance(1)))).containsExactly("100");

    assertLost("40001", () -> transaction.step("UPDATE account SET balance = 110 WHERE id = 1"));
    assertThat(stored(balance(1))).containsExactly("30");
    cluster.assertEqual();
  }

  /** Beside autocommit transfers, other transactions, revoked locks and changes of leader. */
  @ParameterizedTest(name = "pins are used up: {0}")
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  void openTransactionNeverSeesAWrongSum(boolean scarce) throws Exception {
    Random random = new Random(1);
    int sums = 0;
    for (int round = 0; round < 300; round++) {
      if (scarce && cluster.registry().count() == 0) {
        useUpThePins();
      }
      TestTransaction audit = begin(alice);
      try {
        long sum = 0;
        for (int id = 1; id <= 4; id++) {
          if (random.nextInt(6) == 0) {
            answered(audit.send(ownWrite(random)));
          }
          sum += Long.parseLong(rowsOf(answered(audit.send(balance(id)))).get(0));
          audit = disturb(audit, random);
        }
        assertThat(sum).as("round %d", round).isEqualTo(400);
        sums++;
      } catch (TransactionLostException e) {
        assertThat(e.sqlState()).isIn("40001", "25P01");
      }
      audit.rollback();
    }
    assertThat(sums).isBetween(100, 299);
  }

  private static String ownWrite(Random random) {
    return List.of(
            "INSERT INTO token DEFAULT VALUES",
            "UPDATE account SET balance = balance",
            "SAVEPOINT a")
        .get(random.nextInt(3));
  }

  private CommandResult answered(TestTransaction transaction) throws TransactionLostException {
    while (transaction.waits()) {
      cluster.deliverAll();
      cluster.pass(500);
    }
    return transaction.answer();
  }

  /** Returns the transaction as it goes on. */
  private TestTransaction disturb(TestTransaction audit, Random random)
      throws TransactionLostException {
    String take = "UPDATE account SET balance = balance - 7 WHERE id = " + (1 + random.nextInt(4));
    String give = "UPDATE account SET balance = balance + 7 WHERE id = " + (1 + random.nextInt(4));
    int action = random.nextInt(16);
    if (action < 2) {
      given(take, give);
    } else if (action < 4) {
      TestTransaction other = begin(bob);
      answered(other.send(take));
      answered(other.send(give));
      answered(other.sendCommit());
    } else if (action == 4) {
      cluster.leader.replica.leadershipLost(null);
      cluster.leader.replica.leadershipGained(1);
      return cluster.resume(audit);
    } else if (action < 10) {
      cluster.deliverAll();
    }
    return audit;
  }
}
