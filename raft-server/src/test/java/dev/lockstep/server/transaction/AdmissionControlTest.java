package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.apply.TestTransaction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which transactions must wait for admission although they share no row. */
final class AdmissionControlTest extends TransactionFixture {
  /** More transactions than the deadlock forecast remembers. */
  private static final int ROUNDS = 400;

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
    TestTransaction winner = begin(alice, read(1));
    TestTransaction loser = begin(bob, read(2)).send(read(1));
    winner.step(read(2));
    winner.step(write(2));
    commit(winner);
    loser.answer();
    assertLost("40001", () -> loser.step(write(1)));
    assertThat(cluster.counter("lostInDeadlocks")).isOne();

    begin(alice, read(3));

    assertThat(begin(bob).send(read(4)).waits()).isFalse();
  }

  @Test
  void slowTransactionOccupiesOnlyItsOwnSlot() throws Exception {
    // Transactions on 40 pairs of accounts get a limit of two.
    for (int i = 0; i < ROUNDS; i++) {
      rewritePair(i % 40);
    }
    begin(bob, read(99));

    for (int pair = 0; pair < 10; pair++) {
      rewritePair(pair);
    }

    TestTransaction quick = begin(alice, read(98));
    TestTransaction third = begin(carol).send(read(97));
    assertThat(third.waits()).isTrue();
    quick.rollback();
    assertThat(third.waits()).isFalse();
  }

  @Test
  void retriesAfterRollbacksSetNoLimit() throws Exception {
    for (int i = 0; i < 40; i++) {
      beginOnPair(0).rollback();
    }

    begin(bob, read(99));
    assertThat(begin(carol).send(read(97)).waits()).isFalse();
  }

  @Test
  void oneRowReadByTwoKeysSetsNoLimit() throws Exception {
    createPeople("");
    for (int i = 0; i < 40; i++) {
      commit(begin(alice, findPerson(1), "SELECT * FROM person WHERE id = 1", visit(1)));
    }

    begin(bob, findPerson(3));
    assertThat(begin(carol).send(findPerson(4)).waits()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "WITHOUT ROWID"})
  void twoRowsReadByOneKeyAndChangedByAnotherSetALimit(String options) throws Exception {
    createPeople(options);
    for (int i = 0; i < 40; i++) {
      commit(begin(alice, findPerson(1), findPerson(2), visit(1), visit(2)));
    }

    begin(bob, findPerson(3));
    assertThat(begin(carol).send(findPerson(4)).waits()).isTrue();
  }

  @Test
  void transactionsOfOneConnectionAreNoRivals() throws Exception {
    TestTransaction previous = beginOnPair(0);
    for (int i = 0; i < 40; i++) {
      commit(previous);
      TestTransaction next = beginOnPair(0);
      next.provisional.follow(previous.provisional);
      previous = next;
    }

    assertThat(begin(carol).send(read(97)).waits()).isFalse();
  }

  @Test
  void limitEndsOnceTheTransactionsOnlyRead() throws Exception {
    for (int i = 0; i < 4; i++) {
      rewritePair(0);
    }
    for (int i = 0; i < 1_000; i++) {
      begin(alice, read(50)).commit();
    }

    begin(bob, read(99));
    assertThat(begin(carol).send(read(97)).waits()).isFalse();
  }

  private void createPeople(String options) {
    given(
        "CREATE TABLE person(id INTEGER PRIMARY KEY, name TEXT UNIQUE, visits) " + options,
        "CREATE INDEX person_visits ON person(visits)",
        "INSERT INTO person SELECT id, 'p' || id, 0 FROM account");
  }

  private static String findPerson(int id) {
    return "SELECT * FROM person WHERE name = 'p" + id + "'";
  }

  private static String visit(int id) {
    return "UPDATE person SET visits = visits + 1 WHERE id = " + id;
  }

  private void rewritePair(int pair) throws Exception {
    commit(beginOnPair(pair));
  }

  private TestTransaction beginOnPair(int pair) throws Exception {
    int first = 2 * pair + pair % 2;
    return begin(alice, read(first), read(first ^ 1), write(first), write(first ^ 1));
  }
}
