package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.apply.TestTransaction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which transactions must wait for admission although they share no row. */
final class AdmissionControlTest extends TransactionFixture {
  @BeforeEach
  void createAccounts() {
    given(
        "CREATE TABLE account(id INTEGER PRIMARY KEY, balance)",
        "WITH n(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i < 99)"
            + " INSERT INTO account SELECT i, 0 FROM n");
  }

  private static String read(int id) {
    return "SELECT balance FROM account WHERE id = " + id;
  }

  private static String write(int id) {
    return "UPDATE account SET balance = balance + 1 WHERE id = " + id;
  }

  @Test
  void oneDeadlockAfterAThousandTransactionsHoldsNobodyBack() throws Exception {
    for (int i = 0; i < 1_000; i++) {
      begin(alice, read(0), write(0)).rollback();
    }
    loseDeadlock();

    begin(alice, read(3));

    assertThat(begin(bob).send(read(4)).waits()).isFalse();
  }

  @Test
  void sharedRowsWithoutADeadlockHoldNobodyBack() throws Exception {
    for (int i = 0; i < 40; i++) {
      commit(begin(alice, read(0), read(1), write(0), write(1)));
    }

    begin(bob, read(99));

    assertThat(begin(carol).send(read(97)).waits()).isFalse();
  }

  private void loseDeadlock() throws Exception {
    TestTransaction winner = begin(alice, read(1));
    TestTransaction loser = begin(bob, read(2)).send(read(1));
    winner.step(read(2));
    winner.step(write(2));
    commit(winner);
    loser.answer();
    assertLost("40001", () -> loser.step(write(1)));
    assertThat(cluster.counter("lostInDeadlocks")).isOne();
  }
}
