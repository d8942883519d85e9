package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.apply.TestTransaction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A queue whose consumers take the first job with one UPDATE, without FOR UPDATE. */
final class JobQueueTest extends TransactionFixture {
  private static final String PUT = "INSERT INTO job (state) VALUES (0)";
  private static final String TAKE =
      "UPDATE job SET state = 1 WHERE id = (SELECT id FROM job WHERE state = 0 ORDER BY id LIMIT 1)"
          + " RETURNING id";

  @BeforeEach
  void createQueue() {
    given("CREATE TABLE job(id INTEGER PRIMARY KEY, state)", "CREATE INDEX by_state ON job(state)");
  }

  @Test
  void consumerDoesNotWaitForTheProducerOfALaterJob() throws Exception {
    given(PUT);
    begin(alice, PUT);

    assertThat(begin(bob).send(TAKE).waits()).isFalse();
  }

  @Test
  void consumersThatWaitedForTheSameJobBothCommit() throws Exception {
    TestTransaction producer = begin(alice, PUT, PUT);
    TestTransaction older = begin(bob).send(TAKE);
    TestTransaction younger = begin(carol).send(TAKE);
    commit(producer);
    younger.answer();
    assertThat(older.waits()).isTrue();

    commit(younger);
    older.answer();
    commit(older);

    assertThat(cluster.counter("deadlocks")).isZero();
  }
}
