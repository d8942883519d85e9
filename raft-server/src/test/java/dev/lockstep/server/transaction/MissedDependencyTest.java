package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.apply.TestTransaction;
import org.junit.jupiter.api.Test;

/** What becomes of a profile whose key ranges were wrong once. */
final class MissedDependencyTest extends TransactionFixture {
  private static String write(int id) {
    return "UPDATE t SET n = n + 1 WHERE id = " + id;
  }

  @Test
  void writersTakeTurnsOnlyForAWhile() throws Exception {
    given("CREATE TABLE t(id INTEGER PRIMARY KEY, n)", "INSERT INTO t VALUES (1, 0), (2, 0)");
    TestTransaction blind = begin(alice, write(1));
    cluster.registry().context().rangesForTests = cluster.leader.parts.analyzer.ranges("SELECT 1");
    blind.step("SELECT n FROM t WHERE id = 1");
    cluster.registry().context().rangesForTests = null;
    blind.commit();
    cluster.deliverAll();
    assertThat(cluster.counter("missedDependencies")).isOne();
    assertThat(writersTakeTurns()).isTrue();
    assertThat(cluster.counter("long.missed_dependency")).isEqualTo(2);

    for (int i = 0; i < 1_000; i++) {
      begin(alice, write(1)).rollback();
    }

    assertThat(writersTakeTurns()).isFalse();
  }

  private boolean writersTakeTurns() throws Exception {
    TestTransaction first = begin(alice, write(1));
    TestTransaction second = begin(bob).send(write(2));
    boolean waits = second.waits();
    commit(first);
    second.answer();
    commit(second);
    return waits;
  }
}
