package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.TestReplica;
import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.command.CloseSession;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Cause;
import dev.lockstep.server.command.CommandResult.Done;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.transaction.shared.TransactionContext;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.server.transaction.state.TransactionMode;
import dev.lockstep.sql.facts.rows.KeyRange;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the log makes of a commit: the same on the leader as on a follower. */
final class CommitTest extends TransactionFixture {
  @BeforeEach
  void createAccounts() {
    cluster.execute(
        alice, "CREATE TABLE account(id INTEGER PRIMARY KEY, balance INTEGER CHECK(balance >= 0))");
    cluster.execute(alice, "INSERT INTO account VALUES (1, 100), (2, 100), (3, 100)");
  }

  private TestTransaction transfer(SessionId session, int from, int to)
      throws TransactionLostException {
    TestTransaction transaction = cluster.begin(session);
    transaction.step("SELECT balance FROM account WHERE id = ?", (long) from);
    transaction.step("UPDATE account SET balance = balance - 1 WHERE id = ?", (long) from);
    transaction.step("UPDATE account SET balance = balance + 1 WHERE id = ?", (long) to);
    assertThat(transaction.commit()).isTrue();
    return transaction;
  }

  private static void assertRefused(CommandResult result) {
    assertThat(result).isInstanceOf(Failed.class);
    assertThat(((Failed) result).cause()).isEqualTo(Cause.TRANSACTION_LOST);
    assertThat(((Failed) result).sqlState()).isEqualTo("40001");
  }

  /** The leader commits a long transaction in place if it can. */
  private TestTransaction longTransaction(SessionId session, String sql)
      throws TransactionLostException {
    return beginLong(session, sql);
  }

  private void proposeAutocommit(String sql) {
    cluster.propose(TestReplica.execute(carol, cluster.nextSequence(carol), sql));
  }

  @Test
  void shortTransactionIsCertifiedOnTheLeaderToo() throws Exception {
    TestTransaction transaction = transfer(alice, 1, 2);
    cluster.deliverAll();

    assertThat(transaction.committed()).isEqualTo(Done.INSTANCE);
    assertThat(cluster.counter("certified")).isEqualTo(1);
    assertThat(cluster.registry().count()).isZero();
    assertThat(stored("SELECT balance FROM account")).containsExactly("99", "101", "100");
    cluster.assertEqual();
  }

  @Test
  void refusedCommitIsUndoneWithoutLosingOrDoublingItsBatch() throws Exception {
    given("INSERT INTO account VALUES (4, 100), (5, 100), (6, 100)");
    // The first conflict repeats the batch; the second is undone through a savepoint.
    for (int round = 1; round <= 2; round++) {
      TestTransaction before = transfer(alice, 1, 2);
      proposeAutocommit("UPDATE account SET balance = balance + 1 WHERE id = 3");
      TestTransaction refused =
          begin(
              bob,
              "UPDATE account SET balance = 0 WHERE id = 4",
              "SELECT balance FROM account WHERE id = 3");
      assertThat(refused.commit()).isTrue();
      TestTransaction after = transfer(sessions.get(3), 5, 6);

      cluster.deliverAll();

      assertThat(before.committed()).isEqualTo(Done.INSTANCE);
      assertRefused(refused.committed());
      assertThat(after.committed()).isEqualTo(Done.INSTANCE);
      assertThat(cluster.counter("certified")).isEqualTo(2L * round);
      assertThat(cluster.counter("lostAtCommit")).isEqualTo(round);
    }
    assertThat(stored("SELECT balance FROM account"))
        .containsExactly("98", "102", "102", "100", "98", "102");
    cluster.assertEqual();
  }

  @Test
  void changesAreKeptForTheOldestOpenTransactionAndNoLonger() throws Exception {
    TransactionContext context = cluster.registry().context();
    long start = context.replica.appliedIndex();
    TestTransaction oldest = begin(alice, "SELECT 1");
    given("UPDATE account SET balance = 1 WHERE id = 1");
    begin(bob, "SELECT 1");
    given("UPDATE account SET balance = 2 WHERE id = 2");

    cluster.registry().expire(context.nanoTime.getAsLong());
    assertThat(context.changesAfter(start, Long.MAX_VALUE))
        .map(KeyRange::describe)
        .containsExactly("account [1]", "account [2]");

    assertThat(oldest.commit()).isFalse();
    cluster.registry().expire(context.nanoTime.getAsLong());
    assertThat(context.changesAfter(start, Long.MAX_VALUE)).containsExactly(KeyRange.EVERYTHING);
    assertThat(context.changesAfter(start + 1, Long.MAX_VALUE))
        .map(KeyRange::describe)
        .containsExactly("account [2]");
  }

