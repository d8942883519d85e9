package dev.lockstep.server.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.request.MemoryBudget;
import org.junit.jupiter.api.Test;

final class CallMemoryTest {
  private final MemoryBudget budget = new MemoryBudget(50 << 20);

  @Test
  void largeCallsShareTheBudgetAndSmallOnesDoNotCount() {
    try (CallMemory second = new CallMemory(budget)) {
      try (CallMemory first = new CallMemory(budget)) {
        first.accept(100 << 20);
        second.accept(1 << 20);

        assertThatThrownBy(() -> second.accept(2 << 20))
            .isInstanceOf(CallMemory.ShortException.class);
      }
      second.accept(100 << 20);
    }
    assertThat(budget.held()).isZero();
  }
}
