package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.apply.WriterLock;
import dev.lockstep.server.execute.Interrupted;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Key ranges that were found under a former schema must not stop the leader, or mislead it. */
final class ConcurrentDefinitionTest extends TransactionFixture {
  private static final String RENAME = "ALTER TABLE job RENAME rank TO priority";

  @BeforeEach
  void createJobs() {
    given(
        "CREATE TABLE job(id INTEGER PRIMARY KEY, rank INTEGER, tries INTEGER)",
        "CREATE INDEX by_rank ON job(rank)",
        "CREATE TABLE note(text)",
        "INSERT INTO job VALUES (1, 1, 0), (2, 2, 0)");
  }

  @Test
  void firstWriteGoesOnIfAColumnIsRenamedWhileItWaitsForTheWriter() throws Exception {
    TestTransaction transaction = cluster.begin(alice);

    sendDuring(RENAME, transaction, "UPDATE job SET tries = 1 WHERE id > 1");

    assertThat(countOf(transaction.answer())).isEqualTo(1);
    commit(transaction);
  }

  @Test
  void firstWriteIsSeenWithTheTriggerThatCameWhileItWaitedForTheWriter() throws Exception {
    TestTransaction transaction = cluster.begin(alice);

    sendDuring(
        "CREATE TRIGGER noted AFTER UPDATE ON job BEGIN INSERT INTO note VALUES ('tried'); END",
        transaction,
        "UPDATE job SET tries = 1 WHERE id = 1");

    assertThat(rowsOf(transaction.step("SELECT text FROM note"))).containsExactly("tried");
    commit(transaction);
  }

  @Test
  void skipLockedPassesARowThatWasChangedBeforeAColumnWasRenamed() throws Exception {
    begin(alice, "UPDATE job SET tries = 1 WHERE rank = 1");
    given(RENAME);

    TestTransaction consumer = cluster.begin(bob);

    assertThat(rowsOf(consumer.step("SELECT id FROM job FOR UPDATE SKIP LOCKED")))
        .doesNotContain("1");
    commit(consumer);
  }

  @Test
  void lookupThatNoLongerCompilesLosesTheTransactionAndNotTheLeader() throws Exception {
    TestTransaction transaction = cluster.begin(alice);

    assertLost(
        "40001",
        () ->
            transaction
                .send(() -> {
                  try {
                    return transaction
                        .provisional
                        .statements()
                        .inOwnState(
                            List.of(),
                            () -> {
                              cluster
                                  .leader
                                  .replica
                                  .access()
                                  .connection()
                                  .writer()
                                  .prepare("SELECT gone FROM job");
                              return null;
                            });
                  } catch (Interrupted e) {
                    throw new AssertionError(e);
                  }
                })
                .answer());

    commit(begin(bob, "UPDATE job SET tries = 1"));
  }

  /** The definition is applied after the step was analysed, and before it gets the writer. */
  private void sendDuring(String definition, TestTransaction transaction, String sql) {
    WriterLock writer = cluster.leader.replica.access().lock();
    CompletableFuture<TestTransaction> request;
    writer.lock();
    try {
      request = CompletableFuture.supplyAsync(() -> transaction.send(sql));
      await().until(writer::isWaitedFor);
      given(definition);
    } finally {
      writer.unlock();
    }
    request.join();
  }
}