  @Test
  void longTransactionIsCommittedInPlace() throws Exception {
    commit(longTransaction(alice, "UPDATE account SET balance = abs(random()) WHERE id = 1"));

    assertThat(cluster.counter("committedInPlace")).isEqualTo(1);
    assertThat(cluster.counter("certified")).isZero();
  }

  @Test
  void longTransactionIsCertifiedIfAnotherEntryComesFirst() throws Exception {
    proposeAutocommit("UPDATE account SET balance = 7 WHERE id = 1");

    commit(longTransaction(alice, "UPDATE account SET balance = balance + 1 WHERE id = 1"));

    assertThat(cluster.counter("committedInPlace")).isZero();
    assertThat(stored("SELECT balance FROM account")).containsExactly("8", "100", "100");
  }

  @Test
  void writeOfOtherRowsBetweenTwoCommitsCostsNeitherOfThem() throws Exception {
    given("INSERT INTO account VALUES (4, 100), (5, 100)");
    TestTransaction first = transfer(alice, 1, 2);
    proposeAutocommit("UPDATE account SET balance = 7 WHERE id = 3");
    TestTransaction second = transfer(bob, 4, 5);
    cluster.deliverAll();

    assertThat(first.committed()).isEqualTo(Done.INSTANCE);
    assertThat(second.committed()).isEqualTo(Done.INSTANCE);
    cluster.assertEqual();
  }

  @Test
  void commitWhoseReadsWereChangedIsRefusedAndNobodyHasSeenIt() throws Exception {
    proposeAutocommit("UPDATE account SET balance = 7 WHERE id = 1");
    TestTransaction first = transfer(alice, 1, 2);
    TestTransaction reader = begin(bob).send("SELECT balance FROM account WHERE id = 2");
    assertThat(reader.waits()).isTrue();
    cluster.deliverAll();

    assertRefused(first.committed());
    assertThat(rowsOf(reader.answer())).containsExactly("100");
    assertThat(reader.commit()).isFalse();
    assertThat(stored("SELECT balance FROM account")).containsExactly("7", "100", "100");
    assertThat(cluster.counter("missedDependencies")).isZero();
    cluster.assertEqual();
  }

  @ParameterizedTest(name = "long: {0}")
  @ValueSource(booleans = {false, true})
  void proposalThatFailsLeavesNothing(boolean isLong) throws Exception {
    String sql = "UPDATE account SET balance = 1 WHERE id = 1";
    TestTransaction first = isLong ? longTransaction(alice, sql) : begin(alice, sql);
    first.commit();
    TestTransaction second =
        begin(bob).send("UPDATE account SET balance = balance - 10 WHERE id = 1");

    cluster.fail(1);

    assertThat(first.commit.failures).hasSize(1);
    assertThat(countOf(second.answer())).isEqualTo(1);
    commit(second);
    assertThat(stored("SELECT balance FROM account")).containsExactly("90", "100", "100");
  }

  @Test
  void commitsThatOutliveTheLeadershipAreCertified() throws Exception {
    TestTransaction first = transfer(alice, 1, 2);
    TestTransaction second = longTransaction(bob, "UPDATE account SET balance = 0 WHERE id = 3");
    second.commit();

    cluster.leader.replica.leadershipLost(null);
    assertThat(cluster.registry().count()).isZero();
    cluster.deliverAll();

    assertThat(first.committed()).isEqualTo(Done.INSTANCE);
    assertThat(second.committed()).isEqualTo(Done.INSTANCE);
    assertThat(cluster.counter("certified")).isEqualTo(2);
    cluster.assertEqual();
  }

  @Test
  void valuesOfTheSessionAreThoseAfterItsLastTransaction() throws Exception {
    cluster.execute(alice, "CREATE TABLE item(id INTEGER PRIMARY KEY, name TEXT)");
    TestTransaction first = cluster.begin(alice);
    first.step("INSERT INTO item(name) VALUES ('a'), ('b')");
    commit(first);
    TestTransaction second = cluster.begin(alice);
    second.step("INSERT INTO item SELECT last_insert_rowid() + 10, changes() || 'x' WHERE 1");
    second.commit();
    cluster.deliverAll();

    assertThat(second.committed()).isEqualTo(Done.INSTANCE);
    assertThat(cluster.leader.query("SELECT id || name FROM item"))
        .containsExactly("1a", "2b", "122x");
    cluster.assertEqual();
  }

