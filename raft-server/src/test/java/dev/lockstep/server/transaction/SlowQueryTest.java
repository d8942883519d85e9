package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.policy.TransactionPolicy;
import dev.lockstep.server.transaction.shared.SnapshotReaders;
import dev.lockstep.server.transaction.state.BlockingBudget;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Transactions that run a slow query before their first write. */
final class SlowQueryTest extends TransactionFixture {
  private static final String COUNT =
      "WITH RECURSIVE s(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM s WHERE i < 2000000)"
          + " SELECT count(*) FROM s";
  private static final String READ = "SELECT n FROM counter";
  private static final String SLOW_READ = "SELECT n, (" + COUNT + ") FROM counter";
  private static final String INCREMENT = "UPDATE counter SET n = n + 1";

  @BeforeEach
  void createCounter() {
    given("CREATE TABLE counter(n)", "INSERT INTO counter VALUES (0)");
  }

  private TestTransaction loseAfter(String query) throws Exception {
    TestTransaction first = begin(alice, query);
    given(INCREMENT);
    assertLost("40001", () -> first.step(INCREMENT));
    return first;
  }

  private TestTransaction follow(TestTransaction previous, String query) throws Exception {
    TestTransaction next = begin(alice);
    next.provisional.follow(previous.provisional);
    next.step(query);
    return next;
  }

  @Test
  void slowReadersWaitForGapsOnceSnapshotsAreScarce() throws Exception {
    TransactionPolicy policy = cluster.registry().context().policy;
    begin(alice, SLOW_READ).rollback();
    assertThat(policy.needsSnapshot(SLOW_READ)).isFalse();
    for (int i = 0; i < SnapshotReaders.PINS_MAX; i++) {
      beginOptimistic(carol, "SELECT 1", "SELECT 2");
    }
    begin(alice, SLOW_READ).rollback();
    assertThat(policy.needsSnapshot(SLOW_READ)).isTrue();
  }

  @Test
  void retryAsksForTheLogAndMakesOtherWritersWait() throws Exception {
    TestTransaction first = loseAfter(SLOW_READ);
    List<String> holders = new ArrayList<>();
    cluster
        .registry()
        .useHolds((session, sql, wanted, poll) -> {
          holders.add(sql);
          return null;
        });
    TestTransaction retry = follow(first, SLOW_READ);
    assertThat(holders).containsExactly(SLOW_READ);
    cluster.registry().useHolds(null);
    assertThat(begin(bob).send(INCREMENT).waits()).isTrue();
    retry.step(INCREMENT);
    commit(retry);
    assertThat(stored(READ)).containsExactly("2");
  }

  @Test
  @Tag("slow")
  void otherTransactionsGetNoPriority() throws Exception {
    TestTransaction first = loseAfter(SLOW_READ);
    assertThat(begin(bob, SLOW_READ).provisional.isLong()).as("another connection").isFalse();
    assertThat(follow(first, READ).provisional.isLong()).as("other SQL").isFalse();
    cluster.pass(BlockingBudget.DEFAULT_MILLIS);
    assertThat(follow(first, SLOW_READ).provisional.isLong()).as("much later").isFalse();
  }

  @Test
  @Tag("slow")
  void priorityEndsWithACommit() throws Exception {
    TestTransaction retry = follow(loseAfter(SLOW_READ), SLOW_READ);
    retry.step(INCREMENT);
    commit(retry);
    assertThat(follow(retry, SLOW_READ).provisional.isLong()).isFalse();
  }

  @Test
  void snapshotMovesAgainAfterASavepoint() throws Exception {
    TestTransaction transaction = begin(alice, "SELECT (" + COUNT + ")");
    given(INCREMENT);
    transaction.step("SAVEPOINT a");
    assertThat(rowsOf(transaction.step(READ))).containsExactly("1");
    transaction.step(INCREMENT);
    commit(transaction);
  }

  @Test
  void readerRepeatsItsSlowQueryOnlyOnce() throws Exception {
    TestTransaction reader =
        begin(alice, "SAVEPOINT a", SLOW_READ.replace("SELECT n,", "SELECT n >= 0,"));
    for (int i = 0; i < 5; i++) {
      given(INCREMENT);
      reader.step("SELECT n >= 0 FROM counter");
    }
    Map<String, String> status = new HashMap<>();
    cluster.registry().describe(status);
    assertThat(status).containsEntry("transactions.replayedSteps", "1");
    assertThat(reader.commit()).isFalse();
  }
}
