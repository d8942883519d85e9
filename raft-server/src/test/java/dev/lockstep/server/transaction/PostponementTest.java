package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.Isolation;
import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.transaction.state.TransactionMode;
import dev.lockstep.server.transaction.state.TransactionStart;
import org.junit.jupiter.api.Test;

/** What a job at READ COMMITTED may see while its validation is postponed. */
final class PostponementTest extends TransactionFixture {
  private static final String ADD_LINE = "INSERT INTO report VALUES (?, 0)";
  private static final long LINES = 200;

  @Test
  void certifiedQueryShowsNoRowsThatContradictEarlierResults() throws Exception {
    given("CREATE TABLE report (line INTEGER PRIMARY KEY, n)");
    TestTransaction job =
        cluster.begin(
            new TransactionStart(
                alice,
                cluster.clockMillis,
                1,
                TransactionMode.QUEUED,
                true,
                TransactionLimits.DEFAULT,
                Isolation.READ_COMMITTED));
    for (long line = 1; line <= LINES; line++) {
      job.step(ADD_LINE, line);
    }
    given("UPDATE report SET n = 1", "INSERT INTO report VALUES (7, 0)");

    assertThat(countOf(job.step(ADD_LINE, LINES + 1))).isEqualTo(1);
    assertLost("40001", () -> job.step("SELECT n FROM report WHERE line = ?", LINES + 1));
  }
}