  @Test
  void sessionThatIsClosedMeanwhileLosesItsCommitEverywhere() throws Exception {
    cluster.propose(new CloseSession(TestReplica.DATABASE, alice, 1));
    TestTransaction first = transfer(alice, 1, 2);
    cluster.deliverAll();

    assertThat(((Failed) first.committed()).cause()).isEqualTo(Cause.SESSION_UNKNOWN);
    cluster.assertEqual();
  }

  @Test
  void sessionThatExpiresAtTheCommitIsNotRecordedInPlace() throws Exception {
    cluster.clockMillis = 2 * 86_400_000L;
    TestTransaction first = longTransaction(alice, "UPDATE account SET balance = 0");
    first.commit();
    cluster.deliverAll();

    assertThat(((Failed) first.committed()).cause()).isEqualTo(Cause.SESSION_UNKNOWN);
    assertThat(cluster.counter("committedInPlace")).isZero();
    cluster.assertEqual();
  }

  @Test
  void savepointsOfOneTransactionAreUnknownToTheNext() throws Exception {
    TestTransaction first = beginLong(alice);
    first.step("UPDATE account SET balance = 1 WHERE id = 1");
    first.step("SAVEPOINT a");
    first.step("UPDATE account SET balance = 2 WHERE id = 1");
    commit(first);
    TestTransaction second = cluster.begin(bob);
    CommandResult unknown = second.step("ROLLBACK TO a");
    assertThat(unknown).isInstanceOf(Failed.class);
    second.step("SAVEPOINT b");
    second.step("UPDATE account SET balance = balance + 5 WHERE id = 1");
    second.step("ROLLBACK TO b");
    second.step("UPDATE account SET balance = balance + 1 WHERE id = 1");
    second.commit();
    cluster.deliverAll();

    assertThat(second.committed()).isEqualTo(Done.INSTANCE);
    assertThat(cluster.counter("committedInPlace")).isEqualTo(2);
    assertThat(cluster.leader.query("SELECT balance FROM account WHERE id = 1"))
        .containsExactly("3");
    cluster.assertEqual();
  }

  @Test
  void failedStatementIsPartOfTheScript() throws Exception {
    TestTransaction first = cluster.begin(alice);
    first.step("UPDATE account SET balance = 50 WHERE id = 1");
    CommandResult failed = first.step("UPDATE account SET balance = balance - 60 WHERE id < 3");
    assertThat(((Failed) failed).sqlState()).isEqualTo("23514");
    first.step("INSERT INTO account VALUES (4, 4)");
    first.commit();
    cluster.deliverAll();

    assertThat(first.committed()).isEqualTo(Done.INSTANCE);
    assertThat(cluster.leader.query("SELECT balance FROM account"))
        .isEqualTo(List.of("50", "100", "100", "4"));
    cluster.assertEqual();
  }

  @Test
  void nextTransactionWaitsForADefinitionAndThenSeesIt() throws Exception {
    TestTransaction first = begin(alice, "CREATE TABLE extra(x)", "INSERT INTO extra VALUES (1)");
    TestTransaction second = begin(bob).send("INSERT INTO extra VALUES (2)");
    first.commit();
    assertThat(second.waits()).isTrue();
    cluster.deliverAll();

    assertThat(countOf(second.answer())).isEqualTo(1);
    commit(second);
    assertThat(stored("SELECT x FROM extra")).containsExactly("1", "2");
  }

  @Test
  void rolledBackDefinitionsLeaveNothing() throws Exception {
    TestTransaction first = cluster.begin(alice);
    first.step("CREATE TABLE extra(x)");
    first.step("INSERT INTO extra VALUES (1)");
    first.rollback();
    TestTransaction second = cluster.begin(bob);
    assertThat(second.step("SELECT * FROM extra")).isInstanceOf(Failed.class);
    second.step("UPDATE account SET balance = 3 WHERE id = 3");
    second.commit();
    cluster.deliverAll();
    cluster.assertEqual();
  }

  @Test
  void deferredConstraintThatIsBrokenAtTheCommitRollsBackEverywhere() throws Exception {
    cluster.execute(
        alice, "CREATE TABLE child(parent REFERENCES account(id) DEFERRABLE INITIALLY DEFERRED)");
    TestTransaction first = cluster.begin(alice, TransactionMode.OPTIMISTIC);
    first.step("INSERT INTO child VALUES (99)");
    first.commit();
    TestTransaction second = transfer(bob, 1, 2);
    TestTransaction third = cluster.begin(carol, TransactionMode.OPTIMISTIC);
    third.step("INSERT INTO child VALUES (98)");
    third.step("INSERT INTO account VALUES (98, 1)");
    third.commit();
    cluster.deliverAll();

    Failed failed = (Failed) first.committed();
    assertThat(failed.sqlState()).isEqualTo("23503");
    assertThat(failed.cause()).isEqualTo(Cause.STATEMENT);
    assertThat(second.committed()).isEqualTo(Done.INSTANCE);
    assertThat(third.committed()).isEqualTo(Done.INSTANCE);
    assertThat(cluster.counter("committedInPlace")).isZero();
    assertThat(cluster.leader.query("SELECT parent FROM child")).containsExactly("98");
    cluster.assertEqual();
  }

