package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.apply.TestTransaction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class BudgetedRangesTest extends TransactionFixture {
  private static final String[] NEW_TEXTS =
      IntStream.range(0, 3_000).mapToObj(i -> "UPDATE other SET v = " + i).toArray(String[]::new);

  private TestTransaction transaction;

  @BeforeEach
  void writeBesideAnOpenTransaction() throws Exception {
    given("CREATE TABLE t(v)", "CREATE TABLE other(v)", "INSERT INTO t VALUES (1)");
    transaction = begin(alice, "SELECT v FROM t");
    given(NEW_TEXTS);
  }

  @Test
  void transactionRunsAgainInsteadOfAnalysingAllNewTexts() throws Exception {
    transaction.step("UPDATE t SET v = 2");
    commit(transaction);

    assertThat(cluster.leader.parts.analyzer.rangesIfKnown(NEW_TEXTS[NEW_TEXTS.length - 1]))
        .isNull();
  }

  @Test
  void conflictBeyondTheBudgetIsFound() {
    given("UPDATE t SET v = 5");

    assertLost("40001", () -> transaction.step("UPDATE t SET v = 2"));
  }
}
