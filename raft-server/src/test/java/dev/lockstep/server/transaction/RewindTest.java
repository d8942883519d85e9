package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.command.CommandResult.Failed;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.sqlite.SQLiteCommitListener;
import org.sqlite.SQLiteConnection;

/**
 * Transactions that take turns on the writer share a SQLite transaction, but none of their rows.
 */
final class RewindTest extends TransactionFixture {
  private int rollbacks;

  @BeforeEach
  void createTable() {
    given("CREATE TABLE t(id INTEGER PRIMARY KEY, n)", "INSERT INTO t VALUES (1, 0), (2, 0)");
    SQLiteConnection writer =
        (SQLiteConnection) cluster.leader.replica.access().connection().writer().connection();
    writer.addCommitListener(
        new SQLiteCommitListener() {
          @Override
          public void onCommit() {}

          @Override
          public void onRollback() {
            rollbacks++;
          }
        });
  }

  @Test
  void smallWritesTakeTurnsWithoutARollback() throws Exception {
    TestTransaction first = begin(alice, "UPDATE t SET n = 1 WHERE id = 1");
    TestTransaction second = begin(bob, "UPDATE t SET n = 2 WHERE id = 2");
    first.step("INSERT INTO t VALUES (3, 3)");
    second.step("INSERT INTO t VALUES (4, 4)");
    assertThat(rowsOf(cluster.begin(carol).ask("SELECT n FROM t"))).containsExactly("0", "0");

    assertThat(rollbacks).isZero();
    assertThat(rowsOf(second.ask("SELECT n FROM t"))).containsExactly("0", "2", "4");
    commit(first);
    commit(second);
    assertThat(stored("SELECT n FROM t")).containsExactly("1", "2", "3", "4");
  }

  @Test
  void largeWriteIsRolledBack() throws Exception {
    begin(alice, "INSERT INTO t " + numbers(100) + " SELECT i + 10, 0 FROM numbers");

    begin(bob, "UPDATE t SET n = 2 WHERE id = 2");

    assertThat(rollbacks).isEqualTo(1);
  }

  @Test
  void rewoundWriteIsNotCommittedInPlaceWithTheNext() throws Exception {
    begin(alice, "INSERT INTO t VALUES (3, 3)");
    TestTransaction slow =
        begin(
            bob,
            "UPDATE t SET n = (" + numbers(2_000) + " SELECT max(i) FROM numbers) WHERE id = 2");
    assertThat(rollbacks).isZero();

    commit(slow);

    assertThat(cluster.counter("committedInPlace")).isEqualTo(1);
    assertThat(stored("SELECT n FROM t")).containsExactly("0", "2000");
  }

  @Test
  void writerIsUsableAfterSqliteHasRolledBack() throws Exception {
    TestTransaction first = begin(alice, "INSERT INTO t VALUES (3, 3)");
    assertLost("40002", () -> cluster.begin(bob).step("INSERT OR ROLLBACK INTO t VALUES (1, 1)"));

    assertThat(first.step("INSERT INTO t VALUES (3, 4)")).isInstanceOf(Failed.class);
    commit(first);

    assertThat(stored("SELECT n FROM t")).containsExactly("0", "0", "3");
  }

  private static String numbers(int count) {
    return "WITH RECURSIVE numbers(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM numbers WHERE i < "
        + count
        + ")";
  }
}