  @Test
  void deferredConstraintThatALongTransactionBreaksRollsBackEverywhere() throws Exception {
    given("CREATE TABLE child(parent REFERENCES account(id) DEFERRABLE INITIALLY DEFERRED)");
    TestTransaction transaction = longTransaction(alice, "INSERT INTO child VALUES (99)");
    transaction.commit();
    cluster.deliverAll();

    assertThat(((Failed) transaction.committed()).sqlState()).isEqualTo("23503");
    assertThat(stored("SELECT parent FROM child")).isEmpty();
    cluster.assertEqual();
  }

  @Test
  void transactionIsCommittedWithTheSessionThatItBeganWith() throws Exception {
    TestTransaction transaction = cluster.begin(alice);
    transaction.step("UPDATE account SET balance = last_insert_rowid() WHERE id = 1");

    assertThatThrownBy(() -> transaction.commit(bob))
        .isInstanceOfSatisfying(
            TransactionLostException.class, e -> assertThat(e.sqlState()).isEqualTo("25000"));
    assertThat(cluster.proposed()).isZero();
  }

  /**
   * The transaction began without a session, and the committing session has another
   * last_insert_rowid().
   */
  @Test
  void sessionWithOtherValuesThanTheTransactionSawIsCertified() throws Exception {
    cluster.execute(bob, "INSERT INTO account VALUES (50, 1)");
    TestTransaction transaction = cluster.begin(SessionId.NONE);
    transaction.step("UPDATE account SET balance = last_insert_rowid() WHERE id = 1");
    transaction.commit(bob);
    cluster.deliverAll();

    assertThat(cluster.counter("committedInPlace")).isZero();
    assertThat(cluster.leader.query("SELECT balance FROM account WHERE id = 1"))
        .containsExactly("50");
    cluster.assertEqual();
  }

  @Test
  void drawnValuesAreTheSameOnAnyReplica() throws Exception {
    cluster.execute(
        alice,
        "CREATE TABLE log(id INTEGER PRIMARY KEY AUTOINCREMENT, r DEFAULT (random()),"
            + " at TEXT DEFAULT CURRENT_TIMESTAMP, v)");
    TestTransaction first = cluster.begin(alice);
    first.step("INSERT INTO log(v) VALUES (randomblob(8)), (random()) RETURNING id, r, at, v");
    commit(first);
    TestTransaction second = cluster.begin(bob);
    second.step("INSERT INTO log(v) SELECT count(*) FROM log RETURNING *");
    commit(second);
  }

  @Test
  void scriptFromAnotherNodeGoesOnIfItShowsTheSame() throws Exception {
    TestTransaction first = cluster.begin(alice);
    first.step("SELECT balance FROM account WHERE id = 1");
    first.step(
        "UPDATE account SET balance = balance + random() % 3 WHERE id = 2 RETURNING balance");
    cluster.leader.replica.leadershipLost(null);
    cluster.leader.replica.leadershipGained(2);

    TestTransaction resumed = cluster.resume(first);
    assertThat(resumed.script).isEqualTo(first.script);
    resumed.step("UPDATE account SET balance = 5 WHERE id = 1");
    resumed.commit();
    cluster.deliverAll();
    assertThat(resumed.committed()).isEqualTo(Done.INSTANCE);
    cluster.assertEqual();
  }

  @Test
  void scriptFromAnotherNodeShowsWhatHasChangedMeanwhile() throws Exception {
    TestTransaction first = begin(alice, "SELECT balance FROM account WHERE id = 1");
    first.rollback();
    given("UPDATE account SET balance = 0 WHERE id = 1");

    assertThat(cluster.resume(first).script).hasSize(1).isNotEqualTo(first.script);
  }

  @Test
  void resumedStepsDoNotWaitForLocks() throws Exception {
    String sql = "UPDATE account SET balance = balance + 1 WHERE id = 1";
    TestTransaction first = begin(alice, sql);
    first.rollback();
    begin(bob, sql);

    assertThat(cluster.resume(first).waits()).isFalse();
  }
}
