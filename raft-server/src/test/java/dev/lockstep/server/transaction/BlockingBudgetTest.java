package dev.lockstep.server.transaction;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.transaction.state.BlockingBudget;
import org.junit.jupiter.api.Test;

final class BlockingBudgetTest {
  private final BlockingBudget budget = new BlockingBudget(10_000);

  private boolean isOver(long allMillis, long millis) {
    return budget.isOver(MILLISECONDS.toNanos(allMillis), MILLISECONDS.toNanos(millis));
  }

  private void interruptAsOftenAsPossible() {
    for (int i = 0; i < BlockingBudget.INTERRUPTIONS_MAX; i++) {
      budget.interrupted();
    }
  }

  @Test
  void stepsAreFirstInterruptedAfterAMomentAndThenALittleLater() {
    assertThat(isOver(49, 49)).isFalse();
    assertThat(isOver(50, 1)).isTrue();
    budget.interrupted();
    assertThat(isOver(99, 99)).isFalse();
    assertThat(isOver(100, 1)).isTrue();
  }

  @Test
  void othersWaitNoLongerThanForTheWholeTransactionTheyMayHaveTo() {
    interruptAsOftenAsPossible();

    assertThat(isOver(6_000, 6_000)).isFalse();
    assertThat(isOver(3_999, 3_999)).isFalse();
    assertThat(isOver(4_000, 1)).isTrue();
    assertThat(budget.isUsedUp()).isTrue();
    assertThat(isOver(49, 49)).as("of another step").isFalse();
  }

  @Test
  void clientsCanAllowMoreTimeButNotAnyTime() {
    interruptAsOftenAsPossible();
    budget.allow(1);
    budget.allow(Long.MAX_VALUE);

    assertThat(isOver(599_999, 599_999)).isFalse();
    assertThat(isOver(600_000, 1)).isTrue();
  }
}
