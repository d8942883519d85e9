package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.apply.TestTransaction;
import org.junit.jupiter.api.Test;

/** Short and long transactions get the writer in the order of their arrival. */
final class WriterQueueTest extends TransactionFixture {
  @Test
  void shortTransactionIsNotPassedByALongOneThatCameLater() throws Exception {
    given("CREATE TABLE note(id INTEGER PRIMARY KEY)");
    TestTransaction first = beginLong(alice, "INSERT INTO note VALUES (8)");
    TestTransaction brief = cluster.begin(bob).send("INSERT INTO note VALUES (1)");
    TestTransaction later = cluster.begin(carol).send(MAKES_LONG);
    assertThat(brief.waits()).isTrue();
    assertThat(later.waits()).isTrue();

    first.rollback();

    assertThat(countOf(brief.answer())).isEqualTo(1);
    assertThat(later.waits()).isFalse();
    assertThat(brief.send("INSERT INTO note VALUES (2)").waits()).as("its next step").isTrue();
  }
}
