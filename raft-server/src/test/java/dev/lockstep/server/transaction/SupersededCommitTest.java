package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.apply.TestTransaction;
import org.junit.jupiter.api.Test;

/**
 * A client loses its connection during a commit, and resumes the transaction at the same leader.
 */
final class SupersededCommitTest extends TransactionFixture {
  @Test
  void rowsStayLockedUntilTheCommitIsApplied() throws Exception {
    given("CREATE TABLE t (id INTEGER PRIMARY KEY, n)", "INSERT INTO t VALUES (1, 0)");
    TestTransaction lost = begin(alice, "UPDATE t SET n = n + 1 WHERE id = 1");
    lost.commit();

    Thread resumption =
        new Thread(() -> cluster.registry().supersede(lost.start.clock(), lost.start.seed()));
    resumption.start();
    await()
        .until(() -> !resumption.isAlive() || resumption.getState() == Thread.State.TIMED_WAITING);
    TestTransaction next =
        cluster.begin(bob).send("UPDATE t SET n = n + 1 WHERE id = 1 RETURNING n");
    assertThat(next.waits()).isTrue();
    cluster.deliverAll();
    resumption.join();

    assertThat(rowsOf(next.answer())).containsExactly("2");
  }
}
